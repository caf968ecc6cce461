// Draws the end of a failing run in few lines, for a screen that must also fit an explanation:
// a heading with a legend, and one row for each node. The "step at fault" is the step that is
// blamed for the failure. Its node gets a pointer, and each row says what was deleted since.

import type { NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { fieldOf } from '../../presentation/moment/step-summary.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { listTraceMoments } from '../../presentation/moment/moment.ts';
import type { Tally } from '../../presentation/moment/tallies.ts';
import type { NodeLogRow } from '../../presentation/picture/log-contents.ts';
import { buildNodeLogRows } from '../../presentation/picture/log-contents.ts';
import { listSessionNotes } from '../../presentation/picture/notes.ts';
import { buildPictureSetting } from '../../presentation/picture/recorded.ts';
import type { Scene } from '../../presentation/picture/scene.ts';
import { isNodeMarked } from '../../presentation/picture/scene.ts';
import { selectShownTallies } from '../../presentation/picture/tallies.ts';
import { fitToWidth, colorByTerm, applyStyle, displayWidthOf } from '../../terminal/text.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { LogEntry, Trace } from '../../trace/trace.ts';
import { formatValue, formatVoters } from '../../trace/format-values.ts';
import { listNotesBesideNode, formatDiskContents } from './asides.ts';
import { formatNodeAndRole, joinTextColumns } from './cluster.ts';
import type { TextLogsDrawing } from './logs.ts';
import { drawLogsAsText, formatEntryWithCommand } from './logs.ts';

/** The share of a row for the logs. At 80 columns, it fits the five entries of Figure 8. */
const logsShare = 0.58;

/** What the parts of the drawing are made from. A moment is the cluster's state after a step. */
interface EndOfRun {
  /** The last moment, with the topics (`features`) that the run's drawings show. */
  readonly scene: Scene;
  readonly states: readonly NodeState[];
  readonly tallies: readonly Tally[];
  /** The moment after the step at fault. */
  readonly atFault: Moment;
  /** That moment and all later ones. */
  readonly momentsSinceFault: readonly Moment[];
  readonly logRows: readonly NodeLogRow[];
  /** The same logs, compared with how they were before the step at fault. */
  readonly logChanges: readonly NodeLogRow[];
  /** Undefined if the run shows no logs. */
  readonly logs: TextLogsDrawing | undefined;
}

export function drawEndOfRun(recorded: Trace, stepAtFault: number, width: number): string[] {
  const trace = normalizeTrace(recorded);
  const end = buildEndOfRun(trace, stepAtFault, width);
  if (!end) return [];
  const { scene, states, atFault, logs } = end;

  const [heading = '', ...rowStarts] = drawColumns(end, trace.steps.length);
  const lines = states.map((state, position) =>
    appendWhatFits(rowStarts[position] ?? '', listNotes(state, end), width).trimEnd(),
  );

  // The legend explains the symbols, and also how to read an entry. Nobody can guess a symbol, so
  // those come first, in case the line has no room for everything.
  const nodeLegend = listNodeLegend(end);
  const legend = [...nodeLegend, ...(logs?.legend ?? [])];
  const symbols = [...nodeLegend, ...(logs?.symbols ?? [])];
  const topLine = appendWhatFits(heading, [...new Set([...symbols, ...legend])], width);

  // An extra line takes the symbols that did not fit, and the disk of the node at fault if its own
  // row is full.
  const diskBelow: string[] = [];
  for (const [position, { id }] of states.entries()) {
    if (id !== atFault.lastStep?.node) continue;
    const disk = formatDiskContents(id, scene, logs !== undefined);
    if (disk && !lines[position]?.includes(disk)) diskBelow.push(`${id}’s ${disk}`);
  }
  const leftOver = [...diskBelow, ...legend.filter((item) => !topLine.includes(item))];
  if (diskBelow.length > 0 || leftOver.some((item) => symbols.includes(item))) {
    lines.push(applyStyle('quiet', appendWhatFits('  ', leftOver, width).trimEnd()));
  }

  return [applyStyle('quiet', topLine.trimEnd()), ...lines].map((line) => fitToWidth(line, width));
}

function buildEndOfRun(trace: Trace, stepAtFault: number, width: number): EndOfRun | undefined {
  const moments = listTraceMoments(trace);
  const last = moments.at(-1);
  const atFault = moments[stepAtFault];
  if (!last || !atFault) return undefined;

  // Comparing the last world with itself keeps the last step's changes from being marked.
  const { world } = last;
  const scene = { ...buildPictureSetting(trace, moments), moment: { ...last, before: world } };
  const states = world.nodes.flatMap((id) => world.states[id] ?? []);
  const logRows = scene.features.logs ? buildNodeLogRows(scene) : [];
  const logChanges = scene.features.logs
    ? buildNodeLogRows({ ...scene, since: atFault.before })
    : [];
  const tallies = selectShownTallies(scene);
  const logsWidth = Math.floor(logsShare * width);
  const logs = logRows.length > 0 ? drawLogsAsText(scene, logRows, tallies, logsWidth) : undefined;

  const momentsSinceFault = moments.slice(stepAtFault);
  return { scene, states, tallies, atFault, momentsSinceFault, logRows, logChanges, logs };
}

/** Returns a heading, and then a line for each node with its name, role, term, and log. */
function drawColumns({ scene, states, atFault, logs }: EndOfRun, stepCount: number): string[] {
  const names = states.map((state) => {
    const pointer = state.id === atFault.lastStep?.node ? applyStyle('accent', '▶') : ' ';
    return `${pointer} ${formatNodeAndRole(state, scene)}`;
  });
  const columns = [[`  after step ${stepCount}`, ...names]];

  if (states.some(({ currentTerm }) => currentTerm !== undefined)) {
    const terms = states.map(
      ({ currentTerm }) => ` ${colorByTerm(currentTerm, String(currentTerm))}`,
    );
    columns.push([' term', ...terms]);
  }
  columns.push([logs?.indexes ?? '', ...states.map(({ id }) => logs?.byNode.get(id)?.log ?? '')]);
  return joinTextColumns(columns);
}

/** Lists the notes for a node's row. Earlier notes are the more likely to fit. */
function listNotes(state: NodeState, end: EndOfRun): string[] {
  const { scene, logs } = end;
  const { id, role, configuration } = state;
  const notes: string[] = [];

  // A picture shows a session in two lines, neither of which makes sense alone, so join them.
  const sessionLines = listSessionNotes(state, scene).map(({ says }) => says);
  if (sessionLines.length > 0) notes.push(sessionLines.join(' '));

  const deletion = describeDeletedEntries(id, end);
  if (deletion) notes.push(applyStyle('bad', deletion));

  // Without logs, the run is about elections, so a running candidate or leader shows its votes.
  const isActive = role !== 'follower' && !scene.moment.world.down.has(id);
  const votesField = role === 'pre-candidate' ? 'preVotesGranted' : 'votesGranted';
  const votes = fieldOf(state, votesField);
  if (isActive && !logs && votes) notes.push(`${votesField} ${formatValue(votes)}`);

  // Such a node also shows its voters. Switching `members` off keeps the standard notes, which
  // follow, from describing the membership again.
  const showsVoters = isActive && scene.features.members && configuration;
  if (showsVoters) notes.push(`voters ${formatVoters(configuration)}`);
  const features = showsVoters ? { ...scene.features, members: false } : scene.features;
  const logRow = end.logRows.find(({ node }) => node === id);
  const standardNotes = listNotesBesideNode(state, logRow, { ...scene, features }, end.tallies);
  notes.push(...standardNotes.filter((note) => !sessionLines.includes(note)));

  const matchIndexNote = describeMatchIndex(id, end);
  if (matchIndexNote) notes.push(matchIndexNote);
  return notes;
}

function describeDeletedEntries(id: NodeId, { logChanges, momentsSinceFault }: EndOfRun): string {
  const deleted = logChanges.find(({ node }) => node === id)?.deleted ?? [];
  if (deleted.length === 0) return '';

  const entries =
    deleted.length > 2
      ? `${deleted.length} entries`
      : deleted.map(formatEntryWithCommand).join(' ');
  const isLostInCrash = deleted.every((entry) =>
    momentsSinceFault.some((moment) => restartsWithout(id, entry, moment)),
  );
  return isLostInCrash ? `lost ${entries} in a crash` : `deleted ${entries}`;
}

/** True if the node restarts at this moment, and lacks an entry that it had before its crash. */
const restartsWithout = (id: NodeId, { index, term }: LogEntry, { before, world }: Moment) =>
  before.down.has(id) &&
  logOf(before.states[id] ?? {}).termAt(index) === term &&
  logOf(world.states[id] ?? {}).termAt(index) !== term;

/** If the step at fault changed a leader's matchIndex, gives the final value for this node. */
function describeMatchIndex(id: NodeId, { scene, states, atFault, logs }: EndOfRun): string {
  const leader = states.find(
    (each) => each.id === atFault.lastStep?.node && each.role === 'leader',
  );
  const matchIndex = leader?.matchIndex?.[id];
  if (!logs || !leader || matchIndex === undefined) return '';

  const before = atFault.before.states[leader.id]?.matchIndex ?? {};
  const after = atFault.world.states[leader.id]?.matchIndex ?? {};
  const hasChanged = scene.moment.world.nodes.some(
    (node) => (before[node] ?? 0) !== (after[node] ?? 0),
  );
  return hasChanged ? `${leader.id}’s matchIndex ${matchIndex}` : '';
}

/** Explains the `!` after a node's name, if any node has one. */
function listNodeLegend({ scene, states }: EndOfRun): string[] {
  const marked = states.filter(
    ({ id }) => !scene.moment.world.down.has(id) && isNodeMarked(scene, id),
  );
  if (marked.length === 0) return [];

  // The nodes of the first chapters have no `votedFor`, and lead without an election. They never
  // promised a single leader, so they break no guarantee.
  const isSplitBrain =
    marked.length > 1 && marked.every((state) => state.role === 'leader' && !('votedFor' in state));
  return [isSplitBrain ? '(! split brain)' : '(! breaks a guarantee)'];
}

/** An item that doesn't fit is left out whole, because half a value misleads. */
function appendWhatFits(start: string, items: readonly string[], width: number): string {
  let line = start;
  for (const item of items) {
    if (displayWidthOf(line + item) <= width) line += `${item}  `;
  }
  return line;
}
