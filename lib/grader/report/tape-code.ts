// Our own goals, checks, and attacks as the code of a tape suite.

import type { Check } from '../../checks/stakes.ts';
import type { Trial } from '../../trials/trial.ts';

const quoted = (text: string) => `'${text.replaceAll("'", "\\'")}'`;

export const formatGoalAssertion = ({ name }: Pick<Trial, 'name'>): string =>
  `reaches(t, ${quoted(name)});`;

export const formatAttackAssertion = (name: string): string => `survives(t, ${quoted(name)});`;

export const formatCheckAssertion = ({ property }: Check): string =>
  `keeps(t, ${quoted(property.name)});`;
