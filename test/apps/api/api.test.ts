// The public API: its runs, recordings, and error messages, and whether docs/api.md covers it.
// `solution(n)` is our node for chapter n, and a trace is a recorded run. The examples in
// docs/api.md are run by test/package.long.ts.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import * as api from '../../../apps/api/index.ts';
import { listProjectFilesIn } from '../../../apps/generate/walkthroughs/files.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { parseTrace } from '../../../lib/trace/format.ts';
import { createEmptyFolder } from '../database/folders.ts';

const nodes = ['A', 'B', 'C'];

/** Chapter 3's node without the check for a majority, so that every candidate leads at once. */
const leadsWithoutMajority = api.solution(3).without('become-leader', 'has votes from a majority');

/** Records a run in which A times out, and then all messages are delivered. */
const recordElection = (node) =>
  api.record(node, { nodes }, (run) => {
    run.timeout('A');
    run.settle();
  });

/** Returns the names in the first column of the table in docs/api.md that has this header row. */
function listDocumentedMembers(headerRow: string) {
  const table = readPackageFile('docs/api.md').split(headerRow)[1].split('\n\n')[0];
  // "| `entryAt(index)`, `termAt(index)` | undefined if …" gives entryAt and termAt.
  const firstCells = [...table.matchAll(/^\| (.*?) \|/gm)].map(([, cell]) => cell);
  return firstCells.flatMap((cell) =>
    [...cell.matchAll(/`(\w+)(?:\(|`)/g)].map(([, name]) => name),
  );
}

test('docs/api.md mentions every export of the API', (t) => {
  const page = readPackageFile('docs/api.md');
  // The name is a whole word after a backtick, a brace, or a space: "import { analyzeLogs }".
  const isMentioned = (name) => new RegExp(`[\`{ ]${name}\\b`).test(page);

  const unmentioned = Object.keys(api).filter((name) => !isMentioned(name));

  t.deepEqual(unmentioned, []);
  t.end();
});

test('every member of Run and Log that docs/api.md lists exists', (t) => {
  const run = new api.Run(api.solution(3), { nodes: ['A'] });
  const runMembers = listDocumentedMembers('| `run.` | what it does |');
  // The table about Log is the only one with an empty header row.
  const logMembers = listDocumentedMembers('| | |');

  const missingFromRun = runMembers.filter((name) => !(name in run));
  const missingFromLog = logMembers.filter((name) => !(name in api.Log.empty));

  t.deepEqual(missingFromRun, [], 'Run');
  t.deepEqual(missingFromLog, [], 'Log');
  t.end();
});

test("docs/api.md lists every member of Log that the chapters' exercises and bugs use", (t) => {
  const page = readPackageFile('docs/api.md');
  const source = listProjectFilesIn('chapters')
    .filter((file) => file.endsWith('/exercise.ts') || file.endsWith('/bug.ts'))
    .map(readPackageFile)
    .join('');

  // "me.log.lastIndex" gives lastIndex.
  const used = new Set([...source.matchAll(/\blog\s*\.(\w+)/g)].map(([, name]) => name));
  const unlisted = [...used].filter((name) => name in api.Log.empty && !page.includes(`\`${name}`));

  t.ok(used.has('firstConflict'), 'the search finds a member that is known to be used');
  t.deepEqual(unlisted, []);
  t.end();
});

