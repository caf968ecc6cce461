// A student's Go program may span several files. Its "companions" are the other files in its folder
// that are built with it. Tests, backups, and drafts are no companions: they could break the build.

import test from 'tape';
import {
  dependsOnGoFile,
  selectGoCompanionFiles,
} from '../../../../apps/grader/intake/go-companion-files.ts';

const mainFunction = 'func main() {}';
const voteFunction = 'func vote() {}';
const logType = 'type Log []int';

const inPackage = (code: string) => `package main\n${code}`;
const createSource = (name: string, code: string) => ({ name, text: inPackage(code) });

// `program` is the code of raft.go, and `others` are the files beside it.
const companionCases = [
  {
    title: 'tests and hidden files are no companions',
    program: mainFunction,
    others: { 'a_test.go': voteFunction, 'b_test-1.go': voteFunction, '_a.go': voteFunction },
    companions: [],
  },
  {
    title: 'a file that asks to be ignored is no companion',
    program: mainFunction,
    others: { 'a.go': '//go:build ignore' },
    companions: [],
  },
  {
    title: 'a file with a second main is a backup, unless that main is in a comment or a string',
    program: mainFunction,
    others: { 'a.go': `// ${mainFunction}\nvar a = "${mainFunction}"`, 'old.go': mainFunction },
    companions: ['a.go'],
  },
  {
    title: 'a program without main gets it from main.go, and not from a backup',
    program: voteFunction,
    others: { 'backup.go': mainFunction, 'main.go': mainFunction },
    companions: ['main.go'],
  },
  {
    title: 'of a file and its copy, only the original is a companion',
    program: mainFunction,
    others: { 'a copy.go': voteFunction, 'a.go': voteFunction },
    companions: ['a.go'],
  },
  {
    title: 'numbered files with different declarations are both companions',
    program: mainFunction,
    others: { 'a-1.go': voteFunction, 'a-2.go': logType },
    companions: ['a-1.go', 'a-2.go'],
  },
  {
    title: 'unrelated files with the same function are both companions, for the compiler to report',
    program: mainFunction,
    others: { 'a.go': voteFunction, 'b.go': voteFunction },
    companions: ['a.go', 'b.go'],
  },
];

for (const { title, program, others, companions } of companionCases) {
  test(title, (t) => {
    const folder = Object.entries(others).map(([name, code]) => createSource(name, code));

    const selected = selectGoCompanionFiles(createSource('raft.go', program), folder);

    const names = selected.map(({ name }) => name);
    t.deepEqual(names, companions);
    t.end();
  });
}

test('a program depends on a file that declares what it lacks, but not on a draft', (t) => {
  const program = inPackage(`${logType}\nfunc main() { vote() }`);
  const isNeeded = (code: string) => dependsOnGoFile(program, inPackage(code));
  const method = 'func (l Log) Len() int { return 0 }';

  t.deepEqual([voteFunction, method, 'func old() {}', `${logType}\n${method}`].map(isNeeded), [
    true, // The program calls this function.
    true, // An interface may need a method that the program never names.
    false, // The program doesn't call this function.
    false, // A file that repeats the program's own type is a draft.
  ]);
  t.end();
});

test('a program depends on a file that declares what it lacks, despite a syntax error', (t) => {
  const program = inPackage('func main() { vote() }');
  const isNeeded = (code: string) => dependsOnGoFile(program, inPackage(code));
  const afterMissingBrace = (code: string) => `func open() {\n${code}`;

  t.deepEqual(
    [afterMissingBrace(voteFunction), 'fun vote() {}', 'fun old() {}'].map(isNeeded),
    [true, true, false],
    'only the files that try to declare vote are needed',
  );

  for (const code of ['func (s *State) vote() {}', 'var (\n\tvote = old\n)']) {
    const withoutFirstLetter = code.slice(1);

    t.ok(isNeeded(afterMissingBrace(code)), `${code} after a missing brace`);
    t.ok(isNeeded(withoutFirstLetter), `${code} with a mistyped keyword`);
  }
  t.end();
});
