// The table of the stepper: a row for each node, and as many columns as fit. The log is last, because it may need several rows.

import { sameContent } from '../node/canonical.ts';
import type { RuleNode } from '../rules/node.ts';
import type { LogEntry, NodeRecord, States, Trace, TraceStep } from '../trace/trace.ts';
import { logRows } from '../trace/trace.ts';
import { sayValue } from '../trace/words.ts';
import { beside, hardSpace, padded, styled, widthOf } from '../terminal/text.ts';

export interface Column {
  readonly name: string;
  /** What it shows of a node after a step. */
  readonly valueOf: (node: string, step: number) => unknown;
  /** Of the widest value in the whole run, so that the table stands still from step to step. */
  readonly width: number;
}

/** What the table needs of a recorded run. */
export interface Table {
  readonly trace: Trace;
  /** The rules that ran it: those of the chapter or of a variant. */
  readonly node: RuleNode;
  /** By the number of steps that have happened, as is `down`. */
  readonly states: readonly States[];
  readonly down: readonly ReadonlySet<string>[];
  /** Of the longest log in the run; 0 if no log has an entry. */
  readonly logWidth: number;
  readonly columns: readonly Column[];
}

/** How many steps have happened, and the last of them if the table is to show what it changed. */
interface Position {
  readonly step: number;
  readonly record?: TraceStep;
}

/** The fields of Figure 2 that say most about a node. */
const firstFields = ['role', 'currentTerm', 'votedFor', 'commitIndex'];

/** The table shows these fields in another way. */
const shownElsewhere = ['id', 'peers', 'log'];

/** A log gets at least this much room, and continues on the next row when it is longer. */
const leastForLog = 16;

const gap = '  ';

/** The columns before the log, the most important first. */
export function columnsOf({ trace, states, down }: Omit<Table, 'columns'>): Column[] {
  const { nodes } = trace.header;
  const column = (name: string, valueOf: Column['valueOf']): Column => {
    const values = new Set(states.flatMap((_, step) => nodes.map((node) => valueOf(node, step))));
    const widths = [name, ...values].map((value) => widthOf(sayValue(value)));
    return { name, valueOf, width: Math.max(...widths) };
  };
  const fields = new Set(Object.values(states.at(-1) ?? {}).flatMap((state) => Object.keys(state)));
  const changed = new Set(trace.steps.flatMap((step) => Object.keys(step.changed ?? {})));
  const shown = new Set([
    ...firstFields.filter((field) => fields.has(field)),
    ...[...fields].filter((field) => changed.has(field) && !shownElsewhere.includes(field)),
  ]);
  return [
    column('node', (node, step) => (down[step]?.has(node) ? `${node} (down)` : node)),
    ...[...shown].map((field) => column(field, (node, step) => states[step]?.[node]?.[field])),
  ];
}

/** The width of the longest log in a run; 0 if no log has an entry. */
export function longestLog(states: readonly States[]): number {
  const distinct = new Set(states.flatMap((all) => Object.values(all)));
  return Math.max(...[...distinct].map((state) => widthOf(boxesOf(state))));
}

/** The columns that fit beside the log. Only the node and `firstFields` may make the log narrower than it is. */
function fitting({ columns, logWidth }: Table, width: number): Column[] {
  const reserved = Math.min(logWidth, leastForLog);
  let room = width - gap.length - reserved;
  return columns.filter((column) => {
    const need = gap.length + column.width;
    const spared = ['node', ...firstFields].includes(column.name) ? 0 : logWidth - reserved;
    if (need > room - spared) return false;
    room -= need;
    return true;
  });
}

/**
 * The log of a node as boxes: `[1 x=1]` is an entry of term 1 that is known to be committed, and ` 2 y=2 ` one that is not.
 * Compared with the state before, `+` marks a new entry and `-` a deleted one.
 */
function boxesOf(state?: NodeRecord, before = state, withCommands = true): string {
  const [row] = state && before ? logRows({ [state.id]: state }, { [state.id]: before }) : [];
  if (!row) return '';
  const say = ({ term, command, client, sequence }: LogEntry) => {
    const sender = client === undefined ? '' : ` (${client} ${sequence})`;
    return withCommands ? `${term} ${command}${sender}`.replaceAll(' ', hardSpace) : String(term);
  };
  return [
    ...(row.lastIncludedIndex > 0 ? [`…${row.lastIncludedIndex}`] : []),
    ...row.entries.map((entry) => {
      const [left, right] = entry.committed ? ['[', ']'] : [hardSpace, hardSpace];
      const box = `${entry.appended && !entry.committed ? '+' : left}${say(entry)}${right}`;
      return entry.appended ? styled('changed', box) : box;
    }),
    ...row.deleted.map((entry) => styled('quiet', `-${say(entry)}${hardSpace}`)),
  ].join(' ');
}

/** A table of this width; changed values have a star, and the node that acts has an arrow. */
export function stateTable(table: Table, { step, record }: Position, width: number): string[] {
  const { trace, states, logWidth } = table;
  const { nodes } = trace.header;
  const before = record ? step - 1 : step;
  const acting = record?.node;
  const columns = fitting(table, width);
  const head = columns.map((column) => gap + padded(column.name, column.width)).join('') + gap;
  // With commands, the logs may take two rows for each of five nodes, or four for each of three.
  const withCommands = Math.ceil(logWidth / (width - widthOf(head))) * nodes.length <= 12;
  const rows = nodes.flatMap((node) => {
    const cells = columns.map((column) => {
      const value = column.valueOf(node, step);
      const text = padded(sayValue(value), column.width);
      if (column.name === 'node' && node === acting) return styled('strong', `> ${text}`);
      const isSame = sameContent(value, column.valueOf(node, before));
      return isSame ? gap + text : ` *${styled('changed', text)}`;
    });
    const log = boxesOf(states[step]?.[node], states[before]?.[node], withCommands);
    return beside(cells.join('') + gap, log, width);
  });
  return [styled('quiet', head + (logWidth > 0 ? 'log' : '')), ...rows];
}

/** The fields of the node that acts which have no column: those that are not as in a node that has just started. */
export function otherFields(table: Table, { step, record }: Position, width: number): string {
  const { node, changed = {} } = record ?? {};
  const state = node === undefined ? undefined : table.states[step]?.[node];
  if (!state) return '';
  const shown = new Set([...shownElsewhere, ...fitting(table, width).map(({ name }) => name)]);
  const fresh = new Map<string, unknown>(Object.entries(table.node.init(state.id, state.peers)));
  return Object.entries(state)
    .filter(([field]) => !shown.has(field) && !Object.hasOwn(changed, field))
    .filter(([field, value]) => !sameContent(value, fresh.get(field)))
    .map(([field, value]) => `${field} ${sayValue(value)}`)
    .join(', ');
}
