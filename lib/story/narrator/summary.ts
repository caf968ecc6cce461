// Sums up a run from its states: how things stand at a moment, and what has changed between two.

import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { Moment } from '../moment/moment.ts';
import { leadersIn, runningIn } from '../moment/reach.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { list } from '../../trace/words.ts';
import type { VerbPhrase } from './changes.ts';
import { changesOf, sayPhrases, storedChanges } from './changes.ts';

/** Nodes of which the same can be said, in the order of the first of each. */
function alike<T>(states: readonly NodeState[], of: (state: NodeState) => T): [NodeId[], T][] {
  const groups = new Map<string, [NodeId[], T]>();
  for (const state of states) {
    const what = of(state);
    const key = JSON.stringify(what);
    groups.set(key, [[...(groups.get(key)?.[0] ?? []), state.id], what]);
  }
  return [...groups.values()];
}

/** In the order of the nodes, whatever the order in a file. */
const statesIn = ({ nodes, states }: World): NodeState[] => nodes.flatMap((id) => states[id] ?? []);

/** Of a longer log, only the end is named. */
const mostNamed = 3;

function sayLog(state: NodeState): string {
  const log = logOf(state);
  const entries = log.entriesFrom(1);
  const named =
    entries.length > mostNamed
      ? [`${entries.length} entries, the last from term ${log.lastTerm}`]
      : entries.map(({ command, term }) => `${command} (term ${term})`);
  const { lastIncludedIndex } = log;
  const isSaved = (state.snapshot?.lastIncludedIndex ?? 0) >= lastIncludedIndex;
  const snapshot =
    lastIncludedIndex > 0
      ? [
          `${isSaved ? 'a snapshot' : 'neither a snapshot nor a log'} up to entry ${lastIncludedIndex}`,
        ]
      : [];
  return list([...snapshot, ...named]) || 'an empty log';
}

/** `The nodes are A, B, and C. A leads term 2. C is down. A and B have x=1 (term 1).` */
export function sayStanding(world: World, hasLogs: boolean): string {
  const { nodes } = world;
  const who = nodes.length === 1 ? 'The only node is' : 'The nodes are';
  return `${who} ${list(nodes)}. ${sayState(world, hasLogs)}`;
}

/** The same for a reader who knows the nodes, and with the terms that they have reached without a leader. */
export function sayEnding(world: World, hasLogs: boolean): string {
  const running = runningIn(world);
  const isLed = running.some(({ role }) => role === 'leader');
  const roles = alike(isLed ? [] : running, ({ role, currentTerm }) => ({ role, currentTerm })).map(
    ([ids, { role, currentTerm }]) =>
      `${list(ids)} ${ids.length > 1 ? `are ${role}s` : `is a ${role}`}${currentTerm === undefined ? '' : ` in term ${currentTerm}`}.`,
  );
  return [sayState(world, hasLogs), ...(roles.length > mostNamed ? [] : roles)].join(' ');
}

function sayCuts({ cut }: World): string {
  const ways = [...cut].map((each) => `from ${each.replace('>', ' to ')}`);
  return ways.length > 4
    ? 'Several links are cut.'
    : `The ${ways.length > 1 ? 'links' : 'link'} ${list(ways)} ${ways.length > 1 ? 'are' : 'is'} cut.`;
}

function sayState(world: World, hasLogs: boolean): string {
  const { down, states } = world;
  const leaders = leadersIn(world);
  const islands = islandsOf(world);
  const logs =
    hasLogs && Object.values(states).some((state) => logOf(state).lastIndex > 0)
      ? alike(statesIn(world), sayLog)
      : [];
  return [
    ...leaders.map(
      ({ id, currentTerm }) =>
        `${id} leads${currentTerm === undefined ? '' : ` term ${currentTerm}`}.`,
    ),
    leaders.length === 0 && 'Nobody leads.',
    down.size > 0 && `${list([...down].sort())} ${down.size > 1 ? 'are' : 'is'} down.`,
    islands.length > 1 &&
      `The network is split: ${islands.map((each) => each.join(' ')).join(' | ')}.`,
    islands.length === 1 && world.cut.size > 0 && sayCuts(world),
    // More kinds of log are easier to see in the picture.
    ...(logs.length > mostNamed ? [] : logs).map(
      ([ids, says]) => `${list(ids)} ${ids.length > 1 ? 'have' : 'has'} ${says}.`,
    ),
  ]
    .filter(Boolean)
    .join(' ');
}

/** More would not be read. */
const mostSentences = 3;

