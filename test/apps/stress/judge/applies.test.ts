// A lab (a student's Go code for MIT 6.5840) reports each entry and snapshot that a node applies,
// that is, hands to its service. The judge checks those reports by the rules of the course's own
// tester. Since 2022, that tester is "strict": it rejects more, once snapshots are in use.
// The judge's "finding" is a broken rule. Its "exhibits" are the events that prove it.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { isNodeReport } from '../../../../apps/stress/judge/recording.ts';
import { describeApplyCoverage } from '../../../../apps/stress/report/applied.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { htmlInjection, RecordedScript } from '../report/moments.ts';
import { Script } from './script.ts';
import { longTest } from '../../../tiers.ts';
import { appliesUnchecked, regex } from '../../../phrases.ts';

/** A hand-written run of a lab, in which n1, n2, and n3 have started. */
class Lab extends Script {
  readonly isStrict: boolean;

  constructor({ isStrict = true } = {}) {
    super();
    this.isStrict = isStrict;
    for (const node of ['n1', 'n2', 'n3']) this.boot(node);
  }

  /** A node starts from a saved snapshot that was taken at this index. 0 means that it has none. */
  boot(node: string, takenAt: number | null = 0) {
    this.see({ type: 'boot', node, takenAt, isStrict: this.isStrict });
    return this;
  }

  /** A node applies consecutive entries. Each character of `commands` is one command. */
  apply(node: string, firstIndex: number, commands: string) {
    for (const [offset, command] of commands.split('').entries()) {
      this.see({ type: 'apply', node, index: firstIndex + offset, command });
    }
    return this;
  }

  /** The service gets a snapshot that claims to end at `index`, and really ends at `takenAt`. */
  install(node: string, index: number, takenAt: number | null = index) {
    this.see({ type: 'install', node, index, takenAt });
    return this;
  }

  /** A node's service takes a snapshot of its own. */
  compact(node: string, index: number) {
    this.see({ type: 'compact', node, index });
    return this;
  }
}

/** The `takenAt` of bytes that are not a snapshot that any service has taken. */
const unreadable = null;

// The values of `lab.broken`.
const noBrokenRule = 'nothing';
const stateMachineSafety = stressChecks.stateMachineSafety.name;
const appliesInOrder = stressChecks.appliesInOrder.name;
const snapshotIsIntact = stressChecks.snapshotIsIntact.name;

