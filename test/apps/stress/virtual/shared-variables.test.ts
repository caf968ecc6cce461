// The 2026 tests of MIT 6.5840 give each server a process, but `stress` runs all servers in one, so
// they share their package variables. To warn about that, it finds those variables in Go source.

import test from 'tape';
import { listPackageVariables } from '../../../../apps/stress/virtual/shared-variables.ts';

test('package variables are listed with their lines, but no locals, constants, or comments', (t) => {
  // The traps are brackets in a rune and in a string, `var` in comments, the blank name `_`, and
  // the key `leader` inside a value.
  const text = `package raft
var a, b = 1, '{' // var inComment
var _ Peer = &Raft{}
/*
var inBlock int
*/
var (
  names = map[int]string{
    leader: "leader (",
  }
  nextID atomic.Int64
)
const (
  follower = iota
)
func f() {
var local int
}
var last int`;

  const variables = listPackageVariables([{ path: '/lab/raft.go', text }]);

  t.deepEqual(variables, [
    'a (raft.go:2)',
    'b (raft.go:2)',
    'names (raft.go:8)',
    'nextID (raft.go:11)',
    'last (raft.go:19)',
  ]);
  t.end();
});
