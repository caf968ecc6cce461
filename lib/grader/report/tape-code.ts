// Writes the line of code with which a tape suite would test a built-in goal, check, or attack,
// such as `keeps(t, 'Election Safety');`. Reports show these lines as the source of a test.

import type { Check } from '../../checks/stakes.ts';
import type { Trial } from '../../trials/trial.ts';

const quote = (text: string) => `'${text.replaceAll("'", "\\'")}'`;

export const formatGoalAssertion = ({ name }: Pick<Trial, 'name'>): string =>
  `reaches(t, ${quote(name)});`;

export const formatAttackAssertion = (name: string): string => `survives(t, ${quote(name)});`;

export const formatCheckAssertion = ({ property }: Check): string =>
  `keeps(t, ${quote(property.name)});`;
