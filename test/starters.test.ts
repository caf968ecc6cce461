// A starter is a program in starters/ from which a student begins a node in Python or Go. It must
// exchange lines of JSON with the grader as docs/protocol.md says, solve chapter 1, and describe
// the rules that chapter 2 adds.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { isCommandInstalled } from '../apps/grader/submission/toolchains.ts';
import { ProcessNode } from '../lib/grader/child-process/process-node.ts';
import { ProgramProcess } from '../lib/grader/child-process/process.ts';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';
import { schemas } from '../tools/types.ts';
import { graded } from '../tools/zoo.ts';
import { pythonWith } from './plain/python.ts';
import { chapterNamed } from './support.ts';
import { longTest } from './tiers.ts';

const buildFolder = mkdtempSync(join(tmpdir(), 'raft-starters-'));
test.onFinish(() => rmSync(buildFolder, { recursive: true, force: true }));

/** The examples in the documentation: blocks of JSON with a request, and its answer below it. */
const examples = [...readPackageFile('docs/protocol.md').matchAll(/```json\n(.*)\n(.*)\n```/g)].map(
  ([, request, answer]) => ({ request, answer }),
);

const starters = [
  { file: 'starters/python/node.py', language: 'python3', command: 'python3 node.py' },
  {
    file: 'starters/go/node.go',
    language: 'go',
    build: `go build -o ${buildFolder}/node node.go`,
    command: `${buildFolder}/node`,
  },
];

for (const { file, language, build, command } of starters) {
  const home = join(packageRoot, file, '..');
  const name = `${file} solves chapter 1, and answers as in the documentation`;
  if (spawnSync('sh', ['-c', `command -v ${language}`]).status !== 0) {
    test.skip(`${name}: install ${language} to run this`, () => {});
    continue;
  }

  longTest(name, (t) => {
    if (build !== undefined) {
      const { status } = spawnSync('sh', ['-c', build], { cwd: home });
      t.equal(status, 0, 'it builds');
    }

    const node = new ProcessNode({ command, folder: home });
    const { failed } = graded({ chapter: '01-roles', node });
    node.stop();
    t.deepEqual(failed, [], 'it fails no test of chapter 1');

    const program = new ProgramProcess({ command, folder: home });
    for (const { request, answer } of examples) {
      const actualAnswer = program.ask(request, 10);
      t.deepEqual(JSON.parse(actualAnswer), JSON.parse(answer));
    }
    program.stop();
    t.end();
  });
}

/**
 * Patches a Python starter, so that its `step` stores this expression in the state's field `own`
 * just before it returns. Lets it take one step, and returns that field from its answer.
 */
function storeInState(t, file: string, expression: string) {
  const program = new ProgramProcess(
    pythonWith(file, [['    return effects', `    me["own"] = ${expression}\n    return effects`]]),
  );
  t.teardown(() => program.stop());

  const [, stepExample] = examples;
  return JSON.parse(program.ask(stepExample.request, 600)).state.own;
}

longTest(
  'a Python starter names the field that JSON cannot keep, and its advice works',
  { skip: !isCommandInstalled('python3') },
  (t) => {
    for (const file of ['starters/capstone/raft.py', 'starters/python/node.py']) {
      // "state.own is a set, which JSON can't hold. Store a list, such as sorted(...)"
      t.throws(() => storeInState(t, file, '{"A"}'), /: state\.own is a set.*sorted/);

      // "state.own[0] has the key 1, but JSON has only strings as keys. Use str(key) to store it …"
      t.throws(
        () => storeInState(t, file, '[{1: "x"}]'),
        /: state\.own\[0\] has the key 1, .*str\(key\)/,
      );

      const storedAsAdvised = storeInState(t, file, '{str(1): sorted({"A"})}');
      t.deepEqual(storedAsAdvised, { 1: ['A'] });
    }
    t.end();
  },
);

test('each starter has the name and the description of every rule of chapter 2', (t) => {
  const { rules } = chapterNamed('02-terms').node;

  for (const { file } of starters) {
    const text = readPackageFile(file);
    for (const { name, says } of rules) t.ok(text.includes(name) && text.includes(says), name);
  }
  t.end();
});

longTest('the examples in docs/protocol.md fit protocol.schema.json', (t) => {
  const ajv = schemas();
  const lines = examples.flatMap(({ request, answer }) => [request, answer]);

  t.equal(examples.length, 2, 'one for init, and one for step');
  for (const line of lines) {
    const isValid = ajv.validate('protocol.schema.json', JSON.parse(line));
    t.ok(isValid, ajv.errorsText());
  }
  t.end();
});
