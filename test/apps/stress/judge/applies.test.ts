// What a lab applies is judged as the course's tester of its year would.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { isNodeReport } from '../../../../apps/stress/judge/recording.ts';
import { describeApplyCoverage } from '../../../../apps/stress/report/applied.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { htmlInjection, RecordedScript } from '../report/moments.ts';
import { Script } from './script.ts';
import { longTest } from '../../../tiers.ts';

class Lab extends Script {
  readonly isStrict: boolean;

  constructor(isStrict = true) {
    super();
    this.isStrict = isStrict;
    for (const node of ['n1', 'n2', 'n3']) this.boot(node);
  }

  boot(node: string, takenAt: number | null = 0) {
    this.see({ type: 'boot', node, takenAt, isStrict: this.isStrict });
    return this;
  }

  /** Each letter is a command. */
  apply(node: string, from: number, commands: string) {
    for (const [place, command] of commands.split('').entries())
      this.see({ type: 'apply', node, index: from + place, command });
    return this;
  }

  install(node: string, index: number, takenAt: number | null = index) {
    this.see({ type: 'install', node, index, takenAt });
    return this;
  }

  compact(node: string, index: number) {
    this.see({ type: 'compact', node, index });
    return this;
  }
}

const [safety, order, intact] = [
  stressChecks.stateMachineSafety.name,
  stressChecks.appliesInOrder.name,
  stressChecks.snapshotIsIntact.name,
];
const fine = 'nothing';

const stories: [string, (lab: Lab) => Lab, until2021: string, since2022: string][] = [
  ['nodes agree', (lab) => lab.apply('n1', 1, 'abc').apply('n2', 1, 'ab'), fine, fine],
  ['nodes differ', (lab) => lab.apply('n1', 1, 'abc').apply('n2', 1, 'ax'), safety, safety],
  ['an index is skipped', (lab) => lab.apply('n1', 1, 'a').apply('n1', 3, 'c'), order, order],
  ['the entry at index 0 is applied', (lab) => lab.apply('n1', 0, '-a'), fine, fine],
  [
    'a lab without snapshots repeats',
    (lab) => lab.apply('n1', 1, 'ab').apply('n1', 1, 'abc'),
    fine,
    fine,
  ],
  ['a repeat differs', (lab) => lab.apply('n1', 1, 'ab').apply('n1', 2, 'x'), safety, safety],
  [
    'a lab with snapshots repeats',
    (lab) => lab.apply('n1', 1, 'ab').compact('n1', 2).apply('n1', 2, '-'),
    fine,
    order,
  ],
  [
    'an entry comes after its snapshot',
    (lab) => lab.install('n1', 5).apply('n1', 5, 'e'),
    fine,
    order,
  ],
  [
    'a new life applies the log again',
    (lab) => lab.apply('n1', 1, 'ab').restart('n1').boot('n1').apply('n1', 1, 'ab'),
    fine,
    fine,
  ],
  [
    'a new life applies something else',
    (lab) => lab.apply('n1', 1, 'ab').restart('n1').boot('n1').apply('n1', 1, 'x'),
    safety,
    safety,
  ],
  [
    'lastApplied survives a restart',
    (lab) => lab.apply('n1', 1, 'ab').restart('n1').boot('n1').apply('n1', 3, 'c'),
    order,
    order,
  ],
  [
    'a new life goes on after its snapshot',
    (lab) => lab.boot('n1', 2).apply('n1', 3, 'c'),
    fine,
    fine,
  ],
  [
    'a new life gets its snapshot again',
    (lab) => lab.boot('n1', 2).install('n1', 2).apply('n1', 3, 'c'),
    fine,
    fine,
  ],
  [
    'a killed node reports late',
    (lab) => lab.apply('n2', 1, 'a').restart('n1').apply('n1', 1, 'x').install('n1', 3, null),
    fine,
    fine,
  ],
  [
    'Raft goes on from an old snapshot',
    (lab) => lab.apply('n1', 1, 'abc').install('n1', 1).apply('n1', 2, 'bc'),
    fine,
    fine,
  ],
  [
    'Raft forgets an old snapshot',
    (lab) => lab.apply('n1', 1, 'abc').install('n1', 1).apply('n1', 4, 'd'),
    order,
    order,
  ],
  ['a snapshot is unreadable', (lab) => lab.install('n1', 5, null), intact, intact],
  ['a saved snapshot is unreadable', (lab) => lab.boot('n1', null), intact, intact],
  ['a snapshot holds less than it says', (lab) => lab.install('n1', 5, 3), intact, intact],
  [
    'a snapshot holds more than it says',
    (lab) => lab.install('n1', 1, 2).apply('n1', 2, 'bc'),
    fine,
    intact,
  ],
];

