// What a user's own node prints in a cluster goes to a file of bounded size.

import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import test from 'tape';
import { loadChosenNode } from '../../../apps/cli/database/custom-node.ts';
import { isAdapted } from '../../../apps/database/adapter.ts';
import { createPrintsWriter, maxPrintsBytes } from '../../../apps/database/prints.ts';
import { createEmptyFolder } from './folders.ts';

function openPrints(t) {
  const path = join(createEmptyFolder(t), 'A.prints.txt');
  const warnings: string[] = [];
  const print = createPrintsWriter(path, (text) => warnings.push(text));
  return { path, print, warnings, read: () => readFileSync(path, 'utf8') };
}

test('a file that would grow too large keeps its newest lines, whole and in order', (t) => {
  const { print, read } = openPrints(t);
  const lines = Array.from({ length: 100 }, (_, number) => `${number} ${'é'.repeat(15_000)}\n`);

  const sizes = lines.map((line) => {
    print(line);
    return Buffer.byteLength(read());
  });

  const kept = read().split(/(?<=\n)/);
  t.ok(Math.max(...sizes) <= maxPrintsBytes);
  t.ok(kept.length >= 16, 'half of the limit holds 16 lines of 30 kB');
  t.ok(kept.join('') === lines.slice(-kept.length).join(''));
  t.end();
});

test('of a single line that is too large, the end is kept', (t) => {
  const { print, read } = openPrints(t);

  print(`${'x'.repeat(2 * maxPrintsBytes)}the end\n`);

  t.equal(read().length, maxPrintsBytes / 2);
  t.ok(read().endsWith('xthe end\n'));
  t.end();
});

// Each write to /dev/full fails as on a full disk.
const needsFullDevice = { skip: !existsSync('/dev/full') };

test('a full disk costs only the prints, and one warning', needsFullDevice, async (t) => {
  const { path, print, warnings, read } = openPrints(t);
  symlinkSync('/dev/full', path);

  print('lost\n');
  print('also lost\n');
  rmSync(path);
  print('kept\n');
  await setImmediate();

  t.equal(warnings.length, 1);
  t.match(warnings[0], /A\.prints\.txt cannot be written \(ENOSPC/);
  t.equal(read(), 'kept\n');
});

test("a TypeScript node's prints are passed on, except for those of the probes", async (t) => {
  const file = join(createEmptyFolder(t), 'raft.ts');
  writeFileSync(
    file,
    `export const init = (id) => ({ id, role: 'follower' });
    export function step(state, { type }) {
      console.log(type);
      console.error({ id: state.id });
      if (type === 'Crash') throw new Error('oops');
      return { state, effects: [] };
    }`,
  );
  const { write } = process.stdout;
  let printed = '';
  const { rules } = await loadChosenNode({ node: file }, (text) => (printed += text));

  t.throws(() => rules.step(rules.init('B', []), { type: 'Crash' }), /oops/);

  t.equal(printed, "Crash\n{ id: 'B' }\n");
  t.equal(process.stdout.write, write, 'the console is back to normal');
});

test("a program's standard error is passed on, including the report of its crash", async (t) => {
  const exec = `while read -r line; do
    case "$line" in *Crash*) printf 'in step\\noops\\n' >&2; exit 1;; esac
    echo asked >&2; echo '{"state":{"id":"A","role":"follower"}}'
  done`;
  let printed = '';
  const { rules, stop } = await loadChosenNode({ exec }, (text) => (printed += text));
  t.teardown(stop);

  t.throws(() => rules.step(rules.init('A', []), { type: 'Crash' }), /failed on Crash: oops/);

  t.equal(printed, 'asked\nin step\noops\n');
});

test('a TypeScript capstone gets the adapter, and cannot change the members', async (t) => {
  const node = join(import.meta.dirname, '../../plain/figure-2.ts');

  const { rules, canChangeMembers } = await loadChosenNode({ node }, () => {});

  t.ok(isAdapted(rules.init('A', ['B', 'C'])));
  t.notOk(canChangeMembers);
});

test('`--node` with a Python file points to `--exec`', async (t) => {
  const file = join(createEmptyFolder(t), 'raft.py');
  writeFileSync(file, 'def step(): pass');

  const error = await loadChosenNode({ node: file }).catch((thrown) => thrown);

  t.match(error.message, /raft\.py, use `--exec` to give the command that starts it/);
});
