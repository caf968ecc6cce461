// `stress` inserts marks into a copy of a student's Go code, so that a report can name the line on
// which an RPC handler returned, a slice was cut, or the log or the vote was assigned. A mark is a
// call of our Go package adapter/lines. These tests check where marks go, and where they don't.

import test from 'tape';
import { instrumentGoSource } from '../../../apps/stress/lab/instrument.ts';

/**
 * Returns the Go code with its marks. For brevity, it leaves out the first line (the package and
 * our import) and the prefixes of our names: `adapter_lines.Cut` becomes `Cut`.
 */
function addMarks(code: string, { isVirtualTime = true } = {}) {
  const file = instrumentGoSource(`package raft\n${code}`, isVirtualTime);
  return file.replace(/.*\n/, '').replaceAll(/adapter_(lines\.)?/g, '');
}

const methodWith = (body: string) => `func (rf *Raft) f() {\n${body}\n}`;

test("a handler's exits are marked, but no `return` in a function literal, comment, or string", (t) => {
  const handlerWith = ({ atStart = '', beforeReturn = '', atEnd = '' }) =>
    [
      `func (rf *Raft) Vote(args *Args, answer *Reply) {${atStart}`,
      '\tdefer func() interface{} { return nil }() // return }',
      `\tif returned("return }", '}') { ${beforeReturn}return }`,
      `${atEnd}}`,
    ].join('\n');
  const expected = handlerWith({
    atStart: ' exit := Enter(answer);',
    beforeReturn: 'exit.Note("return"); ',
    atEnd: '; exit.Note("end") ',
  });

  t.equal(addMarks(handlerWith({})), expected);
  t.end();
});

test('slices of a named variable are marked as cuts, but only for a run in virtual time', (t) => {
  // Only the first argument has such slices. The others are an index with a colon inside, a slice
  // that follows a call, a map literal, and a string.
  const code = 'x := f(rf.log[g(a[1:]):], m[T{k: 1}], h().log[1:], map[int]int{1: 2}, "s[1:]")';
  const expected = code.replace('rf.log[g(a[1:]):]', 'Cut(rf.log[g(Cut(a[1:])):])');

  t.equal(addMarks(code), expected);
  t.equal(addMarks(code, { isVirtualTime: false }), code);
  t.end();
});

test("a statement that assigns to the receiver's vote is wrapped in a mark", (t) => {
  // The comment and the carriage return from Windows must stay outside the mark.
  const code = methodWith('\trf.term, rf.votedFor = 1, "" // why\r');
  const expected = methodWith(
    '\t{ assignment := Assigns("rf.votedFor", &rf.votedFor); rf.term, rf.votedFor = 1, ""; assignment.Done() } // why\r',
  );

  t.equal(addMarks(code), expected);
  t.end();
});

test("an assignment gets no mark if it isn't to the receiver, or isn't exactly one line", (t) => {
  const bodies = {
    'it assigns to an argument': '\targs.Entries = nil',
    'a literal continues on the next line':
      '\trf.log = append(rf.log, Entry{}, Entry{\n\t\tTerm: 1})',
    'a parenthesis closes on the next line': '\trf.log = append(rf.log, f()\n)',
    'it begins on the previous line': '\trf.term,\n\trf.votedFor = 1, 2',
    'another statement shares its line': '\trf.votedFor = 1; x := 2',
  };

  for (const [label, body] of Object.entries(bodies)) {
    const code = methodWith(body);
    t.equal(addMarks(code), code, label);
  }
  t.end();
});

test('a file that is cut off stays as it is, for the compiler to complain about', (t) => {
  const code = 'func (rf *Raft) Vote(args *Args, reply *Reply) {\n\treturn\n\tx := a[1:';

  t.equal(addMarks(code), code);
  t.end();
});
