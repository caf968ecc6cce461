// Chooses the one thing to tell about a graded exercise: a compiler's error, a failing run, the next rule to write, or that it is solved.

import { chapterNumber } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import {
  gapsOf,
  lineOfRule,
  listsRules,
  purposeOf,
  findTodoLines,
  explainExtraGaps,
} from '../../lib/exercise/gaps.ts';
import { chooseHints } from '../../lib/exercise/hints.ts';
import type { TriedStep } from '../../lib/exercise/steps.ts';
import { brokenIn, newsIn, sayRun, sayStep } from '../../lib/exercise/steps.ts';
import type { ShownCode } from '../../lib/exercise/problem.ts';
import { codeOfTask } from '../../lib/grader/describe/code-excerpts.ts';
import { isPassed, mainFailureOf, formatScore } from '../../lib/grader/report/report.ts';
import { writeText } from '../../lib/grader/report/text.ts';
import type { Exercise } from '../../lib/stepper/exercise.ts';
import { styled } from '../../lib/terminal/text.ts';
import { typed } from '../../lib/terminal/typed.ts';
import { stepLines } from './steps.ts';
import type { Answer, Checked, Finding } from './watch-answer.ts';
import { aboutFailure, hintText, progressBar, withoutBlame, withSample } from './watch-answer.ts';
import { solved } from './watch-solved.ts';

interface Graded extends Checked {
  readonly chapter: Chapter;
  readonly next: Chapter | undefined;
  readonly isBugHunt: boolean;
  /** Empty for a program in another language. */
  readonly text: string;
  readonly steps: readonly TriedStep[];
  /** A failure that an earlier exercise brings in. */
  readonly earlier?: Finding | undefined;
  /** Loads the student's rules for the stepper. */
  readonly exercise: (() => Promise<Exercise>) | undefined;
}

export function answerTo(graded: Graded): Answer {
  const { chapter, text, report, error, steps, isBugHunt } = graded;
  const todos = findTodoLines(text);
  const gaps = listsRules(text) && !isBugHunt ? gapsOf(chapter, text) : [];
  const written = gaps.filter(({ rule }) => !todos.has(rule.name));
  const finding =
    error ??
    graded.earlier ??
    failingTest(graded) ??
    withSample(brokenStep(graded) ?? nextRule(graded) ?? solved(graded), report);
  // Full points would contradict a screen that shows a mistake.
  const score =
    brokenIn(steps) && report.tests.every(isPassed)
      ? `${steps.filter(({ works }) => works).length} of ${steps.length} steps work`
      : formatScore(report.tests);
  return {
    ...finding,
    progress: [
      styled('strong', `Chapter ${chapterNumber(chapter.name)}`),
      ...(gaps.length > 0 ? [`${progressBar(written.length, gaps.length)} rules written`] : []),
      ...(error ? [] : [score]),
    ].join(' · '),
    tests: `${writeText(report, { color: true, isList: true })}\n${stepLines(steps)}`,
    passes: todos.size === 0 && report.tests.every(isPassed),
  };
}

function failingTest(graded: Graded): Finding | undefined {
  const { chapter, report, text, steps, exercise, isBugHunt } = graded;
  const hasTodos = findTodoLines(text).size > 0;
  const test = mainFailureOf(report.tests.filter((each) => !(hasTodos && each.waitsForTodo)));
  if (!test) return undefined;
  if (isBugHunt) return asBugHunt(aboutFailure(test, undefined, withoutBlame));
  const rules = test.problem?.rules ?? brokenIn(steps)?.step.rules ?? [];
  return withHints(aboutFailure(test, exercise), rules, chapter);
}

function brokenStep(graded: Graded): Finding | undefined {
  const { chapter, text, steps, exercise } = graded;
  const broken = brokenIn(steps);
  if (!broken) return undefined;
  const { rules } = broken.step;
  const problem = {
    says: `${sayStep(broken)}. That costs no points.`,
    facts: sayRun(broken),
    code: rules.flatMap((rule) => {
      const whole = codeOf(rule, graded);
      const { actions, rest } = codeOfTask(rule, { file: whole.file, text }, chapter);
      return actions.length + rest.length > 0 ? [...actions, ...rest] : whole;
    }),
  };
  const stepper = exercise && {
    openRun: async () =>
      (await import('./watch-stepper.ts')).openStep(chapter, broken, await exercise()),
  };
  return withHints({ kind: 'wrong', problem, ...stepper }, rules, chapter);
}

function nextRule(graded: Graded): Finding | undefined {
  const { chapter, text, steps } = graded;
  const [todo] = findTodoLines(text, chapter);
  if (!todo) return undefined;
  const [name, line] = todo;
  const rule = chapter.node.rules.find((each) => each.name === name);
  const itsStep = steps.find(({ step }) => step.rules.includes(name));
  const problem = {
    says: `Write ${name}.`,
    facts: [
      rule && `${purposeOf(chapter, rule)} (${rule.paper})`,
      ...[newsIn(steps, text), itsStep].map((step) => step && sayStep(step)),
      explainExtraGaps(chapter, text),
    ].filter((fact) => fact !== undefined),
    code: [codeOf(name, graded, line)],
  };
  return withHints({ kind: 'task', problem }, [name], chapter);
}

/** The declaration of a rule, or else the one around its todo, which may be a helper. */
function codeOf(rule: string, { chapter, text, report }: Graded, todoLine?: number): ShownCode {
  const lines = text.split(/\r?\n/);
  const inside = todoLine ?? lineOfRule(rule, text);
  const top = Math.max(
    0,
    lines.slice(0, inside).findLastIndex((line) => /^\w/.test(line)),
  );
  // What a rule says about itself would only repeat the task.
  const afterHead = lines.slice(top + 1).findIndex((line) => !/^ +(name|says|paper):/.test(line));
  const start = afterHead > 0 ? top + 1 + afterHead : top;
  const end = lines.findIndex((line, index) => index >= inside && /^[\w/]/.test(line));
  return {
    file: report.files?.get(chapter.name) ?? report.submission,
    line: start + 1,
    ...(start > top && { label: `in ${rule}` }),
    lines: lines
      .slice(start, end < 0 ? undefined : end)
      .join('\n')
      .trimEnd()
      .split('\n'),
    ...(todoLine !== undefined && { markedLine: todoLine }),
  };
}

/** The hints are about the decision that the problem names, or else about these rules. */
export function withHints(finding: Finding, rules: readonly string[], chapter: Chapter): Finding {
  const hints = chooseHints({ ...finding.problem, rules }, chapter).map(hintText);
  const commands = rules
    .filter((rule) => Object.hasOwn(chapter.hints, rule))
    .map((rule) => `Hint: ${typed('hint')} ${chapterNumber(chapter.name)} ${rule}`);
  return { ...finding, hints, commands: [...(finding.commands ?? []), ...commands] };
}

/** To find the rule and the line is the task, so the first two hints are those. */
function asBugHunt(finding: Finding): Finding {
  const { problem } = finding;
  if (!problem || withoutBlame(problem) === problem) return finding;
  const [text, ...answer] = problem.answer ?? [];
  const hints = [
    { text: `The mistake is in ${problem.rules?.join(' or in ')}.`, answer: [] },
    { text: 'Above is the code at fault, with its values.', answer: [] },
    ...(text === undefined ? [] : [{ text, answer }]),
  ].map((hint, level, all) =>
    hintText({ ...hint, heading: `Hint ${level + 1} of ${all.length}.` }),
  );
  return { ...finding, hints };
}
