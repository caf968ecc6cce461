// Records a run as docs/api.md tells the user of an exercise to.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { record, render, solution, writeWalkthrough } from '../../../apps/api/index.ts';
import * as exercise from '../../../chapters/03-voting/exercise.ts';
import { longTest } from '../../tiers.ts';
import { createEmptyFolder } from '../database/folders.ts';

const options = { nodes: ['A', 'B', 'C'] };

test("whoever records an exercise's default export is told to import its node by name", async (t) => {
  // Such an import gives undefined in CommonJS, and all exports in an ES module.
  for (const imported of [undefined, exercise])
    t.throws(() => record(imported, options, () => {}), /import \{ voting \}/);
  t.equal(record(exercise.voting, options, () => {}).header.chapter, '03-voting');
});

test('deliver returns what one handler did', async (t) => {
  record(solution(3), options, (run) => {
    run.timeout('A');
    const { before, after, effects } = run.deliver('RequestVote', 'A', 'B');
    t.deepEqual([before.votedFor, after.votedFor], [null, 'A']);
    t.ok(effects.some(({ message }) => message?.voteGranted));
  });
});

/** What a story shows with its folds closed. It replaces a handwritten file, as the manual warns. */
function openStory(t: test.Test, trace: ReturnType<typeof record>): string {
  const file = join(createEmptyFolder(t), 'story.md');
  writeFileSync(file, 'My own words');
  writeWalkthrough(trace, file);
  return readFileSync(file, 'utf8').replace(/<details[^]*?<\/details>/g, '');
}

longTest('a story and a printed run have every note once, and in order', async (t) => {
  for (const rounds of [0, 8, 150])
    for (const points of [0, 1, 2]) {
      const written: string[] = [];
      const next = () => {
        written.push(`Remark${written.length}.`);
        return written.at(-1);
      };
      const trace = record(solution(3), options, (run) => {
        for (let round = 0; round < rounds; round++) {
          run.note(next());
          run.timeout('A', round === 0 ? 'election' : 'heartbeat');
          if (round === 3)
            for (let at = 0; at < points; at++)
              run[at ? 'mainPoint' : 'turningPoint']('Look', next());
          run.settle();
        }
        run.note(next());
      });
      for (const text of [openStory(t, trace), render(trace, 'text')])
        t.deepEqual(text.match(/Remark\d+\./g), written, `${rounds} rounds, ${points} points`);
    }
});

longTest('a note names its step, so the same words can be said twice', async (t) => {
  const trace = record(solution(3), options, (run) => {
    for (const node of ['A', 'B']) {
      run.note('It runs');
      run.timeout(node);
    }
  });
  t.match(openStory(t, trace), /Step 1: It runs\. Step 2: It runs\./);
});

longTest('a partition and its healing get scenes, and the last heartbeat gets none', async (t) => {
  const trace = record(solution(6), { nodes: [...'ABCDE'], seed: 2 }, (run) => {
    run.timeout('A');
    run.settle();
    run.partition(['A', 'B'], ['C', 'D', 'E']);
    run.request('A', 'x=1');
    run.settle();
    run.commit('x=2');
    run.heal();
    run.runFor(150);
  });
  t.match(
    openStory(t, trace)
      .match(/(?<=^## ).*/gm)
      .join('|'),
    /A and B are cut off.*The network heals.*B deletes x=1\|The messages/,
  );
  t.match(render(trace, 'svg'), />[^<]*A and B are cut off[^]*>[^<]*The network heals/);
});

longTest('a note in a loop does not flood a story, and a point needs no reason', async (t) => {
  const trace = record(solution(3), options, (run) => {
    for (let round = 0; round < 20; round++) {
      run.note('Once more.');
      run.timeout('A');
    }
    run.turningPoint('Look');
    run.turningPoint('Look again');
  });
  const story = openStory(t, trace);
  t.equal(story.match(/Once more/g).length, 1);
  t.match(story, /Once more\. Look again\s/);
});
