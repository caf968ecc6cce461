// Turns a moment of the tour (the state of its cluster) into a scene, which is the input of a
// picture. The scene leaves out the concepts that the tour has not introduced yet, such as terms.

import { commandsOf, lostWriteIn } from '../../../../chapters/tour/play.ts';
import type { Step, Visit } from '../../../../chapters/tour/stop.ts';
import type { World } from '../../../../lib/cluster/world.ts';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';
import type {
  Contradiction,
  ContradictionMark,
} from '../../../../lib/presentation/moment/contradictions.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { isHeartbeat } from '../../../../lib/presentation/narrator/messages.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';
import { formatBeginnerLabel, withoutTerms } from '../stage/beginner-scene.ts';

/** Finds one of the two disasters that the tour points out: a lost write, or two leaders. */
function findDisaster(moment: Moment): Contradiction | undefined {
  const lost = lostWriteIn(moment);
  if (lost) {
    return {
      title: `${lost.client}’s write is lost`,
      says: '',
      marks: [],
      answers: [lost.askedAt],
    };
  }

  // A contradiction that marks only nodes, and no log entry, is taken to be about two leaders.
  const { contradiction } = moment;
  const isOfLeaders = contradiction?.marks.every(({ index }) => index === undefined);
  return contradiction && isOfLeaders
    ? { ...contradiction, title: 'Two leaders at once' }
    : undefined;
}

/**
 * Adds the writes that clients are about to send to the exchanges (requests and their answers), so
 * that a client appears in the picture before it has asked.
 */
function withPlannedWrites({ planned = {} }: Step, { exchanges, step }: Moment): Exchange[] {
  const unsent: Exchange[] = [];
  for (const [position, [client, command]] of Object.entries(planned).entries()) {
    if (exchanges.some((each) => each.command === command)) continue;

    // An unsent write has no real step numbers, so these only give the planned writes an order:
    // the first one counts as both the earliest request and the most recent change.
    const askedAt = step + 1 + position;
    const changedAt = step + 2 - position;
    unsent.push({ client, command, node: '', status: 'planned', askedAt, changedAt });
  }

  // Each client is drawn once, so a planned write replaces that client's earlier exchanges.
  const isReplaced = ({ client }: Exchange) => unsent.some((each) => each.client === client);
  return [...exchanges.filter((each) => !isReplaced(each)), ...unsent];
}

/** If all nodes hold the same writes, but end with different ones, marks each node's last write. */
function markDifferentOrder(world: World): ContradictionMark[] {
  const logs = world.nodes.map((node) => ({ node, commands: commandsOf(world, node) }));
  const distinctContents = new Set(logs.map(({ commands }) => commands.toSorted().join()));
  if (distinctContents.size > 1) return [];

  const isDisputed = (position: number) =>
    new Set(logs.map((log) => log.commands[position])).size > 1;
  // Log indexes start at 1, so the last write's index is the log's length.
  return logs
    .filter(({ commands }) => isDisputed(commands.length - 1))
    .map(({ node, commands }) => ({ node, index: commands.length }));
}

/** `shown` says what the tour has introduced, and `since` is the world before the last choice. */
export function buildTourScene({ shown, since, step }: Visit, moment: Moment): Scene {
  const { terms: showsTerms, verdicts: showsVerdicts, ...features } = shown;
  const simplify = showsTerms ? (world: World) => world : withoutTerms;
  const world = simplify(moment.world);
  const contradiction = findDisaster(moment);
  const exchanges = withPlannedWrites(step, moment);
  return {
    features,
    moment: {
      ...moment,
      world,
      before: world,
      lastStep: undefined,
      lost: [],
      contradiction,
      exchanges,
    },
    marks: markDifferentOrder(world),
    twoMajorities: step.twoMajorities?.(world),
    labelFor(message) {
      if (world.down.has(message.to)) return '';
      // Beside writes, heartbeats are only arrows.
      return !features.logs && isHeartbeat(message) ? 'heartbeat' : formatBeginnerLabel(message);
    },
    since: simplify(since),
    // As during a question, the picture then doesn't say whether a count is a majority.
    isAsking: !showsVerdicts,
  };
}
