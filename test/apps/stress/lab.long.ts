// A lab of any recent year becomes a node that serves clients, and its folder stays as it was.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'tape';
import type { Test } from 'tape';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { buildLab } from '../../../apps/stress/lab/build.ts';
import { findLab } from '../../../apps/stress/lab/find.ts';
import { buildFolder, testLabFolder, writeFilesInto } from './command.ts';

/** The text of each file, by its path. */
type Files = Record<string, string>;
type Body = Record<string, unknown>;

const goVersion = /go1\.(\d+)/.exec(String(spawnSync('go', ['version']).stdout))?.[1];
const withGo = { skip: goVersion === undefined, timeout: 120_000 };

const filesIn = (folder: string): Files =>
  Object.fromEntries(
    fs
      .readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => fs.statSync(join(folder, path)).isFile())
      .map((path) => [path, fs.readFileSync(join(folder, path), 'utf8')]),
  );

function folderWith(t: Test, files: Files = {}): string {
  const folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'a lab-')));
  t.teardown(() => fs.rmSync(folder, { recursive: true, force: true }));
  return writeFilesInto(folder, files);
}

/** Replaces text in all paths and files. */
const edited = (files: Files, ...changes: [string | RegExp, string][]): Files => {
  const edit = (text: string) =>
    changes.reduce((now, [from, to]) => now.replaceAll(from, to), text);
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [edit(path), edit(text)]));
};

const without = (files: Files, paths: RegExp): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !paths.test(path)));

const lab = filesIn(testLabFolder);
const harness = (code: string) => `package raft\nimport "6.5840/missing"\n${code}\n`;

const lab2020 = edited(
  { ...without(lab, /go\.mod/), 'src/raft/config.go': harness('func make_config() {}') },
  ['"6.5840/', '"../'],
  ['Save(state.Bytes(), rf.snapshot)', 'SaveRaftState(state.Bytes())'],
  ['Save(state, snapshot []byte) {', 'SaveRaftState(state []byte) {\nsnapshot := p.snapshot'],
  ['SnapshotValid', 'IsSnapshot'],
);

const lab2022 = edited(
  {
    ...lab,
    'src/raft/config.go': harness(
      'func make_config() { rf.CondInstallSnapshot("expected index") }',
    ),
    'src/raft/raft_test.go': 'package raft\nnot Go',
    'src/kvraft/server.go': 'not Go',
    'src/raft/more.go': `package raft
      \nimport _ "6.5840/debug"
      func (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { return true }`,
    'src/debug/debug.go': 'package debug\nimport "fmt"\nvar _, _ = fmt.Println("hello")',
  },
  ['6.5840', 'example.com/my/labs'],
  ['Save(', 'SaveStateAndSnapshot('],
);

const lab2025 = edited(
  {
    ...without(lab, /applymsg|persister/),
    'src/go.mod': 'module 6.5840\ngo 1.22\nrequire example.com/checker v1.0.0\n',
    'src/raftapi/raftapi.go': `package raftapi
      type Raft interface { Start(interface{}) (int, int, bool) }
      ${lab['src/raft/applymsg.go'].split('package raft\n')[1]}`,
    'src/tester1/persister.go': lab['src/raft/persister.go'].replace(
      'package raft',
      'package tester',
    ),
    'src/tester1/annotation.go': 'package tester\nimport "example.com/checker"',
    'src/raft/crashes.go': lab['src/raft/crashes.go']
      .replace('"fmt"', '$&\n"6.5840/raftapi"')
      .replaceAll('ApplyMsg', 'raftapi.ApplyMsg'),
    'src/raft/server.go': harness('type rfsrv struct{}'),
    'src/raft/proxy.go': harness('type Rfproxy struct{}'),
    'src/raft/test.go': harness('func makeTest() {}'),
    'src/raft/raft.go': lab['src/raft/raft.go']
      .replace('"6.5840/labrpc"', '$&\n"6.5840/raftapi"\n"6.5840/tester1"')
      .replace(') *Raft {', ') raftapi.Raft {\ntester.Annotate("", "", "")')
      .replaceAll('*Persister', '*tester.Persister')
      .replaceAll('ApplyMsg', 'raftapi.ApplyMsg'),
  },
  ['src/raft/', 'src/raft1/'],
);

const built = async (t: Test, files: Files) =>
  (await buildLab(findLab(folderWith(t, files)), buildFolder(t))).program;

/** Starts the program as n1, the first of `names`. */
function start(t: Test, program: string, disk: string, names = ['n1']) {
  const child = spawn(program, { env: { ...process.env, BUG: '', RAFT_DATA_DIR: disk } });
  t.teardown(() => void child.kill('SIGKILL'));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  let errors = '';
  let id = 0;
  child.stderr.on('data', (text) => (errors += text));
  child.stdin.on('error', () => {});
  const ended = once(child, 'close').then(([code]) => ({ code, errors }));
  const send = (src: string, body: Body) =>
    child.stdin.write(`${JSON.stringify({ src, dest: 'n1', body })}\n`);
  /** The next message that fits, or an empty one if the program ends first. */
  const next = async (fits: (body: Body) => boolean): Promise<Body> => {
    const line = await lines.next();
    if (line.done) return {};
    const { body } = JSON.parse(line.value);
    return fits(body) ? body : next(fits);
  };
  const ask = (body: Body, src = 'c1') => {
    send(src, { ...body, msg_id: ++id });
    return next((reply) => reply.in_reply_to === id);
  };
  const askLeader = async (body: Body): Promise<Body> => {
    const reply = await ask(body);
    return reply.code === 11 ? sleep(20).then(() => askLeader(body)) : reply;
  };
  const ready = ask({ type: 'init', node_id: 'n1', node_ids: names });
  return { child, ready, ended, send, next, ask, askLeader };
}

