// Replaces the still picture of linearizability with a figure in which the reader places each operation's instant.

import { render } from 'preact';
import { boxInPlaceOf } from '../platform/still.ts';
import { useState } from 'preact/hooks';
import { barY, drawHistory, heightOf, historyStyle } from './drawing.ts';
import type { ExampleHistory, Placed } from './histories.ts';
import { explainsAll, histories, sayOperation, sayOrder, sayVerdict, stride } from './histories.ts';

function inTheMiddle(operation: Placed): Placed {
  const { invoked, answered } = operation;
  const strides = Math.floor((answered - invoked) / stride / 2);
  return { ...operation, instant: invoked + strides * stride };
}

function Puzzle({ title, operations: best, conclusion }: ExampleHistory) {
  const [operations, setOperations] = useState(best.map(inTheMiddle));
  // A reader has tried once a dot has gone as far as it can.
  const [hasTried, setHasTried] = useState(false);
  const isOver = explainsAll(best) ? explainsAll(operations) : hasTried;
  const move = (moved: Placed, instant: number) => {
    setOperations(operations.map((each) => (each === moved ? { ...each, instant } : each)));
    if (instant === moved.invoked || instant === moved.answered) setHasTried(true);
  };
  return (
    <div role="group" aria-label={title}>
      <p class="title">{title}</p>
      <div class="bars">
        <svg
          aria-hidden="true"
          height={heightOf(operations)}
          dangerouslySetInnerHTML={{ __html: drawHistory(operations) }}
        />
        {operations.map((operation, row) => {
          const { invoked, answered, instant } = operation;
          return (
            <input
              key={row}
              type="range"
              min={invoked}
              max={answered}
              step={stride}
              value={instant}
              aria-label={sayOperation(operation)}
              aria-valuetext={`at time ${instant}, in a bar from ${invoked} to ${answered}`}
              style={{ '--from': `${invoked}%`, '--to': `${answered}%`, top: `${barY(row)}px` }}
              onInput={({ currentTarget }) => move(operation, currentTarget.valueAsNumber)}
            />
          );
        })}
      </div>
      <div role="status">
        <p>{sayOrder(operations)}</p>
        <p class={explainsAll(operations) ? 'explained' : 'unexplained'}>
          {sayVerdict(operations)}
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
      {histories.map((history) => (
        <Puzzle key={history.title} {...history} />
      ))}
    </div>,
    boxInPlaceOf(still),
  );
}
