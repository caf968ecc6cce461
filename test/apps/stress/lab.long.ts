// A lab is a student's Raft in Go for MIT 6.5840. `stress` builds it with our adapter into a node:
// a program that serves a key-value store through JSON lines, as in Maelstrom. These tests build
// variants of our own lab (lab/), and either talk to the node or check why the build is refused.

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
import { describeLabLines } from '../../../apps/stress/report/format.ts';
import { buildFolder, testLabFolder, writeFilesInto } from './command.ts';
import { buildProgramOnce } from './labs.ts';

/** The text of each file, by its path. */
type Files = Record<string, string>;
type Body = Record<string, unknown>;

/** Maelstrom's error codes. */
const errorCodes = { unavailable: 11, malformed: 12, keyDoesNotExist: 20, preconditionFailed: 22 };

/** The minor version, such as '22' for go1.22.5. */
const goVersion = /go1\.(\d+)/.exec(String(spawnSync('go', ['version']).stdout))?.[1];
const withGo = { skip: goVersion === undefined, timeout: 120_000 };

const filesIn = (folder: string): Files =>
  Object.fromEntries(
    fs
      .readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => fs.statSync(join(folder, path)).isFile())
      .map((path) => [path, fs.readFileSync(join(folder, path), 'utf8')]),
  );

/** Writes the files to a temporary folder. Its name has a space, as a student's path may. */
function folderWith(t: Test, files: Files = {}): string {
  const folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'a lab-')));
  t.teardown(() => fs.rmSync(folder, { recursive: true, force: true }));
  return writeFilesInto(folder, files);
}

/** Replaces text in all paths and files. In a replacement, `$&` stands for the old text. */
const edited = (files: Files, ...changes: [string | RegExp, string][]): Files => {
  const edit = (text: string) =>
    changes.reduce((now, [from, to]) => now.replaceAll(from, to), text);
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [edit(path), edit(text)]));
};

const without = (files: Files, paths: RegExp): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !paths.test(path)));

const lab = filesIn(testLabFolder);

/** A file of the course's tester. Its import doesn't exist, so a build must leave the file out. */
const testerFile = (code: string) => `package raft\nimport "6.5840/missing"\n${code}\n`;

/** In 2020, there was no go.mod, imports were relative, and the names for snapshots differed. */
const lab2020 = edited(
  { ...without(lab, /go\.mod/), 'src/raft/config.go': testerFile('func make_config() {}') },
  ['"6.5840/', '"../'],
  ['Save(state.Bytes(), rf.snapshot)', 'SaveRaftState(state.Bytes())'],
  ['Save(state, snapshot []byte) {', 'SaveRaftState(state []byte) {\nsnapshot := p.snapshot'],
  ['SnapshotValid', 'IsSnapshot'],
);

/**
 * In 2022, the tester called CondInstallSnapshot, and rejected an index that was applied again
 * ("expected index"). This student has also renamed the module, has broken files that Raft doesn't
 * need, and imports a package that prints "hello" to standard output.
 */
