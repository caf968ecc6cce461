// Plants classic Raft mistakes in "hosts": correct designs of a node that differ in what can hide a
// mistake. The grader's safety checks must catch each mistake in each host, unless an "exemption"
// explains why it is harmless there. The nightly tier tries all pairs, and CI a sample.

import test from 'tape';
import { inThisPart, isNightly } from '../../tiers.ts';
import { slownessOf } from './design.ts';
import { exemptionOf } from './exemptions.ts';
import type { HostName } from './hosts.ts';
import { hostNames, hosts } from './hosts.ts';
import { assignmentFor, catchOf, failuresOf } from './marks.ts';
import type { MistakeName } from './mistakes.ts';
import { mistakeNames, mistakes } from './mistakes.ts';

/**
 * CI plants one mistake that random runs miss, and a harmless one. test/lib/trials/safety/ plants
 * the others that random runs miss, and plays only the scripts that are meant to catch them.
 */
const sampleForCi: Partial<Record<HostName, readonly MistakeName[]>> = {
  'as-in-the-paper': ['truncates-to-commit-index', 'commits-past-the-request'],
};

test('the rules that a mistake is said to damage exist in our own node', (t) => {
  const { rules } = assignmentFor(hosts['with-pre-votes']).node;
  const knownRules = new Set(['init', ...rules.map(({ name }) => name)]);

  for (const mistake of mistakeNames) {
    const unknownRules = mistakes[mistake].damages.filter((rule) => !knownRules.has(rule));

    t.deepEqual(unknownRules, [], mistake);
  }
  t.end();
});

test('no mistake is exempt in all hosts', (t) => {
  for (const mistake of mistakeNames) {
    const isHarmfulSomewhere = hostNames.some((name) => !exemptionOf({ ...hosts[name], mistake }));

    t.ok(isHarmfulSomewhere, mistake);
  }
  t.end();
});

for (const name of inThisPart(hostNames)) {
  const host = hosts[name];
  const assignment = assignmentFor(host);

  if (isNightly) {
    test(`the design ${name} gets full marks without a mistake`, (t) => {
      const seed = 1;

      t.equal(slownessOf(host), undefined, 'it has no excuse for missing a deadline');
      t.deepEqual(failuresOf(host, seed), []);
      t.end();
    });
  }

  const plantedMistakes = isNightly ? mistakeNames : (sampleForCi[name] ?? []);
  for (const mistake of plantedMistakes) {
    const design = { ...host, mistake };
    const exemption = exemptionOf(design);

    test(`${mistake} is ${exemption ? 'harmless' : 'caught'} in the design ${name}`, (t) => {
      // The first safety check that fails, and in which run. It is undefined if none fails.
      const failedCheck = catchOf(design, assignment);

      if (exemption) {
        t.equal(failedCheck, undefined, exemption);
      } else {
        const { wrong, line } = mistakes[mistake];
        t.ok(failedCheck, failedCheck ?? `${wrong} (Figure 2, ${line})`);
      }
      t.end();
    });
  }
}
