// Points a student to the statements that may have caused a lost entry or a second vote. A lab (a
// student's Go code for MIT 6.5840) that runs in virtual time reports each assignment that shortens
// its log or changes its vote. A proof cites messages that contradict each other, its exhibits.
// This file adds the assignments that ran on the node between its first and its last exhibit.

import type { NodeId } from '../../../../lib/node/contract.ts';
import { buildApplyReport } from '../applies.ts';
import type { EvidenceItem, Proof } from '../checks.ts';
import { stressChecks } from '../checks.ts';
import type { RecordedMessage } from '../message.ts';
import type { NodeReport } from '../recording.ts';

interface Assignment {
  /** The report in the form of a message, so that a proof can cite it. */
  readonly report: RecordedMessage;
  /** True if the statement shortened the log, and false if it changed the vote. */
  readonly isLog: boolean;
}

const maxAssignmentsPerNode = 500;
/** With more statements than this, a proof names none, because picking some would be a guess. */
const maxShownStatements = 3;

const grantsVote = ({ parsed }: RecordedMessage) =>
  parsed.kind === 'Reply' && parsed.voteGranted === true;

export class AssignmentTracker {
  private readonly byNode = new Map<NodeId, Assignment[]>();

  report(
    report: NodeReport & { readonly type: 'assign'; readonly ms: number },
    line: number,
  ): void {
    const { node, isLog, code } = report;

    // A correct Raft also shortens its log in Snapshot.
    if (isLog && code.some(({ name }) => name === 'Snapshot')) return;

    const earlier = this.byNode.get(node)?.slice(-(maxAssignmentsPerNode - 1)) ?? [];
    this.byNode.set(node, [...earlier, { report: buildApplyReport(report, line), isLog }]);
  }

  /** Returns the proof with the suspect assignments, or undefined if there is nothing to add. */
  addTo(proof: Proof): Proof | undefined {
    const isAboutLog =
      proof.rule === stressChecks.entriesAreKept || proof.rule === stressChecks.appendOnly;
    if (!isAboutLog && proof.rule !== stressChecks.oneVote) return undefined;

    // The node breaks a promise in `last`: the final exhibit, or for a double vote, the final vote.
    // It made that promise in `first`, its own earliest exhibit.
    const cited = proof.exhibits.map(([sent]) => sent).sort((a, b) => a.line - b.line);
    const last = isAboutLog ? cited.at(-1) : cited.findLast(grantsVote);
    const first = cited.find(({ from }) => from === last?.from);
    if (!first || !last) return undefined;

    const between = (this.byNode.get(last.from) ?? []).filter(
      ({ isLog, report }) =>
        isLog === isAboutLog && report.line > first.line && report.line < last.line,
    );
    // A later key overwrites an earlier one, so the reversal keeps each statement's first
    // execution.
    const byStatement = new Map(
      between.toReversed().map(({ report }) => [JSON.stringify(report.code), report]),
    );
    if (byStatement.size === 0 || byStatement.size > maxShownStatements) return undefined;

    const caption = isAboutLog
      ? `the log of ${last.from} gets shorter`
      : `${last.from} changes its vote`;
    const added = [...byStatement.values()].map((report): EvidenceItem => [report, caption]);
    return { ...proof, exhibits: [...proof.exhibits, ...added] };
  }
}
