// The attacks of an instructor's own chapter bind a program, which is graded as a process.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { runCliIn } from '../cli/short-gradings.ts';
import { createFolderWith } from './handed-in.ts';

const voting = 'chapters/03-voting/voting.ts';

/** Chapter 3 with a field `timeouts`, which no check reads. Only the attacks test it. */
const writeRules = (step: number, api: string, chapter3: string) => `
import { nodeFromRules, rulesFor } from '${api}';
import { voting } from '${chapter3}';

const { rule } = rulesFor();

export const countTimeout = rule({
  name: 'count-timeout', paper: 'a test', says: 'Count the timeouts.', on: 'ElectionTimeout',
  then(me) {
    me.timeouts += ${step};
  },
});

export const counting = nodeFromRules({
  init: (id, peers) => ({ ...voting.init(id, peers), timeouts: 0 }),
  rules: [countTimeout, ...voting.rules],
});
`;

const writeExercise = (step: number) =>
  writeRules(step, 'raft-notebook', `raft-notebook/${voting}`);

function writeProgram(step: number): string {
  const urlOf = (file: string) => pathToFileURL(join(packageRoot, file)).href;
  return `${writeRules(step, urlOf('apps/api/node.ts'), urlOf(voting))}
import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { init, step } = JSON.parse(line);
  const { state, effects } = init ? { state: counting.init(init.id, init.peers) } : counting.step(step.state, step.event);
  console.log(JSON.stringify({ state, effects }));
}`;
}

const definition = `
import { beaten, chapterAfter } from 'raft-notebook';
import { counting } from './counting.ts';

const nodes = ['A', 'B', 'C'];
const expectCount = (count) => (run) => {
  run.timeout('A');
  if (run.stateOf('A').timeouts !== count) beaten({ network: 'A times out.', node: 'Your A miscounts.', risk: '' });
};
const attack = { rule: 'count-timeout', nodes, targets: ['A'] };

export default chapterAfter(3, {
  title: 'Counting',
  node: counting,
  hints: { 'count-timeout': ['What?', 'Count.', 'Add 1.'] },
  scenarios: [{
    name: 'one', title: 'One', about: 'A times out.', nodes,
    script(run) { run.timeout('A'); },
    outcome: { says: 'A has counted.', nodes: { A: { timeouts: 1 } } },
  }],
  attacks: [
    { ...attack, name: 'a first timeout', play: expectCount(1) },
    { ...attack, name: 'a later timeout', start: { A: { timeouts: 5 } }, play: expectCount(6) },
  ],
});
`;

test('a program loses the attacks that its exercise loses, except from a prepared state', (t) => {
  const folder = createFolderWith({
    '21-counting/chapter.ts': definition,
    '21-counting/counting.ts': writeExercise(1),
    'faulty.ts': writeExercise(2),
    'faulty/node.mjs': writeProgram(2),
    'correct/node.mjs': writeProgram(1),
  });
  function listLostAttacks(...args: string[]) {
    const flags = ['--chapter', './21-counting', '--skip-types', '--format', 'tap'];
    const { stdout } = runCliIn(folder, ['grade', ...args, ...flags]);
    t.match(stdout, /^ *ok .*Is safe/m);
    // Finds `a first timeout` in `not ok 7 - Counting: Survives a first timeout`.
    return [...stdout.matchAll(/^ *not ok .*Survives (a \w+ timeout)/gm)].map(([, name]) => name);
  }

  t.deepEqual(listLostAttacks('faulty.ts'), ['a first timeout', 'a later timeout']);
  t.deepEqual(listLostAttacks('faulty', '--exec', 'node node.mjs'), ['a first timeout']);
  t.deepEqual(listLostAttacks('correct', '--exec', 'node node.mjs'), []);
  t.end();
});
