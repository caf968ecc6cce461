// `stress` finds the bugs that are planted in our own two nodes, and never accuses them when they are correct.

import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { checks } from '../../../apps/stress/judge/checks.ts';
import { root } from '../../../lib/root.ts';
import { describedBy, labOnly, ownLab, ownNode, runStress, scratchFolder } from './command.ts';

const hasGo = spawnSync('go', ['version']).status === 0;

/** In real time, chance decides which evidence of a bug comes first. */
const provenFirst = {
  // The clients see a wrong entry before any message proves it.
  'skips-prev-check': [checks.linearizability],
  // A lab applies another command in place of a dropped one before its messages show the loss.
  'leader-drops-entries': [checks.stateMachineSafety],
  // A leader is deposed before it announces the commit, and shows it only when it leads again.
  'commits-without-majority': [checks.commitOwnTerm],
};

/** Four runs at once are twenty processes, which keeps a small machine busy. */
async function inParallel(jobs: (() => Promise<void>)[]) {
  const work = async () => {
    for (let job = jobs.shift(); job; job = jobs.shift()) await job();
  };
  await Promise.all([work(), work(), work(), work()]);
}

for (const kind of ['Maelstrom', '6.5840'])
  test(
    `nearly all bugs in the node for ${kind} are found, and named well`,
    { skip: kind === '6.5840' && !hasGo },
    async (t) => {
      // A lab's reads go through our adapter.
      const bugs = Object.entries({ ...describedBy, ...(kind === '6.5840' && labOnly) }).filter(
        ([bug]) => kind === 'Maelstrom' || !/^(stale|stops)/.test(bug),
      );
      const missed: string[] = [];
      await inParallel(
        bugs.map(([bug, fitting]) => async () => {
          const faults = bug.startsWith('forgets') ? ['--faults', 'all'] : [];
          const args =
            kind === 'Maelstrom'
              ? ['--exec', ownNode(`--bug ${bug}`), ...faults]
              : [ownLab, '--real-time'];
          let { says, code } = await runStress(t, args, { BUG: bug });
          // By chance, a bug keeps the nodes from ever serving. Then there is nothing to judge.
          if (says.includes('Could not judge'))
            ({ says, code } = await runStress(t, args, { BUG: bug }));
          if (code === 0) return void missed.push(bug);
          t.ok(
            [...fitting, ...(provenFirst[bug] ?? [])].some(({ name }) =>
              says.includes(` rule ${name} `),
            ),
            `${bug}: ${says.slice(0, 400)}`,
          );
          t.comment(`${bug}: ${/time (\S+ s)/.exec(says)?.[1]}`);
        }),
      );
      t.ok(missed.length <= 1, `missed: ${missed.join(', ')}`);
    },
  );

test('twenty runs of the correct nodes are clean on a busy machine', async (t) => {
  const variations = [
    '--pre-vote',
    '--snapshots',
    '--late',
    '--one-way',
    '--no-op',
    '--zero-based',
  ];
  const odd = ['--names', join(root, 'test/apps/stress/odd-names.json')];
  await inParallel(
    Array.from({ length: 20 }, (_, run) => async () => {
      const spelling = ['snake', 'camel', 'odd'][run % 3];
      const flags = variations.filter((_, bit) => ((run * 13) >> bit) & 1).join(' ');
      const node = [
        '--exec',
        ownNode(`${flags} --spelling ${spelling}`),
        ...(spelling === 'odd' ? odd : []),
      ];
      const args = [
        ...(hasGo && run % 5 < 2 ? [ownLab, '--real-time'] : node),
        '--faults',
        'all',
        '--nodes',
        run % 4 ? '5' : '3',
      ];
      const { says, code } = await runStress(t, args);
      t.ok(
        code === 0 && /and all \d+ rules/.test(says),
        `${args.join(' ')}: ${says.slice(0, 600)}`,
      );
    }),
  );
});

test('a program that hangs or never serves gets a clear message', async (t) => {
  const init = `read -r line; echo '{"dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';`;
  // n2 stops reading for good after its first 300 messages.
  const oneHangs = `case $RAFT_DATA_DIR in */n2) sed -u 300q | ${ownNode()}; sleep 600;; *) ${ownNode()};; esac`;
  const cases: [command: string, says: RegExp][] = [
    ['sleep 600', /n\d did not answer init within 20 s/],
    [
      `${init} sleep 600`,
      /No write succeeded in 20 s, even without faults\. The nodes sent each other nothing/,
    ],
    [oneHangs, /n2 hangs: it gets requests, but has printed nothing/],
  ];
  await inParallel(
    cases.map(([command, expected]) => async () => {
      const { says, code } = await runStress(t, [
        '--exec',
        command,
        '--seconds',
        '20',
        '--faults',
        'none',
      ]);
      t.equal(code, 2);
      t.match(says, expected);
    }),
  );
});

test(
  'a lab that is tested from inside its folder gets no new file',
  { skip: !hasGo },
  async (t) => {
    const [lab, TMPDIR] = [scratchFolder(t), scratchFolder(t)];
    cpSync(ownLab, lab, { recursive: true });
    const before = readdirSync(lab, { recursive: true });
    for (const [path, cwd] of [
      ['.', lab],
      ['raft', join(lab, 'src')],
      ['..', join(lab, 'src')],
      ['src/raft', lab],
    ] as const) {
      const { says, code } = await runStress(
        t,
        [path, '--real-time', '--seconds', '1'],
        { TMPDIR },
        cwd,
      );
      t.equal(code, 0, says);
      t.deepEqual(readdirSync(lab, { recursive: true }), before, path);
    }
  },
);
