// Of several Rafts in a repository, the most complete one is tested, and the others are listed.

import { realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import test from 'tape';
import { findLab, describeChosenLab } from '../../../apps/stress/lab/find.ts';
import { resolveGoImport } from '../../../apps/stress/lab/imports.ts';
import { scratchFolder, writeFilesInto } from './command.ts';

const skeleton = `package raft
// Send AppendEntries, set CommandValid: true, and call rf.persister.Save(state, nil).
func Make(peers []*labrpc.ClientEnd, me int) *Raft {}
`;
const elections = `${skeleton}func (rf *Raft) AppendEntries() {}\n`;
const whole = `${elections}func f() { rf.persister.Save(nil); _ = ApplyMsg{CommandValid: true, SnapshotValid: false} }\n`;
const padding = 'func unused() {}\n'.repeat(50);

function repository(t, rafts) {
  const files = Object.entries(rafts).map(([folder, code]) => [join(folder, 'raft.go'), code]);
  return writeFilesInto(realpathSync(scratchFolder(t)), Object.fromEntries(files));
}

test('the most complete Raft comes first', (t) => {
  const cases = {
    'a skeleton is last, even if it is longer and nearer': {
      'labs/Lab2/Lab2D/6.5840/src/raft': whole,
      'labs/Lab2/Lab2A/6.5840/src/raft': elections,
      'Lab5/src/raft': skeleton + padding,
    },
    'a later lab wins, even if it is shorter': { 'lab4/raft': whole, 'lab3/raft': whole + padding },
    'a backup loses': { 'src/raft1': whole, 'src/raft1/old': whole + padding },
    'otherwise, the longer one wins': { 'b/raft': whole + padding, 'a/raft': whole },
    'the folder that was named wins': { '': elections, later: whole },
  };
  for (const [name, rafts] of Object.entries(cases)) {
    const top = repository(t, rafts);
    const { raft, others } = findLab(top);
    t.deepEqual(
      [raft, ...others].map((each) => relative(top, each)),
      Object.keys(rafts),
      name,
    );
  }
  t.end();
});

test('the choice names the Raft, and any others', (t) => {
  const top = repository(t, { a: skeleton, b: whole });
  t.equal(describeChosenLab(findLab(join(top, 'a'))), `Testing the Raft in ${top}/a`);
  t.equal(
    describeChosenLab(findLab(top)),
    `Testing the Raft in ${top}/b\nTo test a different Raft, pass its folder as the argument:\n  ${top}/a`,
  );
  t.end();
});

test('the folder of a later lab is a service on the Raft that it imports', (t) => {
  const top = writeFilesInto(repository(t, { 'src/raft': whole, 'src/mine': elections }), {
    'src/go.mod': 'module 6.5840',
    'src/shardkv1/shardkv_test.go': 'import "6.5840/shardkv1/shardgrp"\nfunc f() { MakeTest(t) }',
    'src/shardkv1/shardgrp/server.go': 'import (\n// "6.5840/raft"\nraft "6.5840/mine"\n)',
    'src/kvsrv/test_test.go': 'func f() { make_config(t) }',
  });
  for (const named of ['src/shardkv1', 'src/shardkv1/shardgrp']) {
    const { service, raft } = findLab(join(top, named));
    t.deepEqual([service, raft], [join(top, 'src/shardkv1'), join(top, 'src/mine')], named);
  }
  for (const named of ['', 'src', 'src/raft'])
    t.equal(findLab(join(top, named)).service, undefined);
  t.throws(() => findLab(join(top, 'src/kvsrv')), /No 6\.5840 Raft was found/);
  t.end();
});

test('imports from the days of GOPATH mean folders of the lab', (t) => {
  const folders = ['labrpc', 'shardmaster', 'log', 'porcupine', 'raft'];
  const top = repository(t, Object.fromEntries(folders.map((name) => [`src/${name}`, ''])));
  const meant = (path, text = '') => {
    const module = { goMod: { path: join(top, 'go.mod'), text }, module: undefined };
    const folder = resolveGoImport(path, join(top, 'src/raft'), module);
    return folder && relative(top, folder);
  };
  for (const path of ['labrpc', '../labrpc', '6.824/src/labrpc', 'example.com/me/labs/src/labrpc'])
    t.equal(meant(path), 'src/labrpc', path);
  t.equal(meant('shardmaster'), 'src/shardmaster');
  t.equal(meant('log'), undefined, "Go's own package wins");
  t.equal(meant('example.com/x/porcupine', 'require example.com/x/porcupine v1.0.0'), undefined);
  t.equal(meant('example.com/x/other'), undefined);
  t.end();
});
