// What the trace of a failure tells its pictures to show.

import test from 'tape';
import * as persistence from '../../../../lib/checks/persistence-properties.ts';
import { findingsOf } from '../../../../lib/grader/render/trace-findings.ts';
import { chapterNamed } from '../../../support.ts';

test('a check about disks gets disks in its picture, however it is worded', (t) => {
  const shows = (property, says: string) => {
    const fact = { step: 1, says: 'A replies' };
    const violation = { property: property.name, earlier: fact, later: fact };
    const check = { stake: 'unsafe', property: { ...property, says } };
    return findingsOf(chapterNamed('08-persistence'), { violation, check, plan: {} }, 1).shows;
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
    const failure = { violation: { earlier, later }, check: { property: {} }, harm: '' };
    return findingsOf(chapterNamed('03-voting'), failure, 2, cause).findings[0].says;
  };
  t.doesNotMatch(said([earlier, later]), /C votes for A/);
  t.match(said([earlier]), /C votes for A/);
  t.end();
});
