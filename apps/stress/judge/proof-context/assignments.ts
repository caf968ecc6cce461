// Shows the statements that shortened a node's log or changed its vote, between its promise and the message that breaks it.

import type { NodeId } from '../../../../lib/node/contract.ts';
import { buildApplyReport } from '../applies.ts';
import type { EvidenceItem, Proof } from '../checks.ts';
import { stressChecks } from '../checks.ts';
import type { RecordedMessage } from '../message.ts';
import type { NodeReport } from '../recording.ts';

interface Assignment {
  readonly step: RecordedMessage;
  readonly isLog: boolean;
}

const maxKept = 500;
/** With more lines than this, a proof names none: to pick some would be a guess. */
const maxShown = 3;

const isVote = ({ parsed: says }: RecordedMessage) =>
  says.kind === 'Reply' && says.voteGranted === true;

export class AssignmentTracker {
  private readonly byNode = new Map<NodeId, Assignment[]>();

  report(
    report: NodeReport & { readonly type: 'assign'; readonly ms: number },
    line: number,
  ): void {
    const { node, isLog, code } = report;
    // Every log gets shorter there.
    if (isLog && code.some(({ name }) => name === 'Snapshot')) return;
    const earlier = this.byNode.get(node)?.slice(1 - maxKept) ?? [];
    this.byNode.set(node, [...earlier, { step: buildApplyReport(report, line), isLog }]);
  }

  /** Undefined if there is nothing to add. */
  addTo(proof: Proof): Proof | undefined {
    const isLog =
      proof.rule === stressChecks.entriesAreKept || proof.rule === stressChecks.appendOnly;
    if (!isLog && proof.rule !== stressChecks.oneVote) return undefined;
    const shown = proof.exhibits.map(([sent]) => sent).sort((a, b) => a.line - b.line);
    const last = isLog ? shown.at(-1) : shown.findLast(isVote);
    const first = shown.find(({ from }) => from === last?.from);
    if (!first || !last) return undefined;
    const between = (this.byNode.get(last.from) ?? []).filter(
      (each) => each.isLog === isLog && each.step.line > first.line && each.step.line < last.line,
    );
    // Of each line, the first time that it ran.
    const steps = new Map(
      between.toReversed().map(({ step }) => [JSON.stringify(step.code), step]),
    );
    if (steps.size === 0 || steps.size > maxShown) return undefined;
    const shows = isLog ? `the log of ${last.from} gets shorter` : `${last.from} changes its vote`;
    const added = [...steps.values()].map((step): EvidenceItem => [step, shows]);
    return { ...proof, exhibits: [...proof.exhibits, ...added] };
  }
}
