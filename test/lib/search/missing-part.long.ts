// The website says what breaks if a node lacks a part, such as a rule or one of its conditions.
// These tests replay the stored findings behind those claims. A finding is either a list of acts
// (deliveries, timeouts, and so on) that violates a safety property, or a trial that the node
// fails. A trial is a seeded run with a goal to reach by a deadline.

import test from 'tape';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { partName } from '../../../lib/rules/node.ts';
import {
  buildNodesForMissingPart,
  listPropertiesForViolation,
} from '../../../lib/search/missing-part.ts';
import { runActs } from '../../../lib/search/shorten.ts';
import { playTrial } from '../../../lib/trials/trial.ts';
import { readKnownFindings } from '../../../apps/generate/walkthroughs/known-findings.ts';

test("a finding's acts violate its property without the part, and nothing with it", (t) => {
  for (const chapter of chapters) {
    const findings = readKnownFindings(chapter).filter((finding) => 'acts' in finding);

    for (const finding of findings) {
      const { acts, violates } = finding;
      const { node, whole } = buildNodesForMissingPart(chapter, finding);
      const setting = { ...finding, properties: listPropertiesForViolation(chapter, violates) };
      const label = `${chapter.name}: ${partName(finding)}`;

      const withoutPart = runActs({ ...setting, node }, acts);
      const withPart = runActs({ ...setting, node: whole }, acts);

      t.deepEqual(
        [withoutPart.violation?.property, withoutPart.violation?.later.step],
        [violates, acts.length],
        `${label}: the property is violated at the last act`,
      );
      t.notOk(withPart.violation, label);
    }
  }
  t.end();
});

/** Picks one finding for each trial. It prefers a missing rule, which fails the trial sooner. */
function pickFindingByTrial() {
  const findings = chapters.flatMap((chapter) =>
    readKnownFindings(chapter)
      .filter((finding) => 'trial' in finding)
      .map((finding) => ({ ...finding, chapter })),
  );
  const ofConditions = findings.filter((finding) => 'condition' in finding);
  const ofRules = findings.filter((finding) => !('condition' in finding));

  // Of several entries with the same key, a Map keeps the last.
  return new Map([...ofConditions, ...ofRules].map((finding) => [finding.trial, finding]));
}

// For the trials that no finding names, test/lib/trials/every-trial.long.ts has failing nodes.
test('each trial that a finding names fails without the part, with the stored problem', (t) => {
  for (const [trialName, finding] of pickFindingByTrial()) {
    const { chapter, seed } = finding;
    const trial = chapter.rubric.goals.find(({ name }) => name === trialName);
    if (!trial) throw new Error(`there is no trial ${trialName}`);
    const { node } = buildNodesForMissingPart(chapter, finding);

    const result = playTrial(trial, node, seed, chapter.properties, chapter.rubric.abilities);

    t.equal(result.problem, finding.problem, `${trialName}: ${partName(finding)}`);
  }
  t.end();
});