test('a chapter is found by its number, topic, or folder, and an unknown name is refused', (t) => {
  const voting = api.solution(3);

  for (const name of [3, '3', 'voting', '03-voting']) {
    t.equal(api.solution(name), voting, JSON.stringify(name));
  }
  t.throws(
    () => api.properties('raft'),
    /Expected a chapter from 1 to 13, or a list of features \(any of figure-2,/,
  );
  t.end();
});

test('a trace names the violated property, and is the same after rendering and parsing', (t) => {
  const options = { nodes, chapter: 3, properties: api.properties(3) };

  const trace = api.record(leadsWithoutMajority, options, (run) => run.timeout('A'));
  const reparsed = parseTrace(api.render(trace, 'jsonl'), 'trace');

  t.match(trace.header.outcome.says, /A leader has a majority/);
  t.deepEqual(reparsed, trace);
  t.end();
});

test('commit() and leader() wait for their result, in a plain run and in a recorded one', (t) => {
  function checkFailover(run) {
    run.commit('x=1');
    const oldLeader = run.leader();
    run.crash(oldLeader);
    t.notOk(run.isUp(oldLeader));

    const newLeader = run.leader();
    t.deepEqual(run.leaders(), [newLeader]);
    t.deepEqual(run.commands(newLeader), ['x=1']);
    t.ok(run.log(newLeader).length > 1, 'the log also has the entries of new leaders');
  }

  checkFailover(new api.Run(api.solution(8), { nodes, seed: 1 }));
  api.record(api.solution(8), { nodes, seed: 1 }, checkFailover);
  t.end();
});

test('without a seed, all timeouts are equal, so leader() gives up and asks for a seed', (t) => {
  const run = new api.Run(api.solution(8), { nodes });

  t.throws(() => run.leader(), /Give the run a seed/);
  t.end();
});

test('if a property is violated while leader() waits, its error names the property', (t) => {
  const run = new api.Run(leadsWithoutMajority, { nodes, seed: 1, properties: api.properties(3) });

  t.throws(() => run.leader(), /A leader has a majority/);
  t.end();
});

test('a trace names the chapter of its node, so it replays without being given a node', async (t) => {
  for (let chapter = 1; chapter <= 13; chapter++) {
    const trace = recordElection(api.solution(chapter));

    // The header has a name such as "03-voting".
    const recordedChapter = Number.parseInt(trace.header.chapter);
    const { ok } = api.replay(trace);
    t.deepEqual([recordedChapter, ok], [chapter, true], `it names chapter ${chapter}, and replays`);
  }
});

test('a trace of a node without a condition replays by itself, but not with the whole node', async (t) => {
  const trace = recordElection(leadsWithoutMajority);

  const byItself = api.replay(trace);
  const withWholeNode = api.replay(trace, api.solution(3));

  t.ok(byItself.ok);
  t.deepEqual(withWholeNode.mismatch, {
    step: 1,
    field: 'state.role',
    recorded: 'leader',
    replayed: 'candidate',
  });
});

test("a trace of our node for the paper's Figure 2 names chapter 8", async (t) => {
  const trace = recordElection(api.solution('figure-2'));

  t.equal(trace.header.chapter, '08-persistence');
});

test("a walkthrough uses the given node's rule names, and refuses a node that acts differently", async (t) => {
  const renamed = api.solution(3).edited('grant-vote', (rule) => ({ ...rule, name: 'say-yes' }));
  const trace = recordElection(renamed);
  const file = join(createEmptyFolder(t), 'run.md');

  api.writeWalkthrough(trace, file, renamed);

  t.match(readFileSync(file, 'utf8'), /`say-yes`/);
  t.throws(
    () => api.writeWalkthrough(trace, file, api.solution(2)),
    /does not reproduce the recorded run/,
  );
});

test('settle() drops the messages to a crashed node, and those on a cut link', async (t) => {
  const faults = {
    'A has crashed': (run) => run.crash('A'),
    'the link from B to A is cut': (run) => run.cut('B', 'A'),
  };

  for (const [label, injectFault] of Object.entries(faults)) {
    const run = new api.Run(api.solution(3), { nodes });
    run.timeout('B');
    injectFault(run);

    run.settle();

    t.deepEqual(
      [run.leaders(), run.cluster.inFlight],
      [['B'], []],
      `${label}: B leads, and no message is left`,
    );
  }
});

test('a run that starts with logs that break Log Matching has a violation at step 0', async (t) => {
  const stateWithTerms = (...terms) => ({
    currentTerm: 5,
    log: api.Log.of(terms.map((term) => ({ term, command: 'x=1' }))),
  });
  // Both logs have term 3 at index 5, but they differ before it.
  const start = { A: stateWithTerms(1, 1, 3, 3, 3, 5), B: stateWithTerms(1, 1, 2, 2, 3) };

  const { violation } = new api.Run(api.solution(6), {
    nodes,
    start,
    properties: api.properties(6),
  });

  t.deepEqual(
    [violation?.property, violation?.later.step],
    ['Log Matching', 0],
    'property and step',
  );
});

test('a stored trace shows that a field is cleared only if it is set to null', (t) => {
  /** A node that starts with the field `hint`, and passes its state through `change` in a step. */
  const createNode = (change) => ({
    init: (id, peers) => ({ id, peers, role: 'follower', hint: 'B' }),
    step: (state) => ({ state: change(state), effects: [] }),
  });
  const keepsHint = createNode((state) => state);

  /** If the stored trace shows the change, a node that keeps the field can't replay it. */
  function isInStoredTrace(change) {
    const options = { nodes: ['A', 'B'], chapter: 1 };
    const trace = api.record(createNode(change), options, (run) => run.timeout('A'));
    const stored = parseTrace(api.render(trace, 'jsonl'), 'run');
    return !api.replay(stored, keepsHint).ok;
  }

  const deleteHint = ({ hint: _hint, ...state }) => state;
  const setHintTo = (hint) => (state) => ({ ...state, hint });

  t.notOk(isInStoredTrace(deleteHint), 'deleted');
  t.notOk(isInStoredTrace(setHintTo(undefined)), 'set to undefined');
  t.ok(isInStoredTrace(setHintTo(null)), 'set to null');
  t.end();
});

test("the package's index and a class's own file export the same class", async (t) => {
  const fromIndex = await import('raft-notebook');
  const fromFile = await import('raft-notebook/lib/node/log.ts');

  t.equal(fromIndex.Log, fromFile.Log);
  t.equal(fromIndex.Log.empty.lastIndex, 0);
});
