// MIT 6.5840's own tests bring their own network, so our judge would see nothing of them. This file
// adds "hooks" to copies of the course's Go files: calls of our package adapter/virtual/course that
// report messages, crashes, and applied entries. No line moves, so stack traces stay true.
//
// In the course's code, the tester is the harness that starts the servers, and a persister is a
// server's disk. A service, or later lab, builds on Raft, and may have several Raft groups.

import { dirname } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { GoFile } from '../lab/source.ts';
import type { CourseFileEdit } from './single-process.ts';
import { isTester1File, labrpcEdits, optionalTesterEdits, testerEdits } from './single-process.ts';

interface Hook {
  /** Names the code in the error message if it can't be found. */
  readonly what: string;
  readonly at: RegExp;
  /** The replacement for each match of `at`, in which `$&` is the match. */
  readonly becomes: string;
}

/** Builds a hook whose pattern does not match in a line that is commented out. */
const hook = (what: string, at: RegExp, becomes: string): Hook => ({
  what,
  at: new RegExp(`${at.source}(?<!^[ \\t]*//.*)`, 'gm'),
  becomes,
});

const networkHooks = [
  hook('type reqMsg', /^type reqMsg struct \{/, '$& call *course.Call;'),
  hook(
    'req.args = qb.Bytes()',
    /\breq\.args = qb\.Bytes\(\)/,
    '$&; req.call = course.Send(e, svcMeth, args)',
  ),
  hook('if rep.ok', /\bif rep\.ok \{/, 'if req.call.Return(rep.ok) {'),
  hook(
    'function.Call(…)',
    /\bfunction\.Call\(.*\}\)/,
    'req.call.Handle(svc.rcvr.Interface(), replyv.Interface(), func() { $& })',
  ),
];

/** The tester copies a persister to crash its server: what that server saves afterward is lost. */
const persisterHooks = [
  hook('the method Copy', /^func \((\w+) \*Persister\) Copy\(\).*\{/, '$& course.Crash($1);'),
];

const testerHooks = [
  hook(
    'call of Make',
    /^([ \t]*)([\w.]+ :?=) Make\(/,
    '$1courseMake := Make; course.Watch(&courseMake); $2 courseMake(',
  ),
  hook(
    'method cleanup',
    /^func \(\w+ \*(config|Test)\) cleanup\(\) \{/,
    '$& course.StopWatching();',
  ),
];

/** In a later lab, these tell the groups apart, and which server a handler belongs to. */
const groupNetworkHooks = [
  hook(
    'rn.connections[endname] = servername',
    /\brn\.connections\[endname\] = servername\b/,
    '$&; course.Connect(rn.ends[endname], servername)',
  ),
  hook('func MakeService', /^func MakeService\((\w+) .*Service \{/, '$& course.Serve($1);'),
];

/**
 * The tester restarts a server with a copy of its persister. So reporting the copies tells a
 * restart from a server of a new group that reuses an old name.
 */
const copyHook = hook(
  'the method Copy',
  /^(func \((\w+) \*Persister\) Copy\(\)) \*Persister \{/,
  '$1 (courseCopy *Persister) { defer course.Copied($2, &courseCopy);',
);

const serviceHooks = [
  hook(
    'call that starts a server',
    /^([ \t]*)([\w.[\]]+ :?=) ((?:\w+\.)?Start\w*Server|sg\.mks)\((?=ends, |srv\.clntEnds, )/,
    '$1courseStart := $3; course.Watch(&courseStart); $2 courseStart(',
  ),
  hook(
    'method cleanup',
    /^func \(\w+ \*[cC]onfig\) [cC]leanup\(\) \{/,
    '$& course.StopWatching();',
  ),
];

/**
 * The tester's own goroutine reports what it has received, so nothing new stands between Raft and
 * the tester.
 */
const commandHook = hook(
  'loop over applyCh',
  /\bfor m := range applyCh \{/,
  '$& course.Apply(applyCh, m.CommandValid, m.CommandIndex, m.Command);',
);
const install = '$& course.Install(applyCh, m.SnapshotIndex, m.Snapshot);';
const installHook = hook('if m.SnapshotValid', /\bif m\.SnapshotValid \{/, install);
const askedInstallHook = hook(
  'CondInstallSnapshot',
  /\bif \S+\.CondInstallSnapshot\([^{]*\) \{/,
  install,
);
const snapshotHook = hook(
  'call of Snapshot',
  /[\w.[\]]+\.Snapshot\((m\.CommandIndex, w\.Bytes\(\))\)/,
  'course.Snapshot(applyCh, $1, func() { $& })',
);

const matchesAny = ({ at }: Hook, files: readonly GoFile[]) =>
  files.some(({ text }) => text.search(at) >= 0);

function requireHooks(hooks: readonly Hook[], files: readonly GoFile[]): readonly Hook[] {
  const missing = hooks.find((each) => !matchesAny(each, files));
  if (!missing) return hooks;
  const locations = new Set(files.map(({ path }) => (isTester1File(path) ? dirname(path) : path)));
  throw new UsageError(
    `The course's tests can't be monitored, because \`stress\` relies on a piece of code that is missing from ${[...locations].join(' or ')}: ${missing.what}. Restore the course's version of that code. To run the built-in scenario instead, pass your Raft's folder and leave out \`--tests\`.`,
  );
}

/**
 * Returns all hooks for applyCh, the channel on which Raft delivers committed entries, or none:
 * with some reports missing, a correct Raft would seem to skip entries.
 */
function chooseApplyHooks(tester: readonly GoFile[]): readonly Hook[] {
  const code = tester.map(({ text }) => text.replace(/\/\/.*/g, '')).join('');
  const hooks = [commandHook];
  const knowsSnapshots = code.includes('SnapshotValid');
  if (knowsSnapshots) {
    // In some years, the tester asks Raft before it installs a snapshot.
    const asksBeforeInstall = code.includes('.CondInstallSnapshot(');
    hooks.push(snapshotHook, asksBeforeInstall ? askedInstallHook : installHook);
  }

  // Every read of the channel must be a loop of the form that `commandHook` matches.
  const channelReads = code.match(/\brange applyCh\b|<-\s*applyCh\b/g)?.length;
  const isEachHooked = channelReads === code.match(commandHook.at)?.length;
  return isEachHooked && hooks.every((each) => matchesAny(each, tester)) ? hooks : [];
}

/** For all of the course's files, wherever they match. */
const commonHooks = [
  hook(
    'call of Start',
    /(?<![\w.])(rf|cfg\.rafts\[[^\]]+\]|ts\.srvs\[[^\]]+\]\.Raft\(\))\.Start\(/,
    'course.Start($1, ',
  ),
  hook(
    'call of Submit in 2025',
    /(?<![\w.])((?:s|ts\.srvs\[\w+\])\.rsm)\.Submit\(/,
    'course.Submit($1.Raft(), $1.Submit)(',
  ),
  // These two hooks capture the message with which a test fails.
  hook('log.Fatalf', /\blog\.Fatalf\(/, 'course.InsteadOf(log.Fatalf)('),
  hook(
    'the Fatalf of 2025',
    /^func \(cfg \*Config\) Fatalf\((\w+) string, (\w+) \.\.\..*\{/,
    '$& course.Fatalf($1, $2...);',
  ),
  // With more than one thread, a seed would not repeat.
  hook('GOMAXPROCS', /\bruntime\.GOMAXPROCS\(\d+\)/, 'runtime.GOMAXPROCS(0)'),
];

type HookedFiles = readonly [files: readonly GoFile[], hooks: readonly Hook[]];

const toHooks = (edits: readonly CourseFileEdit[]) => edits.map((edit) => hook(...edit));

const listLauncherHooks = (
  network: readonly GoFile[],
  launcher: readonly GoFile[],
): HookedFiles[] => [
  [network, requireHooks(toHooks(labrpcEdits), network)],
  [launcher, [...requireHooks(toHooks(testerEdits), launcher), ...toHooks(optionalTesterEdits)]],
];

/** The course's files, by their part in a test. */
export interface CourseFiles {
  readonly network: readonly GoFile[];
  readonly persister: readonly GoFile[];
  /** Those that start a Raft and read its applyCh. */
  readonly tester: readonly GoFile[];
  /** In a later lab, the student's service does that, and the tester starts the service. */
  readonly isService: boolean;
  /** Only in 2026: the files that start a process for each server. */
  readonly launcher: readonly GoFile[];
}

export interface CourseHooks {
  readonly watchesApplyCh: boolean;
  /** The text of one of the course's files, with its hooks. */
  readonly addTo: (file: GoFile) => string;
}

/** Throws UsageError. */
export function buildCourseHooks({
  network,
  persister,
  tester,
  isService,
  launcher,
}: CourseFiles): CourseHooks {
  const applyHooks = isService ? [] : chooseApplyHooks(tester);
  const groupHooks: readonly HookedFiles[] = [
    [network, groupNetworkHooks],
    [persister, [copyHook]],
    [tester, serviceHooks],
  ];
  // All or none: with one of them missing, a correct Raft could look wrong.
  const watchesGroups = groupHooks.every(([files, hooks]) =>
    hooks.every((each) => matchesAny(each, files)),
  );

  const hookedFiles: HookedFiles[] = [];
  const startsProcesses = launcher.length > 0;
  if (startsProcesses) {
    hookedFiles.push(...listLauncherHooks(network, launcher));
  } else {
    hookedFiles.push([network, requireHooks(networkHooks, network)]);
    hookedFiles.push([persister, requireHooks(persisterHooks, persister)]);
    if (isService && watchesGroups) hookedFiles.push(...groupHooks);
  }
  if (!isService) hookedFiles.push([tester, [...requireHooks(testerHooks, tester), ...applyHooks]]);

  return { watchesApplyCh: applyHooks.length > 0, addTo: (file) => addHooks(file, hookedFiles) };
}

function addHooks({ path, text }: GoFile, hookedFiles: readonly HookedFiles[]): string {
  const fileHooks = hookedFiles
    .filter(([files]) => files.some((each) => each.path === path))
    .flatMap(([, hooks]) => hooks);

  let hooked = text;
  for (const { at, becomes } of [...fileHooks, ...commonHooks]) {
    hooked = hooked.replace(at, becomes);
  }

  // Go rejects an import that is not used.
  const countCalls = (code: string) => code.split('course.').length - 1;
  const hasNewCalls = countCalls(hooked) !== countCalls(text);
  if (!hasNewCalls) return hooked;
  return hooked.replace(/^package \w+/m, '$&; import "lab/adapter/virtual/course"');
}