const cases = [
  {
    label: 'two nodes apply the same commands',
    play: (lab) => lab.apply('n1', 1, 'abc').apply('n2', 1, 'ab'),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'two nodes apply different commands at index 2',
    play: (lab) => lab.apply('n1', 1, 'abc').apply('n2', 1, 'ax'),
    until2021: stateMachineSafety,
    since2022: stateMachineSafety,
  },
  {
    label: 'a node skips index 2',
    play: (lab) => lab.apply('n1', 1, 'a').apply('n1', 3, 'c'),
    until2021: appliesInOrder,
    since2022: appliesInOrder,
  },
  {
    label: 'a node also applies its dummy entry at index 0',
    play: (lab) => lab.apply('n1', 0, '-a'),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'a node without a snapshot applies entries again',
    play: (lab) => lab.apply('n1', 1, 'ab').apply('n1', 1, 'abc'),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'a node applies an index again, with another command',
    play: (lab) => lab.apply('n1', 1, 'ab').apply('n1', 2, 'x'),
    until2021: stateMachineSafety,
    since2022: stateMachineSafety,
  },
  {
    // The old tester does not even compare the command of such a repeat.
    label: 'a node with a snapshot applies an index again',
    play: (lab) => lab.apply('n1', 1, 'ab').compact('n1', 2).apply('n1', 2, '-'),
    until2021: noBrokenRule,
    since2022: appliesInOrder,
  },
  {
    label: 'a node applies the last entry of the snapshot that it has just installed',
    play: (lab) => lab.install('n1', 5).apply('n1', 5, 'e'),
    until2021: noBrokenRule,
    since2022: appliesInOrder,
  },
  {
    label: 'after a restart, a node applies its log again',
    play: (lab) => lab.apply('n1', 1, 'ab').restart('n1').boot('n1').apply('n1', 1, 'ab'),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'after a restart, a node applies another command',
    play: (lab) => lab.apply('n1', 1, 'ab').restart('n1').boot('n1').apply('n1', 1, 'x'),
    until2021: stateMachineSafety,
    since2022: stateMachineSafety,
  },
  {
    // The old tester misses this. We reject it anyway, because the service loses commands.
    label: 'after a restart without a snapshot, a node goes on from its old lastApplied',
    play: (lab) => lab.apply('n1', 1, 'ab').restart('n1').boot('n1').apply('n1', 3, 'c'),
    until2021: appliesInOrder,
    since2022: appliesInOrder,
  },
  {
    label: 'a node starts from a snapshot, and applies the next entry',
    play: (lab) => lab.boot('n1', 2).apply('n1', 3, 'c'),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'a node starts from a snapshot, and installs that snapshot again',
    play: (lab) => lab.boot('n1', 2).install('n1', 2).apply('n1', 3, 'c'),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'wrong reports from a killed node are ignored until it boots again',
    play: (lab) =>
      lab.apply('n2', 1, 'a').restart('n1').apply('n1', 1, 'x').install('n1', 3, unreadable),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'a node installs an old snapshot, and goes on from there',
    play: (lab) => lab.apply('n1', 1, 'abc').install('n1', 1).apply('n1', 2, 'bc'),
    until2021: noBrokenRule,
    since2022: noBrokenRule,
  },
  {
    label: 'a node installs an old snapshot, but goes on from where it was before',
    play: (lab) => lab.apply('n1', 1, 'abc').install('n1', 1).apply('n1', 4, 'd'),
    until2021: appliesInOrder,
    since2022: appliesInOrder,
  },
  {
    label: 'a node installs an unreadable snapshot',
    play: (lab) => lab.install('n1', 5, unreadable),
    until2021: snapshotIsIntact,
    since2022: snapshotIsIntact,
  },
  {
    label: 'a node starts from an unreadable snapshot',
    play: (lab) => lab.boot('n1', unreadable),
    until2021: snapshotIsIntact,
    since2022: snapshotIsIntact,
  },
  {
    // The old tester misses this, too, but the service loses commands.
    label: 'a snapshot holds fewer entries than it claims',
    play: (lab) => lab.install('n1', 5, 3),
    until2021: snapshotIsIntact,
    since2022: snapshotIsIntact,
  },
  {
    label: 'a snapshot holds more entries than it claims',
    play: (lab) => lab.install('n1', 1, 2).apply('n1', 2, 'bc'),
    until2021: noBrokenRule,
    since2022: snapshotIsIntact,
  },
];

test("what a node applies is judged by the rules of the lab's year", (t) => {
  for (const { label, play, until2021, since2022 } of cases) {
    const oldLab = new Lab({ isStrict: false });
    const newLab = new Lab({ isStrict: true });

    play(oldLab);
    play(newLab);

    t.deepEqual([oldLab.broken, newLab.broken], [until2021, since2022], label);
  }
  t.end();
});

test('a proof cites a request if a follower applied an entry that only its leaderCommit covers', (t) => {
  /**
   * n1 sends n3 entries with these terms, and then a heartbeat, both with leaderCommit 1. Then n3
   * applies another first command than n1 did. Returns the type of each exhibit.
   */
  const listExhibitsAfter = (entryTerms: number[]) => {
    const lab = new Lab().elect('n1', 2, 'n2').apply('n1', 1, 'a');
    lab.deliver(lab.append('n1', 'n3', 2, [0, 0], entryTerms, 1));
    lab.deliver(lab.append('n1', 'n3', 2, [0, 0], [], 1));
    lab.apply('n3', 1, 'x');
    return lab.judge.finding?.exhibits.map(([event]) => event.type);
  };

  t.deepEqual(listExhibitsAfter([]), ['apply', 'append_entries', 'apply'], 'n3 never got entry 1');
  t.deepEqual(listExhibitsAfter([2]), ['apply', 'apply'], 'n3 was allowed to commit entry 1');
  t.end();
});

