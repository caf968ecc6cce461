// Opens a chapter: on a terminal as the stepper, anywhere else as plain text.

import type { Command } from 'commander';
import { quoted, typed } from '../terminal/typed.ts';
import { record, allScenarios, nodeOf } from '../scenario/scenario.ts';
import type { Chapter, Scenario } from '../scenario/scenario.ts';
import type { Trace } from '../trace/trace.ts';
import { command, main, named, UsageError } from '../terminal/flags.ts';
import { viewOf } from './keys.ts';
import { printMoment, printRun } from './screen.ts';
import type { Scene } from './moment.ts';
import { momentOfStep, sceneOf } from './moment.ts';
import type { Scenes } from './terminal.ts';
import { stepThrough } from './terminal.ts';

export interface StepperFlags {
  readonly list?: true;
  readonly scenario?: string;
  readonly step?: string;
  readonly trace?: string;
  readonly print?: true;
}

export const withStepperFlags = (command: Command): Command =>
  command
    .option('--list', 'list the scenarios of this chapter')
    .option('--scenario <name>', 'open this scenario instead of the first one')
    .option('--step <number>', 'open the scenario at this step; with --print, print only this step')
    .option('--trace <file>', 'open a recorded trace of this chapter')
    .option('--print', 'print the scenario as plain text, or all scenarios');

/** The command line of a chapter. */
export const stepper = (chapter: Chapter, write = writeOut) =>
  withStepperFlags(
    command(
      `npx tsx chapters/${chapter.name}/run.ts`,
      'Steps through the scenarios of a chapter. Press ? to see the keys and what the marks mean. ' +
        'Prints plain text if there is no terminal to draw on.',
    ),
  ).action((flags: StepperFlags) => open(chapter, flags, { write }));

/** Does what a chapter's command line says. */
export const openChapter = (chapter: Chapter, args: readonly string[]): Promise<void> =>
  main(stepper(chapter), args);

interface Opening {
  readonly write?: (text: string) => void;
  /** Records a scenario, if not with the chapter's own node. */
  readonly record?: (scenario: Scenario) => Trace;
}

export async function open(
  chapter: Chapter,
  flags: StepperFlags,
  opening: Opening = {},
): Promise<void> {
  const { write = writeOut, record: traceOf = (scenario) => record(chapter, scenario).trace } =
    opening;
  if (flags.list) return write(listOf(chapter));
  const { first, scenes } =
    flags.trace === undefined
      ? recorded(chapter, flags.scenario, traceOf)
      : { first: 0, scenes: only(await read(chapter, flags.trace, flags.scenario)) };
  return show({ first, scenes }, flags, write);
}

/** Opens a run that was not read from a file. */
export const openTrace = (chapter: Chapter, trace: Trace): Promise<void> =>
  show({ first: 0, scenes: only(sceneOf(chapter, trace)) }, {}, writeOut);

async function show(
  { first, scenes }: { readonly first: number; readonly scenes: Scenes },
  flags: StepperFlags,
  write: typeof writeOut,
): Promise<void> {
  const moment = flags.step === undefined ? undefined : momentAt(scenes.at(first), flags.step);
  const { stdin: input, stdout: output } = process;
  if (!flags.print && input.isTTY && output.isTTY && process.env.TERM !== 'dumb') {
    return stepThrough(scenes, viewOf(first, moment), { input, output });
  }
  if (moment !== undefined) return write(printedMoment(scenes.at(first), moment));
  const all = flags.scenario === undefined ? [...Array(scenes.count).keys()] : [first];
  write(all.map((index) => printRun(scenes.at(index))).join('\n\n'));
}

/** The scenarios of the chapter, each recorded in memory when it is first shown. */
function recorded(
  chapter: Chapter,
  name: string | undefined,
  traceOf: (scenario: Scenario) => Trace,
): { first: number; scenes: Scenes } {
  const chosen = name === undefined ? undefined : named(name, allScenarios(chapter), 'scenario');
  // The runs that only tests need are shown only by name.
  const isShown = chosen === undefined || chapter.scenarios.includes(chosen);
  const scenarios = isShown ? chapter.scenarios : [chosen];
  const first = chosen === undefined ? 0 : scenarios.indexOf(chosen);
  const made = new Map<Scenario, Scene>();
  const at = (index: number) => {
    const scenario = scenarios[index];
    if (!scenario) throw new Error(`chapter ${chapter.name} has no scenario ${index}`);
    const scene = made.get(scenario) ?? sceneOf(chapter, traceOf(scenario));
    made.set(scenario, scene);
    return scene;
  };
  return { first, scenes: { count: scenarios.length, at } };
}

const only = (scene: Scene): Scenes => ({ count: 1, at: () => scene });

/** A scene from a trace file. */
async function read(chapter: Chapter, file: string, scenario: string | undefined): Promise<Scene> {
  if (scenario !== undefined) {
    throw new UsageError('A trace is one scenario; leave out --scenario or --trace.');
  }
  // Only this option needs the schema of traces.
  const { readTrace } = await import('../trace/files.ts');
  const trace = readTrace(file);
  const { chapter: other, myth } = trace.header;
  if (myth !== undefined && !Object.hasOwn(chapter.myths ?? {}, myth)) {
    throw new UsageError(
      `${file} is a trace of the myth ${myth}; open it with: ${typed('run')} ${quoted(file)}`,
    );
  }
  if (other !== chapter.name) {
    throw new UsageError(
      `${file} is a trace of chapter ${other}; ` + `open it with: ${typed('run')} ${quoted(file)}`,
    );
  }
  try {
    nodeOf(chapter, trace.header);
  } catch (error) {
    throw new UsageError(`${file}: ${error instanceof Error ? error.message : String(error)}.`);
  }
  return sceneOf(chapter, trace);
}

function momentAt({ moments, trace }: Scene, step: string): number {
  const moment = /^\d+$/.test(step) ? momentOfStep(moments, Number(step)) : -1;
  if (moment < 0) {
    const { scenario, steps } = trace.header;
    throw new UsageError(`${scenario} has the steps 0 to ${steps}; there is no step '${step}'.`);
  }
  return moment;
}

function printedMoment(scene: Scene, index: number): string {
  const moment = scene.moments[index];
  if (!moment) throw new Error(`the scene has no moment ${index}`);
  return printMoment(scene, moment);
}

function listOf({ scenarios }: Chapter): string {
  const width = Math.max(...scenarios.map(({ name }) => name.length));
  return scenarios.map(({ name, title }) => `${name.padEnd(width)}  ${title}\n`).join('');
}

const writeOut = (text: string): void => void process.stdout.write(text);
