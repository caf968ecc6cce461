// Plays a student who writes the obvious rules of a chapter, and repairs one of them after each verdict until the chapter is solved.
// With SHOW_SCREENS=1, it prints what that student sees.

import type { Test } from 'tape';
import test from 'tape';
import { filledInExercise } from '../../../apps/grader/exercises.ts';
import type { Decision } from '../../../lib/chapter/task.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { isAction } from '../../../lib/exercise/blanks.ts';
import { findDeclarationLine, gapsOf, todoCallsIn, todoCount } from '../../../lib/exercise/gaps.ts';
import { chooseHints } from '../../../lib/exercise/hints.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { isolatedModule, declarationsIn } from '../../../lib/exercise/rule-source.ts';
import { brokenIn, triedSteps } from '../../../lib/exercise/steps.ts';
import { flattenTree, childOf, parseTree } from '../../../lib/exercise/tree.ts';
import { assess } from '../../../lib/grader/assess.ts';
import { replaySteps } from '../../../lib/grader/diagnose/evidence.ts';
import type { Diagnosis } from '../../../lib/grader/diagnose/diagnose.ts';
import { smokeTestOptions } from '../../../lib/grader/judge/smoke-test.ts';
import { layOutProblem } from '../../../lib/grader/render/screen.ts';
import { sameContent } from '../../../lib/node/canonical.ts';
import { textOf } from '../../../lib/root.ts';
import { plainText, wrap } from '../../../lib/terminal/text.ts';
import { assignmentNamed } from '../../../chapters/assignments.ts';
import { loadExercise } from '../../bugs/edited.ts';

/** What replaces a todo, or the whole body of the function that has it. */
type Code = string | { readonly body: string };

/** By rule, the code for each of its todos, in the order of the file. `knows` is true once a verdict has taught that attack. */
type Student = (knows: (attack: string) => boolean) => Readonly<Record<string, readonly Code[]>>;

/** The conjunction of those conditions that are there. */
export const all = (...conditions: (string | false | undefined)[]): string =>
  conditions.filter(Boolean).join(' && ') || 'true';

export function solvesByVerdicts(chapter: Chapter, student: Student): void {
  const { name, decisions = [], tasks = {} } = chapter;
  const exercise = textOf(exerciseFile(chapter));
  const attemptWith = async (known: readonly Decision[]) => {
    const knows = (attack: string) => {
      if (!decisions.some((each) => each.attack === attack))
        throw new Error(`${name} has no decision about "${attack}"`);
      return known.some((each) => each.attack === attack);
    };
    const text = filled(exercise, student(knows), tasks);
    // The student may leave a rule without a task to us.
    return attemptOf(chapter, todoCount(text) > 0 ? filledInExercise(chapter, text).text : text);
  };

  test(`the exercise of ${name} recites neither the rules of its tasks nor their conditions`, (t) => {
    const words = inOneLine(exercise.replace(/^\s*(\/\/|\/?\*+)/gm, ''));
    const ofPlainGaps = gapsOf(chapter)
      .flatMap(({ rule }) => (rule.name in tasks ? [] : rule.conditions))
      .map((condition) => condition.name);
    for (const [rule, { when = {} }] of Object.entries(tasks)) {
      const says = chapter.node.rules.find((each) => each.name === rule)?.says;
      // A condition keeps its name if it has to replace an inherited one. A rule without a task names all of its own.
      const secrets = [says ?? [], ...Object.values(when)]
        .flat()
        .filter((each) => !(each in when) && !ofPlainGaps.includes(each));
      const recited = secrets.filter((each) => words.includes(inOneLine(each)));
      t.deepEqual(recited, [], rule);
    }
    t.end();
  });

  test(`each verdict of ${name} teaches one decision, until the chapter is solved`, async (t) => {
    const known: Decision[] = [];
    let harms = 0;
    let attempt = await attemptWith(known);
    for (;;) {
      const { problem, diagnosis, failed } = answerTo(chapter, attempt);
      if (failed.length === 0) break;
      const decision = decisions.find(({ attack }) => attack === problem?.decision);
      const isNew = decision !== undefined && !known.includes(decision);
      if (problem && (!isNew || process.env.SHOW_SCREENS)) show(problem, chapter);
      if (!problem || !diagnosis) return t.fail(`no run explains this: ${failed[0]}`);
      const { shortest, cause, showsHarm } = diagnosis;
      const failure = shortest.check?.property.name ?? shortest.plan.goal?.name;
      const found = JSON.stringify([cause?.rule, cause?.condition, cause?.line?.name, failure]);
      if (!isNew)
        return t.fail(
          `stage ${known.length + 1} is about ${decision ? `"${decision.attack}" again` : 'no decision'}; its rule, condition, line, and failure are ${found}`,
        );
      known.push(decision);
      t.comment(
        `${decision.attack}: ${shortest.acts.length} steps, ${failure}${showsHarm ? ', to the harm' : ''}`,
      );
      if (showsHarm) harms++;
      const repaired = await attemptWith(known);
      checkStage(t, chapter, decision, problem, attempt);
      t.ok(
        changesBlamedStep(diagnosis, attempt, repaired),
        `${decision.attack}: the repair changes the blamed step`,
      );
      attempt = repaired;
    }
    const unmet = decisions.filter((each) => !known.includes(each)).map(({ attack }) => attack);
    t.deepEqual(unmet, [], 'a run has taught every decision');
    t.ok(harms > 0, 'a run has gone on to the harm');
    const broken = brokenIn(triedSteps(chapter, attempt.source.text, attempt.node));
    t.equal(broken?.wrong, undefined, 'every step of the exercise works');
  });
}

