// The starter projects speak the protocol of docs/protocol.md, solve chapter 1, and say what chapter 2 needs.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { isCommandInstalled } from '../apps/grader/submission/toolchains.ts';
import { ProcessNode } from '../lib/grader/sandbox/process-node.ts';
import { ProgramProcess } from '../lib/grader/sandbox/process.ts';
import { packageRoot } from '../lib/root.ts';
import { schemas } from '../tools/types.ts';
import { graded } from '../tools/zoo.ts';
import { pythonWith } from './plain/python.ts';
import { chapterNamed } from './support.ts';
import { longTest } from './tiers.ts';

const textOf = (file: string) => readFileSync(join(packageRoot, file), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'raft-starters-'));
test.onFinish(() => rmSync(folder, { recursive: true, force: true }));

/** The lines of the example in the documentation: a request, its answer, and so on. */
const example = [...textOf('docs/protocol.md').matchAll(/```json\n(.*)\n(.*)\n```/g)];

const starters = [
  { file: 'starters/python/node.py', language: 'python3', command: 'python3 node.py' },
  {
    file: 'starters/go/node.go',
    language: 'go',
    build: `go build -o ${folder}/node node.go`,
    command: `${folder}/node`,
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
    if (build !== undefined) t.equal(spawnSync('sh', ['-c', build], { cwd: home }).status, 0);
    const node = new ProcessNode({ command, folder: home });
    const { failed } = graded({ chapter: '01-roles', node });
    node.stop();
    t.deepEqual(failed, []);
    const process = new ProgramProcess({ command, folder: home });
    for (const [, request = '', answer = ''] of example) {
      t.deepEqual(JSON.parse(process.ask(request, 10)), JSON.parse(answer));
    }
    process.stop();
    t.end();
  });
}

longTest(
  'a Python starter names the field that JSON cannot keep, and its advice works',
  { skip: !isCommandInstalled('python3') },
  (t) => {
    for (const file of ['starters/capstone/raft.py', 'starters/python/node.py']) {
      const stepWith = (value: string) => {
        const program = new ProgramProcess(
          pythonWith(file, [
            ['    return effects', `    me["own"] = ${value}\n    return effects`],
          ]),
        );
        t.teardown(() => program.stop());
        return JSON.parse(program.ask(example[1][1], 600)).state.own;
      };
      t.throws(() => stepWith('{"A"}'), /: state\.own is a set.*sorted/);
      t.throws(() => stepWith('[{1: "x"}]'), /: state\.own\[0\] has the key 1, .*str\(key\)/);
      t.deepEqual(stepWith('{str(1): sorted({"A"})}'), { 1: ['A'] });
    }
    t.end();
  },
);

test('each starter says what the rules of chapter 2 do', (t) => {
  const { rules } = chapterNamed('02-terms').node;
  for (const { file } of starters) {
    const text = textOf(file);
    for (const { name, says } of rules) t.ok(text.includes(name) && text.includes(says), name);
  }
  t.end();
});

longTest('the example in the documentation fits the schema', (t) => {
  const ajv = schemas();
  t.equal(example.length, 2);
  for (const line of example.flatMap(([, ...lines]) => lines)) {
    t.ok(ajv.validate('protocol.schema.json', JSON.parse(line)), ajv.errorsText());
  }
  t.end();
});
