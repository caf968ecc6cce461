// Which files beside a Go program belong to it.

import test from 'tape';
import {
  dependsOnGoFile,
  selectGoCompanionFiles,
} from '../../../../apps/grader/intake/go-companion-files.ts';

const source = ([name, code]: string[]) => ({ name, text: `package main\n${code}` });
const [main, vote, log] = ['func main() {}', 'func vote() {}', 'type Log []int'];

for (const [says, own, files, expected] of [
  [
    'tests and hidden files are left out',
    main,
    { 'a_test.go': vote, 'b_test-1.go': vote, '_a.go': vote },
    [],
  ],
  ['a file that asks to be ignored is left out', main, { 'a.go': '//go:build ignore' }, []],
  [
    'a main in a comment or a string makes no backup',
    main,
    { 'a.go': `// ${main}\nvar a = "${main}"`, 'old.go': main },
    ['a.go'],
  ],
  ['main may be in a file of its own', vote, { 'backup.go': main, 'main.go': main }, ['main.go']],
  ['a copy gives way to its original', main, { 'a copy.go': vote, 'a.go': vote }, ['a.go']],
  [
    'numbered files with different code both count',
    main,
    { 'a-1.go': vote, 'a-2.go': log },
    ['a-1.go', 'a-2.go'],
  ],
  [
    'a function in two files is left to the compiler',
    main,
    { 'a.go': vote, 'b.go': vote },
    ['a.go', 'b.go'],
  ],
] as const)
  test(says, (t) => {
    const parts = selectGoCompanionFiles(
      source(['raft.go', own]),
      Object.entries(files).map(source),
    );
    t.deepEqual(
      parts.map(({ name }) => name),
      expected,
    );
    t.end();
  });

test('a program depends on a file that declares what it lacks, but not on a draft', (t) => {
  const program = `package main\n${log}\nfunc main() { vote() }`;
  const method = 'func (l Log) Len() int { return 0 }';
  const isNeeded = (code: string) => dependsOnGoFile(program, `package main\n${code}`);
  t.deepEqual([vote, method, 'func old() {}', `${log}\n${method}`].map(isNeeded), [
    true,
    true,
    false,
    false,
  ]);
  t.end();
});

test('a syntax error does not make a draft of a file that the program needs', async (t) => {
  const isNeeded = (code: string) =>
    dependsOnGoFile('package main\nfunc main() { vote() }', `package main\n${code}`);
  t.deepEqual([`func open() {\n${vote}`, 'fun vote() {}', 'fun old() {}'].map(isNeeded), [
    true,
    true,
    false,
  ]);
  for (const code of ['func (s *State) vote() {}', 'var (\n\tvote = old\n)']) {
    t.ok(isNeeded(`func open() {\n${code}`), `${code} after a missing brace`);
    t.ok(isNeeded(code.slice(1)), `${code} with a mistyped keyword`);
  }
});
