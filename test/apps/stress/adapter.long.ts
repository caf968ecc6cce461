// Lints our Go code: the adapter, which connects a student's Go Raft for MIT 6.5840 to `stress`,
// and the Go Raft that our own tests use.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';

const skip = spawnSync('go', ['version']).status !== 0;

test('go vet finds nothing in the adapter', { skip }, (t) => {
  const vet = spawnSync('go', ['vet', './...'], { cwd: join(packageRoot, 'apps/stress/adapter') });

  t.equal(vet.status, 0, `go vet: ${vet.stderr}`);
  t.end();
});

test("gofmt would change nothing in the adapter or in the tests' Raft", { skip }, (t) => {
  const folders = ['apps/stress/adapter', 'test/apps/stress/lab'];

  const { status, stdout } = spawnSync('gofmt', ['-l', ...folders], { cwd: packageRoot });

  // gofmt succeeds even if it lists unformatted files, so its output matters, too.
  t.deepEqual([status, String(stdout)], [0, ''], 'gofmt exits with 0, and lists no file');
  t.end();
});
