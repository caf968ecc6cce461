// docs/protocol.md lists every field that the grader needs. A correct node that calls one of them something else is told so.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { withRenamedFields } from './renamed.ts';

const [, section] = /^## What the grader reads$(.*?)^## /ms.exec(
  readFileSync(join(packageRoot, 'docs/protocol.md'), 'utf8'),
);

const documented = new Map(
  [...section.matchAll(/^\| (`.*?) \| (optional)?/gm)].flatMap(([, fields, optional]) =>
    [...fields.matchAll(/`(\w+\.\w+)`/g)].map(([, place]) => [place, { optional }]),
  ),
);

const assignment = assignmentNamed('11-membership');

/** A run for each feature. */
const trials =
  /^(remove-and-add|power-failure|retries|left-behind|handing-over-under-load|late-snapshots|old-tail)$/;
const fewPlans = planRuns(assignment, 1).filter(
  ({ script, seed }) => seed === 0 && trials.test(script.name),
);

function outcomeOf(isRenamed, plans = fewPlans) {
  const verdict = computeVerdict(assignment, withRenamedFields(assignment.node, isRenamed), 1, {
    plans,
  });
  const { contract, unsafe, exhausted, missed, departures } = verdict;
  const failure = unsafe ?? [...missed.values()][0] ?? departures[0];
  return {
    isAccused: contract === undefined && unsafe !== undefined,
    says: contract ?? exhausted ?? failure?.violation?.later.says ?? failure?.problem,
  };
}

test('a node needs no field that the docs leave out or call optional', (t) => {
  const isFree = (place) => !documented.has(place) || documented.get(place).optional;
  const plans = planRuns(assignment, 1).filter(({ seed }) => seed === 0);
  t.deepEqual(outcomeOf(isFree, plans), { isAccused: false, says: undefined });
  t.end();
});

test('a node with another name for one field passes or is told the field, and is not accused', (t) => {
  t.ok(documented.size > 50);
  for (const [place, { optional }] of documented) {
    const { isAccused, says } = outcomeOf((each) => each === place);
    const isTold = !optional && new RegExp(`\\b${place.split('.')[1]}\\b`).test(says);
    t.ok(!isAccused && (says === undefined || isTold), `${place}: ${says ?? 'passes'}`);
  }
  t.end();
});

test('a node with another name for a field in all places is told the field', (t) => {
  const plans = planRuns(assignment, 1).filter(({ script }) =>
    /^(retries|remove-and-add|retry-after-snapshot|late-snapshots)$/.test(script.name),
  );
  for (const name of ['configuration', 'snapshot', 'client']) {
    const { isAccused, says } = outcomeOf((each) => each.endsWith(`.${name}`), plans);
    t.ok(!isAccused && says?.includes(name), `${name}: ${says}`);
  }
  t.end();
});
