// Shows what else the nodes remember: the fields that a run is about, such as votedFor.

import { diskOf } from '../../../../lib/node/disk.ts';
import { findNewestLeader, countPrologueSteps } from '../../../../lib/trace/trace.ts';
import type { StatesByNode } from '../../../../lib/trace/trace.ts';
import { formatValue } from '../../../../lib/trace/format-values.ts';
import type { PlayedRun } from '../run/live-run.ts';
import { computeStatesByStep } from '../../../../lib/trace/trace.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { findLeadingConfiguration } from '../../../../lib/presentation/picture/groups.ts';

/** The pictures of the cluster and of the logs already show these. */
const shownElsewhere = ['role', 'currentTerm', 'log', 'commitIndex', 'peers'];
/** These say most about a run, the most important first. */
const mainFields = [
  ...['configuration', 'machine', 'votedFor', 'nextIndex'],
  ...['preVotesGranted', 'matchIndex'],
];
const mostFields = 4;
const longestValue = 24;

/** Values that a reader may skip. */
const nothing = new Set(['–', ...[null, [], {}].map((value) => formatValue(value))]);

export function NodeFieldsTable({
  played,
  moment,
}: {
  readonly played: PlayedRun;
  readonly moment: Moment;
}) {
  const fields = fieldsOf(played);
  if (fields.length === 0) return null;
  const { nodes, down } = moment.world;
  const recorded = computeStatesByStep(played.trace);
  const states = recorded[moment.step] ?? {};
  const before = recorded[moment.step - 1] ?? states;
  const voters = findLeadingConfiguration(moment.world).flat();
  const leader = findNewestLeader(states, down);
  return (
    <table class="fields">
      <thead>
        <tr>
          <th>node</th>
          {fields.map((field) => (
            <th key={field}>
              {leader && isProgress(field) && `${leader.id}'s `}
              {field.split(/(?=[A-Z])/).map((word) => (
                <>
                  {word}
                  <wbr />
                </>
              ))}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {nodes.map((node) => (
          <tr key={node}>
            <th>
              {node} {!voters.includes(node) && <small>non-voter</small>}
            </th>
            {fields.map((field) => {
              const says = sayField(states, node, field, down);
              const isNew = says !== sayField(before, node, field, down);
              return (
                <td key={field} class={nothing.has(says) ? 'quiet' : ''}>
                  {isNew ? <b>{says}</b> : says}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const isProgress = (field: string) => field === 'nextIndex' || field === 'matchIndex';

/** A field of a node. What the leader knows about each node stands with that node, as in the pictures of the lessons. */
function sayField(
  states: StatesByNode,
  node: string,
  field: string,
  down: ReadonlySet<string> = new Set(),
): string {
  if (!isProgress(field)) {
    const state = states[node] ?? {};
    // Of a node that is down, only its disk is left.
    const left: object = down.has(node) ? diskOf(state).synced : state;
    // A pair such as `x 1` stays on one line.
    const says = Object.hasOwn(left, field) ? formatValue(Reflect.get(left, field)) : '–';
    return says.replace(/(?<=\{.*)(?<!,) /g, '\u00a0');
  }
  return String(findNewestLeader(states, down)?.[field]?.[node] ?? '–');
}

const known = new WeakMap<PlayedRun, string[]>();

function fieldsOf(played: PlayedRun): string[] {
  const found = known.get(played) ?? findFields(played);
  known.set(played, found);
  return found;
}

/** The fields that show how the run ends, and then the others that change once it gets interesting, in the order of the pages. */
function findFields({ trace, node }: PlayedRun): string[] {
  const states = computeStatesByStep(trace);
  const { outcome, log } = trace.header;
  const shown = trace.steps.slice(countPrologueSteps(trace));
  const changed = new Set(shown.flatMap((step) => Object.keys(step.changed ?? {})));
  const isShort = (field: string) =>
    states.every((all) =>
      Object.keys(all).every((node) => sayField(all, node, field).length <= longestValue),
    );
  const order = Object.keys(node.init('A', []));
  const all = new Set([
    ...Object.values(outcome.nodes).flatMap((fields) => Object.keys(fields)),
    ...mainFields.filter((field) => changed.has(field)),
    ...changed,
  ]);
  return (
    [...all]
      // The log of a real cluster has no entries, so no picture shows what is committed.
      .filter((field) => !shownElsewhere.includes(field) || (log && field === 'commitIndex'))
      .filter(isShort)
      .slice(0, mostFields)
      .sort((one, other) => order.indexOf(one) - order.indexOf(other))
  );
}
