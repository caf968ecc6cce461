// Untrusted text, made safe for every format.

import test from 'tape';
import { cleanLine, cleanLines } from '../../../../lib/grader/report/clean.ts';
import { formatNames, formats } from '../../../../lib/grader/report/formats.ts';
import { everyReport } from './reports.ts';
import { longTest } from '../../../tiers.ts';

test('terminal sequences go, and a character that cannot be shown is marked', (t) => {
  t.equal(cleanLines('\u001b[31mred\u001b[0m and \u001b]0;title\u0007plain'), 'red and plain');
  t.equal(cleanLines('a\0b\ud800c\uffffd\u202ee'), 'a\ufffdb\ufffdc\ufffdd\ufffde');
  t.equal(cleanLines('😀 é §'), '😀 é §', 'all else stays');
  t.end();
});

test('every line end is the same one, and in one line it is a space', (t) => {
  t.equal(cleanLines('a\r\nb\rc\u2028d\ve\n'), 'a\nb\nc\nd\ne');
  t.equal(cleanLine('a\r\n  b\tc'), 'a b c');
  t.end();
});

test('no line begins a command of GitHub Actions', (t) => {
  t.equal(cleanLines('  ::error::x\na::b\n##[group]y'), '  : :error::x\na::b\n# #[group]y');
  t.equal(cleanLines('\u001b[0m::set-output name=a::b'), ': :set-output name=a::b');
  t.end();
});

test('long text is cut, and the note says how much is left out', (t) => {
  t.equal(cleanLines('a'.repeat(16), 10), 'aaaaaaaaaa\n… and 6 more characters');
  t.equal(cleanLine('a'.repeat(16), 10), 'aaaaaaaaaa … and 6 more characters');
  t.equal(
    cleanLines('aaa😀', 4),
    'aaa\ufffd\n… and 1 more characters',
    'half a character is marked',
  );
  t.end();
});

longTest(
  'no format writes a control character, a lone surrogate or a command of GitHub Actions',
  (t) => {
    for (const name of formatNames) {
      const wrong = everyReport.filter(([, report]) => {
        const text = formats[name].write(report);
        return /(?![\t\n])[\p{Cc}\p{Cs}]|##\[|^\s*::/mu.test(text);
      });
      t.deepEqual(
        wrong.map(([which]) => which),
        [],
        name,
      );
    }
    t.end();
  },
);
