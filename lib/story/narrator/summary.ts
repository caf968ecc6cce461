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
import { changesOf, sayPhrases } from './changes.ts';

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

function phrasesBetween(first: Moment, last: Moment, id: NodeId): VerbPhrase[] {
  const was = first.world.states[id];
  const is = last.world.states[id];
  const wasDown = first.world.down.has(id);
  if (last.world.down.has(id)) return wasDown ? [] : [['go', 'down']];
  if (last.diskFaults[id]?.type === 'lost' && first.diskFaults[id]?.type !== 'lost')
    return [['come', 'back with an empty disk']];
  const demotion = last.demotions[id];
  const hasRestarted = wasDown || (demotion?.by === 'restart' && demotion !== first.demotions[id]);
  return [
    ...(hasRestarted ? [['come', 'back'] as const] : []),
    ...(was && is ? changesOf(was, is) : []),
  ];
}

/** `B and C move to term 5 and vote for E. E becomes leader in term 5.` Empty if nothing has changed from the first moment to the last. */
export function sayChangesIn(moments: readonly Moment[]): string {
  const first = moments[0];
  const last = moments.at(-1);
  if (!first || !last) return '';
  const { world } = last;
  /** The step from which on something is as it is at the end. */
  const settledAt = (of: (moment: Moment) => unknown) =>
    moments.findLastIndex((moment) => !sameContent(of(moment), of(last)));
  const leads = ({ role }: NodeState) => Number(role === 'leader');
  const newestTerm = Math.max(...statesIn(world).map(({ currentTerm = 0 }) => currentTerm));
  /** A node that is left in an older term may go on for long, but its sentence belongs where it took its role in that term. */
  const toldAt = (id: NodeId) => {
    const { currentTerm = 0 } = world.states[id] ?? {};
    const roleAt = settledAt(({ world: { states } }) => [
      states[id]?.role,
      states[id]?.currentTerm,
    ]);
    return currentTerm < newestTerm && roleAt >= 0 && !world.down.has(id)
      ? roleAt
      : settledAt((moment) => phrasesBetween(first, moment, id));
  };
  const nodes = alike(
    statesIn(world).sort((a, b) => leads(b) - leads(a)),
    ({ id }) => phrasesBetween(first, last, id),
  )
    .filter(([, phrases]) => phrases.length > 0)
    .slice(0, mostSentences)
    .map(([ids, phrases]) => ({
      says: `${list(ids)} ${sayPhrases(phrases, ids.length > 1)}.`,
      step: Math.min(...ids.map(toldAt)),
      term: Number(/(?:in|to) term (\d+)/.exec(sayPhrases(phrases))?.[1]),
    }));
  const linksIn = (moment: Moment) => [...moment.world.cut].sort();
  const split = islandsOf(world).length > 1 ? 'The network splits.' : sayCuts(world);
  const network = {
    says: world.cut.size === 0 ? 'The network heals.' : split,
    step: settledAt(linksIn),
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