const lab2022 = edited(
  {
    ...lab,
    'src/raft/config.go': testerFile(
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

/**
 * In 2025, Raft is in raft1, ApplyMsg in raftapi, and the Persister in tester1. The tester also
 * needs a module that doesn't exist here, so a build must do without it.
 */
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
    'src/raft/server.go': testerFile('type rfsrv struct{}'),
    'src/raft/proxy.go': testerFile('type Rfproxy struct{}'),
    'src/raft/test.go': testerFile('func makeTest() {}'),
    'src/raft/raft.go': lab['src/raft/raft.go']
      .replace('"6.5840/labrpc"', '$&\n"6.5840/raftapi"\n"6.5840/tester1"')
      .replace(') *Raft {', ') raftapi.Raft {\ntester.Annotate("", "", "")')
      .replaceAll('*Persister', '*tester.Persister')
      .replaceAll('ApplyMsg', 'raftapi.ApplyMsg'),
  },
  ['src/raft/', 'src/raft1/'],
);

/** This lab has each of these peculiarities, so that the tests for them share one build. */
const peculiarities: [from: string, to: string][] = [
  // The reply gets a field that is named like the message's `type`, bytes, and an unexported field.
  ['type RequestVoteReply struct {', '$&\nType string\nData []byte\nhidden int'],
  // Make takes options after the usual arguments.
  ['applyCh chan ApplyMsg) *Raft', 'applyCh chan ApplyMsg, options ...func(*Raft)) *Raft'],
  // A candidate doesn't count its own vote, but asks itself for it in an RPC.
  ['\n\tcountVote()', ''],
  ['if peer == rf.me {', 'if false {'],
  // The Persister prints "mine" whenever it saves.
  ['p.raftstate, p.snapshot = state, snapshot', '$&\nprintln("mine")'],
  // With the bug "skips-index", Raft announces each entry with an index that is 1 too high.
  ['CommandIndex: rf.lastApplied', '$& + indexError'],
  ['var bug = os.Getenv("BUG")', '$&\nvar indexError = map[string]int{"skips-index": 1}[bug]'],
];

const buildPeculiarLab = (t: Test) =>
  buildProgramOnce('peculiar-lab', async (into) => {
    const folder = folderWith(t, edited(lab, ...peculiarities));
    const { program } = await buildLab(findLab(folder), into);
    return program;
  });

/** Starts the program as n1, which saves its state in the folder `disk`. No other node runs. */
function startNode(t: Test, program: string, disk: string, { cluster = ['n1'], BUG = '' } = {}) {
  const child = spawn(program, { env: { ...process.env, BUG, RAFT_DATA_DIR: disk } });
  t.teardown(() => void child.kill('SIGKILL'));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const compactReports: Body[] = [];
  let stderr = '';
  let lastId = 0;
  child.stderr.on('data', (text) => (stderr += text));
  child.stdin.on('error', () => {});
  const ended = once(child, 'close').then(([code]) => ({ code, errors: stderr }));

  const send = (src: string, body: Body) =>
    child.stdin.write(`${JSON.stringify({ src, dest: 'n1', body })}\n`);

  /** The next message that fits, or an empty one if the program ends first. */
  const next = async (fits: (body: Body) => boolean): Promise<Body> => {
    const line = await lines.next();
    if (line.done) return {};
    const { body } = JSON.parse(line.value);
    if (body.type === 'compact') compactReports.push(body);
    return fits(body) ? body : next(fits);
  };

  /** Sends a request, by default as a client, and returns the reply. */
  const ask = (body: Body, src = 'c1') => {
    lastId++;
    send(src, { ...body, msg_id: lastId });
    return next((reply) => reply.in_reply_to === lastId);
  };

  /** Repeats a request until the node has become the leader, and returns that reply. */
  const askLeader = async (body: Body): Promise<Body> => {
    const reply = await ask(body);
    if (reply.code !== errorCodes.unavailable) return reply;
    await sleep(20);
    return askLeader(body);
  };

  const kill = async () => {
    child.kill('SIGKILL');
    await ended;
  };

  /** Closes the node's input, and returns its exit code and its standard error. */
  const stop = () => {
    child.stdin.end();
    return ended;
  };

  const ready = ask({ type: 'init', node_id: 'n1', node_ids: cluster });
  return { ready, send, next, ask, askLeader, kill, stop, compactReports };
}

/**
 * When it starts, a node reports to the judge where its saved snapshot ends (`takenAt`, or 0), and
 * whether the year's tester forbids applying an index again (`isStrict`).
 */
const isBootReport = (body: Body) => body.type === 'boot';

// `path` is the folder within the lab that the user names. `layout` is how `stress` describes it.
const years = [
  { year: 2020, files: lab2020, path: 'src/raft', layout: 'raft without go.mod' },
  { year: 2022, files: lab2022, path: 'src', layout: 'raft in module example.com/my/labs' },
  { year: 2024, files: lab, path: '.', layout: 'raft in module 6.5840' },
  { year: 2025, files: lab2025, path: '.', layout: 'raft1 in module 6.5840' },
];

for (const { year, files, path, layout } of years) {
  test(`a lab of ${year} serves clients, and keeps their data after a kill`, withGo, async (t) => {
    const folder = folderWith(t, files);
    const disk = folderWith(t);

    const build = await buildLab(findLab(join(folder, path)), buildFolder(t));

    t.equal(build.layout, layout);
    t.deepEqual(filesIn(folder), files, 'the folder is unchanged');

    const node = startNode(t, build.program, disk);
    const initReply = await node.ready;
    t.equal(initReply.type, 'init_ok');

    const readOfMissingKey = await node.askLeader({ type: 'read', key: 0 });
    t.equal(readOfMissingKey.code, errorCodes.keyDoesNotExist);

    const writeOfTextKey = await node.ask({ type: 'write', key: 'x', value: 1 });
    t.equal(writeOfTextKey.code, errorCodes.malformed);

    // These writes take the log past entry 30, where the adapter asks for a snapshot.
    for (let key = 0; key < 40; key++) await node.ask({ type: 'write', key, value: key });

    const wrongSwap = await node.ask({ type: 'cas', key: 39, from: 0, to: 7 });
    t.equal(wrongSwap.code, errorCodes.preconditionFailed);

    const rightSwap = await node.ask({ type: 'cas', key: 39, from: 39, to: 7 });
    t.equal(rightSwap.type, 'cas_ok');

    // "Snapshot ran to its end at snapshot.go:20"
    if (year !== 2020)
      t.match(describeLabLines(node.compactReports[0].code), /^Snapshot ran to its end/);

    await node.kill();
    const restarted = startNode(t, build.program, disk);
    await restarted.ready;

    // The adapter takes no snapshots with the lab of 2020.
    const bootReport = await restarted.next(isBootReport);
    t.deepEqual(bootReport, {
      type: 'boot',
      takenAt: year === 2020 ? 0 : 30,
      isStrict: year === 2022,
    });

    const earlyKey = await restarted.askLeader({ type: 'read', key: 0 });
    const swappedKey = await restarted.ask({ type: 'read', key: 39 });
    t.equal(earlyKey.value, 0);
    t.equal(swappedKey.value, 7);

    // What a lab prints goes to standard error, because standard output is for messages.
    const ending = await restarted.stop();
    t.deepEqual(ending, { code: 0, errors: year === 2022 ? 'hello\n' : '' });
  });
}

test('RPCs become JSON with their exported fields, and no msg_id is reused', withGo, async (t) => {
  const program = await buildPeculiarLab(t);
  const disk = folderWith(t);
  const isRequestVote = (body: Body) => body.type === 'RequestVote';

  // n2 never answers, so n1 keeps campaigning. `gob` has the arguments in Go's own encoding.
  const node = startNode(t, program, disk, { cluster: ['n1', 'n2'] });
  await node.ready;
  const { gob, msg_id, ...firstCall } = await node.next(isRequestVote);
  const read = await node.ask({ type: 'read', key: 1 });

  t.deepEqual(firstCall, {
    type: 'RequestVote',
    Term: 1,
    CandidateId: 0,
    LastLogIndex: 0,
    LastLogTerm: 0,
  });
  t.equal(read.code, errorCodes.unavailable);

  await node.kill();
  const restarted = startNode(t, program, disk, { cluster: ['n1', 'n2'] });
  await restarted.ready;
  const laterCall = await restarted.next(isRequestVote);

  t.ok(
    Number(laterCall.Term) > 1 && Number(laterCall.msg_id) > Number(msg_id),
    'neither the term nor the msg_id starts over',
  );

  // n1 gets its first call back as if from n2, with a `Type` that must not be taken for `type`.
  const reply = await restarted.ask({ ...firstCall, gob, Type: 'read' }, 'n2');

  // `gob` and `Term` depend on how often n1 has campaigned, so they are blanked.
  t.deepEqual(
    { ...reply, gob: '', Term: 0 },
    {
      type: 'RequestVoteReply',
      in_reply_to: 2, // The init message was request 1.
      gob: '',
      Term: 0,
      VoteGranted: false,
      Type: '',
      Data: '',
    },
  );
});

test(
  'a lab may have options for Make, RPCs to itself, and its own persister',
  withGo,
  async (t) => {
    const missingEdits = peculiarities.filter(
      ([from]) => !Object.values(lab).join().includes(from),
    );
    t.deepEqual(missingEdits, [], 'each edit has applied');
    const node = startNode(t, await buildPeculiarLab(t), folderWith(t));
    await node.ready;

    const reply = await node.askLeader({ type: 'write', key: 1, value: 1 });
    const { errors } = await node.stop();

    t.equal(reply.type, 'write_ok');
    t.match(errors, /^mine/);
  },
);

test('if its last save is damaged, a node restarts with the one before', withGo, async (t) => {
  const program = await buildPeculiarLab(t);
  const disk = folderWith(t);
  const node = startNode(t, program, disk);
  await node.ready;
  for (const value of [1, 2]) await node.askLeader({ type: 'write', key: 1, value });
  await node.kill();

  // A node saves to two files in turn. The larger one has the longer log, so it is the newer one.
  // Overwriting it from byte 40 leaves its header as it is, but breaks its checksum.
  const [newerFile] = fs
    .readdirSync(disk)
    .map((name) => join(disk, name))
    .sort((a, b) => fs.statSync(b).size - fs.statSync(a).size);
  fs.writeFileSync(newerFile, fs.readFileSync(newerFile).fill(255, 40));

  const restarted = startNode(t, program, disk);
  await restarted.ready;
  const reply = await restarted.askLeader({ type: 'read', key: 1 });

  t.equal(reply.value, 1);
});

test('if Raft skips an index on applyCh, the node reports the wrong index', withGo, async (t) => {
  const node = startNode(t, await buildPeculiarLab(t), folderWith(t), { BUG: 'skips-index' });
  await node.ready;
  const bootReport = await node.next(isBootReport);
  t.deepEqual(bootReport, { type: 'boot', takenAt: 0, isStrict: false });

  // A node refuses writes until it leads, so repeat the write until an entry is applied.
  let message: Body = {};
  for (let msg_id = 100; message.type !== 'apply'; msg_id++) {
    await sleep(20);
    node.send('c1', { type: 'write', key: 1, value: 7, msg_id });
    message = await node.next(() => true);
  }

  t.equal(message.index, 2, 'the first entry is reported with index 2');
  // "write key 1 = 7 (n1-1799099279461013)"
  t.match(String(message.command), /^write key 1 = 7 \(n1-\d+\)$/);
});

/** Returns 'built', the message for the user if the lab is refused, or 'crashed: …'. */
async function tryToBuild(t: Test, folder: string): Promise<string> {
  try {
    await buildLab(findLab(folder), buildFolder(t));
    return 'built';
  } catch (error) {
    return error instanceof UsageError ? error.message : `crashed: ${error}`;
  }
}

/** Sets an environment variable until the test ends. */
function setEnvironment(t: Test, name: string, value: string): void {
  const before = process.env[name];
  process.env[name] = value;
  t.teardown(() => {
    if (before === undefined) delete process.env[name];
    else process.env[name] = before;
  });
}

test('a folder that is missing, or has no Raft, is refused', async (t) => {
  const missingFolder = join(folderWith(t), 'typo');
  const emptyFolder = folderWith(t);

  // "The folder /tmp/a lab-KAhVwa/typo does not exist."
  t.match(await tryToBuild(t, missingFolder), /^The folder .*typo does not exist\.$/);
  t.match(await tryToBuild(t, emptyFolder), /^No 6\.5840 Raft was found in /);
});

test('without Go on the PATH, a lab is refused', async (t) => {
  setEnvironment(t, 'PATH', folderWith(t));

  const refusal = await tryToBuild(t, folderWith(t, lab));

  t.match(refusal, /`go` is not on your PATH/);
});

test("a compile error names the student's file and line", withGo, async (t) => {
  const folder = folderWith(t, { ...lab, 'src/raft/util.go': 'package raft\n\nvar x = typo\n' });

  const refusal = await tryToBuild(t, folder);

  t.equal(
    refusal,
    `The Raft in ${folder}/src/raft does not compile:\n  ${folder}/src/raft/util.go:3:9: undefined: typo`,
  );
});

test('a missing package of the lab is named, with the file that imports it', withGo, async (t) => {
  const folder = folderWith(t, without(lab, /labgob/));

  const refusal = await tryToBuild(t, folder);

  t.match(refusal, /raft\.go imports "6\.5840\/labgob"/);
});

test('a failed download names the module and the network, not the code', withGo, async (t) => {
  // This module proxy hangs up on every request.
  const proxy = createServer(({ socket }) => socket.destroy()).listen(0, '127.0.0.1');
  t.teardown(() => proxy.close());
  await once(proxy, 'listening');
  const brokenProxyUrl = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;

  // These settings keep Go from asking any other server.
  for (const name of ['GOPROXY', 'GOSUMDB']) setEnvironment(t, name, 'off');
  setEnvironment(t, 'GONOPROXY', 'none');

  // Go words its error differently in each of the four cases.
  for (const goProxy of ['off', brokenProxyUrl]) {
    for (const requirement of ['', 'require example.com/absent v1.0.0\n']) {
      process.env.GOPROXY = goProxy;
      const folder = folderWith(t, {
        ...lab,
        'src/raft/util.go': 'package raft\n\nimport _ "example.com/absent"\n',
        'src/go.mod': lab['src/go.mod'] + requirement,
      });

      const refusal = await tryToBuild(t, folder);

      // "Go could not download example.com/absent, which the lab needs: … Check your network …"
      t.match(refusal, /^Go could not download example\.com\/absent, [^]*network/);
      t.doesNotMatch(refusal, /does not compile/);
    }
  }
});

test(
  "Go's settings don't matter, but the loop variables of Go 1.22 need that version",
  withGo,
  async (t) => {
    // Each of these settings would break the student's own build.
    setEnvironment(t, 'GOFLAGS', '-mod=vendor');
    setEnvironment(t, 'GOWORK', '/missing/go.work');
    setEnvironment(t, 'GOTOOLCHAIN', 'go1.999.0');
    setEnvironment(t, 'GO111MODULE', 'off');
    setEnvironment(t, 'GOPROXY', 'off');
    // Its go.mod, too, asks for a version of Go that doesn't exist.
    const laterLab = edited(lab2025, ['go 1.22', 'go 1.999.0']);
    // Our goroutines get `peer` as an argument. These capture the loop variable instead, which all
    // iterations share before Go 1.22.
    const files = edited(laterLab, ['go func(peer int)', 'go func()'], ['}(peer)', '}()']);

    const outcome = await tryToBuild(t, folderWith(t, files));

    // An older Go gets "… needs Go 1.22 … election.go:<line> would share the variable peer …".
    const expected =
      Number(goVersion) < 22
        ? /needs Go 1\.22.*election\.go:\d+ would share the variable peer/
        : /^built$/;
    t.match(outcome, expected);
  },
);
