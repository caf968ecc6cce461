// Which package variables the result of the tests of 2026 names.

import test from 'tape';
import { listPackageVariables } from '../../../../apps/stress/virtual/shared-variables.ts';

test('package variables are found with their lines, and nothing else is', (t) => {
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
  t.deepEqual(listPackageVariables([{ path: '/lab/raft.go', text }]), [
    'a (raft.go:2)',
    'b (raft.go:2)',
    'names (raft.go:8)',
    'nextID (raft.go:11)',
    'last (raft.go:19)',
  ]);
  t.end();
});
