// A tail that conflicts with a snapshot is proven, and a Raft that installs a snapshot late, or never, is not accused.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { Script } from './script.ts';

/** n3 has entries 1 to 6 of term 1. n2 has replaced all but the first, and n3 has answered its snapshot up to entry 3 of term 2. */
function offered(more = {}) {
  const run = new Script(5).elect('n1', 1, 'n2 n3').store('n1', 'n2', 1, [0, 0], [1]);
  run.store('n1', 'n3', 1, [0, 0], [1, 1, 1, 1, 1, 1]).elect('n2', 2, 'n4 n5', [1, 1]);
  for (const node of ['n4', 'n5']) run.store('n2', node, 2, [0, 0], [1, 2, 2]);
  const snapshot = { term: 2, last_included_index: 3, last_included_term: 2, ...more };
  run.answer(run.call('n2', 'n3', { type: 'install_snapshot', ...snapshot }), {});
  return run;
}

const install = (run: Script, index = 3) =>
  run.see({ type: 'install', node: 'n3', index, takenAt: index });
const heartbeat = (run: Script) => run.append('n2', 'n3', 2, [3, 2], [], 3);
const hear = (run: Script) => run.answer(heartbeat(run), { success: true });
const boot = (run: Script, takenAt: number) =>
  run.restart('n3').see({ type: 'boot', node: 'n3', takenAt, isStrict: true });

function after(story: (run: Script) => unknown, last = [6, 1], run = offered()) {
  story(run);
  run.ask('n3', 'n1', 4, last);
  return run.judge.finding;
}

const installAndHear = (run: Script) => [install(run), hear(run)];

test('a candidate whose log goes on with an older term after its snapshot is proven wrong', (t) => {
  const { rule, says, exhibits } = after(installAndHear);
  t.equal(rule, stressChecks.conflictIsDiscarded);
  t.match(says, /^n3 installed .* entry 3 of term 2, and later .* ended with entry 6 of term 1\./);
  t.deepEqual(
    exhibits.map(([{ type }]) => type),
    ['install_snapshot', 'install', 'append_entries_res', 'request_vote'],
  );
  t.equal(after((run) => boot(run, 3))?.rule, rule, 'after a restart with that snapshot');
  const tellsTerm = (run) => run.answer(heartbeat(run), { success: false, term: 3 });
  t.equal(after((run) => [install(run), tellsTerm(run)])?.rule, rule, 'after it has told its term');
  t.end();
});

test('a log that agrees with the snapshot may end with it, or go on', (t) => {
  for (const last of [3, 6].map((index) => [index, 2]))
    t.equal(after(installAndHear, last)?.says, undefined);
  t.end();
});

test('a candidate may show its old log as long as the snapshot may not be installed', (t) => {
  const refuses = (run) => run.answer(heartbeat(run), { success: false });
  for (const [what, story] of Object.entries({
    'the service has not called CondInstallSnapshot': (run) => [refuses(run), hear(run)],
    'a crash undoes the snapshot': (run) => [installAndHear(run), boot(run, 0)],
    'the service has got an older snapshot': (run) => [install(run, 1), hear(run)],
    'the request for votes was made before, and is sent late': install,
    'a request was handled before, and is answered late': (run) => {
      const early = run.deliver(heartbeat(run));
      install(run);
      run.reply(early, { success: true });
    },
    'a refusal only repeats the term of the request': (run) => [install(run), refuses(run)],
    'the request is repeated in a term that began before': (run) => {
      install(run);
      run.answer(heartbeat(run), { success: false, term: 4 });
    },
  }))
    t.equal(after(story)?.says, undefined, what);
  t.equal(after(hear, [6, 1], offered({ offset: 0, done: false }))?.says, undefined, 'a chunk');
  t.end();
});
