// Our own goals and checks as the code of a tape suite.

import type { Check } from '../checks/stakes.ts';
import type { Trial } from '../trials/trial.ts';

const quoted = (text: string) => `'${text.replaceAll("'", "\\'")}'`;

export const codeOfGoal = ({ name }: Pick<Trial, 'name'>): string =>
  `t.equal(missed(${quoted(name)}), undefined);`;

export const codeOfCheck = ({ property }: Check): string =>
  `t.equal(broken(${quoted(property.name)}), undefined);`;
