// Draws the cluster in one row for each node, with a heading and a legend, for a screen that needs its room for other things.

import type { NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { fieldOf } from '../../presentation/moment/step-summary.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { listTraceMoments } from '../../presentation/moment/moment.ts';
import { buildNodeLogRows } from '../../presentation/picture/log-contents.ts';
import { listSessionNotes } from '../../presentation/picture/notes.ts';
import { buildPictureSetting } from '../../presentation/picture/recorded.ts';
import { isNodeMarked } from '../../presentation/picture/scene.ts';
import { selectShownTallies } from '../../presentation/picture/tallies.ts';
import { fitToWidth, colorByTerm, applyStyle, displayWidthOf } from '../../terminal/text.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { LogEntry, Trace } from '../../trace/trace.ts';
import { formatValue, formatVoters } from '../../trace/format-values.ts';
import { listNotesBesideNode, formatDiskContents } from './asides.ts';
import { formatNodeAndRole, joinTextColumns } from './cluster.ts';
import { drawLogsAsText, formatEntryWithCommand } from './logs.ts';

/** The share of a row that the logs may take. At 80 columns, that is enough for the five entries of Figure 8. */
const logsShare = 0.58;

const restartsWithout = (id: NodeId, { index, term }: LogEntry, { before, world }: Moment) =>
  before.down.has(id) &&
  logOf(before.states[id] ?? {}).termAt(index) === term &&
  logOf(world.states[id] ?? {}).termAt(index) !== term;

/** The end of a run. It points at the node that has taken the step at fault, and tells which entries were deleted since. If that step changed a leader's matchIndex, it shows that, too. */
export function drawEndOfRun(recorded: Trace, stepAtFault: number, width: number): string[] {
  const trace = normalizeTrace(recorded);
  const moments = listTraceMoments(trace);
  const [last, atFault] = [moments.at(-1), moments[stepAtFault]];
  if (!last || !atFault) return [];
  const { world } = last;
  const scene = { ...buildPictureSetting(trace, moments), moment: { ...last, before: world } };
  const states = world.nodes.flatMap((id) => world.states[id] ?? []);
  const rows = scene.features.logs ? buildNodeLogRows(scene) : [];
  const changes = scene.features.logs ? buildNodeLogRows({ ...scene, since: atFault.before }) : [];
  const tallies = selectShownTallies(scene);
  const logs =
    rows.length > 0
      ? drawLogsAsText(scene, rows, tallies, Math.floor(logsShare * width))
      : undefined;
  const pointer = (id: NodeId) => (id === atFault.lastStep?.node ? applyStyle('accent', '▶') : ' ');
  const terms = states.map(({ currentTerm }) => ` ${colorByTerm(currentTerm, `${currentTerm}`)}`);
  const hasTerms = states.some(({ currentTerm }) => currentTerm !== undefined);
  const [heading = '', ...starts] = joinTextColumns([
    [
      `  after step ${trace.steps.length}`,
      ...states.map((state) => `${pointer(state.id)} ${formatNodeAndRole(state, scene)}`),
    ],
    ...(hasTerms ? [[' term', ...terms]] : []),
    [logs?.indexes ?? '', ...states.map(({ id }) => logs?.byNode.get(id)?.log ?? '')],
  ]);
  const counter = states.find(({ id, role }) => id === atFault.lastStep?.node && role === 'leader');
  const hasCounted =
    counter &&
    world.nodes.some(
      (id) =>
        (atFault.world.states[counter.id]?.matchIndex?.[id] ?? 0) !==
        (atFault.before.states[counter.id]?.matchIndex?.[id] ?? 0),
    );
  const wordsOf = (state: NodeState) => {
    const { id, role, configuration } = state;
    const { deleted = [] } = changes.find(({ node }) => node === id) ?? {};
    const lost =
      deleted.length > 2
        ? `${deleted.length} entries`
        : deleted.map(formatEntryWithCommand).join(' ');
    const isActive = role !== 'follower' && !world.down.has(id);
    const isForgotten = deleted.every((entry) =>
      moments.slice(stepAtFault).some((moment) => restartsWithout(id, entry, moment)),
    );
    const votesField = role === 'pre-candidate' ? 'preVotesGranted' : 'votesGranted';
    const votes = !logs && isActive && fieldOf(state, votesField);
    const voters = scene.features.members && isActive && configuration;
    const topics = { ...scene.features, ...(voters && { members: false }) };
    // A picture has a session in two lines, of which one alone says nothing.
    const session = listSessionNotes(state, scene).map(({ says }) => says);
    const matchIndex = logs && hasCounted ? counter.matchIndex?.[id] : undefined;
    return [
      ...(session.length > 0 ? [session.join(' ')] : []),
      ...(lost
        ? [applyStyle('bad', isForgotten ? `lost ${lost} in a crash` : `deleted ${lost}`)]
        : []),
      ...(votes ? [`${votesField} ${formatValue(votes)}`] : []),
      ...(voters ? [`voters ${formatVoters(voters)}`] : []),
      ...listNotesBesideNode(
        state,
        rows.find(({ node }) => node === id),
        { ...scene, features: topics },
        tallies,
      ).filter((each) => !session.includes(each)),
      ...(matchIndex === undefined ? [] : [`${counter?.id}’s matchIndex ${matchIndex}`]),
    ];
  };
  // Words that don't fit are left out whole, because half a value misleads.
  const fill = (start: string, words: readonly string[]) =>
    words.reduce(
      (line, each) => (displayWidthOf(line + each) <= width ? `${line}${each}  ` : line),
      start,
    );
  const marked = states.filter(({ id }) => !world.down.has(id) && isNodeMarked(scene, id));
  // Nodes that don't vote never promised a single leader.
  const areRivals =
    marked.length > 1 && marked.every((state) => state.role === 'leader' && !('votedFor' in state));
  const ofNodes =
    marked.length > 0 ? [areRivals ? '(! split brain)' : '(! breaks a guarantee)'] : [];
  const legend = [...ofNodes, ...(logs?.legend ?? [])];
  const symbols = [...ofNodes, ...(logs?.symbols ?? [])];
  // Nobody can guess a symbol, so those come first, and get a row of their own if necessary.
  const top = fill(heading, [...new Set([...symbols, ...legend])]);
  const lines = states.map((state, place) => fill(starts[place] ?? '', wordsOf(state)).trimEnd());
  // The disk of the node at fault goes below if its own row is full.
  const diskBelow = states.flatMap(({ id }, place) => {
    const disk = id === atFault.lastStep?.node && formatDiskContents(id, scene, logs !== undefined);
    return disk && !lines[place]?.includes(disk) ? `${id}’s ${disk}` : [];
  });
  const leftOver = [...diskBelow, ...legend.filter((each) => !top.includes(each))];
  return [
    applyStyle('quiet', top.trimEnd()),
    ...lines,
    ...(diskBelow.length > 0 || leftOver.some((each) => symbols.includes(each))
      ? [applyStyle('quiet', fill('  ', leftOver).trimEnd())]
      : []),
  ].map((line) => fitToWidth(line, width));
}
