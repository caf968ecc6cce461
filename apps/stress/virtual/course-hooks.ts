// Adds calls of our package `course` to copies of the course's files, so that the judge can watch their tests. No line moves.

import { dirname } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { GoFile } from '../lab/source.ts';
import type { CourseFileEdit } from './single-process.ts';
import { isTester1File, labrpcEdits, optionalTesterEdits, testerEdits } from './single-process.ts';

interface Hook {
  /** For the message if it is missing. */
  readonly what: string;
  readonly at: RegExp;
  readonly becomes: string;
}

/** What a hook looks for counts only in a line that is no comment. */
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

/** A server whose persister is no copy belongs to a new group, even if it has an old name. */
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

/** The tester's own goroutine reports what it has received, so nothing new stands between Raft and the tester. */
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

const fits = ({ at }: Hook, files: readonly GoFile[]) =>
  files.some(({ text }) => text.search(at) >= 0);

function required(hooks: readonly Hook[], files: readonly GoFile[]): readonly Hook[] {
  const missing = hooks.find((each) => !fits(each, files));
  if (!missing) return hooks;
  const places = new Set(files.map(({ path }) => (isTester1File(path) ? dirname(path) : path)));
  throw new UsageError(
    `The tests can't be watched, because we find no ${missing.what} in ${[...places].join(' or ')}. Restore the course's version, or run our own scenario: name your Raft's folder, and leave out --tests.`,
  );
}

/** All or none: with some reports missing, a correct Raft would seem to skip entries. */
function applyHooks(tester: readonly GoFile[]): readonly Hook[] {
  const code = tester.map(({ text }) => text.replace(/\/\/.*/g, '')).join('');
  const hooks = code.includes('SnapshotValid')
    ? [
        commandHook,
        snapshotHook,
        code.includes('.CondInstallSnapshot(') ? askedInstallHook : installHook,
      ]
    : [commandHook];
  const loops = code.match(/\brange applyCh\b|<-\s*applyCh\b/g)?.length;
  const isEachHooked = loops === code.match(commandHook.at)?.length;
  return isEachHooked && hooks.every((each) => fits(each, tester)) ? hooks : [];
}

/** For all of the course's files, wherever they fit. */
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
  // These two keep the words of a failure.
  hook('log.Fatalf', /\blog\.Fatalf\(/, 'course.InsteadOf(log.Fatalf)('),
  hook(
    'the Fatalf of 2025',
    /^func \(cfg \*Config\) Fatalf\((\w+) string, (\w+) \.\.\..*\{/,
    '$& course.Fatalf($1, $2...);',
  ),
  // With more than one thread, a seed would not repeat.
  hook('GOMAXPROCS', /\bruntime\.GOMAXPROCS\(\d+\)/, 'runtime.GOMAXPROCS(0)'),
];

type Part = readonly [files: readonly GoFile[], hooks: readonly Hook[]];

const hooksOf = (edits: readonly CourseFileEdit[]) => edits.map((edit) => hook(...edit));

const processParts = (network: readonly GoFile[], launcher: readonly GoFile[]): Part[] => [
  [network, required(hooksOf(labrpcEdits), network)],
  [launcher, [...required(hooksOf(testerEdits), launcher), ...hooksOf(optionalTesterEdits)]],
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
  const applies = isService ? [] : applyHooks(tester);
  const groupParts: readonly Part[] = [
    [network, groupNetworkHooks],
    [persister, [copyHook]],
    [tester, serviceHooks],
  ];
  // All or none: with one of them missing, a correct Raft could look wrong.
  const watchesGroups = groupParts.every(([files, hooks]) =>
    hooks.every((each) => fits(each, files)),
  );
  const ownParts = (): Part[] => [
    [network, required(networkHooks, network)],
    [persister, required(persisterHooks, persister)],
    ...(isService && watchesGroups ? groupParts : []),
  ];
  const parts: readonly Part[] = [
    ...(launcher.length > 0 ? processParts(network, launcher) : ownParts()),
    [tester, isService ? [] : [...required(testerHooks, tester), ...applies]],
  ];
  const addTo = ({ path, text }: GoFile) => {
    const own = parts.flatMap(([files, hooks]) =>
      files.some((each) => each.path === path) ? hooks : [],
    );
    const hooked = [...own, ...commonHooks].reduce(
      (now, { at, becomes }) => now.replace(at, becomes),
      text,
    );
    if (hooked.split('course.').length === text.split('course.').length) return hooked;
    return hooked.replace(/^package \w+/m, '$&; import "lab/adapter/virtual/course"');
  };
  return { watchesApplyCh: applies.length > 0, addTo };
}
