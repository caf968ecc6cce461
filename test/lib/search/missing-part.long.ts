// What breaks without each part of the rules.

import test from 'tape';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { partName } from '../../../lib/rules/node.ts';
import {
  buildNodesForMissingPart,
  listPropertiesForViolation,
} from '../../../lib/search/missing-part.ts';
import { runActs } from '../../../lib/search/shorten.ts';
import { playTrial } from '../../../lib/trials/trial.ts';
import { readKnownFindings } from '../../../apps/website/markdown/known-findings.ts';

test('without a part, each run violates its property at the last step; with it, never', (t) => {
  for (const chapter of chapters) {
    for (const finding of readKnownFindings(chapter)) {
      if (!('acts' in finding)) continue;
      const { acts, violates } = finding;
      const { node, whole } = buildNodesForMissingPart(chapter, finding);
      const setting = { ...finding, properties: listPropertiesForViolation(chapter, violates) };
      const { violation } = runActs({ ...setting, node }, acts);
      t.deepEqual(
        [violation?.property, violation?.later.step],
        [violates, acts.length],
        `${chapter.name}: ${partName(finding)}`,
      );
      t.notOk(runActs({ ...setting, node: whole }, acts).violation);
    }
  }
  t.end();
});

// test/lib/trials/every-trial.long.ts has a node for each of the other trials, and checks that none is left out.
test('each trial that a page names for a missing part fails without that part', (t) => {
  const findings = chapters.flatMap((chapter) =>
    readKnownFindings(chapter).flatMap((finding) =>
      'trial' in finding ? [{ ...finding, chapter }] : [],
    ),
  );
  // A missing rule shows sooner than a missing condition.
  const byTrial = new Map(
    findings
      .sort((one, other) => Number('condition' in other) - Number('condition' in one))
      .map((finding) => [finding.trial, finding]),
  );
  for (const [name, finding] of byTrial) {
    const { chapter, seed, problem } = finding;
    const trial = chapter.trials.find((each) => each.name === name);
    if (!trial) throw new Error(`there is no trial ${name}`);
    const found = playTrial(
      trial,
      buildNodesForMissingPart(chapter, finding).node,
      seed,
      chapter.properties,
      chapter.rubric.abilities,
    );
    t.equal(found.problem, problem, `${name}: ${partName(finding)}`);
  }
  t.end();
});
