// Fits the tester of 2026, which starts a process for each server, into one process. No line moves.

import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { Lab } from '../lab/find.ts';
import type { GoFile } from '../lab/source.ts';
import { joinWithoutComments, readGoFiles, isFolder } from '../lab/source.ts';

/** What to call it if it is missing, what to find, and what to put in its place. */
export type CourseFileEdit = readonly [what: string, at: RegExp, becomes: string];

const ourSockets = '"lab/adapter/virtual/sockrpc"';
const ourExec = '"lab/adapter/virtual/exec"';

/** For labrpc. */
export const labrpcEdits: readonly CourseFileEdit[] = [
  ['package labrpc', /^package labrpc\b/, `$&; import ${ourSockets}`],
  [
    'func Marshall',
    /^func Marshall\(/,
    'func init() { sockrpc.Marshall, sockrpc.Unmarshall = Marshall, Unmarshall; sockrpc.NewServer = func() (func(interface{}), sockrpc.Dispatch) { s := MakeServer(); return func(service interface{}) { s.AddService(MakeService(service)) }, s.Dispatch } }; $&',
  ],
  [
    'call of e.callf',
    /\b(e\.callf\(.*, svcMeth), (Marshall\(args\))/,
    '$1, course.Sent(e, svcMeth, args, $2)',
  ],
  [
    'rep := <-req.replyCh',
    /\brep := <-req\.replyCh\b/,
    '$&; rep.ok = course.Returned(req.args, rep.ok)',
  ],
  [
    'function.Call(…)',
    /\bfunction\.Call\(.*\}\)/,
    'course.Handled(req.args, svc.rcvr.Interface(), replyv.Interface(), func() { $& })',
  ],
];

/** For tester1. */
export const testerEdits: readonly CourseFileEdit[] = [
  ['import of sockrpc', /"[^"\s]*\/sockrpc"/, ourSockets],
  ['import of os/exec', /"os\/exec"/, ourExec],
  ['call of runDaemon', /:= runDaemon\(/, '$&course.Launch(sg, sg.servernames, i), '],
  ['func runDaemon', /^func runDaemon\(/, '$&courseProcess course.Process, '],
  // The tester finds its programs from the working folder, which is a temporary one here.
  ['cwd, err := os.Getwd()', /\bcwd, err := os\.Getwd\(\)/, '$&; cwd = "src"'],
  ['call of exec.Command', /\bexec\.Command\(/, '$&courseProcess, '],
  ['call of mks', /\bsvcs := mks\(/, 'course.Peers(ends); $&'],
  ['ds.rpcs.AddService(svc)', /\bds\.rpcs\.AddService\(svc\)/, 'course.Serve(svc); $&'],
  [
    'ds.persister.Checkpoint()',
    /\b\w+ := ds\.persister\.Checkpoint\(\)/,
    'course.Checkpoint(); $&',
  ],
];

/** Also for tester1, wherever they fit. */
export const optionalTesterEdits: readonly CourseFileEdit[] = [
  ['method Cleanup', /^func \(\w+ \*Config\) Cleanup\(\) \{/, '$& course.StopWatching();'],
  // After ten minutes, a server kills its own process, which here is everybody's.
  ['mep.Kill()', /\bmep\.Kill\(\)/, '_ = mep'],
  // Each process has its own connection for annotations in this variable.
  ['rpcc = ds.rpcc', /^[ \t]*rpcc = ds\.rpcc\b/, ''],
  ['rpcc.RPCMarshall', /(?<![\w.])rpcc\.RPCMarshall\(/, 'sockrpc.CallTester('],
];

export const isTester1File = (path: string): boolean => basename(dirname(path)) === 'tester1';

/** Of the course's files, those of tester1, if that starts processes. */
export function findLauncherFiles(files: readonly GoFile[]): GoFile[] {
  const own = files.filter(({ path }) => isTester1File(path));
  return /\b(InitDaemon|runDaemon)\b/.test(joinWithoutComments(own)) ? own : [];
}

/** The sources of the programs that these files of a tester name. Each is a package now, which enters its `main` into a table. Throws UsageError. */
export function readTesterPrograms(tester: readonly GoFile[], lab: Lab): GoFile[] {
  const folder = join(dirname(lab.goMod?.path ?? lab.raft), 'main');
  const sources = isFolder(folder) ? readGoFiles(folder) : [];
  const names = joinWithoutComments(tester).match(
    /(?<=\bMake(?:Config|GroupStart)\([^"\n]*")\w+(?=")/g,
  );
  return [...new Set(names)].map((name) => {
    const path = join(folder, `${name}.go`);
    const source = sources.find((each) => each.path === path);
    if (!source) {
      throw new UsageError(
        `The tests start the program ${name}, but there is no ${path}. Restore the course's version.`,
      );
    }
    const text = source.text.replace(/^package main\b/m, `package program; import ${ourExec}`);
    return { path, text: `${text}\nfunc init() { exec.Programs["${name}"] = main }\n` };
  });
}
