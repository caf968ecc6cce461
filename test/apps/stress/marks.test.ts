// The marks that a student's file gets, so that a proof can name its lines.

import test from 'tape';
import { instrumentGoSource } from '../../../apps/stress/lab/instrument.ts';

const marked = (body: string, isVirtual = true) =>
  instrumentGoSource(`package raft\n${body}`, isVirtual)
    .replace(/.*\n/, '')
    .replaceAll(/adapter_(lines\.)?/g, '');

const method = (lines: string) => `func (rf *Raft) f() {\n${lines}\n}`;

test('each way out of a handler is marked, but not those of a literal, a comment, or a text', (t) => {
  const handler = (...[start, leave, end]: string[]) =>
    [
      `func (rf *Raft) Vote(args *Args, answer *Reply) {${start}`,
      '\tdefer func() interface{} { return nil }() // return }',
      `\tif returned("return }", '}') { ${leave}return }`,
      `${end}}`,
    ].join('\n');
  const marks = [' exit := Enter(answer);', 'exit.Note("return"); ', '; exit.Note("end") '];
  t.equal(marked(handler('', '', '')), handler(...marks));
  t.end();
});

test('only slice expressions are marked as cuts, and only for virtual time', (t) => {
  const code = 'x := f(rf.log[g(a[1:]):], m[T{k: 1}], h().log[1:], map[int]int{1: 2}, "s[1:]")';
  t.equal(marked(code), code.replace('rf.log[g(a[1:]):]', 'Cut(rf.log[g(Cut(a[1:])):])'));
  t.equal(marked(code, false), code);
  t.end();
});

test("a whole statement that assigns to the receiver's log or vote is marked", (t) => {
  t.equal(
    marked(method('\trf.term, rf.votedFor = 1, "" // why\r')),
    method(
      '\t{ assignment := Assigns("rf.votedFor", &rf.votedFor); rf.term, rf.votedFor = 1, ""; assignment.Done() } // why\r',
    ),
  );
  for (const lines of [
    '\targs.Entries = nil',
    '\trf.log = append(rf.log, Entry{}, Entry{\n\t\tTerm: 1})',
    '\trf.log = append(rf.log, f()\n)',
    '\trf.term,\n\trf.votedFor = 1, 2',
    '\trf.votedFor = 1; x := 2',
  ])
    t.equal(marked(method(lines)), method(lines));
  t.end();
});

test('a file that is cut off stays as it is, for the compiler to complain about', (t) => {
  const code = 'func (rf *Raft) Vote(args *Args, reply *Reply) {\n\treturn\n\tx := a[1:';
  t.equal(marked(code), code);
  t.end();
});