test("applies are judged by the rules of the lab's year", (t) => {
  for (const [name, story, ...expected] of stories)
    t.deepEqual([story(new Lab(false)).broken, story(new Lab(true)).broken], expected, name);
  t.end();
});

test('the proof includes a request only if the follower committed beyond all that it got', (t) => {
  const exhibits = (entries: number[]) => {
    const lab = new Lab().elect('n1', 2, 'n2').apply('n1', 1, 'a');
    lab.deliver(lab.append('n1', 'n3', 2, [0, 0], entries, 1));
    lab.deliver(lab.append('n1', 'n3', 2, [0, 0], [], 1));
    return lab.apply('n3', 1, 'x').judge.finding?.exhibits.map(([{ type }]) => type);
  };
  t.deepEqual(exhibits([]), ['apply', 'append_entries', 'apply']);
  t.deepEqual(exhibits([2]), ['apply', 'apply']);
  t.end();
});

test('a skipped first entry is only put down to a restart if there was one', (t) => {
  const says = (lab: Lab) => lab.apply('n1', 2, 'b').judge.finding?.says;
  t.match(says(new Lab()), /single goroutine/);
  t.match(
    says(new Lab().restart('n1').boot('n1')),
    /After a restart.*resume applying at entry 1\./,
  );
  t.end();
});

longTest('in a long log, an entry is never compared with one at another index', (t) => {
  const log = 'abc'.repeat(20_000);
  const lab = new Lab().apply('n1', 1, log).apply('n2', 1, log.slice(0, -1));
  t.equal(lab.broken, fine);
  t.equal(lab.apply('n2', log.length, 'x').broken, safety);
  t.end();
});

test('the result says whether applies were checked', (t) => {
  t.match(
    describeApplyCoverage(new Script().judge.applies),
    /^This run does not show what the nodes apply, .* were not checked$/,
  );
  const { applies } = new Lab().apply('n1', 1, 'ab').install('n2', 2).judge;
  t.match(describeApplyCoverage(applies), /^2 entries checked .* 1 snapshot$/);
  t.end();
});

test('a report that lacks a field is none', (t) => {
  const reports = [
    { type: 'boot', node: 'n1', takenAt: 0, isStrict: false },
    { type: 'apply', node: 'n1', index: 1, command: '' },
    { type: 'install', node: 'n1', index: 1, takenAt: null },
    { type: 'compact', node: 'n1', index: 1 },
  ];
  for (const report of reports) {
    const needless = Object.keys(report).filter((key) =>
      isNodeReport({ ...report, [key]: undefined }),
    );
    t.deepEqual([isNodeReport(report), needless], [true, []], report.type);
  }
  t.end();
});

test('a moment shows the applies of the proof and no others, with commands as text', async (t) => {
  const tape = new RecordedScript();
  for (const [node, last] of [
    ['n1', 'b'],
    ['n2', htmlInjection],
  ]) {
    tape.see({ type: 'boot', node, takenAt: 0, isStrict: true });
    tape.see({ type: 'apply', node, index: 1, command: 'a' });
    tape.see({ type: 'apply', node, index: 2, command: last });
  }
  const moment = await tape.moment();
  t.deepEqual(
    moment.rows.flatMap(({ says, message }) =>
      message ? `${message.exhibit.number} ${says}` : [],
    ),
    ['1 n1 applies entry 2: b', `2 n2 applies entry 2: ${htmlInjection}`],
  );
  t.notOk(renderExcerptPage(moment).includes('<img'));
});

test('a saved snapshot in another format is a proof only if the tester reads it', (t) => {
  t.equal(new Lab(true).boot('n1', null).judge.finding?.assumes, undefined);
  t.match(new Lab(false).boot('n1', null).judge.finding?.assumes ?? '', /its own format/);
  t.end();
});
