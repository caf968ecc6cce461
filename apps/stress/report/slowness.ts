// Turns the advice from judge/slowness/ into the section "Where the time went" of a stress summary.
// Each piece of advice has an observation, example messages, and perhaps a remedy with its lesson.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { stressChecks } from '../judge/checks.ts';
import { crashChecks } from '../judge/crashes.ts';
import type { StressJudge } from '../judge/judge.ts';
import type { SlownessAdvice } from '../judge/slowness/advice.ts';
import type { LessonLinker } from './lessons.ts';
import { buildLessonLine } from './lessons.ts';
import { buildServerNameLines } from './servers.ts';
import { buildEvidenceLine } from './format.ts';

/**
 * Returns no section if there is no advice, or if the judge has a finding (a proven failure) that
 * slowness can't explain, because that finding matters more.
 */
export function buildSlownessSections(
  judge: StressJudge,
  lessonOf: LessonLinker,
): SummarySection[] {
  const { finding, slowness } = judge;
  const isDown = finding?.rule === stressChecks.progress;
  const isSpinning = finding?.rule === crashChecks.spin;
  if (finding && !isDown && !isSpinning) return [];

  // Of all kinds of slowness, only a livelock ('circle') can keep a program busy without end.
  const allAdvice = slowness.advice(isDown);
  const advice = isSpinning ? allAdvice.filter(({ topic }) => topic === 'circle') : allAdvice;
  return buildAdviceSections(advice, judge, lessonOf);
}

export function buildAdviceSections(
  advice: readonly SlownessAdvice[],
  { finding, header }: StressJudge,
  lessonOf: LessonLinker,
): SummarySection[] {
  if (advice.length === 0) return [];

  const lines: LabeledLine[] = [['', 'This is advice. It does not change the exit code.']];
  // The section for a cluster that is down already says which node is which server.
  if (!finding) lines.push(...buildServerNameLines(header));
  for (const { topic, says, exhibits, remedy, lesson } of advice) {
    lines.push([topic, says], ...exhibits.map(buildEvidenceLine));
    if (remedy) lines.push(['remedy', remedy], buildLessonLine(lesson ?? topic, lessonOf));
  }
  return [{ heading: 'Where the time went', lines }];
}
