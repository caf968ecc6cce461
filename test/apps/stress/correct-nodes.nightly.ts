// `stress` never accuses our own two nodes when they are correct.

import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { hasGo, inParallel, testLabFolder, testNodeCommand, runStress } from './command.ts';

test('twenty runs of the correct nodes are clean on a busy machine', async (t) => {
  const variations = [
    '--pre-vote',
    '--snapshots',
    '--late',
    '--one-way',
    '--no-op',
    '--zero-based',
  ];
  const odd = ['--names', join(packageRoot, 'test/apps/stress/odd-names.json')];
  await inParallel(
    Array.from({ length: 20 }, (_, run) => async () => {
      const spelling = ['snake', 'camel', 'odd'][run % 3];
      const flags = variations.filter((_, bit) => ((run * 13) >> bit) & 1).join(' ');
      const node = [
        '--exec',
        testNodeCommand(`${flags} --spelling ${spelling}`),
        ...(spelling === 'odd' ? odd : []),
      ];
      const args = [
        ...(hasGo() && run % 5 < 2 ? [testLabFolder, '--real-time'] : node),
        '--faults',
        'all',
        '--nodes',
        run % 4 ? '5' : '3',
      ];
      const { says, code } = await runStress(t, args);
      t.ok(
        code === 0 && /and all \d+ message rules/.test(says),
        `${args.join(' ')}: ${says.slice(0, 600)}`,
      );
    }),
  );
});