/** The live screen for this code, with our rules in the other gaps. Undefined if it solves the chapter. */
export async function screenFor(chapter: Chapter, code: ReturnType<Student>) {
  const { text } = filledInExercise(chapter, filled(textOf(exerciseFile(chapter)), code, {}));
  const { problem } = answerTo(chapter, await attemptOf(chapter, text));
  return problem && screenOf(problem, 21);
}

const inOneLine = (text: string) => text.replace(/\s+/g, ' ').replaceAll("\\'", "'");

function filled(exercise: string, code: ReturnType<Student>, tasks: object): string {
  const tree = parseTree(exercise);
  const todos = todoCallsIn(tree).filter(({ rule }) => rule in code || rule in tasks);
  for (const rule of new Set([...todos.map((todo) => todo.rule), ...Object.keys(code)])) {
    const count = todos.filter((todo) => todo.rule === rule).length;
    if (count !== code[rule]?.length)
      throw new Error(`${rule} has ${count} todos, and code for ${code[rule]?.length ?? 0}`);
  }
  return todos.reduceRight((text, { rule, start }, at) => {
    const written = code[rule]?.[todos.slice(0, at).filter((todo) => todo.rule === rule).length];
    const around = flattenTree(tree).filter((each) => each.start <= start && start < each.end);
    const call = around.findLast(({ kind }) => kind === 'CallExpression');
    const body = around.findLast((each) => childOf(each, 'ParamList'))?.children.at(-1);
    const [place, instead] =
      typeof written === 'string' ? [call, written] : [body, `{\n${written?.body}\n}`];
    return text.slice(0, place?.start) + instead + text.slice(place?.end);
  }, exercise);
}

async function attemptOf(chapter: Chapter, text: string) {
  const node = await loadExercise(chapter, text);
  if (!node) throw new Error(`this exercise throws while it loads:\n${text}`);
  return { node, source: { file: 'exercise.ts', text } };
}

type Attempt = Awaited<ReturnType<typeof attemptOf>>;

/** The live screen stays with what the first look finds, so the whole grading is only needed if that finds nothing. */
function answerTo(chapter: Chapter, { node, source }: Attempt) {
  const assignment = assignmentNamed(chapter.name) ?? chapter;
  const answerWith = (options: object) => {
    const { results, diagnosis } = assess(assignment, node, 1, { ...options, source })
      .explained()
      .withHarm();
    const failed = results.filter(({ status }) => status !== 'passed');
    const problem = failed.find(({ isMain }) => isMain)?.problem;
    return { problem, diagnosis, failed: failed.map(({ verdict }) => verdict) };
  };
  const first = answerWith(smokeTestOptions(assignment));
  return first.problem ? first : answerWith({});
}

const screenOf = (problem: Problem, rows: number) =>
  layOutProblem('✗', problem, { columns: 80, rows }).map(plainText).join('\n');

function show(problem: Problem, chapter: Chapter): void {
  const hints = chooseHints(problem, chapter).flatMap(({ heading, text, answer }) =>
    [`${heading} ${text}`, ...answer].flatMap((line) => wrap(line, 80)),
  );
  const lines = ['─'.repeat(80), screenOf(problem, 21), '', ...hints].join('\n');
  console.log(lines.replace(/^/gm, '#   '));
}

function checkStage(
  t: Test,
  { tasks }: Chapter,
  decision: Decision,
  problem: Problem,
  { source }: Attempt,
): void {
  const { attack, rule, condition } = decision;
  const [shown] = problem.code;
  const declared = declarationsIn(isolatedModule(source));
  const declarationAt = (at = 0) =>
    declared.find(({ line, lines }) => at >= line && at < line + lines.length)?.name;
  const { when, writes = [] } = tasks?.[rule] ?? {};
  const asksOnlyForFunction = !when && !writes.some(isAction);
  t.equal(
    declarationAt(shown?.line) ?? 'no code',
    (asksOnlyForFunction && writes[0]) || declarationAt(findDeclarationLine(rule, source.text)),
    `${attack}: the code is that of ${rule}`,
  );
  // An exercise may name a condition, and leave only its code to decide.
  if (condition === undefined || source.text.includes(condition)) return;
  t.notOk(
    inOneLine(screenOf(problem, Infinity)).includes(condition),
    `${attack}: the screen does not say "${condition}"`,
  );
}

function changesBlamedStep({ shortest, cause }: Diagnosis, before: Attempt, after: Attempt) {
  const { starts, steps } = replaySteps(before.node, shortest);
  const step = steps.find(({ number }) => number === cause?.step);
  const start = starts.findLast(({ number }) => number === cause?.step);
  const [without, withRepair] = [before, after].map(({ node }) => {
    if (!step) return start && node.init(start.state.id, start.state.peers, start.saved);
    try {
      const { state, effects } = node.step(step.before, step.event);
      return { state, effects };
    } catch {
      return 'throws';
    }
  });
  return !sameContent(without, withRepair);
}