function phrasesBetween(
  first: Moment,
  last: Moment,
  id: NodeId,
  changes = changesOf,
): VerbPhrase[] {
  const was = first.world.states[id];
  const is = last.world.states[id];
  const wasDown = first.world.down.has(id);
  if (last.world.down.has(id)) return wasDown ? [] : [['go', 'down']];
  if (last.diskFaults[id]?.type === 'lost' && first.diskFaults[id]?.type !== 'lost')
    return [['come', 'back with an empty disk']];
  const demotion = last.demotions[id];
  const hasRestarted = wasDown || (demotion?.by === 'restart' && demotion !== first.demotions[id]);
  return [
    ...(hasRestarted && !wasDown ? [['go', 'down'] as const] : []),
    ...(hasRestarted ? [['come', 'back'] as const] : []),
    ...(was && is ? changes(was, is) : []),
  ];
}

/** The last of these moments at which something is not yet as it is at their end, or -1. */
function settledAt(moments: readonly Moment[], of: (moment: Moment) => unknown): number {
  const [atEnd] = moments.slice(-1).map(of);
  return moments.findLastIndex((moment) => !sameContent(of(moment), atEnd));
}

/** `B and C move to term 5 and vote for E. E becomes leader in term 5.` Empty if nothing has changed from the first moment to the last. */
export function sayChangesIn(moments: readonly Moment[]): string {
  const first = moments[0];
  const last = moments.at(-1);
  if (!first || !last) return '';
  const { world } = last;
  const leads = ({ role }: NodeState) => Number(role === 'leader');
  const newestTerm = Math.max(...statesIn(world).map(({ currentTerm = 0 }) => currentTerm));
  /** The last moment before a node took the role that it has at the end, or -1. */
  const roleAt = (id: NodeId) =>
    settledAt(moments, ({ world: { states, down } }) => [
      states[id]?.role,
      states[id]?.currentTerm,
      down.has(id),
    ]);
  /** What a node did before it took that role gets a sentence of its own, or it would seem to have come afterward. */
  const earlier = (id: NodeId, until = moments[roleAt(id)]) => {
    const [was, is] = [first, until].map((moment) => moment?.world.states[id]);
    const stored = was && is ? storedChanges(was, is) : [];
    if (!until || world.down.has(id) || stored.length === 0) return [];
    const phrases = phrasesBetween(first, until, id, storedChanges);
    return until.world.down.has(id) ? [...stored, ...phrases] : phrases;
  };
  const earlierAt = (id: NodeId) =>
    settledAt(moments.slice(0, roleAt(id) + 1), (moment) => earlier(id, moment).length > 0);
  const sinceOf = new Map(
    world.nodes.map((id) => [id, earlier(id).length > 0 ? moments[roleAt(id)] : first]),
  );
  const later = (id: NodeId, until = last) => phrasesBetween(sinceOf.get(id) ?? first, until, id);
  /** A node that is left in an older term may go on for long, but its sentence belongs where it took its role in that term. */
  const laterAt = (id: NodeId) => {
    const { currentTerm = 0 } = world.states[id] ?? {};
    return currentTerm < newestTerm && roleAt(id) >= 0 && !world.down.has(id)
      ? roleAt(id)
      : settledAt(moments, (moment) => later(id, moment));
  };
  const sentences = (of: (id: NodeId) => VerbPhrase[], at: (id: NodeId) => number) =>
    alike(
      statesIn(world).sort((a, b) => leads(b) - leads(a)),
      ({ id }) => of(id),
    )
      .filter(([, phrases]) => phrases.length > 0)
      .slice(0, mostSentences)
      .map(([ids, phrases]) => ({
        says: `${list(ids)} ${sayPhrases(phrases, ids.length > 1)}.`,
        step: Math.min(...ids.map(at)),
        term: phrases.flatMap(([, , term]) => term ?? [])[0] ?? NaN,
      }));
  const nodes = [...sentences(earlier, earlierAt), ...sentences(later, laterAt)];
  const linksIn = (moment: Moment) => [...moment.world.cut].sort();
  const split = islandsOf(world).length > 1 ? 'The network splits.' : sayCuts(world);
  const network = {
    says: world.cut.size === 0 ? 'The network heals.' : split,
    step: settledAt(moments, linksIn),
    term: NaN,
  };
  return [...(sameContent(linksIn(first), linksIn(last)) ? [] : [network]), ...nodes]
    .sort((one, other) => one.step - other.step)
    .map(({ says, term }, place, all) =>
      // Messages can be late. An older term after a newer one would look like a slip of ours.
      all.slice(0, place).some((earlier) => earlier.term > term) ? `Only then, ${says}` : says,
    )
    .join(' ');
}
