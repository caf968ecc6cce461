// Replaces the still picture of linearizability with a figure in which the reader places each operation's instant.

import { render } from 'preact';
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

function inTheMiddle(operation: PlacedOperation): PlacedOperation {
  const { invoked, answered } = operation;
  const strides = Math.floor((answered - invoked) / instantStride / 2);
  return { ...operation, instant: invoked + strides * instantStride };
}

function Puzzle({ title, operations: best, conclusion }: ExampleHistory) {
  const [operations, setOperations] = useState(best.map(inTheMiddle));
  // A reader has tried once a dot has gone as far as it can.
  const [hasTried, setHasTried] = useState(false);
  const isOver = explainsAllResults(best) ? explainsAllResults(operations) : hasTried;
  const move = (moved: PlacedOperation, instant: number) => {
    setOperations(operations.map((each) => (each === moved ? { ...each, instant } : each)));
    if (instant === moved.invoked || instant === moved.answered) setHasTried(true);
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
              onInput={({ currentTarget }) => move(operation, currentTarget.valueAsNumber)}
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
          <b>{isOver ? conclusion : 'Can you move the dots so that every read is explained?'}</b>
        </p>
      </div>
    </div>
  );
}

const still = document.querySelector('main p:has(> img[src$="/linearizability.chart.svg"])');
if (still) {
  render(
    <div class="instants">
      <style>{historyStyle}</style>
      {exampleHistories.map((history) => (
        <Puzzle key={history.title} {...history} />
      ))}
    </div>,
    replaceStillPicture(still),
  );
}
