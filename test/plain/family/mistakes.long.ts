// A check of safety catches each classic mistake in each design in which it does harm. The nightly run tries all pairs.

import test from 'tape';
import { inThisPart, isNightly } from '../../tiers.ts';
import { slownessOf } from './design.ts';
import { exemptionOf } from './exemptions.ts';
import type { HostName } from './hosts.ts';
import { hostNames, hosts } from './hosts.ts';
import { assignmentFor, catchOf, failuresOf } from './marks.ts';
import type { MistakeName } from './mistakes.ts';
import { mistakeNames, mistakes } from './mistakes.ts';

/** What CI tries: pairs that random runs don't catch, and one that is harmless. */
const sample: Partial<Record<HostName, readonly MistakeName[]>> = {
  'as-in-the-paper': ['truncates-to-commit-index', 'commits-past-the-request'],
  'three-numbered': ['counts-old-acknowledgments'],
  'eight-by-term': [
    'acknowledges-its-whole-log',
    'commits-past-the-request',
    'keeps-progress-when-reelected',
  ],
  'with-pre-votes': ['frees-its-vote-for-a-leader', 'commits-entries-of-old-terms'],
};

test('each mistake damages rules that our node has, and does harm in some design', (t) => {
  const { rules } = assignmentFor(hosts['with-pre-votes']).node;
  const known = new Set(['init', ...rules.map(({ name }) => name)]);
  for (const mistake of mistakeNames) {
    t.deepEqual(
      mistakes[mistake].damages.filter((rule) => !known.has(rule)),
      [],
      mistake,
    );
    t.ok(
      hostNames.some((name) => !exemptionOf({ ...hosts[name], mistake })),
      mistake,
    );
  }
  t.end();
});

for (const name of inThisPart(hostNames)) {
  const host = hosts[name];
  const assignment = assignmentFor(host);
  if (isNightly)
    test(`the design ${name} gets full marks without a mistake`, (t) => {
      t.equal(slownessOf(host), undefined);
      t.deepEqual(failuresOf(host, 1, assignment), []);
      t.end();
    });
  for (const mistake of isNightly ? mistakeNames : (sample[name] ?? [])) {
    const design = { ...host, mistake };
    const exemption = exemptionOf(design);
    test(`${mistake} is ${exemption ? 'harmless' : 'caught'} in the design ${name}`, (t) => {
      const caught = catchOf(design, assignment);
      const { wrong, line } = mistakes[mistake];
      if (exemption) t.equal(caught, undefined, exemption);
      else t.ok(caught, caught ?? `${wrong} (Figure 2, ${line})`);
      t.end();
    });
  }
}
