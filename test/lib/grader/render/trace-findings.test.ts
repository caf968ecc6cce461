// What the trace of a failure tells its pictures to show.

import test from 'tape';
import * as persistence from '../../../../lib/checks/properties/persistence.ts';
import { buildDiagnostic } from '../../../../lib/grader/describe/describe.ts';
import { renderFindings } from '../../../../lib/grader/render/render.ts';
import { chapterNamed } from '../../../support.ts';

test('a check about disks gets disks in its picture, however it is worded', (t) => {
  const shows = (property, says: string) => {
    const fact = { step: 1, says: 'A replies' };
    const violation = { property: property.name, earlier: fact, later: fact };
    const check = { stake: 'unsafe', property: { ...property, says } };
    const shortest = { violation, check, plan: {}, harm: '' };
    return renderFindings(buildDiagnostic(chapterNamed('08-persistence'), { shortest }), 1).shows;
  };
  const { restartsAsFollower, ...aboutDisks } = persistence;
  for (const property of Object.values(aboutDisks))
    t.deepEqual(shows(property, 'Reworded.'), { disks: true }, property.name);
  t.equal(shows(restartsAsFollower, 'The role is not on disk.'), undefined);
  t.end();
});

test('a cause does not repeat the facts of the violation under the name of another line', (t) => {
  const [earlier, later] = ['A', 'B'].map((id, at) => ({
    step: at + 1,
    says: `C votes for ${id}`,
  }));
  const said = (facts) => {
    const cause = { foundBy: 'line', step: 2, node: 'C', line: { name: 'Another', facts } };
    const shortest = { plan: {}, violation: { earlier, later }, check: { property: {} }, harm: '' };
    return renderFindings(buildDiagnostic(chapterNamed('03-voting'), { shortest, cause }), 2)
      .findings[0].says;
  };
  t.doesNotMatch(said([earlier, later]), /C votes for A/);
  t.match(said([earlier]), /C votes for A/);
  t.end();
});
