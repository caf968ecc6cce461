// Recording a run with the API, and writing its walkthrough: a Markdown page with a section for
// each highlighted moment. A program can add a remark with `note`, and choose the moments itself
// with `turningPoint` and `mainPoint`, which take a title and a reason.

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { record, render, solution, writeTrace, writeWalkthrough } from '../../../apps/api/index.ts';
import * as exercise from '../../../chapters/03-voting/exercise.ts';
import { longTest } from '../../tiers.ts';
import { createEmptyFolder } from '../database/folders.ts';

const options = { nodes: ['A', 'B', 'C'] };
const doNothing = () => {};

test("recording an exercise's default import fails with advice to import the node by name", async (t) => {
  // Such an import gives undefined in CommonJS, and all exports in an ES module.
  for (const defaultImport of [undefined, exercise]) {
    t.throws(() => record(defaultImport, options, doNothing), /import \{ voting \}/);
  }

  const trace = record(exercise.voting, options, doNothing);
  t.equal(trace.header.chapter, '03-voting', 'the advice works');
});

test("deliver() returns the receiver's state before and after the message, and its effects", async (t) => {
  record(solution(3), options, (run) => {
    run.timeout('A');

    const { before, after, effects } = run.deliver('RequestVote', 'A', 'B');

    t.deepEqual([before.votedFor, after.votedFor], [null, 'A']);
    t.ok(effects.some(({ message }) => message?.voteGranted));
  });
});

const recordTimeout = () => record(solution(3), options, (run) => run.timeout('A'));

test('writeTrace and writeWalkthrough replace their own output, but not a handwritten file', async (t) => {
  const trace = recordTimeout();
  for (const write of [writeTrace, writeWalkthrough]) {
    const file = join(createEmptyFolder(t), 'README.md');
    write(trace, file);
    t.doesNotThrow(() => write(trace, file));

    writeFileSync(file, 'My own words');

    t.throws(() => write(trace, file), /will not be overwritten/);
    t.equal(readFileSync(file, 'utf8'), 'My own words');
  }
});

test("writeWalkthrough writes nothing if a picture would replace the user's drawing", async (t) => {
  const trace = recordTimeout();
  const [page, picture] = writeWalkthrough(trace, join(createEmptyFolder(t), 'run.md'));
  rmSync(page);
  writeFileSync(picture, '<svg>My drawing</svg>');

  for (const node of [undefined, solution(3)]) {
    t.throws(() => writeWalkthrough(trace, page, node), /will not be overwritten/);
  }

  t.equal(readFileSync(picture, 'utf8'), '<svg>My drawing</svg>');
  t.notOk(existsSync(page));
});

/** Writes a walkthrough, and returns what it shows while its <details> elements are closed. */
function writeAndReadWalkthrough(t: test.Test, trace: ReturnType<typeof record>): string {
  const file = join(createEmptyFolder(t), 'story.md');

  writeWalkthrough(trace, file);

  return readFileSync(file, 'utf8').replace(/<details[^]*?<\/details>/g, '');
}

/**
 * Records an election and then heartbeats, with a numbered remark before each round and at the end.
 * The fourth round gets up to two highlights, whose reasons are numbered remarks, too.
 */
function recordWithRemarks(rounds: number, highlights: number) {
  const remarks: string[] = [];
  function addRemark() {
    const remark = `Remark${remarks.length}.`;
    remarks.push(remark);
    return remark;
  }

  const trace = record(solution(3), options, (run) => {
    for (let round = 0; round < rounds; round++) {
      run.note(addRemark());
      run.timeout('A', round === 0 ? 'election' : 'heartbeat');
      if (round === 3 && highlights >= 1) run.turningPoint('Look', addRemark());
      if (round === 3 && highlights >= 2) run.mainPoint('Look', addRemark());
      run.settle();
    }
    run.note(addRemark());
  });
  return { trace, remarks };
}

longTest('a walkthrough and a run as text both show every remark once, in order', async (t) => {
  // An empty run, a short one, and a long one.
  for (const rounds of [0, 8, 150]) {
    for (const highlights of [0, 1, 2]) {
      const { trace, remarks } = recordWithRemarks(rounds, highlights);

      const walkthrough = writeAndReadWalkthrough(t, trace);
      const text = render(trace, 'text');

      const label = `${rounds} rounds, ${highlights} highlights`;
      t.deepEqual(walkthrough.match(/Remark\d+\./g), remarks, `walkthrough: ${label}`);
      t.deepEqual(text.match(/Remark\d+\./g), remarks, `text: ${label}`);
    }
  }
});

longTest('the same note at two steps is shown twice, each time with its step', async (t) => {
  const trace = record(solution(3), options, (run) => {
    for (const node of ['A', 'B']) {
      run.note('It runs');
      run.timeout(node);
    }
  });

  const walkthrough = writeAndReadWalkthrough(t, trace);

  t.match(walkthrough, /Step 1: It runs\. Step 2: It runs\./);
});

longTest(
  'a partition and its healing are highlighted, but the last heartbeat is not',
  async (t) => {
    const trace = record(solution(6), { nodes: ['A', 'B', 'C', 'D', 'E'], seed: 2 }, (run) => {
      run.timeout('A');
      run.settle();
      run.partition(['A', 'B'], ['C', 'D', 'E']);
      run.request('A', 'x=1');
      run.settle();
      run.commit('x=2');
      run.heal();
      run.runFor(150);
    });

    const walkthrough = writeAndReadWalkthrough(t, trace);
    const diagram = render(trace, 'svg');

    // "…|A and B are cut off from C, D, and E|D leads term 2|D commits x=2|The network heals|
    // A deletes x=1|B deletes x=1|The messages|…". No moment follows B's deletion.
    const headings = walkthrough.match(/(?<=^## ).*/gm).join('|');
    t.match(headings, /A and B are cut off.*The network heals.*B deletes x=1\|The messages/);
    // Both titles are in the text of an SVG element, and not just in an attribute.
    t.match(diagram, />[^<]*A and B are cut off[^]*>[^<]*The network heals/);
  },
);

longTest(
  'a note that is repeated 20 times is shown once, next to a bare turning point',
  async (t) => {
    const trace = record(solution(3), options, (run) => {
      for (let round = 0; round < 20; round++) {
        run.note('Once more.');
        run.timeout('A');
      }
      run.turningPoint('Look');
      run.turningPoint('Look again');
    });

    const walkthrough = writeAndReadWalkthrough(t, trace);

    t.equal(walkthrough.match(/Once more/g).length, 1);
    // Neither turning point has a reason. The first title is the heading, and the second one joins
    // the text: "## Look\n\nOnce more. Look again\n".
    t.match(walkthrough, /Once more\. Look again\s/);
  },
);
