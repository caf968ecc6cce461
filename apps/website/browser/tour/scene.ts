// Turns a frame of the tour into a scene for the picture, without the words that the reader has not met yet.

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

/** The two disasters that the tour knows. */
function alarmOf(moment: Moment): Contradiction | undefined {
  const lost = lostWriteIn(moment);
  if (lost) {
    return {
      title: `${lost.client}’s write is lost`,
      says: '',
      marks: [],
      answers: [lost.askedAt],
    };
  }
  const { contradiction } = moment;
  const isOfLeaders = contradiction?.marks.every(({ index }) => index === undefined);
  return contradiction && isOfLeaders
    ? { ...contradiction, title: 'Two leaders at once' }
    : undefined;
}

/** A client stands in the picture before it has asked. */
function withPlanned({ planned = {} }: Step, { exchanges, step }: Moment): Exchange[] {
  const unsent = Object.entries(planned).flatMap(([client, command], place): Exchange[] => {
    if (exchanges.some((each) => each.command === command)) return [];
    const askedAt = step + 1 + place;
    return [{ client, command, node: '', status: 'planned', askedAt, changedAt: step + 2 - place }];
  });
  // Each client is drawn once.
  const isPast = ({ client }: Exchange) => unsent.some((each) => each.client === client);
  return [...exchanges.filter((each) => !isPast(each)), ...unsent];
}

/** Where nodes that have all writes hold different ones. */
function disorderIn(world: World): ContradictionMark[] {
  const logs = world.nodes.map((node) => ({ node, commands: commandsOf(world, node) }));
  if (new Set(logs.map(({ commands }) => commands.toSorted().join())).size > 1) return [];
  const isDisputed = (place: number) => new Set(logs.map((log) => log.commands[place])).size > 1;
  return logs.flatMap(({ node, commands }) =>
    isDisputed(commands.length - 1) ? { node, index: commands.length } : [],
  );
}

export function buildTourScene({ shown, since, step }: Visit, moment: Moment): Scene {
  const { terms, verdicts, ...topics } = shown;
  const plain = terms ? (world: World) => world : withoutTerms;
  const world = plain(moment.world);
  const contradiction = alarmOf(moment);
  const exchanges = withPlanned(step, moment);
  return {
    features: topics,
    moment: {
      ...moment,
      world,
      before: world,
      lastStep: undefined,
      lost: [],
      contradiction,
      exchanges,
    },
    marks: disorderIn(world),
    twoMajorities: step.twoMajorities?.(world),
    labelFor(message) {
      if (world.down.has(message.to)) return '';
      // Beside writes, heartbeats are only arrows.
      return !topics.logs && isHeartbeat(message) ? 'heartbeat' : formatBeginnerLabel(message);
    },
    since: plain(since),
    isAsking: !verdicts,
  };
}
