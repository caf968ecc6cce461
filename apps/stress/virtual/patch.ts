// Go's runtime makes choices by chance and by the real clock, so no run repeats. This file lists
// the edits to Go's own source that let a seed make those choices. Go reads the edited copies
// through its -overlay flag, so the installed files stay as they are.
//
// One goroutine runs at a time, until it blocks or yields; that is a "turn". A goroutine's "life"
// says which server it belongs to, and since which restart. Package sim is adapter/virtual/sim.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../lib/files/root.ts';

/**
 * The functions whose names begin with "sim" are in these files, which become part of the runtime.
 */
const addedFolder = join(packageRoot, 'apps/stress/adapter/virtual/runtime');
const addedFiles = ['sim.go', 'stacks.go'];

/**
 * A file under GOROOT/src, what to find there, and what to put in its place. `$&` is what was
 * found.
 */
type Edit = readonly [file: string, anchor: RegExp, replacement: string];

const startOf = (name: string) => new RegExp(`^func ${name}\\(.*\\{$`, 'm');
const runtimeRand = /(?<=^\/\/go:linkname \w+ )runtime\.rand$/m;

/**
 * No edit adds a line, so stack traces still match Go's source. `if true` avoids unreachable code.
 */
const edits: readonly Edit[] = [
  // Each goroutine gets a number, and knows its server.
  ['runtime/runtime2.go', /^\tlabels +unsafe\.Pointer/m, '$&; sim SimLocal'],
  // The value is `fn.fn`, or `funcValuePC(fn.fn)` since Go 1.28. A comment would swallow our call.
  ['runtime/proc.go', /^\tnewg\.startpc = [^/\n]+$/m, '$&; simBorn(newg, callergp)'],
  // The goroutine of a timer has no parent, so it belongs to the server that set the timer.
  ['time/sleep.go', /^package time$/m, '$&; import simruntime "runtime"'],
  [
    'time/sleep.go',
    startOf('AfterFunc'),
    '$& life, call := simruntime.SimSelf().Life, f; f = func() { simruntime.SimJoin(life); call() };',
  ],
  // A ticker belongs to its server, too. The tickers of killed servers must stop, or a run would
  // get slower with each restart.
  ['time/tick.go', /^package time$/m, '$&; import simruntime "runtime"'],
  ['time/tick.go', /^\treturn t$/m, '\tsimruntime.SimOwn(t); return t'],

  // A goroutine that can run goes into our list, not into the local or the global queue.
  ['runtime/proc.go', startOf('runqput'), '$& if simTake(gp) { return };'],
  ['runtime/proc.go', startOf('globrunqput'), '$& if simTake(gp) { return };'],
  // After it has fired the timers that are due, the scheduler lets the seed pick from that list.
  [
    'runtime/proc.go',
    /^\t\/\/ local runq$/m,
    '\tif gp, again := simPick(pp); gp != nil { return gp, false, false } else if again { goto top }',
  ],
  // Nobody loses a turn for computing too long, or for waiting in a system call.
  ['runtime/proc.go', startOf('retake'), '$& if true { return 0 };'],
  // There stays one processor, although the course's tester asks for four.
  ['runtime/debug.go', startOf('GOMAXPROCS'), '$& n = 0;'],

  // The seed chooses among the cases of a select that are ready.
  ['runtime/select.go', /\bcheaprandn\(/, 'simRandn('],
  // A key has the same hash in every process.
  ['runtime/rand.go', startOf('bootstrapRand'), '$& if true { return 0x9e3779b97f4a7c15 };'],
  // Maps take their order from here. It changes only between turns, since printing uses maps, too.
  ['runtime/rand.go', startOf('rand'), '$& if true { return simTurn };'],
  // Since `rand` is constant within a turn, code that needs fresh numbers gets another source.
  ['math/rand/rand.go', runtimeRand, 'runtime.simRand'],
  ['math/rand/v2/rand.go', runtimeRand, 'runtime.simRand'],
  ['os/tempfile.go', runtimeRand, 'runtime.simRand'],

  // Garbage is collected only between turns, whatever the program asks for.
  ['runtime/mgc.go', startOf('GC'), '$& if !simCollecting { return };'],
  ['runtime/mgc.go', startOf('\\(t gcTrigger\\) test'), '$& if !simCollecting { return false };'],
  // What only a killed server holds is garbage, or each restart would keep another copy of the log.
  ['runtime/mgcmark.go', startOf('scanstack'), '$& if gp.sim.isGone { return 0 };'],
  // The goroutine that returns memory to the system stays asleep, because it would set timers.
  ['runtime/mgcscavenge.go', startOf('\\(s \\*scavengerState\\) wake'), '$& if true { return };'],

  // Most of a lab's CPU time goes into gob, with which it sends and saves.
  // adapter/virtual/course/load.go needs to know how much.
  [
    'encoding/gob/encoder.go',
    /^const maxLength = \d+/m,
    'var SimTypes, SimValues, SimBytes int64; $&',
  ],
  [
    'encoding/gob/encoder.go',
    startOf('\\(enc \\*Encoder\\) writeMessage'),
    '$& SimValues++; SimBytes += int64(b.Len());',
  ],
  ['encoding/gob/encoder.go', /^\tenc\.sent\[ut\.base\] = info\.id$/m, '$&; SimTypes++'],
  // Each call has two new decoders, and each would work out again how to read the description of a
  // type. They can share the result, once it does not refer to the decoder that has worked it out.
  ['encoding/gob/decode.go', /\tdec\.(?=decodeStruct\(\*enginePtr, )/, '\tstate.dec.'],
  [
    'encoding/gob/decode.go',
    startOf('\\(dec \\*Decoder\\) getDecEnginePtr'),
    'var simShared **decEngine; $& if remoteId == tWireType && ut == wireTypeUserInfo { if simShared != nil { return simShared, nil }; defer func() { simShared = enginePtr }() };',
  ],

  // All output passes through here. What package sim leaves alone is printed without the binary
  // header that Go's faketime mode adds.
  [
    'runtime/time_fake.go',
    /^\tif !\(fd == 1 \|\| fd == 2\) \{$/m,
    '\tif simPrinted(fd, p, n) { return n } else if true {',
  ],
  // Package sim writes its last events before os.Exit.
  ['runtime/proc.go', startOf('os_beforeExit'), '$& if SimExit != nil { SimExit(exitCode) };'],

  // The last events are written before a crash, too.
  ['runtime/panic.go', startOf('startpanic_m'), '$& simCrashing();'],
  // The stacks of a crash tell the time, each goroutine's server, and who has the lock that it
  // waits for.
  ['runtime/traceback.go', startOf('goroutineheader'), '$& simLabel(gp);'],
  // They leave out servers that were killed long ago.
  [
    'runtime/traceback.go',
    startOf('tracebackothers'),
    '$& if getg().m.dying > 0 { simPrintOthers(me); return };',
  ],
  // The watchdog's SIGQUIT reaches the thread that spins.
  [
    'runtime/signal_unix.go',
    startOf('sighandler'),
    '$& if sig == _SIGQUIT && simPassQuit() { return };',
  ],
];

/**
 * Writes the copies to the folder `into`. Returns the file for -overlay, or the first file of Go's
 * that is not as expected.
 */
export function writeGoRuntimePatch(
  goRoot: string,
  into: string,
): { readonly overlay: string } | { readonly unexpected: string } {
  const texts = new Map<string, string>();
  for (const [file, anchor, replacement] of edits) {
    const original = join(goRoot, 'src', file);
    const text = texts.get(file) ?? (existsSync(original) ? readFileSync(original, 'utf8') : '');
    // An anchor must match exactly once, or this version of Go is not what the edit expects.
    if (text.match(new RegExp(anchor, 'gm'))?.length !== 1) return { unexpected: file };
    texts.set(file, text.replace(anchor, replacement));
  }
  // In our source tree, a build constraint keeps Go from compiling these files as a package of
  // their own. The copies must lose that constraint.
  for (const file of addedFiles) {
    const text = readFileSync(join(addedFolder, file), 'utf8');
    texts.set(`runtime/${file}`, text.replace(/^\/\/go:build .*/, ''));
  }

  mkdirSync(into, { recursive: true });
  const copies: Record<string, string> = {};
  for (const [file, text] of texts) {
    const copy = join(into, file.replaceAll('/', '-'));
    writeFileSync(copy, text);
    copies[join(goRoot, 'src', file)] = copy;
  }
  const overlay = join(into, 'overlay.json');
  writeFileSync(overlay, JSON.stringify({ Replace: copies }));
  return { overlay };
}
