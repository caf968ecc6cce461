// A stop is one small puzzle of the tour, the website's introduction to Raft. It has a few steps,
// each with a text and perhaps a task, which the reader solves by clicking choices. This file
// defines those types, and `Visit`, a reader's progress through one stop: choose, see the result,
// and try again or go on. The choices act on a `Play`, which is the simulated cluster.

import type { Act } from '../../lib/cluster/step.ts';
import type { World } from '../../lib/cluster/world.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { TwoMajorities } from '../../lib/presentation/picture/scene.ts';
import type { RunFeatures } from '../../lib/presentation/picture/run-features.ts';
import type { Setup } from './play.ts';
import { Play } from './play.ts';

export interface TourChoice {
  /** The first part of the label, such as `Crash`. Choices with the same verb share a row. */
  readonly verb: string;
  /** The rest of the label, such as `A`, which is the text on the choice's button. */
  readonly what: string;
  /** Lets the reader make the same choice on this node in the picture. */
  readonly move?: { readonly on: NodeId; readonly act: Act };
  /** A disabled choice keeps its position in the row, but can't be chosen now. */
  readonly isOff?: boolean;
  /** Carries out the choice, and returns a sentence about the result. */
  readonly play: (play: Play) => string;
}

export interface TourTask {
  readonly goal: string;
  readonly choices: (play: Play) => readonly TourChoice[];
  readonly isMet: (play: Play) => boolean;
  /** Returns the label of the choice that leads toward the goal from the current state. */
  readonly solution: (play: Play) => string;
  /**
   * A task with a hint takes several choices, and none of them fails it. A task without a hint is
   * won or failed by a single choice.
   */
  readonly hint?: string;
}

/** What the picture shows. It leaves out whatever the tour has not introduced yet. */
export type Shown = RunFeatures & {
  readonly terms?: boolean;
  /** Whether the picture labels a count of votes or copies as a majority, or as too small. */
  readonly verdicts?: boolean;
};

export interface Step {
  /** The step's text. A word is **bold** where it is defined. */
  readonly says: string;
  readonly task?: TourTask;
  /** The write that each client is about to send: `{ Ann: 'x=1' }`. */
  readonly planned?: Readonly<Record<string, string>>;
  /** Starts a new cluster. By default, a step continues where the previous step ended. */
  readonly setup?: Setup;
  /** Two majorities to draw below the logs. */
  readonly twoMajorities?: (world: World) => TwoMajorities;
  /** Changes what the picture shows, from this step on. */
  readonly shows?: Shown;
}

export interface Stop {
  /** The stop's anchor in the page. */
  readonly name: string;
  readonly title: string;
  readonly setup: Setup;
  readonly steps: readonly Step[];
}

export const labelOf = ({ verb, what }: TourChoice): string => `${verb} ${what}`.trim();

export class Visit {
  readonly stop: Stop;
  play: Play;
  /** The position of the current step in `stop.steps`. */
  place = 0;
  /** The sentence about the latest choice's result. Undefined before this step's first choice. */
  outcome: string | undefined;
  /** The state of the cluster before the latest choice, or at the start of the current task. */
  since: World;
  /** For each step, the labels that the reader has chosen, so that `tryAgain` can replay them. */
  private chosenLabels: string[][];

  constructor(stop: Stop) {
    this.stop = stop;
    this.chosenLabels = stop.steps.map(() => []);
    this.play = new Play(stop.setup);
    this.since = this.play.world;
  }

  get step(): Step {
    // Past the last step, there is nothing to say and no task.
    return this.stop.steps[this.place] ?? { says: '' };
  }

  get isLast(): boolean {
    return this.place === this.stop.steps.length - 1;
  }

  get state(): 'reading' | 'choosing' | 'won' | 'failed' {
    const { task } = this.step;
    if (!task) return 'reading';
    if (this.outcome === undefined) return 'choosing';
    if (task.isMet(this.play)) return 'won';

    const takesSeveralChoices = Boolean(task.hint);
    return takesSeveralChoices ? 'choosing' : 'failed';
  }

  get choices(): readonly TourChoice[] {
    if (this.state !== 'choosing') return [];
    return this.step.task?.choices(this.play) ?? [];
  }

  get shown(): Shown {
    const steps = this.stop.steps.slice(0, this.place + 1);
    return steps.reduce<Shown>((all, { shows }) => ({ ...all, ...shows }), {});
  }

  choose(label: string): void {
    const choice = this.choices.find((each) => labelOf(each) === label && !each.isOff);
    if (!choice) throw new Error(`${label} is no choice at the stop ${this.stop.name}`);
    this.since = this.play.world;
    this.chosenLabels[this.place]?.push(label);
    this.outcome = choice.play(this.play);
  }

  /** Makes the right choice, after taking back a wrong one. */
  showMe(): void {
    if (this.state === 'failed') this.tryAgain();
    const label = this.step.task?.solution(this.play);
    if (label !== undefined) this.choose(label);
  }

  goOn(): void {
    this.place++;
    this.outcome = undefined;
    const { setup, task } = this.step;
    if (setup) this.play = new Play(setup);
    if (task) this.since = this.play.world;
  }

  /**
   * Goes back to the start of this step. A cluster can't be rewound, so this replays the earlier
   * steps on a new cluster.
   */
  tryAgain(): void {
    const earlierSteps = this.chosenLabels.slice(0, this.place);

    this.chosenLabels = this.stop.steps.map(() => []);
    this.play = new Play(this.stop.setup);
    this.place = 0;
    this.outcome = undefined;

    for (const labels of earlierSteps) {
      for (const label of labels) this.choose(label);
      this.goOn();
    }

    // Discard the frames of the replay, so that the reader does not watch it.
    this.play.takeFrames();
    this.since = this.play.world;
  }
}
