// A student's code can influence the texts in a report, so every format sanitizes them.
// `sanitizeLines` keeps line breaks, and `sanitizeLine` returns a single line.

import test from 'tape';
import { sanitizeLine, sanitizeLines } from '../../../../lib/grader/report/sanitize.ts';
import { reportFormatNames, reportFormats } from '../../../../lib/grader/report/formats.ts';
import { everyReport } from './reports.ts';
import { longTest } from '../../../tiers.ts';

test('terminal sequences, such as colors and window titles, are removed', (t) => {
  t.equal(sanitizeLines('\u001b[31mred\u001b[0m and \u001b]0;title\u0007plain'), 'red and plain');
  t.end();
});

test('a character that cannot be shown becomes U+FFFD, and other Unicode stays', (t) => {
  // Between the letters: NUL, a lone surrogate, a noncharacter, and a right-to-left override.
  t.equal(sanitizeLines('a\0b\ud800c\uffffd\u202ee'), 'a\ufffdb\ufffdc\ufffdd\ufffde');
  t.equal(sanitizeLines('😀 é §'), '😀 é §');
  t.end();
});

test('every kind of line break becomes a newline, or a space in a single line', (t) => {
  t.equal(sanitizeLines('a\r\nb\rc\u2028d\ve\n'), 'a\nb\nc\nd\ne');
  t.equal(sanitizeLine('a\r\n  b\tc'), 'a b c');
  t.end();
});

test('a command of GitHub Actions is broken up with a space', (t) => {
  // "::" begins a command only at the start of a line, so "a::b" stays.
  t.equal(sanitizeLines('  ::error::x\na::b\n##[group]y'), '  : :error::x\na::b\n# #[group]y');
  // This command gets to the start of its line only when the terminal sequence is removed.
  t.equal(sanitizeLines('\u001b[0m::set-output name=a::b'), ': :set-output name=a::b');
  t.end();
});

test('text over the limit is cut, and a note says how much is left out', (t) => {
  t.equal(sanitizeLines('a'.repeat(16), 10), 'aaaaaaaaaa\n… and 6 more characters');
  t.equal(sanitizeLine('a'.repeat(16), 10), 'aaaaaaaaaa … and 6 more characters');
  t.end();
});

test('a cut between the two halves of an emoji leaves U+FFFD', (t) => {
  t.equal(sanitizeLines('aaa😀', 4), 'aaa\ufffd\n… and 1 more characters');
  t.end();
});

longTest(
  'no format writes a control character, a lone surrogate or a command of GitHub Actions',
  (t) => {
    // Cc is a control character (but tabs and newlines are allowed), and Cs is a lone surrogate.
    // A command looks like "##[error]x" or "::error::x".
    const forbidden = /(?![\t\n])[\p{Cc}\p{Cs}]|##\[|^\s*::/mu;

    for (const format of reportFormatNames) {
      const unsafeSamples = everyReport
        .filter(([, report]) => forbidden.test(reportFormats[format].write(report)))
        .map(([name]) => name);

      t.deepEqual(unsafeSamples, [], format);
    }
    t.end();
  },
);
