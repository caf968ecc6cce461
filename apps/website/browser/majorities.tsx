// The figure in which the reader picks who stores an entry and who votes, and can't keep two majorities apart.

import { render } from 'preact';
import { useState } from 'preact/hooks';
import { list } from '../../../lib/trace/words.ts';

type Nodes = readonly string[];

const nodes = ['A', 'B', 'C', 'D', 'E'];
const majority = 3;

function sayOverlap(stored: Nodes, voted: Nodes, both: Nodes): string {
  if (stored.length < majority)
    return `The entry is on ${stored.length} of 5 nodes, so it isn’t committed. Pick ${majority - stored.length} more to store it.`;
  if (voted.length < majority)
    return `The entry is committed, but nobody wins with ${voted.length} of 5 votes. Pick ${majority - voted.length} more to vote.`;
  return `${list(both)} ${both.length > 1 ? 'are' : 'is'} in both majorities. You can’t avoid that: it takes 3 votes to win, and at most 2 nodes didn’t store the entry.`;
}

function Majorities() {
  const [stored, setStored] = useState<Nodes>(['A', 'B', 'C']);
  const [voted, setVoted] = useState<Nodes>(['D', 'E']);
  const both = nodes.filter((node) => stored.includes(node) && voted.includes(node));
  const row = (label: string, picked: Nodes, pick: (nodes: Nodes) => void) => (
    <fieldset>
      <legend>{label}</legend>
      {nodes.map((node) => (
        <button
          key={node}
          type="button"
          class={both.includes(node) ? 'in-both' : undefined}
          aria-pressed={picked.includes(node)}
          onClick={() =>
            pick(picked.includes(node) ? picked.filter((each) => each !== node) : [...picked, node])
          }
        >
          {node}
        </button>
      ))}
    </fieldset>
  );
  return (
    <div class="majorities">
      <strong>Try to pick two majorities with no node in common.</strong>
      {row('Stored the entry in term T', stored, setStored)}
      {row('Voted for the winner in term U', voted, setVoted)}
      <output>{sayOverlap(stored, voted, both)}</output>
    </div>
  );
}

export const startMajorities = (element: Element): void => render(<Majorities />, element);