for (const [year, files, inside, layout] of [
  [2020, lab2020, 'src/raft', 'raft without go.mod'],
  [2022, lab2022, 'src', 'raft in module example.com/my/labs'],
  [2024, lab, '.', 'raft in module 6.5840'],
  [2025, lab2025, '.', 'raft1 in module 6.5840'],
] as const) {
  test(`a lab of ${year} serves clients, also after it is killed`, withGo, async (t) => {
    const [folder, disk] = [folderWith(t, files), folderWith(t)];
    const result = await buildLab(findLab(join(folder, inside)), folderWith(t));
    t.equal(result.layout, layout);
    t.deepEqual(filesIn(folder), files, 'the folder is unchanged');

    const first = start(t, result.program, disk);
    t.equal((await first.ready).type, 'init_ok');
    t.equal((await first.askLeader({ type: 'read', key: 0 })).code, 20);
    t.equal((await first.ask({ type: 'write', key: 'x', value: 1 })).code, 12);
    // Enough for a snapshot.
    for (let key = 0; key < 40; key++) await first.ask({ type: 'write', key, value: key });
    t.equal((await first.ask({ type: 'cas', key: 39, from: 0, to: 7 })).code, 22);
    t.equal((await first.ask({ type: 'cas', key: 39, from: 39, to: 7 })).type, 'cas_ok');
    first.child.kill('SIGKILL');
    await first.ended;

    const second = start(t, result.program, disk);
    await second.ready;
    t.deepEqual(await second.next(({ type }) => type === 'boot'), {
      type: 'boot',
      takenAt: year === 2020 ? 0 : 30,
      isStrict: year === 2022,
    });
    t.equal((await second.askLeader({ type: 'read', key: 0 })).value, 0);
    t.equal((await second.ask({ type: 'read', key: 39 })).value, 7);
    second.child.stdin.end();
    t.deepEqual(await second.ended, { code: 0, errors: year === 2022 ? 'hello\n' : '' });
  });
}

test('calls and replies show their fields, and no msg_id comes twice', withGo, async (t) => {
  const program = await built(
    t,
    edited(lab, ['type RequestVoteReply struct {', '$&\nType string\nData []byte\nhidden int']),
  );
  const disk = folderWith(t);
  const isCall = (body: Body) => body.type === 'RequestVote';
  const node = start(t, program, disk, ['n1', 'n2']);
  await node.ready;
  const { gob, msg_id, ...call } = await node.next(isCall);
  t.deepEqual(call, {
    type: 'RequestVote',
    Term: 1,
    CandidateId: 0,
    LastLogIndex: 0,
    LastLogTerm: 0,
  });
  t.equal((await node.ask({ type: 'read', key: 1 })).code, 11);
  node.child.kill('SIGKILL');
  await node.ended;

  const again = start(t, program, disk, ['n1', 'n2']);
  await again.ready;
  const later = await again.next(isCall);
  t.ok(Number(later.Term) > 1 && Number(later.msg_id) > Number(msg_id));
  const reply = await again.ask({ ...call, gob, Type: 'read' }, 'n2');
  t.deepEqual(
    { ...reply, gob: '', Term: 0 },
    {
      type: 'RequestVoteReply',
      in_reply_to: 2,
      gob: '',
      Term: 0,
      VoteGranted: false,
      Type: '',
      Data: '',
    },
  );
});

test('Make may take options after the usual arguments', withGo, async (t) => {
  const files = edited(lab, [
    'applyCh chan ApplyMsg) *Raft',
    'applyCh chan ApplyMsg, options ...func(*Raft)) *Raft',
  ]);
  t.notDeepEqual(files, lab);
  const node = start(t, await built(t, files), folderWith(t));
  await node.ready;
  t.equal((await node.askLeader({ type: 'write', key: 1, value: 1 })).type, 'write_ok');
});

test('a Raft may call itself', withGo, async (t) => {
  const files = edited(lab, ['\n\tcountVote()', ''], ['if peer == rf.me {', 'if false {']);
  const node = start(t, await built(t, files), folderWith(t));
  await node.ready;
  t.equal((await node.askLeader({ type: 'write', key: 1, value: 1 })).type, 'write_ok');
});

test("a student's changes to the persister are kept", withGo, async (t) => {
  const files = edited(lab, ['p.raftstate, p.snapshot = state, snapshot', '$&\nprintln("mine")']);
  const node = start(t, await built(t, files), folderWith(t));
  await node.ready;
  await node.askLeader({ type: 'read', key: 1 });
  node.child.stdin.end();
  t.match((await node.ended).errors, /^mine/);
});

