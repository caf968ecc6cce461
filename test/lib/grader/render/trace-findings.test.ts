// A failing run is saved as a trace, which a student can step through in pictures. `renderFindings`
// writes part of its header: what the pictures show (`shows`), and the grader's remarks on single
// steps (`findings`). In a diagnosis, `shortest` is the failing run.

import test from 'tape';
import * as persistence from '../../../../lib/checks/properties/persistence.ts';
import { buildExplanation } from '../../../../lib/grader/describe/describe.ts';
import { renderFindings } from '../../../../lib/grader/render/render.ts';
import { chapterNamed } from '../../../support.ts';

/** What the pictures show after a violation of this property, if its description were `says`. */
function findWhatIsShown(property, says: string) {
  const fact = { step: 1, says: 'A replies' };
  const violation = { property: property.name, earlier: fact, later: fact };
  const check = { stake: 'unsafe', property: { ...property, says } };
  const shortest = { violation, check, plan: {}, harm: '' };

  const explanation = buildExplanation(chapterNamed('08-persistence'), { shortest });
  return renderFindings(explanation, 1).shows;
}

const { restartsAsFollower, ...propertiesAboutDisks } = persistence;

test('a check about disks gets disks in its pictures, even if its text does not mention them', (t) => {
  for (const property of Object.values(propertiesAboutDisks)) {
    t.deepEqual(findWhatIsShown(property, 'Reworded.'), { disks: true }, property.name);
  }
  t.end();
});

test('another check gets no disks in its pictures, even if its text mentions them', (t) => {
  t.equal(findWhatIsShown(restartsAsFollower, 'The role is not on disk.'), undefined);
  t.end();
});

test("the finding for a cause omits its facts if they are exactly the violation's", (t) => {
  const earlier = { step: 1, says: 'C votes for A' };
  const later = { step: 2, says: 'C votes for B' };
  const shortest = { plan: {}, violation: { earlier, later }, check: { property: {} }, harm: '' };
  /** The finding for a cause that cites a requirement (`line`) with these facts. */
  function describeCauseWith(facts) {
    const cause = { foundBy: 'line', step: 2, node: 'C', line: { name: 'Another', facts } };
    const explanation = buildExplanation(chapterNamed('03-voting'), { shortest, cause });
    return renderFindings(explanation, 2).findings[0].says;
  }

  t.doesNotMatch(describeCauseWith([earlier, later]), /C votes for A/);
  t.match(describeCauseWith([earlier]), /C votes for A/);
  t.end();
});
