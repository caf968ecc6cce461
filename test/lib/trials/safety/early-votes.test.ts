// A follower that overlooks one kind of message from its leader may vote while the leader still
// trusts its lease. The runs `early-votes` must expose that in any design, and accuse no correct one.

import test from 'tape';
import { votersHonorLeases } from '../../../../lib/checks/properties/client.ts';
import { earlyVotes } from '../../../../lib/trials/safety/early-votes.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';

const withLeases = (features, choices = {}) =>
  textbookNode(['sessions', ...features], { reads: 'lease', ...choices });

const designs = {
  'without PreVote': withLeases([]),
  'with PreVote': withLeases(['prevote']),
  pipelining: withLeases(['prevote'], { pipelines: true, heartbeat: 'atNextIndex' }),
};

const withOneTimer = withLeases(['prevote'], { hearsUntil: 'electionTimeout' });

const seeds = [...Array(earlyVotes.runs).keys()];

const isAccused = (node) =>
  seeds.some((seed) => playTrial(earlyVotes, node, seed, [votersHonorLeases], {}).problem);

/** Each of these tells from an AppendEntries and its effects whether it is of this kind. */
const messageKinds = {
  heartbeats: ({ entries }) => entries.length === 0,
  entries: ({ entries }, effects) => entries.length > 0 && !isRejection(effects),
  rejections: (append, effects) => isRejection(effects),
};

const isRejection = (effects) => effects.some(({ message }) => message?.success === false);

/** Passes the result of each AppendEntries of one kind through `spoil`. */
const overlooking = (node, isOfKind, spoil) => ({
  ...node,
  step(before, event) {
    const result = node.step(before, event);
    const isOverlooked = event.type === 'AppendEntries' && isOfKind(event, result.effects);
    return isOverlooked ? spoil(result, before) : result;
  },
});

const keepOldTimer = (timer) => (result) => ({
  ...result,
  effects: result.effects.filter((effect) => effect.timer !== timer),
});

test('no correct design is accused of an early vote', (t) => {
  for (const [name, node] of Object.entries({ ...designs, withOneTimer })) {
    t.notOk(isAccused(node), name);
  }
  t.end();
});

for (const [kind, isOfKind] of Object.entries(messageKinds)) {
  test(`a follower that does not restart one of its timers on ${kind} is accused`, (t) => {
    for (const [name, node] of Object.entries(designs)) {
      for (const timer of ['election', 'contact']) {
        t.ok(isAccused(overlooking(node, isOfKind, keepOldTimer(timer))), `${name}: ${timer}`);
      }
    }
    t.end();
  });
}

test('a node that goes on collecting pre-votes after it has accepted entries is accused', (t) => {
  const keepPoll = (result, { role, poll }) =>
    poll ? { ...result, state: { ...result.state, role, poll } } : result;

  t.ok(isAccused(overlooking(designs['with PreVote'], () => true, keepPoll)));
  t.end();
});
