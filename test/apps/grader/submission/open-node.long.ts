// `openNode` takes a command from a path to a running node, in any language.

import { existsSync, readdirSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readCapstoneStarters } from '../../../../apps/grader/intake/choose-program.ts';
import { openNode } from '../../../../apps/grader/submission/open-node.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { needsPython3 } from '../../../capabilities.ts';
import { chapterNamed } from '../../../support.ts';
import { bypassPythonWrapper, installTools, setVariables } from '../environment.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { onlyForAnswers } from '../../../phrases.ts';

const [elect] = milestones;
const voting = chapterNamed('03-voting');
const starters = Object.fromEntries(readCapstoneStarters());

// These nodes only say their language, and print the type of each event.
const script = `
export const init = (id, peers) => ({ id, peers, language: 'TypeScript' });
export function step(state, event) {
  console.log(event.type);
  return { state, effects: [] };
}`;
const python = `import json, sys
for line in sys.stdin:
    request = json.loads(line)
    if "init" in request:
        state = {**request["init"], "language": "Python"}
    else:
        state, event = request["step"]["state"], request["step"]["event"]["type"]
        print(event, file=sys.stderr)
        if event == "Crash": raise Exception("oops")
        if event == "Stray": print("hello")
    print(json.dumps({"state": state, "effects": None}), flush=True)
`;

async function findLanguage(options): Promise<string> {
  await using opened = await openNode({ assignment: elect, allowUnsandboxed: true, ...options });
  return opened.node.init('A', ['B']).language;
}

/** Returns the message of the UsageError, or else the language of the node that has opened. */
const tryOpening = (options): Promise<string> =>
  findLanguage(options).catch((error) => {
    if (error instanceof UsageError) return error.message;
    throw error;
  });

test("without a sandbox, only the project's own program runs", needsPython3, async (t) => {
  bypassPythonWrapper(t);
  installTools(t, { bwrap: 'exit 1' });
  const home = createFolderWith({
    'mine/capstone/raft.py': python,
    'mine/download.zip': await zipFiles({ 'raft.py': python }),
    'mine-too/raft.py': python,
  });
  const project = join(home, 'mine');
  symlinkSync(join(home, 'mine-too'), join(project, 'link'));
  const open = (path: string, allowUnsandboxed = false) =>
    tryOpening({ path: join(home, path), project, allowUnsandboxed });

  t.equal(await open('mine/capstone'), 'Python');
  t.equal(await open('mine/capstone/raft.py'), 'Python');
  for (const path of ['mine-too', 'mine/link/raft.py', 'mine/download.zip']) {
    t.match(await open(path), /was not run, .* add `--allow-unsandboxed`/, path);
  }
  t.equal(await open('mine-too', true), 'Python');
});

test(
  'a Raft in Python plays a chapter, also beside the blank starters',
  needsPython3,
  async (t) => {
    bypassPythonWrapper(t);
    const folder = createFolderWith({ ...starters, 'raft.py': python });
    const archive = join(createFolderWith({}), 'work.zip');
    writeFileSync(archive, await zipFiles({ 'node.py': python }));

    for (const path of [folder, join(folder, 'raft.py'), archive]) {
      t.equal(await findLanguage({ path, assignment: voting }), 'Python');
    }
    t.equal(await findLanguage({ path: archive, exec: 'python3 node.py' }), 'Python');
  },
);

test('a chapter prefers its exercise to a capstone in the same folder', async (t) => {
  const path = createFolderWith({ '03-voting/exercise.ts': script, 'capstone/raft.py': python });

  t.equal(await findLanguage({ path, assignment: voting }), 'TypeScript');
});

test('in the project, the language that was saved last counts', needsPython3, async (t) => {
  bypassPythonWrapper(t);
  const path = createFolderWith({ 'raft.ts': script, 'raft.py': python });

  utimesSync(join(path, 'raft.ts'), 2000, 2000);
  t.equal(await findLanguage({ path, project: path }), 'Python');
  t.equal(await findLanguage({ path, project: path, assignment: voting }), 'Python');

  utimesSync(join(path, 'raft.py'), 1000, 1000);
  t.equal(await findLanguage({ path, project: path }), 'TypeScript');
});

test('bad input gets one message, and leaves no temporary folder', needsPython3, async (t) => {
  bypassPythonWrapper(t);
  const home = createFolderWith({
    'typo.ts': 'export const init = (;',
    'typo.py': 'import sys\ndef step(:\n',
    'notes.txt': '',
    'work.zip': await zipFiles({ 'raft.c': '' }),
    'several/one.py': python,
    'several/two.py': `${python}\nversion = 2`,
  });
  const cases = [
    { path: 'gone.py', message: /^The file or folder gone\.py does not exist\.$/ },
    { path: 'typo.ts', message: /^typo\.ts:1 cannot be loaded: Unexpected ";"/ },
    { path: 'typo.py', message: /^typo\.py:2 cannot be loaded: SyntaxError/ },
    { path: 'notes.txt', message: /pass its folder, and use `--exec`/ },
    { path: 'several', message: /contains 2 submissions.*\n .*one\.py\n .*two\.py$/ },
    { path: 'several', build: 'true', message: /^`--build` can only be used with `--exec`/ },
    { path: 'work.zip', exec: './raft', build: 'echo raft.c:3 >&2; exit 1', message: /raft\.c:3$/ },
    { path: 'work.zip', exec: './raft', message: /^work\.zip cannot be loaded: .*raft/ },
  ];
  const blank = createFolderWith(starters);
  const temporary = createFolderWith({});
  setVariables(t, { TMPDIR: temporary });

  for (const { path, message, ...flags } of cases) {
    t.match(await tryOpening({ path: join(home, path), ...flags }), message);
  }
  for (const assignment of [elect, voting]) {
    const message = await tryOpening({ path: blank, project: blank, assignment });
    t.match(message, /no code has been added to raft\.go, raft\.py, raft\.ts/);
  }

  t.deepEqual(readdirSync(temporary), []);
});

test('a script passes on what it prints', async (t) => {
  const path = createFolderWith({ 'raft.ts': script });
  await using opened = await openNode({ path, assignment: elect });
  const printed = [];
  const node = await opened.openPrinting((text, id) => printed.push([id, text]));

  node.step(node.init('B', ['A']), { type: 'ElectionTimeout' });

  t.deepEqual([opened.kind, opened.source.file], ['script', 'raft.ts']);
  t.deepEqual(printed, [['B', 'ElectionTimeout']]);
});

test('a program passes on its prints, and goes on after a failed step', needsPython3, async (t) => {
  bypassPythonWrapper(t);
  const path = createFolderWith({ 'raft.py': python });
  const opened = await openNode({ path, assignment: elect, allowUnsandboxed: true });
  const printed = [];
  const node = await opened.openPrinting((text) => printed.push(text.trim()));
  const state = node.init('B', ['A']);

  t.throws(() => node.step(state, { type: 'Crash' }), /oops/);
  t.throws(() => node.step(state, { type: 'Stray' }), onlyForAnswers);
  t.deepEqual(node.step(state, { type: 'ElectionTimeout' }).effects, []);
  t.deepEqual(printed, ['Crash', 'Stray', 'ElectionTimeout']);

  await Promise.all([opened.close(), opened.close()]);
  t.equal(opened.kind, 'program');
  t.notOk(existsSync(opened.submitted.folder), 'its temporary copy is gone');
});