test('the advice for a skipped first entry blames a restart only if there was one', (t) => {
  const fresh = new Lab().apply('n1', 2, 'b');
  const restarted = new Lab().restart('n1').boot('n1').apply('n1', 2, 'b');

  t.match(fresh.judge.finding?.says, /exactly once, from a single goroutine/);
  // "After a restart, the service has lost any state …, so Raft must resume applying at entry 1."
  t.match(restarted.judge.finding?.says, /After a restart.*resume applying at entry 1\./);
  t.end();
});

longTest('in a log of 60,000 entries, only entries at the same index are compared', (t) => {
  // The judge has 50,000 slots for entries, and reuses them. That is no multiple of 3, so two
  // entries that share a slot have different commands.
  const log = 'abc'.repeat(20_000);
  const lab = new Lab();

  lab.apply('n1', 1, log).apply('n2', 1, log.slice(0, -1));
  t.equal(lab.broken, noBrokenRule, 'n2 agrees on all entries but the last');

  lab.apply('n2', log.length, 'x');
  t.equal(lab.broken, stateMachineSafety, 'n2 applies another last entry');
  t.end();
});

test('the summary counts what was applied, or says that the program does not report it', (t) => {
  const withoutReports = new Script();
  const lab = new Lab().apply('n1', 1, 'ab').install('n2', 2);

  // "… apply, so State Machine Safety, apply order, and snapshots were not checked"
  t.match(describeApplyCoverage(withoutReports.judge.applies), regex`^${appliesUnchecked}$`);
  // "2 entries checked for State Machine Safety and apply order, plus 1 snapshot"
  t.match(describeApplyCoverage(lab.judge.applies), /^2 entries checked .* 1 snapshot$/);
  t.end();
});

test("a node's report is valid only with all of its fields", (t) => {
  const reports = [
    { type: 'boot', node: 'n1', takenAt: 0, isStrict: false },
    { type: 'apply', node: 'n1', index: 1, command: '' },
    { type: 'install', node: 'n1', index: 1, takenAt: null },
    { type: 'compact', node: 'n1', index: 1 },
  ];

  for (const report of reports) {
    const isValid = isNodeReport(report);
    const optionalFields = Object.keys(report).filter((key) =>
      isNodeReport({ ...report, [key]: undefined }),
    );

    t.deepEqual([isValid, optionalFields], [true, []], report.type);
  }
  t.end();
});

test('the page about a failure shows only the conflicting applies, and escapes their HTML', async (t) => {
  // The nodes agree on entry 1, but not on entry 2.
  const run = new RecordedScript();
  for (const [node, secondCommand] of Object.entries({ n1: 'b', n2: htmlInjection })) {
    run.see({ type: 'boot', node, takenAt: 0, isStrict: true });
    run.see({ type: 'apply', node, index: 1, command: 'a' });
    run.see({ type: 'apply', node, index: 2, command: secondCommand });
  }

  const excerpt = await run.moment();

  const numberedExhibits = excerpt.rows
    .filter(({ message }) => message)
    .map(({ says, message }) => `${message.exhibit.number} ${says}`);
  t.deepEqual(numberedExhibits, [
    '1 n1 applies entry 2: b',
    `2 n2 applies entry 2: ${htmlInjection}`,
  ]);
  t.notOk(renderExcerptPage(excerpt).includes('<img'), "the command's <img> tag is escaped");
});

test('a finding about an unreadable saved snapshot has a caveat, unless the tester is strict', (t) => {
  // A strict tester reads the saved snapshot itself. With an older one, Raft may wrap it.
  const newLab = new Lab({ isStrict: true }).boot('n1', unreadable);
  const oldLab = new Lab({ isStrict: false }).boot('n1', unreadable);

  t.equal(newLab.judge.finding?.assumes, undefined);
  t.match(oldLab.judge.finding?.assumes ?? '', /If your Raft saves the snapshot in its own format/);
  t.end();
});
