// What `watch` shows while it checks, in a terminal and elsewhere.

import test from 'tape';
import { stagedScreen } from '../../../apps/cli/watch-screen.ts';

function opened(isTTY: boolean) {
  const written = [];
  const save = new AbortController();
  const screen = stagedScreen('raft.ts', save.signal, {
    isTTY,
    write: (text) => written.push(text),
  });
  return { written, save, screen, ...screen.following };
}

test('a terminal shows what is known so far, and in the end only the verdict', (t) => {
  const { written, screen, onFirstLook, onTypes } = opened(true);
  const shown = () => written.at(-1).split('\x1b[H')[1];
  t.equal(shown(), 'Checking raft.ts…\n');
  onFirstLook({ failure: { verdict: 'Two leaders.', details: 'In \x1b[2Jgrant-vote.' } });
  onTypes(['Type error in raft.ts:3']);
  t.match(shown(), /^Checking[^]*Type error[^]*│ Two leaders[^]*grant-vote[^]*Checking the rest/);
  t.notOk(shown().includes('\x1b[2J'), 'what a node says stays text');
  screen.add('✓ Elect\n');
  t.doesNotMatch(shown(), /Two leaders/);
  screen.end('Solved.\n');
  t.equal(shown(), '✓ Elect\nSolved.\n');
  t.end();
});

test('a pipe gets each piece of news once, without escapes, and none after the next save', (t) => {
  const { written, save, screen, onFirstLook, onTypes } = opened(false);
  onTypes([]);
  onFirstLook({ failure: { verdict: 'Two leaders.', details: 'Why.' } });
  save.abort();
  screen.end('Solved.\n');
  t.equal(
    written.join(''),
    'Checking raft.ts…\n\n✗ A first failure\n  │ Two leaders.\n  │ Why.\n\nChecking the rest…\n',
  );
  t.end();
});
