// A table of the node state that the pictures don't show, such as `votedFor`. It has a row for each
// node, and a column for each of the few fields that matter most in this run. A value that changed
// in the current step is bold.

import { diskOf } from '../../../../lib/node/disk.ts';
import { findNewestLeader, countPrologueSteps } from '../../../../lib/trace/trace.ts';
import type { StatesByNode } from '../../../../lib/trace/trace.ts';
import { formatValue } from '../../../../lib/trace/format-values.ts';
import type { PlayedRun } from '../run/live-run.ts';
import { computeStatesByStep } from '../../../../lib/trace/trace.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { findLeadingConfiguration } from '../../../../lib/presentation/picture/groups.ts';

/** The pictures of the cluster and of the logs already show these. */
const fieldsInPictures = ['role', 'currentTerm', 'log', 'commitIndex', 'peers'];
/** These fields say the most about a run. The most important one comes first. */
const mainFields = [
  'configuration',
  'machine',
  'votedFor',
  'nextIndex',
  'preVotesGranted',
  'matchIndex',
];
const maxFields = 4;
const maxValueLength = 24;

/** These values are dimmed, so that the reader can skip them. */
const emptyValues = new Set(['–', ...[null, [], {}].map((value) => formatValue(value))]);

export function NodeFieldsTable({
  played,
  moment,
}: {
  readonly played: PlayedRun;
  readonly moment: Moment;
}) {
  const fields = getShownFields(played);
  if (fields.length === 0) return null;

  const { nodes, down } = moment.world;
  const statesByStep = computeStatesByStep(played.trace);
  const states = statesByStep[moment.step] ?? {};
  // Step 0 is compared with itself, so nothing is bold there.
  const previousStates = statesByStep[moment.step - 1] ?? states;
  const voters = findLeadingConfiguration(moment.world).flat();
  const leader = findNewestLeader(states, down);
  return (
    <table class="fields">
      <thead>
        <tr>
          <th>node</th>
          {fields.map((field) => (
            <th key={field}>
              {leader && isLeaderField(field) && `${leader.id}'s `}
              {/* A long name may wrap between its words: `next`, `Index`. */}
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
              const text = formatField(states, node, field, down);
              const isNew = text !== formatField(previousStates, node, field, down);
              return (
                <td key={field} class={emptyValues.has(text) ? 'quiet' : ''}>
                  {isNew ? <b>{text}</b> : text}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The leader keeps these fields, with a value for each node. */
const isLeaderField = (field: string) => field === 'nextIndex' || field === 'matchIndex';

/** For a leader's field, this shows the leader's value for `node`, as the lessons' pictures do. */
function formatField(
  states: StatesByNode,
  node: string,
  field: string,
  down: ReadonlySet<string> = new Set(),
): string {
  if (isLeaderField(field)) return String(findNewestLeader(states, down)?.[field]?.[node] ?? '–');

  // A node that is down has lost everything but its disk.
  const state = states[node] ?? {};
  const remaining: object = down.has(node) ? diskOf(state).synced : state;
  const text = Object.hasOwn(remaining, field) ? formatValue(Reflect.get(remaining, field)) : '–';

  // These spaces become non-breaking, so that `{x 1, y 2}` can wrap only after its comma.
  const spaceWithinPair = /(?<=\{.*)(?<!,) /g;
  return text.replace(spaceWithinPair, '\u00a0');
}

const shownFieldsCache = new WeakMap<PlayedRun, string[]>();

function getShownFields(played: PlayedRun): string[] {
  const fields = shownFieldsCache.get(played) ?? chooseFields(played);
  shownFieldsCache.set(played, fields);
  return fields;
}

/** Prefers the fields in the run's expected outcome, and then other fields that change. */
function chooseFields({ trace, node }: PlayedRun): string[] {
  const statesByStep = computeStatesByStep(trace);
  const { outcome, log: realClusterLog } = trace.header;

  // The prologue only sets the run up, so what changes there is of no interest.
  const mainSteps = trace.steps.slice(countPrologueSteps(trace));
  const changedFields = new Set(mainSteps.flatMap((step) => Object.keys(step.changed ?? {})));
  // The candidates are in order of preference, because at most `maxFields` of them are shown.
  const candidates = new Set([
    ...Object.values(outcome.nodes).flatMap((fields) => Object.keys(fields)),
    ...mainFields.filter((field) => changedFields.has(field)),
    ...changedFields,
  ]);

  const isInPictures = (field: string) => {
    // A run read from a real cluster's log has no entries, so no picture shows what is committed.
    if (realClusterLog && field === 'commitIndex') return false;
    return fieldsInPictures.includes(field);
  };
  const isAlwaysShort = (field: string) =>
    statesByStep.every((states) =>
      Object.keys(states).every((id) => formatField(states, id, field).length <= maxValueLength),
    );

  // The columns have the order in which a node's initial state lists its fields.
  const fieldOrder = Object.keys(node.init('A', []));
  return [...candidates]
    .filter((field) => !isInPictures(field))
    .filter(isAlwaysShort)
    .slice(0, maxFields)
    .sort((one, other) => fieldOrder.indexOf(one) - fieldOrder.indexOf(other));
}
