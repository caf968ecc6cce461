// Says where the time went in a slow run: what the messages show, the usual remedy, and the lesson.

import type { LabeledLine, Section } from '../../../lib/terminal/section.ts';
import { checks } from '../judge/checks.ts';
import { crashes } from '../judge/crashes.ts';
import type { Judge } from '../judge/judge.ts';
import type { Advice } from '../judge/slowness/advice.ts';
import type { LessonOf } from './lessons.ts';
import { lessonLine } from './lessons.ts';
import { serverLines } from './servers.ts';
import { exhibitLine } from './words.ts';

/** There is no section for a healthy program, and none beside a proof, which matters more. */
export function slownessSections(judge: Judge, lessonOf: LessonOf): Section[] {
  const { finding, slowness } = judge;
  const isDown = finding?.rule === checks.progress;
  if (finding && !isDown && finding.rule !== crashes.spin) return [];
  // Of all advice, only a circle can keep a lab busy.
  const advice = slowness
    .advice(isDown)
    .filter(({ topic }) => topic === 'circle' || finding?.rule !== crashes.spin);
  return adviceSections(advice, judge, lessonOf);
}

export function adviceSections(
  advice: readonly Advice[],
  { finding, header }: Judge,
  lessonOf: LessonOf,
): Section[] {
  const lines = advice.flatMap(
    ({ topic, says, exhibits, remedy, lesson = topic }): LabeledLine[] => [
      [topic, says],
      ...exhibits.map(exhibitLine),
      ...(remedy ? [['remedy', remedy] as const, lessonLine(lesson, lessonOf)] : []),
    ],
  );
  if (lines.length === 0) return [];
  const note: LabeledLine = ['', 'This is advice. It does not change the exit code.'];
  return [
    {
      heading: 'Where the time went',
      lines: [note, ...(finding ? [] : serverLines(header)), ...lines],
    },
  ];
}
