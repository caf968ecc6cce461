// What a stop of the tour is made of, and a reader's way through one: choose, see what comes of it, and try again or go on.

import type { Act } from '../../lib/cluster/step.ts';
import type { World } from '../../lib/cluster/world.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { TwoMajorities } from '../../lib/presentation/picture/scene.ts';
import type { RunFeatures } from '../../lib/presentation/picture/run-features.ts';
import type { Setup } from './play.ts';
import { Play } from './play.ts';

export interface TourChoice {
  /** Choices with the same verb stand in one row. */
  readonly verb: string;
  /** The words on its button. */
  readonly what: string;
  /** A choice about a node can also be made in the picture. */
  readonly move?: { readonly on: NodeId; readonly act: Act };
  /** It keeps its place in the row, but can't be chosen now. */
  readonly isOff?: boolean;
  /** Makes it happen, and says what has come of it. */
  readonly play: (play: Play) => string;
}

export interface TourTask {
  readonly goal: string;
  readonly choices: (play: Play) => readonly TourChoice[];
  readonly isMet: (play: Play) => boolean;
  /** The label of the choice that leads to the goal from here. */
  readonly solution: (play: Play) => string;
  /** A task with a hint takes several moves, and none of them fails it. */
  readonly hint?: string;
}

/** What the picture shows. It leaves out what the tour has not named yet. */
export type Shown = RunFeatures & {
  readonly terms?: boolean;
  /** Whether a count is called a majority, or too small. */
  readonly verdicts?: boolean;
};

export interface Step {
  /** A word is **bold** where it gets its meaning. */
  readonly says: string;
  readonly task?: TourTask;
  /** The writes that clients are about to send, by their names. */
  readonly planned?: Readonly<Record<string, string>>;
  /** Starts from here, and not from where the step before has ended. */
  readonly setup?: Setup;
  /** Two majorities to draw below the logs. */
  readonly twoMajorities?: (world: World) => TwoMajorities;
  /** From this step on. */
  readonly shows?: Shown;
}

export interface Stop {
  /** Its anchor in the page. */
  readonly name: string;
  readonly title: string;
  readonly setup: Setup;
  readonly steps: readonly Step[];
}

export const labelOf = ({ verb, what }: TourChoice): string => `${verb} ${what}`.trim();

export class Visit {
  readonly stop: Stop;
  play: Play;
  place = 0;
  /** What has come of the latest choice in this step. */
  outcome: string | undefined;
  /** The world before the latest choice. */
  since: World;
  /** For each step, the labels that were chosen. */
  private readonly made: string[][];

  constructor(stop: Stop) {
    this.stop = stop;
    this.made = stop.steps.map(() => []);
    this.play = new Play(stop.setup);
    this.since = this.play.world;
  }

  get step(): Step {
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
    return task.hint ? 'choosing' : 'failed';
  }

  get choices(): readonly TourChoice[] {
    return (this.state === 'choosing' && this.step.task?.choices(this.play)) || [];
  }

  get shown(): Shown {
    const steps = this.stop.steps.slice(0, this.place + 1);
    return steps.reduce<Shown>((all, { shows }) => ({ ...all, ...shows }), {});
  }

  choose(label: string): void {
    const choice = this.choices.find((each) => labelOf(each) === label && !each.isOff);
    if (!choice) throw new Error(`${label} is no choice at the stop ${this.stop.name}`);
    this.since = this.play.world;
    this.made[this.place]?.push(label);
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

  /** Goes back to the start of this step, by playing those before it once more. */
  tryAgain(): void {
    const earlier = this.made.map((labels) => labels.splice(0)).slice(0, this.place);
    [this.play, this.place, this.outcome] = [new Play(this.stop.setup), 0, undefined];
    for (const labels of earlier) {
      for (const label of labels) this.choose(label);
      this.goOn();
    }
    this.play.takeFrames();
    this.since = this.play.world;
  }
}
