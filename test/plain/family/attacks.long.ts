// The members of the family are correct, but were not written from an exercise. Many of them append
// a no-op, or send a message at another time than our node does, which no attack may punish.

import test from 'tape';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { decideAttack } from '../../../lib/grader/score/attacks.ts';
import { chapterNamed } from '../../support.ts';
import { designOf, features } from './design.ts';
import { nodeWith } from './node.ts';

const featuresByChapter = {
  '04-replication': [],
  '05-conflict-backoff': [],
  '06-partitions': ['check-quorum'],
  '07-prevote': ['check-quorum', 'prevote'],
  '08-persistence': ['check-quorum', 'prevote'],
  '11-membership': features,
};

for (const [name, memberFeatures] of Object.entries(featuresByChapter)) {
  test(`in ${name}, a correct node of another design loses an attack only by being slower`, (t) => {
    for (let seed = 0; seed < 10; seed++) {
      const outcomes = judgeAttacks(chapterNamed(name), nodeWith(designOf(seed, memberFeatures)));

      const accusations = outcomes
        .filter((outcome) => decideAttack(outcome, true) === 'lost')
        .filter(({ wholeLoss }) => !wholeLoss.story.isOnlySlower)
        .map(({ attack }) => attack.name);
      t.deepEqual(accusations, [], `member ${seed}`);
    }
    t.end();
  });
}
