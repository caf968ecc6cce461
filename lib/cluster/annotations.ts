// The script of a lesson can annotate its run with notes and questions for the reader. The script
// announces an annotation before the step that it is about, so the annotation waits here until that
// step happens. Annotations have no effect on the simulation.

import { differences } from '../node/canonical.ts';
import type { NodeId } from '../node/contract.ts';
import type { Cluster } from './cluster.ts';
import type { ChoiceReader } from './questions.ts';
import { noNode } from './questions.ts';
import type { Narration, Step } from './step.ts';

/** Describes a moment by the values of some nodes' fields, as in `{ A: { role: 'leader' } }`. */
export type ExpectedFields = Readonly<Record<NodeId, object>>;

interface PendingNote {
  readonly text: string;
  /** The note goes on the first step after which the nodes have these values. */
  readonly once: ExpectedFields;
}

export class Annotations {
  /** While this is true, each step is marked as only leading up to the point of the scenario. */
  inPrologue = false;
  private readonly cluster: Cluster;
  private forNextStep: Narration = {};
  private pendingNotes: PendingNote[] = [];
  /**
   * Computes the right choice for the pending question from the nodes' states, so that we can catch
   * a script whose stated answer is wrong. It is used for one step, and then cleared.
   */
  private readAnswer: ChoiceReader | undefined;
  private readonly wrongAnswers: string[] = [];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /** The notes that are still waiting, and the questions whose answer the run contradicted. */
  get unconfirmedClaims(): readonly string[] {
    return [...this.pendingNotes.map(({ text }) => text), ...this.wrongAnswers];
  }

  addToNextStep(narration: Narration): void {
    this.forNextStep = { ...this.forNextStep, ...narration };
  }

  addNote(text: string, once: ExpectedFields): void {
    this.pendingNotes.push({ text, once });
  }

  checkNextAnswerWith(readAnswer: ChoiceReader | undefined): void {
    this.readAnswer = readAnswer;
  }

  /** Adds the annotations that are due to the step that the cluster has just made. */
  attachTo(step: Step): void {
    Object.assign(step, this.forNextStep);
    this.forNextStep = {};

    if (this.inPrologue) Object.assign(step, { prologue: true });
    if (this.pendingNotes.length > 0) this.attachDueNotes(step);

    const { readAnswer } = this;
    this.readAnswer = undefined;
    if (readAnswer) this.checkAnswer(step, readAnswer);
  }

  private attachDueNotes(step: Step): void {
    const due = this.pendingNotes.filter(({ once }) => this.nodesMatch(once));
    if (due.length === 0) return;

    Object.assign(step, { note: due.map(({ text }) => text).join(' ') });
    this.pendingNotes = this.pendingNotes.filter((note) => !due.includes(note));
  }

  private nodesMatch(expected: ExpectedFields): boolean {
    return Object.entries(expected).every(
      ([id, fields]) => differences(fields, this.cluster.stateOf(id)).length === 0,
    );
  }

  /** The script lists the right choice first. Records the question if the run disagrees. */
  private checkAnswer({ question, choices = [] }: Step, readAnswer: ChoiceReader): void {
    const states = new Map(this.cluster.nodes.map((id) => [id, this.cluster.stateOf(id)]));
    // An undefined answer stands for the choice "None of them".
    const actual = String(readAnswer(states) ?? noNode);
    if (actual !== choices[0]) this.wrongAnswers.push(`${question?.asks} The run says: ${actual}`);
  }
}
