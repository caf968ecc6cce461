// A node that installs a snapshot must discard later entries that conflict with it (Fig. 13). The
// judge of `stress` proves this bug from a later RequestVote, but must not accuse a node that may
// not have installed the snapshot yet. A Script feeds the judge handwritten events. In its calls, a
// pair is an entry's [index, term], and the list after it has the term of each new entry.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { Script } from './script.ts';

/** The last entry of n3's old log, which conflicts with the snapshot. */
const conflictingEnd = [6, 1];

/**
 * n3 has entries 1 to 6 of term 1. n2 leads term 2, and has replaced all but the first. It has sent
 * n3 a snapshot that ends with entry 3 of term 2, and n3 has replied.
 */
function offerSnapshot(moreFields = {}) {
  const run = new Script(5);

  run.elect('n1', 1, 'n2 n3');
  run.store('n1', 'n2', 1, [0, 0], [1]);
  run.store('n1', 'n3', 1, [0, 0], [1, 1, 1, 1, 1, 1]);

  run.elect('n2', 2, 'n4 n5', [1, 1]);
  for (const node of ['n4', 'n5']) run.store('n2', node, 2, [0, 0], [1, 2, 2]);

  const snapshot = { term: 2, last_included_index: 3, last_included_term: 2, ...moreFields };
  run.answer(run.call('n2', 'n3', { type: 'install_snapshot', ...snapshot }), {});
  return run;
}

/** n3 reports that its service (the state machine) has received the snapshot up to this index. */
function reportInstall(run: Script, index = 3) {
  run.see({ type: 'install', node: 'n3', index, takenAt: index });
}

/** n3 restarts, and reports a saved snapshot that ends at `takenAt`, or 0 for none. */
function reboot(run: Script, takenAt: number) {
  run.restart('n3');
  run.see({ type: 'boot', node: 'n3', takenAt, isStrict: true });
}

const sendHeartbeat = (run: Script) => run.append('n2', 'n3', 2, [3, 2], [], 3);

/** n3 accepts a heartbeat, which shows that it is still in term 2. */
const acceptHeartbeat = (run: Script) => run.answer(sendHeartbeat(run), { success: true });

const refuseHeartbeat = (run: Script, term = 2) =>
  run.answer(sendHeartbeat(run), { success: false, term });

/** n3 asks for a vote in term 4, with this last entry. Returns the judge's finding, if any. */
function campaign(run: Script, lastEntry) {
  run.ask('n3', 'n1', 4, lastEntry);
  return run.judge.finding;
}

test('a node that installs a snapshot, and then campaigns with its old log, is accused', (t) => {
  const run = offerSnapshot();
  reportInstall(run);
  acceptHeartbeat(run);

  const { rule, says, exhibits } = campaign(run, conflictingEnd);

  t.equal(rule, stressChecks.conflictIsDiscarded);
  // "n3 installed a snapshot that ends with entry 3 of term 2, and later asked for votes with a log
  // that ended with entry 6 of term 1."
  t.match(says, /^n3 installed .* entry 3 of term 2, and later .* ended with entry 6 of term 1\./);
  const citedTypes = exhibits.map(([{ type }]) => type);
  t.deepEqual(citedTypes, ['install_snapshot', 'install', 'append_entries_res', 'request_vote']);
  t.end();
});

test('a node that restarts with a snapshot, and campaigns with its old log, is accused', (t) => {
  const run = offerSnapshot();
  reboot(run, 3);

  const finding = campaign(run, conflictingEnd);

  t.equal(finding?.rule, stressChecks.conflictIsDiscarded);
  t.end();
});

test('a refusal with a newer term proves that the campaign began after the installation', (t) => {
  const run = offerSnapshot();
  reportInstall(run);
  // n3 is only in term 3 here, so it makes its request of term 4 later.
  refuseHeartbeat(run, 3);

  const finding = campaign(run, conflictingEnd);

  t.equal(finding?.rule, stressChecks.conflictIsDiscarded);
  t.end();
});

test("a candidate whose log ends with the snapshot, or goes on in the snapshot's term, is not accused", (t) => {
  for (const lastIndex of [3, 6]) {
    const run = offerSnapshot();
    reportInstall(run);
    acceptHeartbeat(run);

    const finding = campaign(run, [lastIndex, 2]);

    t.equal(finding?.says, undefined, `the log ends with entry ${lastIndex} of term 2`);
  }
  t.end();
});

test('a candidate with its old log is not accused if its request may predate the installation', (t) => {
  const stories = {
    // So n3 never reports an installation.
    'the service has not called CondInstallSnapshot': (run) => {
      refuseHeartbeat(run);
      acceptHeartbeat(run);
    },
    'a crash undoes the snapshot': (run) => {
      reportInstall(run);
      acceptHeartbeat(run);
      reboot(run, 0);
    },
    'the service has got an older snapshot': (run) => {
      reportInstall(run, 1);
      acceptHeartbeat(run);
    },
    // In the remaining stories, nothing shows that n3's term was below 4 after the installation.
    'the request for votes was made before, and is sent late': (run) => {
      reportInstall(run);
    },
    'a request was handled before, and is answered late': (run) => {
      const earlyHeartbeat = run.deliver(sendHeartbeat(run));
      reportInstall(run);
      run.reply(earlyHeartbeat, { success: true });
    },
    'a refusal only repeats the term of the request': (run) => {
      reportInstall(run);
      refuseHeartbeat(run);
    },
    'the request is repeated in a term that began before': (run) => {
      reportInstall(run);
      refuseHeartbeat(run, 4);
    },
  };

  for (const [label, play] of Object.entries(stories)) {
    const run = offerSnapshot();
    play(run);

    const finding = campaign(run, conflictingEnd);

    t.equal(finding?.says, undefined, label);
  }
  t.end();
});

test('a candidate with its old log is not accused if it got only one chunk of the snapshot', (t) => {
  // The judge doesn't read these fields. It waits for a report of an installation, and none comes.
  const run = offerSnapshot({ offset: 0, done: false });
  acceptHeartbeat(run);

  const finding = campaign(run, conflictingEnd);

  t.equal(finding?.says, undefined);
  t.end();
});
