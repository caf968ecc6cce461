// Says where the time went in a slow run: what the messages show, the usual remedy, and the lesson.

import type { LabeledLine, SummarySection } from '../../../lib/terminal/section.ts';
import { stressChecks } from '../judge/checks.ts';
import { crashChecks } from '../judge/crashes.ts';
import type { StressJudge } from '../judge/judge.ts';
import type { SlownessAdvice } from '../judge/slowness/advice.ts';
import type { LessonLinker } from './lessons.ts';
import { buildLessonLine } from './lessons.ts';
import { buildServerNameLines } from './servers.ts';
import { buildEvidenceLine } from './format.ts';

/** There is no section for a healthy program, and none beside a proof, which matters more. */
export function buildSlownessSections(
  judge: StressJudge,
  lessonOf: LessonLinker,
): SummarySection[] {
  const { finding, slowness } = judge;
  const isDown = finding?.rule === stressChecks.progress;
  if (finding && !isDown && finding.rule !== crashChecks.spin) return [];
  // Of all advice, only a circle can keep a lab busy.
  const advice = slowness
    .advice(isDown)
    .filter(({ topic }) => topic === 'circle' || finding?.rule !== crashChecks.spin);
  return buildAdviceSections(advice, judge, lessonOf);
}

export function buildAdviceSections(
  advice: readonly SlownessAdvice[],
  { finding, header }: StressJudge,
  lessonOf: LessonLinker,
): SummarySection[] {
  const lines = advice.flatMap(
    ({ topic, says, exhibits, remedy, lesson = topic }): LabeledLine[] => [
      [topic, says],
      ...exhibits.map(buildEvidenceLine),
      ...(remedy ? [['remedy', remedy] as const, buildLessonLine(lesson, lessonOf)] : []),
    ],
  );
  if (lines.length === 0) return [];
  const note: LabeledLine = ['', 'This is advice. It does not change the exit code.'];
  return [
    {
      heading: 'Where the time went',
      lines: [note, ...(finding ? [] : buildServerNameLines(header)), ...lines],
    },
  ];
}
