// The committed results of the zoo, and which of its entries the tests grade again.

import { storedResults } from '../../tools/zoo-results.ts';
import { bugs } from './bugs.ts';
import { variants } from './variants/variants.ts';

export const stored = storedResults();

export const recordOf = ({ chapter, name }) =>
  [...stored.mistakes, ...stored.variants].find(
    (each) => each.chapter === chapter && each.name === name,
  );

/** Those for `npm test`. */
export const quickMistakes = bugs.slice(0, 2);

/** Each entry that has a trait that none before it has. Early chapters come first, because they are graded faster. */
function firstWithEach(entries, traitsOf) {
  const seen = new Set();
  return entries
    .toSorted((one, other) => one.chapter.localeCompare(other.chapter, 'en'))
    .filter((entry) => {
      const before = seen.size;
      for (const trait of traitsOf(entry)) seen.add(trait);
      return seen.size > before;
    });
}

/** The first mistake of each chapter, of each broken check, and of each failed test but an attack's. */
export const mistakesToBlame = firstWithEach(bugs, (bug) => {
  const { brokenCheck, failedTests = [] } = recordOf(bug) ?? {};
  return [bug.chapter, brokenCheck, ...failedTests.filter((name) => !name.startsWith('survives-'))];
});

/** Those whose assignment is Figure 2 with features, such as `figure-2+prevote`. */
export const variantsWithFeatures = variants.filter(({ chapter }) => chapter.includes('+'));

const oneOfEach = firstWithEach(variants, ({ chapter }) => [chapter]).filter(
  (variant) => !variantsWithFeatures.includes(variant),
);
const early = variants
  .filter(({ chapter }) => chapter < '05')
  .filter((_, place) => place % 6 === 2);

/** The first variant of each chapter, some of the quick ones, and those with other names or another PreVote. */
export const variantsToRegrade = variants.filter(
  (variant) =>
    oneOfEach.includes(variant) ||
    early.includes(variant) ||
    /^own-names|^pre-vote-has-the-current/.test(variant.name),
);
