// Decides which messages are worth words while time stands still, and which words. The others are only small arrows.

import { isNo } from '../../meaning/messages.ts';
import { linkKey } from '../../cluster/network.ts';
import type { InFlightMessage, World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import { fieldOf, listFieldEntries, roundOf } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import { deliveredMessageOf } from '../moment/subjects.ts';
import {
  carriesOnly,
  formatShortLabel,
  isHeartbeat,
  isRoutine,
  formatMessageAsNoun,
  rejectsByTerm,
} from '../narrator/messages.ts';
import type { Message } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import { formatConsistencyCheckLabel } from './consistency-check.ts';
import type { Scene } from './scene.ts';

/** One or more messages of a link. */
export interface MessageGroup {
  /** `A>B` for the first of a link, or the id of a message that moves. */
  readonly key: string;
  /**
   * All of its link, oldest first, except that those which the label tells of come before the rest.
   * Empty for a message that is no longer in flight.
   */
  readonly messages: readonly InFlightMessage[];
  /** The one that the label tells of. */
  readonly shown: Message;
  readonly id: number | undefined;
  readonly deliveryStatus: 'flying' | 'held' | 'lost' | 'ignored' | 'arrived';
  /** True for a loss beside another message, which a bare cross would seem to mark. */
  readonly needsLabel?: boolean;
  /** Empty for a mere arrow. */
  readonly label: string;
  /** Better words, if there is room for them. */
  readonly longLabel?: string | undefined;
}

const termOf = (message: Message): number | undefined => {
  const term = fieldOf(message, 'term');
  return typeof term === 'number' ? term : undefined;
};

/** The term is worth a word if the receiver doesn't expect it. */
function labelOf(message: Message, { states }: World, copies: number): string {
  const [term = 0, theirs = 0] = [termOf(message), states[message.to]?.currentTerm];
  const isAsking = /^(RequestVote|PreVote|PreVoteReply|Prepare)$/.test(message.type);
  const isNewer = term > theirs && (isNo(message) || (theirs > 0 && !isAsking));
  // A promise names its term anyway.
  const isOlder = term < theirs && message.type !== 'PrepareReply';
  const isOdd = term > 0 && (isOlder || isNewer);
  const gist = isOdd && rejectsByTerm(message, theirs) ? 'rejected' : formatShortLabel(message);
  const times = copies === 2 ? 'twice' : `${copies} times`;
  return `${gist}${copies > 1 ? `, ${times}` : ''}${isOdd ? `, term ${term}` : ''}`;
}

/** In a run about rounds, a message tells which one it belongs to. */
const withRound = (
  label: string,
  message: Message,
  { features: topics }: Scene,
): string | undefined =>
  topics.rounds && roundOf(message) ? `${label}, round ${roundOf(message)}` : undefined;

/** At a turning point with few messages, each names the number that its receiver will go by. */
function withNumber(
  label: string,
  message: Message,
  { titled, features: topics, moment }: Scene,
): string | undefined {
  if (!titled || moment.world.inFlight.length > 4 || label !== formatShortLabel(message)) {
    return undefined;
  }
  const say = (field: string, words: (value: number) => string) => {
    const value = fieldOf(message, field);
    return typeof value === 'number' && value > 0 ? words(value) : undefined;
  };
  if (message.type === 'PreVote') return say('nextTerm', (term) => `pre-vote, term ${term}?`);
  if (!topics.logs || message.type !== 'AppendEntriesReply') return undefined;
  return isNo(message)
    ? say('conflictTerm', (term) => `no: mine is of term ${term}`)
    : say('lastIndex', (index) => `ok, up to ${index}`);
}

/** Why a vote was refused, as far as the states still show it. */
function reasonOf(reply: Message, { states }: World): string | undefined {
  const voter = states[reply.from];
  const asker = states[reply.to];
  if (!voter || !asker || !isNo(reply) || !/VoteReply$/.test(reply.type)) return undefined;
  if ((voter.currentTerm ?? 0) > (asker.currentTerm ?? 0)) return undefined;
  const mine = logOf(voter);
  const theirs = logOf(asker);
  const { role, votedFor, hearsLeader } = voter;
  const isBehind = (mine.lastTerm - theirs.lastTerm || mine.lastIndex - theirs.lastIndex) > 0;
  // Several reasons may hold. A node that has a leader doesn't look at the log.
  const isLed = reply.type === 'PreVoteReply' && (role === 'leader' || hearsLeader);
  if (isBehind && !isLed) return 'no: your log is behind';
  if (reply.type !== 'PreVoteReply') {
    return votedFor && votedFor !== asker.id ? 'no: already voted' : undefined;
  }
  if (role === 'leader') return 'no: I lead';
  return hearsLeader
    ? `no: ${fieldOf(voter, 'leaderId') ? 'I have a leader' : 'too soon'}`
    : undefined;
}

/** True for a message about an election that is over. */
function isMoot(message: Message, { states, down }: World): boolean {
  const id = isReply(message) ? message.to : message.from;
  const role = message.type.startsWith('PreVote') ? 'pre-candidate' : 'candidate';
  return /^(PreVote|RequestVote)/.test(message.type) && (states[id]?.role !== role || down.has(id));
}

const isSentIn = ({ before, world }: Moment, id: number): boolean =>
  world.inFlight.some((each) => each.id === id) && before.inFlight.every((each) => each.id !== id);

function flyingParcels(scene: Scene): MessageGroup[] {
  const { moment, awaited, features: topics, isQuiet, leftover, since, titled, subjects } = scene;
  const { world, diskFaults, lastStep: happened } = moment;
  const links = new Map<string, InFlightMessage[]>();
  for (const each of world.inFlight) {
    const key = linkKey(each.message.from, each.message.to);
    links.set(key, [...(links.get(key) ?? []), each]);
  }
  const held = Object.values(diskFaults).flatMap((fault) =>
    fault.type === 'stalls' ? fault.held : [],
  );
  const deliverable = world.inFlight.filter(({ message }) => !world.down.has(message.to));
  // The opening scene leaves out what the setup has left behind.
  const hasRoomFor = (id: number) =>
    titled && deliverable.length <= 3 && (since !== undefined || !leftover?.has(id));
  const mustShow = ({ from, to }: Message) =>
    scene.showsEveryMessage === true && !world.down.has(to) && !world.cut.has(linkKey(from, to));
  const isTold = ({ id, message }: InFlightMessage) => {
    if (mustShow(message)) return true;
    if (subjects?.inFlight.includes(id)) return true;
    const isOld = since?.inFlight.some((each) => each.id === id);
    if (isQuiet && isOld && leftover?.has(id) && !held.includes(id)) return false;
    // Without the logs, a no-op would need explaining.
    if (!topics.logs && carriesOnly(message, noOp)) return false;
    // Nothing may distract from a broken guarantee.
    if (moment.contradiction) return awaited?.has(id);
    const isFresh =
      (happened !== undefined && isSentIn(moment, id)) ||
      (titled !== undefined && isSentIn(titled, id));
    const isStale = (isRoutine(message) && !hasRoomFor(id)) || isMoot(message, world);
    return (
      held.includes(id) ||
      awaited?.has(id) ||
      (titled && isFresh && isNo(message)) ||
      (!world.down.has(message.to) && (isFresh || !isStale))
    );
  };
  return [...links].flatMap(([key, messages]) => {
    const told = messages.filter(isTold);
    const isAlike =
      ({ message: one }: InFlightMessage) =>
      ({ message: other }: InFlightMessage) =>
        formatShortLabel(one) === formatShortLabel(other) &&
        termOf(one) === termOf(other) &&
        (!topics.rounds || roundOf(one) === roundOf(other));
    const kinds = told.filter((each) => told.findLast(isAlike(each)) === each);
    const weightOf = ({ id, message }: InFlightMessage) =>
      (awaited?.has(id) ? 2 : 0) + (isRoutine(message) ? 0 : 1);
    // Two labels are as many as a link can carry.
    const shown = kinds
      .toReversed()
      .sort((a, b) => weightOf(b) - weightOf(a))
      .slice(0, 2);
    const unlabeled = messages.filter(
      (each) => mustShow(each.message) && !shown.some(isAlike(each)),
    );
    return (shown.length > 0 ? shown : messages.slice(-1)).map((each, place): MessageGroup => {
      const { id, message } = each;
      const fate = held.includes(id) ? 'held' : 'flying';
      const label =
        shown.length === 0 ? '' : labelOf(message, world, told.filter(isAlike(each)).length);
      const alikeFirst = [
        ...messages.filter(isAlike(each)),
        ...messages.filter((other) => !isAlike(each)(other)),
      ];
      const parcel: MessageGroup = {
        ...{ messages: alikeFirst, shown: message, id, deliveryStatus: fate },
        key: place === 0 ? key : `${key} ${id}`,
        label: fate === 'held' ? `${formatShortLabel(message)} waits` : label,
        longLabel:
          fate === 'held'
            ? undefined
            : label &&
              (formatConsistencyCheckLabel(message, scene) ??
                reasonOf(message, world) ??
                withRound(label, message, scene) ??
                withNumber(label, message, scene)),
      };

      // The last label of a link counts the messages that got none: `heartbeat and 2 more`.
      if (unlabeled.length === 0 || place < shown.length - 1) return parcel;
      return {
        ...parcel,
        label: `${parcel.label} and ${unlabeled.length} more`,
        longLabel: undefined,
      };
    });
  });
}

const hasChanged = ({ before, world }: Pick<Moment, 'before' | 'world'>, node: string): boolean =>
  JSON.stringify(before.states[node]) !== JSON.stringify(world.states[node]);

/** True if the message that has just arrived changed nothing. That is normal for a reply, unless the story has waited for it. */
function isIgnored(moment: Moment, message: Message, isAwaited: boolean): boolean {
  const { lastStep: happened, world } = moment;
  const { to } = message;
  if (happened?.effects?.length || world.down.has(to) || hasChanged(moment, to)) return false;
  const isExpected =
    isReply(message) &&
    (!isAwaited ||
      (isRoutine(message) && termOf(message) === world.states[to]?.currentTerm) ||
      (isNo(message) && /Vote/.test(message.type)));
  return !isExpected;
}

/** True for a reply whose round began before every read that was waiting. */
function isTooOld({ before, world }: Moment, reply: Message): boolean {
  const [[, oldest] = []] = listFieldEntries(before.states[reply.to], 'waitingReads');
  const stillWaits = listFieldEntries(world.states[reply.to], 'waitingReads').length > 0;
  return isReply(reply) && stillWaits && (roundOf(reply) ?? Infinity) < (roundOf(oldest) ?? 0);
}

/** A message that is no longer in flight. */
function gone(
  shown: Message,
  fate: MessageGroup['deliveryStatus'],
  isTold: boolean,
  { features: topics }: Scene,
): MessageGroup {
  return {
    ...{ shown, deliveryStatus: fate, messages: [], id: undefined },
    key: `${fate} ${linkKey(shown.from, shown.to)}`,
    label: isTold ? `${fate}: ${formatMessageAsNoun(shown)}` : '',
    longLabel:
      isTold && topics.rounds && isHeartbeat(shown) && roundOf(shown)
        ? `${fate}: round ${roundOf(shown)}`
        : undefined,
  };
}

/** A turning point shows the deliveries that it is about. Any other step shows its own only if that had no effect. */
function deliveredParcels(scene: Scene): MessageGroup[] {
  const { moment, subjects, awaited, features: topics } = scene;
  return (subjects?.arrivals ?? [moment]).flatMap((arrival, place): MessageGroup | [] => {
    const shown = deliveredMessageOf(arrival);
    if (!shown) return [];
    if (topics.rounds && isTooOld(arrival, shown)) {
      return { ...gone(shown, 'ignored', false, scene), label: `round ${roundOf(shown)}: too old` };
    }
    const isAwaited =
      subjects !== undefined ||
      arrival.before.inFlight.some(
        ({ id }) => awaited?.has(id) && arrival.world.inFlight.every((each) => each.id !== id),
      );
    const copies = (!isRoutine(shown) && subjects?.copies[place]) || [arrival];
    // One arrow stands for all copies, and the first may have counted.
    if (copies.every((each) => isIgnored(each, shown, isAwaited))) {
      return gone(shown, 'ignored', true, scene);
    }
    // Over a link that has been cut since, a message would seem to have crossed the cut.
    if (!subjects || moment.world.cut.has(linkKey(shown.from, shown.to))) return [];
    const parcel = { ...gone(shown, 'arrived', true, scene), needsLabel: true };
    // “Arrived: no vote” would say that nothing has arrived.
    return isNo(shown) && /Vote/.test(shown.type)
      ? { ...parcel, label: 'arrived: refusal' }
      : { ...parcel, longLabel: `arrived: ${labelOf(shown, arrival.before, copies.length)}` };
  });
}

/** True for messages between the same two nodes, in either direction. */
const areOnOneWay = (one: Message, other: Message) =>
  [one.from, one.to].every((id) => id === other.from || id === other.to);

/** Those that most deserve a good place first. */
export function listStillMessageGroups(scene: Scene): MessageGroup[] {
  const { moment, awaited, subjects, titled = moment } = scene;
  const flying = flyingParcels(scene);
  // A link that is drawn as broken says enough.
  const isPlain =
    [moment, titled].every(({ lastStep: happened }) => happened?.act.type !== 'drop') &&
    islandsOf(moment.world).length === 1;
  const lost = subjects?.lost ?? (isPlain ? [] : [...titled.lost, ...moment.lost]);
  const losses = [...new Map(lost.map((each) => [linkKey(each.from, each.to), each])).values()];
  const isAwaited = ({ id = 0 }: MessageGroup) => Number(awaited?.has(id) ?? false);
  return [
    ...deliveredParcels(scene),
    ...flying.filter(({ label }) => label).sort((a, b) => isAwaited(b) - isAwaited(a)),
    ...losses.map((each) => {
      const isNews = subjects?.lost !== undefined || !(isReply(each) && isRoutine(each));
      const loss = gone(each, 'lost', losses.length <= 2 && isNews, scene);
      // At a partition, a message stops so far from its receiver that it could seem meant for a neighbor.
      const addressed =
        loss.label && islandsOf(moment.world).length > 1
          ? `${loss.label} to ${each.to}`
          : undefined;
      if (!flying.some(({ shown }) => areOnOneWay(shown, each))) {
        return { ...loss, longLabel: loss.longLabel ?? addressed };
      }
      return { ...loss, label: 'lost', longLabel: loss.longLabel ?? loss.label, needsLabel: true };
    }),
    ...flying.filter(({ label }) => !label),
  ];
}
