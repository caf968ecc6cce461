// The 2026 tester of MIT 6.5840 starts a process for each server, and talks to it through sockets.
// Virtual time works within one process only. So these edits to copies of the course's Go files
// swap in our stand-ins for sockets and os/exec, and report to our judge through the package
// `course`. course-hooks.ts applies them. No line moves, so stack traces stay true.

import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { Lab } from '../lab/find.ts';
import type { GoFile } from '../lab/source.ts';
import { joinWithoutComments, readGoFiles, isFolder } from '../lab/source.ts';

/** What to call it if it is missing, what to find, and what to put in its place. */
export type CourseFileEdit = readonly [what: string, at: RegExp, becomes: string];

const ourSockets = '"lab/adapter/virtual/sockrpc"';
const ourExec = '"lab/adapter/virtual/exec"';

/** The edits to labrpc, the course's simulated network. All of them must match. */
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

/** The edits to tester1, the course's test library. All of them must match. */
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

/** More edits to tester1, which are skipped if they don't match. */
export const optionalTesterEdits: readonly CourseFileEdit[] = [
  ['method Cleanup', /^func \(\w+ \*Config\) Cleanup\(\) \{/, '$& course.StopWatching();'],
  // After ten minutes, a server kills its own process, which here is everybody's.
  ['mep.Kill()', /\bmep\.Kill\(\)/, '_ = mep'],
  // Each process has its own connection for annotations in this variable.
  ['rpcc = ds.rpcc', /^[ \t]*rpcc = ds\.rpcc\b/, ''],
  ['rpcc.RPCMarshall', /(?<![\w.])rpcc\.RPCMarshall\(/, 'sockrpc.CallTester('],
];

export const isTester1File = (path: string): boolean => basename(dirname(path)) === 'tester1';

/** Returns the files of tester1 if this year's version starts processes, and otherwise none. */
export function findLauncherFiles(files: readonly GoFile[]): GoFile[] {
  const testerFiles = files.filter(({ path }) => isTester1File(path));
  return /\b(InitDaemon|runDaemon)\b/.test(joinWithoutComments(testerFiles)) ? testerFiles : [];
}

/**
 * Reads the server programs that a tester starts. Each is turned into a package that registers its
 * `main` with our stand-in for os/exec. Throws UsageError.
 */
export function readTesterPrograms(tester: readonly GoFile[], lab: Lab): GoFile[] {
  const folder = join(dirname(lab.goMod?.path ?? lab.raft), 'main');
  const sources = isFolder(folder) ? readGoFiles(folder) : [];
  // A program's name is the first string in a call of MakeConfig or MakeGroupStart.
  const names = joinWithoutComments(tester).match(
    /(?<=\bMake(?:Config|GroupStart)\([^"\n]*")\w+(?=")/g,
  );
  return [...new Set(names)].map((name) => {
    const path = join(folder, `${name}.go`);
    const source = sources.find((each) => each.path === path);
    if (!source) {
      throw new UsageError(
        `The tests start the program ${name}, but its source file ${path} is missing. Restore the course's version of that file.`,
      );
    }
    const text = source.text.replace(/^package main\b/m, `package program; import ${ourExec}`);
    return { path, text: `${text}\nfunc init() { exec.Programs["${name}"] = main }\n` };
  });
}
