// A lab is a student's Go code for MIT 6.5840. A student's repository often has several copies of
// the Raft, and services (later labs, such as a key-value store) that are built on one of them.
// These tests check which Raft `stress` chooses, and how it finds the packages that Raft imports.

import { realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import test from 'tape';
import { findLab, describeChosenLab } from '../../../apps/stress/lab/find.ts';
import { resolveGoImport } from '../../../apps/stress/lab/imports.ts';
import { scratchFolder, writeFilesInto } from './command.ts';

// Three stages of a raft.go. `findLab` looks for code from each part of the lab: elections, the
// log, persistence, and snapshots. The skeleton mentions some only in a comment, which must not
// count.
const skeleton = `package raft
// Send AppendEntries, set CommandValid: true, and call rf.persister.Save(state, nil).
func Make(peers []*labrpc.ClientEnd, me int) *Raft {}
`;
const electionsOnly = `${skeleton}func (rf *Raft) AppendEntries() {}\n`;
const complete = `${electionsOnly}func f() { rf.persister.Save(nil); _ = ApplyMsg{CommandValid: true, SnapshotValid: false} }\n`;

/** Makes a file longer, but no more complete. */
const padding = 'func unused() {}\n'.repeat(50);

/** Creates a repository with a raft.go in each of these folders, and returns its path. */
function createRepository(t, codeByFolder) {
  const files = Object.entries(codeByFolder).map(([folder, code]) => [
    join(folder, 'raft.go'),
    code,
  ]);
  return writeFilesInto(realpathSync(scratchFolder(t)), Object.fromEntries(files));
}

test('of several Rafts, the best is chosen, and the others follow in order', (t) => {
  // Each case lists its folders in the expected order.
  const cases = {
    'the most complete wins, and a skeleton is last, even if it is longer and nearer the top': {
      'labs/Lab2/Lab2D/6.5840/src/raft': complete,
      'labs/Lab2/Lab2A/6.5840/src/raft': electionsOnly,
      'Lab5/src/raft': skeleton + padding,
    },
    'a later lab wins, even if it is shorter': {
      'lab4/raft': complete,
      'lab3/raft': complete + padding,
    },
    'the standard folder name wins over a longer backup': {
      'src/raft1': complete,
      'src/raft1/old': complete + padding,
    },
    'otherwise, the longer one wins': { 'b/raft': complete + padding, 'a/raft': complete },
    'a Raft directly in the given folder wins, even if it is less complete': {
      '': electionsOnly,
      later: complete,
    },
  };

  for (const [label, codeByFolder] of Object.entries(cases)) {
    const root = createRepository(t, codeByFolder);

    const { raft, others } = findLab(root);

    const ranking = [raft, ...others].map((folder) => relative(root, folder));
    t.deepEqual(ranking, Object.keys(codeByFolder), label);
  }
  t.end();
});

test('the user is told which Raft is tested, and how to test another if there is one', (t) => {
  const root = createRepository(t, { a: skeleton, b: complete });

  const withOneRaft = describeChosenLab(findLab(join(root, 'a')));
  const withTwoRafts = describeChosenLab(findLab(root));

  t.equal(withOneRaft, `Testing the Raft in ${root}/a`);
  t.equal(
    withTwoRafts,
    `Testing the Raft in ${root}/b\nTo test a different Raft, pass its folder as the argument:\n  ${root}/a`,
  );
  t.end();
});

/**
 * Creates a repository with two services, whose tests start a cluster. shardkv1 imports the less
 * complete Raft, `mine`, through its package shardgrp. kvsrv imports no Raft.
 */
function createRepositoryWithServices(t) {
  const root = createRepository(t, { 'src/raft': complete, 'src/mine': electionsOnly });
  return writeFilesInto(root, {
    'src/go.mod': 'module 6.5840',
    'src/shardkv1/shardkv_test.go': 'import "6.5840/shardkv1/shardgrp"\nfunc f() { MakeTest(t) }',
    'src/shardkv1/shardgrp/server.go': 'import (\n// "6.5840/raft"\nraft "6.5840/mine"\n)',
    'src/kvsrv/test_test.go': 'func f() { make_config(t) }',
  });
}

test('the folder of a service, or of a part of it, selects it and the Raft that it imports', (t) => {
  const root = createRepositoryWithServices(t);

  for (const folder of ['src/shardkv1', 'src/shardkv1/shardgrp']) {
    const { service, raft } = findLab(join(root, folder));

    t.deepEqual([service, raft], [join(root, 'src/shardkv1'), join(root, 'src/mine')], folder);
  }
  t.end();
});

test("the Raft's folder, or one above it, selects no service", (t) => {
  const root = createRepositoryWithServices(t);

  for (const folder of ['', 'src', 'src/raft']) {
    t.equal(findLab(join(root, folder)).service, undefined, `the folder "${folder}"`);
  }
  t.end();
});

test('the folder of a service that imports no Raft is refused', (t) => {
  const root = createRepositoryWithServices(t);

  t.throws(() => findLab(join(root, 'src/kvsrv')), /No 6\.5840 Raft was found/);
  t.end();
});

test("without a Go module, an import means the lab's folder of that name, unless it is a library", (t) => {
  const packages = ['labrpc', 'shardmaster', 'log', 'porcupine', 'raft'];
  const root = createRepository(t, Object.fromEntries(packages.map((name) => [`src/${name}`, ''])));
  /** Returns the folder that an import in src/raft means, or undefined if it is not the lab's. */
  const resolveImport = (importPath, goModText = '') => {
    const module = { goMod: { path: join(root, 'go.mod'), text: goModText }, module: undefined };
    const folder = resolveGoImport(importPath, join(root, 'src/raft'), module);
    return folder && relative(root, folder);
  };

  for (const path of [
    'labrpc',
    '../labrpc',
    '6.824/src/labrpc',
    'example.com/me/labs/src/labrpc',
  ]) {
    t.equal(resolveImport(path), 'src/labrpc', path);
  }
  t.equal(resolveImport('shardmaster'), 'src/shardmaster');

  const requiresPorcupine = 'require example.com/x/porcupine v1.0.0';
  t.equal(resolveImport('log'), undefined, "Go's own package wins over src/log");
  t.equal(
    resolveImport('example.com/x/porcupine', requiresPorcupine),
    undefined,
    'a library in go.mod wins over src/porcupine',
  );
  t.equal(resolveImport('example.com/x/other'), undefined, 'no folder has this name');
  t.end();
});
