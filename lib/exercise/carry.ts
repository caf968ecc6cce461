// Chooses which of a student's earlier exercises a chapter builds on, and says how much of the result is the student's.

import { chapterNumber, topicFile } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { RuleInfo } from '../rules/rule.ts';
import { list } from '../trace/words.ts';
import { gapsOf, rulesWrittenIn, todosIn } from './gaps.ts';
import type { Carried, NamedText } from './imports.ts';
import { carriedAt, placeMeant } from './imports.ts';
import type { Excerpt, Module, RuleSource } from './rule-source.ts';
import { alone, declarationsIn, hasTodo, partsOf, ruleNamed } from './rule-source.ts';

const versionsOf = (rule: RuleInfo | undefined): RuleInfo[] =>
  rule ? [rule, ...versionsOf(rule.refines ?? rule.earlier)] : [];

/** The earlier chapters from which a chapter has a rule. */
export function chaptersBelow(chapter: Chapter, all: readonly Chapter[]): Chapter[] {
  const rules = chapter.node.rules.flatMap(versionsOf);
  return all.filter(
    (each) =>
      each.name < chapter.name && rulesWrittenIn(each).some(({ rule }) => rules.includes(rule)),
  );
}

/** Whether every rule of an exercise still has a todo. */
export function isBlank(chapter: Chapter, written: string): boolean {
  const todos = todosIn(written);
  return gapsOf(chapter, written).every(({ rule }) => todos.has(rule.name));
}

/** The exercises with which the node still loads. A node that isn't made of rules has nothing to build on. */
export async function fitting<Exercise extends Carried>(
  candidates: readonly Exercise[],
  loads: (carried: readonly Exercise[]) => Promise<boolean>,
): Promise<Exercise[]> {
  const withRules = candidates.filter(({ text }) => /\b(rule|refine)\(/.test(text));
  if (withRules.length === 0 || (await loads(withRules))) return withRules;
  // If it doesn't load on our chapters either, no earlier exercise is to blame.
  if (!(await loads([]))) return withRules;
  const carried: Exercise[] = [];
  for (const each of withRules) if (await loads([...carried, each])) carried.push(each);
  return carried;
}

type FileAt = (place: string) => NamedText | undefined;

/** The text of an exercise in which each line keeps its number, and a name with a todo leads to our solution. */
function asItRuns({ chapter, name, written }: Carried): string {
  const lines = written.split('\n');
  const all = declarationsIn(alone({ file: name, text: written }));
  for (const each of all.filter(hasTodo))
    lines.fill('', each.line - 1, each.line - 1 + each.lines.length);
  return `${lines.join('\n')}\nexport * from '../../${topicFile(chapter)}';\n`;
}

/** The source at a place, whose imports lead where they do when it runs. `fileAt` gives whatever is not carried. */
function moduleAt(
  place: string,
  carried: readonly Carried[],
  fileAt: FileAt,
  known: Map<string, Module>,
): Module | undefined {
  if (known.has(place)) return known.get(place);
  const file = carriedAt(place, carried) ?? fileAt(place);
  if (!file) return undefined;
  const exercise = carried.find((each) => each === file);
  const imported = (path: string) => {
    const meant = placeMeant(path, place, carried);
    return meant === undefined ? undefined : moduleAt(meant, carried, fileAt, known);
  };
  known.set(place, { file: file.name, text: exercise ? asItRuns(exercise) : file.text, imported });
  return known.get(place);
}

/** An exercise, with the student's earlier ones that it builds on. */
export interface OwnSource extends Module {
  /** The latest first. */
  readonly earlier: readonly (Module & { readonly chapter: string })[];
}

/** Undefined if there is no file at that place. */
export function ownSource(
  place: string,
  carried: readonly Carried[],
  fileAt: FileAt,
): OwnSource | undefined {
  const known = new Map<string, Module>();
  const module = moduleAt(place, carried, fileAt, known);
  const earlier = carried.toReversed().flatMap(({ chapter }) => {
    const exercise = moduleAt(`chapters/${chapter}/exercise`, carried, fileAt, known);
    return exercise ? { ...exercise, chapter } : [];
  });
  return module && { ...module, earlier };
}

/** A rule as it runs. An exercise that only changes the node before it doesn't list the other rules. */
export function ruleIn(name: string, source: Module & Partial<OwnSource>): RuleSource | undefined {
  const listing = [source, ...(source.earlier ?? [])].find((each) => ruleNamed(name, each));
  return listing && ruleNamed(name, listing);
}

/** A rule with only those of its conditions and actions that the student has written, in whichever chapter. */
export function ownRule(name: string, source: OwnSource): RuleSource | undefined {
  const modules = [source, ...source.earlier];
  const rule = ruleIn(name, source);
  const isOwn = (part: Excerpt) => modules.some(({ file }) => file === part.file) && !hasTodo(part);
  return (
    rule && {
      ...rule,
      conditions: new Map([...rule.conditions].filter(([, part]) => isOwn(part))),
      actions: rule.actions.filter(isOwn),
      otherwise: rule.otherwise && isOwn(rule.otherwise) ? rule.otherwise : undefined,
    }
  );
}

export interface Share {
  /** How many rules have a condition or an action from the student's files. */
  readonly ownRules: number;
  readonly allRules: number;
  readonly standIns: readonly StandIn[];
}

interface StandIn {
  readonly chapter: string;
  readonly why: 'unwritten' | 'unfinished' | 'unfit';
}

interface Choice {
  readonly below: readonly { readonly name: string }[];
  readonly candidates: readonly Carried[];
  readonly carried: readonly Carried[];
}

export function shareOf({ node }: Chapter, source: OwnSource, choice: Choice): Share {
  const own = node.rules.filter(({ name }) => {
    const rule = ownRule(name, source);
    return rule && partsOf(rule).length > 0;
  });
  const standIns = choice.below.flatMap(({ name: chapter }): StandIn[] => {
    const isIt = (each: Carried) => each.chapter === chapter;
    const exercise = choice.carried.find(isIt);
    if (!exercise) return [{ chapter, why: choice.candidates.some(isIt) ? 'unfit' : 'unwritten' }];
    return todosIn(exercise.written).size > 0 ? [{ chapter, why: 'unfinished' }] : [];
  });
  return { ownRules: own.length, allRules: node.rules.length, standIns };
}

/** How much is the student's, and then a sentence for each reason why our rules stand in. */
export function sayShare({ ownRules, allRules, standIns }: Share): string[] {
  const say = (reason: StandIn['why'], sentence: (chapters: string) => string) => {
    const numbers = standIns
      .filter(({ why }) => why === reason)
      .map(({ chapter }) => String(chapterNumber(chapter)));
    return numbers.length > 0
      ? [sentence(`chapter${numbers.length > 1 ? 's' : ''} ${list(numbers)}`)]
      : [];
  };
  return [
    `Your code is in ${ownRules} of this node's ${allRules} rules.`,
    ...say('unwritten', (them) => `Our code stands in for ${them}, which you haven't written.`),
    ...say('unfinished', (them) => `Our code stands in for the todos in ${them}.`),
    ...say('unfit', (them) => `Our code stands in for ${them}: this chapter can't build on yours.`),
  ];
}
