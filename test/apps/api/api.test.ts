// The public API says what is wrong with its arguments, and its page names all of it. test/package.long.ts runs the examples.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import * as api from '../../../apps/api/index.ts';
import { listProjectFilesIn } from '../../../apps/website/markdown/files.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { parseTrace } from '../../../lib/trace/format.ts';
import { createEmptyFolder } from '../database/folders.ts';

test('docs/api.md names every function and class, and each method that it lists exists', (t) => {
  const page = readPackageFile('docs/api.md');
  t.deepEqual(
    Object.keys(api).filter((name) => !new RegExp(`[\`{ ]${name}\\b`).test(page)),
    [],
  );
  const methodsAfter = (heading: string) =>
    [
      ...page
        .split(heading)[1]
        .split('\n\n')[0]
        .matchAll(/^\| (.*?) \|/gm),
    ].flatMap(([, cell]) => [...cell.matchAll(/`(\w+)(?:\(|`)/g)].map(([, name]) => name));
  const run = new api.Run(api.solution(3), { nodes: ['A'] });
  t.deepEqual(
    methodsAfter('| `run.` | what it does |').filter((name) => !(name in run)),
    [],
  );
  t.deepEqual(
    methodsAfter('| | |').filter((name) => !(name in api.Log.empty)),
    [],
  );
  t.end();
});

test('a chapter has any of its names, and anything else is refused', (t) => {
  for (const name of [3, '3', 'voting', '03-voting']) t.equal(api.solution(name), api.solution(3));
  t.throws(
    () => api.properties('raft'),
    /Expected a chapter from 1 to 13, or a list of features \(any of figure-2,/,
  );
  t.end();
});

test('a recorded run says what broke, and can be read again', (t) => {
  const options = { nodes: ['A', 'B', 'C'], chapter: 3, properties: api.properties(3) };
  const trace = api.record(
    api.solution(3).without('become-leader', 'has votes from a majority'),
    options,
    (run) => run.timeout('A'),
  );
  t.match(trace.header.outcome.says, /A leader has a majority/);
  t.deepEqual(parseTrace(api.render(trace, 'jsonl'), 'trace'), trace);
  t.end();
});

test('a run waits for a leader and for a command, also while it is recorded', (t) => {
  const drive = (run) => {
    run.commit('x=1');
    const old = run.leader();
    run.crash(old);
    t.notOk(run.isUp(old));
    const next = run.leader();
    t.deepEqual(run.leaders(), [next]);
    t.deepEqual(run.commands(next), ['x=1']);
    t.ok(run.log(next).length > 1, 'the log also has the entries of new leaders');
  };
  const nodes = ['A', 'B', 'C'];
  drive(new api.Run(api.solution(8), { nodes, seed: 1 }));
  api.record(api.solution(8), { nodes, seed: 1 }, drive);
  t.throws(() => new api.Run(api.solution(8), { nodes }).leader(), /Give the run a seed/);
  t.end();
});

test('a wait that a violation has stopped names the violation', (t) => {
  const node = api.solution(3).without('become-leader', 'has votes from a majority');
  const run = new api.Run(node, { nodes: ['A', 'B', 'C'], seed: 1, properties: api.properties(3) });
  t.throws(() => run.leader(), /A leader has a majority/);
  t.end();
});

test('docs/api.md lists everything of a Log that the rules of a chapter use', (t) => {
  const rules = listProjectFilesIn('chapters')
    .filter((file) => /\/(exercise|bug)\.ts$/.test(file))
    .map(readPackageFile)
    .join('');
  const used = new Set([...rules.matchAll(/\blog\s*\.(\w+)/g)].map(([, name]) => name));
  const page = readPackageFile('docs/api.md');
  t.ok(used.has('firstConflict'));
  t.deepEqual(
    [...used].filter((name) => name in api.Log.empty && !page.includes(`\`${name}`)),
    [],
  );
  t.end();
});

const election = (node) =>
  api.record(node, { nodes: ['A', 'B', 'C'] }, (run) => {
    run.timeout('A');
    run.settle();
  });

test('a recording names the chapter of its node, and what the node lacks, so that it replays', async (t) => {
  for (let number = 1; number <= 13; number++) {
    const trace = election(api.solution(number));
    t.deepEqual([Number.parseInt(trace.header.chapter), api.replay(trace).ok], [number, true]);
  }
  const lacking = election(api.solution(3).without('become-leader', 'has votes from a majority'));
  t.ok(api.replay(lacking).ok);
  t.deepEqual(api.replay(lacking, api.solution(3)).mismatch, {
    step: 1,
    field: 'state.role',
    recorded: 'leader',
    replayed: 'candidate',
  });
  t.equal(election(api.solution('figure-2')).header.chapter, '08-persistence');
});

test("a walkthrough names a node's own rules, but only if they repeat the run", async (t) => {
  const node = api.solution(3).edited('grant-vote', (rule) => ({ ...rule, name: 'say-yes' }));
  const file = join(createEmptyFolder(t), 'run.md');
  api.writeWalkthrough(election(node), file, node);
  t.match(readFileSync(file, 'utf8'), /`say-yes`/);
  t.throws(
    () => api.writeWalkthrough(election(node), file, api.solution(2)),
    /does not reproduce the recorded run/,
  );
});

test('settle loses the messages that cannot arrive', async (t) => {
  for (const fault of [(run) => run.crash('A'), (run) => run.cut('B', 'A')]) {
    const run = new api.Run(api.solution(3), { nodes: ['A', 'B', 'C'] });
    run.timeout('B');
    fault(run);
    run.settle();
    t.deepEqual([run.leaders(), run.cluster.inFlight], [['B'], []]);
  }
});

test('a run that starts with logs that break Log Matching has a violation at step 0', async (t) => {
  const having = (...terms) => ({
    currentTerm: 5,
    log: api.Log.of(terms.map((term) => ({ term, command: 'x=1' }))),
  });
  const start = { A: having(1, 1, 3, 3, 3, 5), B: having(1, 1, 2, 2, 3) };
  const { violation } = new api.Run(api.solution(6), {
    nodes: ['A', 'B', 'C'],
    start,
    properties: api.properties(6),
  });
  t.deepEqual([violation?.property, violation?.later.step], ['Log Matching', 0]);
});

test('a stored trace shows that a field is cleared only if it is set to null', (t) => {
  const nodeThat = (change) => ({
    init: (id, peers) => ({ id, peers, role: 'follower', hint: 'B' }),
    step: (state) => ({ state: change(state), effects: [] }),
  });
  const keeps = nodeThat((state) => state);
  const isNoticed = (change) => {
    const trace = api.record(nodeThat(change), { nodes: ['A', 'B'], chapter: 1 }, (run) =>
      run.timeout('A'),
    );
    return !api.replay(parseTrace(api.render(trace, 'jsonl'), 'run'), keeps).ok;
  };
  t.notOk(isNoticed(({ hint: _hint, ...state }) => state));
  t.notOk(isNoticed((state) => ({ ...state, hint: undefined })));
  t.ok(isNoticed((state) => ({ ...state, hint: null })));
  t.end();
});
