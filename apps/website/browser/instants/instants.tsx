// This folder makes the lesson's picture of linearizability interactive. Each client operation is a
// bar from its request to its answer. The reader drags a dot along the bar to choose the instant at
// which the operation takes effect, and tries to find an order that explains every read. This
// script replaces the still picture. Read histories.ts next, and then drawing.ts.

import { render } from 'preact';
import type { ReaderState } from '../platform/reader-state.ts';
import { openReaderState, useSavedState } from '../platform/reader-state.ts';
import { replaceStillPicture } from '../platform/still-picture.ts';
import { useState } from 'preact/hooks';
import { barY, drawExampleHistory, computeHistoryHeight, historyStyle } from './drawing.ts';
import type { ExampleHistory, PlacedOperation } from './histories.ts';
import {
  explainsAllResults,
  exampleHistories,
  describePlacedOperation,
  describeInstantOrder,
  describePlacementVerdict,
  instantStride,
} from './histories.ts';

/** A dot starts near the middle of its bar, at a position that its slider's steps can reach. */
function withInstantInMiddle(operation: PlacedOperation): PlacedOperation {
  const { invoked, answered } = operation;
  const strides = Math.floor((answered - invoked) / instantStride / 2);
  return { ...operation, instant: invoked + strides * instantStride };
}

function Puzzle({
  title,
  operations: bestPlacement,
  conclusion,
  state,
}: ExampleHistory & { readonly state: ReaderState }) {
  // A puzzle is saved as whether a dot has reached the end of its bar, followed by the instants.
  const [operations, setOperations] = useState(() => {
    const instants = state.read(title).slice(1).map(Number);
    return bestPlacement
      .map(withInstantInMiddle)
      .map((each, row) => ({ ...each, instant: instants[row] ?? each.instant }));
  });
  const [hasReachedBarEnd, setHasReachedBarEnd] = useState(() => state.read(title)[0] === 'true');
  useSavedState(
    state,
    title,
    [hasReachedBarEnd, ...operations.map(({ instant }) => instant)].map(String),
  );

  // A puzzle without a solution ends once the reader has dragged a dot as far as it can go.
  const isSolvable = explainsAllResults(bestPlacement);
  const showsConclusion = isSolvable ? explainsAllResults(operations) : hasReachedBarEnd;

  const moveInstant = (moved: PlacedOperation, instant: number) => {
    setOperations(operations.map((each) => (each === moved ? { ...each, instant } : each)));
    if (instant === moved.invoked || instant === moved.answered) setHasReachedBarEnd(true);
  };
  return (
    <div role="group" aria-label={title}>
      <p class="title">{title}</p>
      <div class="bars">
        <svg
          aria-hidden="true"
          height={computeHistoryHeight(operations)}
          dangerouslySetInnerHTML={{ __html: drawExampleHistory(operations) }}
        />
        {/* An invisible slider lies on each bar of the drawing. */}
        {operations.map((operation, row) => {
          const { invoked, answered, instant } = operation;
          return (
            <input
              key={row}
              type="range"
              min={invoked}
              max={answered}
              step={instantStride}
              value={instant}
              aria-label={describePlacedOperation(operation)}
              aria-valuetext={`at time ${instant}, in a bar from ${invoked} to ${answered}`}
              style={{ '--from': `${invoked}%`, '--to': `${answered}%`, top: `${barY(row)}px` }}
              onInput={({ currentTarget }) => moveInstant(operation, currentTarget.valueAsNumber)}
            />
          );
        })}
      </div>
      <div role="status">
        <p>{describeInstantOrder(operations)}</p>
        <p class={explainsAllResults(operations) ? 'explained' : 'unexplained'}>
          {describePlacementVerdict(operations)}
        </p>
        <p>
          <b>
            {showsConclusion
              ? conclusion
              : 'Can you move the dots so that every read is explained?'}
          </b>
        </p>
      </div>
    </div>
  );
}

const stillPicture = document.querySelector('main p:has(> img[src$="/linearizability.chart.svg"])');
if (stillPicture) {
  const state = openReaderState('instants');
  render(
    <div class="instants">
      <style>{historyStyle}</style>
      {exampleHistories.map((history) => (
        <Puzzle key={history.title} {...history} state={state} />
      ))}
    </div>,
    replaceStillPicture(stillPicture),
  );
}