test('a write that was cut off leaves the state before it', withGo, async (t) => {
  const [program, disk] = [await built(t, lab), folderWith(t)];
  const node = start(t, program, disk);
  await node.ready;
  for (const value of [1, 2]) await node.askLeader({ type: 'write', key: 1, value });
  node.child.kill('SIGKILL');
  await node.ended;
  const [newest] = fs
    .readdirSync(disk)
    .map((name) => join(disk, name))
    .sort((a, b) => fs.statSync(b).size - fs.statSync(a).size);
  fs.writeFileSync(newest, fs.readFileSync(newest).fill(255, 40));
  const again = start(t, program, disk);
  await again.ready;
  t.equal((await again.askLeader({ type: 'read', key: 1 })).value, 1);
});

test('a Raft that skips an index on applyCh is reported as it is', withGo, async (t) => {
  const files = edited(lab, ['CommandIndex: rf.lastApplied', '$& + 1']);
  const node = start(t, await built(t, files), folderWith(t));
  await node.ready;
  t.deepEqual(await node.next(({ type }) => type === 'boot'), {
    type: 'boot',
    takenAt: 0,
    isStrict: false,
  });
  let seen: Body = {};
  // A node refuses writes until it leads.
  for (let msg_id = 100; seen.type !== 'apply'; msg_id++) {
    await sleep(20);
    node.send('c1', { type: 'write', key: 1, value: 7, msg_id });
    seen = await node.next(() => true);
  }
  t.equal(seen.index, 2);
  t.match(String(seen.command), /^write key 1 = 7 \(n1-\d+\)$/);
});

const refusal = (t: Test, folder: string): Promise<string> =>
  Promise.resolve()
    .then(() => buildLab(findLab(folder), buildFolder(t)))
    .then(
      () => 'built',
      (error) => (error instanceof UsageError ? error.message : `crashed: ${error}`),
    );

function setEnvironment(t: Test, name: string, value: string): void {
  const before = process.env[name];
  process.env[name] = value;
  t.teardown(() => {
    if (before === undefined) delete process.env[name];
    else process.env[name] = before;
  });
}

test('a folder without a Raft is refused, and so is a machine without Go', async (t) => {
  t.match(await refusal(t, join(folderWith(t), 'typo')), /^The folder .*typo does not exist\.$/);
  t.match(await refusal(t, folderWith(t)), /^No 6\.5840 Raft was found in /);
  setEnvironment(t, 'PATH', folderWith(t));
  t.match(await refusal(t, folderWith(t, lab)), /`go` is not on your PATH/);
});

test("compile errors name the student's file and line", withGo, async (t) => {
  const folder = folderWith(t, { ...lab, 'src/raft/util.go': 'package raft\n\nvar x = typo\n' });
  t.equal(
    await refusal(t, folder),
    `The Raft in ${folder}/src/raft does not compile:\n  ${folder}/src/raft/util.go:3:9: undefined: typo`,
  );
  t.match(
    await refusal(t, folderWith(t, without(lab, /labgob/))),
    /raft\.go imports "6\.5840\/labgob"/,
  );
});

test('a module that cannot be downloaded is named, and so is the network', withGo, async (t) => {
  const proxy = createServer(({ socket }) => socket.destroy()).listen(0, '127.0.0.1');
  t.teardown(() => proxy.close());
  await once(proxy, 'listening');
  for (const name of ['GOPROXY', 'GOSUMDB']) setEnvironment(t, name, 'off');
  setEnvironment(t, 'GONOPROXY', 'none');
  const util = 'package raft\n\nimport _ "example.com/absent"\n';
  for (const address of ['off', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`])
    for (const required of ['', 'require example.com/absent v1.0.0\n']) {
      process.env.GOPROXY = address;
      const files = { 'src/raft/util.go': util, 'src/go.mod': lab['src/go.mod'] + required };
      const says = await refusal(t, folderWith(t, { ...lab, ...files }));
      t.match(says, /^Go could not download example\.com\/absent, [^]*network/);
      t.doesNotMatch(says, /does not compile/);
    }
});

test("the student's settings for Go don't get in the way", withGo, async (t) => {
  setEnvironment(t, 'GOFLAGS', '-mod=vendor');
  setEnvironment(t, 'GOWORK', '/missing/go.work');
  setEnvironment(t, 'GOTOOLCHAIN', 'go1.999.0');
  setEnvironment(t, 'GO111MODULE', 'off');
  setEnvironment(t, 'GOPROXY', 'off');
  t.equal(await refusal(t, folderWith(t, edited(lab2025, ['go 1.22', 'go 1.999.0']))), 'built');
});

test('a lab that relies on the loop variables of Go 1.22 needs that version', withGo, async (t) => {
  const files = edited(lab2025, ['go func(peer int)', 'go func()'], ['}(peer)', '}()']);
  t.match(
    await refusal(t, folderWith(t, files)),
    Number(goVersion) < 22
      ? /needs Go 1\.22.*election\.go:\d+ would share the variable peer/
      : /^built$/,
  );
});
