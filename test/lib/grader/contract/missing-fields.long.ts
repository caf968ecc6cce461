// docs/protocol.md lists every field that the grader reads, by its place, such as `entry.client`.
// These tests give a correct node other names for some fields. It must either pass or be told which
// field is missing. It must never be "accused," which means being told that it is unsafe.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { isNightly } from '../../../tiers.ts';
import { withRenamedFields } from './renamed.ts';

/** Maps the place of each field in the tables of docs/protocol.md to `{ isOptional }`. */
function readDocumentedFields() {
  const protocol = readFileSync(join(packageRoot, 'docs/protocol.md'), 'utf8');
  const [, section] = /^## What the grader reads$(.*?)^## /ms.exec(protocol);

  // A row looks like "| `state.id`, `state.peers` | the name of the node, … |". For an optional
  // field, the second cell begins with "optional".
  const fields = new Map();
  for (const [, firstCell, optional] of section.matchAll(/^\| (`.*?) \| (optional)?/gm)) {
    for (const [, place] of firstCell.matchAll(/`(\w+\.\w+)`/g)) {
      fields.set(place, { isOptional: optional !== undefined });
    }
  }
  return fields;
}

const documentedFields = readDocumentedFields();

const assignment = assignmentNamed('11-membership');

/**
 * Plays these planned runs with the correct node, after renaming the fields for whose places
 * `isRenamed` is true. `says` is the grader's complaint, or undefined if the node passes.
 */
function judgeRenamedNode(isRenamed, plans) {
  const node = withRenamedFields(assignment.node, isRenamed);
  const verdict = computeVerdict(assignment, node, 1, { plans, stopsAtFailure: !isNightly });

  // `contract` is the advice about a missing or malformed field.
  const { contract, unsafe, exhausted, missed, departures } = verdict;
  const failure = unsafe ?? [...missed.values()][0] ?? departures[0];
  return {
    isAccused: contract === undefined && unsafe !== undefined,
    says: contract ?? exhausted ?? failure?.violation?.later.says ?? failure?.problem,
  };
}

test('a node passes if it renames every field that the docs leave out or call optional', (t) => {
  const isNotRequired = (place) =>
    !documentedFields.has(place) || documentedFields.get(place).isOptional;
  const plans = planRuns(assignment, 1).filter(({ seed }) => seed === 0);

  const outcome = judgeRenamedNode(isNotRequired, plans);

  t.deepEqual(outcome, { isAccused: false, says: undefined });
  t.end();
});

test('a node that renames any one field passes or is told that field, and is not accused', (t) => {
  // All runs for each field would be slow, so this has one script for each feature.
  const scripts = [
    'remove-and-add',
    'power-failure',
    'retries',
    'left-behind',
    'handing-over-under-load',
    'late-snapshots',
    'old-tail',
  ];
  const plans = planRuns(assignment, 1).filter(
    ({ script, seed }) => seed === 0 && scripts.includes(script.name),
  );
  t.ok(documentedFields.size > 50, 'the tables in the docs were found');
  // The test above renames the optional fields all at once.
  const fields = [...documentedFields].filter(([, { isOptional }]) => isNightly || !isOptional);

  for (const [place, { isOptional }] of fields) {
    const { isAccused, says } = judgeRenamedNode((each) => each === place, plans);

    const [, fieldName] = place.split('.');
    const passes = says === undefined;
    const isToldRequiredField = !isOptional && new RegExp(`\\b${fieldName}\\b`).test(says);
    t.ok(!isAccused && (passes || isToldRequiredField), `${place}: ${says ?? 'passes'}`);
  }
  t.end();
});

test('a node that renames a field in all of its places is told that field', (t) => {
  const scripts = ['retries', 'remove-and-add', 'retry-after-snapshot', 'late-snapshots'];
  const plans = planRuns(assignment, 1).filter(({ script }) => scripts.includes(script.name));

  for (const fieldName of ['configuration', 'snapshot', 'client']) {
    const { isAccused, says } = judgeRenamedNode((place) => place.endsWith(`.${fieldName}`), plans);

    t.ok(!isAccused && says?.includes(fieldName), `${fieldName}: ${says}`);
  }
  t.end();
});
