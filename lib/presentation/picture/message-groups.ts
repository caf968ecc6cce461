// Decides which messages get a label in a still picture, and what the label says. Labeling all of
// them would be unreadable, so the rest are small arrows. A link is one direction between two
// nodes, and a routine message is a heartbeat or a successful replication reply. A turning point is
// a step at which a run's story stops: `scene.titled` is set there, and `scene.subjects` has the
// messages that its text is about. A round is a numbered set of heartbeats that confirms a leader
// for reads. `scene.awaited` has the ids of the messages whose fate the story will narrate,
// `scene.leftover` those that never arrive, and `scene.since` is the previous picture's cluster.

import { isNo } from '../../node-readers/messages.ts';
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
import type { Message, NodeState } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import { formatConsistencyCheckLabel } from './consistency-check.ts';
import type { Scene } from './scene.ts';

/** One or more messages on a link, drawn as one. */
export interface MessageGroup {
  /** Identifies the group: `A>B` for the first of a link, or the id of a moving message. */
  readonly key: string;
  /**
   * All messages of the link, oldest first, except that those which the label describes come before
   * the rest. It is empty for a message that is no longer in flight.
   */
  readonly messages: readonly InFlightMessage[];
  /** The message that the label describes, and its id if it is still in flight. */
  readonly shown: Message;
  readonly id: number | undefined;
  /** A `held` message waits for its sender's stalled disk. An `ignored` one changed nothing. */
  readonly deliveryStatus: 'flying' | 'held' | 'lost' | 'ignored' | 'arrived';
  /** True if a bare icon would mislead, as a cross would next to another message. */
  readonly needsLabel?: boolean;
  /** An empty label leaves only an arrow or a cross. */
  readonly label: string;
  /** A more informative label, which is used if it fits. */
  readonly longLabel?: string | undefined;
}

const maxLabelsPerLink = 2;

/** Returns the groups in order of importance, because earlier groups get the better positions. */
export function listStillMessageGroups(scene: Scene): MessageGroup[] {
  const inFlight = listInFlightGroups(scene);
  const awaitedRank = ({ id }: MessageGroup) =>
    id !== undefined && scene.awaited?.has(id) ? 1 : 0;
  return [
    ...listDeliveredGroups(scene),
    ...inFlight.filter(({ label }) => label).sort((a, b) => awaitedRank(b) - awaitedRank(a)),
    ...listLostGroups(scene, inFlight),
    ...inFlight.filter(({ label }) => !label),
  ];
}

function listInFlightGroups(scene: Scene): MessageGroup[] {
  const messagesByLink = new Map<string, InFlightMessage[]>();
  for (const sent of scene.moment.world.inFlight) {
    const link = linkKey(sent.message.from, sent.message.to);
    messagesByLink.set(link, [...(messagesByLink.get(link) ?? []), sent]);
  }
  return [...messagesByLink].flatMap(([link, messages]) => groupLink(link, messages, scene));
}

/** Returns a group for each label that the link gets, or else one for its newest message. */
function groupLink(
  link: string,
  messages: readonly InFlightMessage[],
  scene: Scene,
): MessageGroup[] {
  const isLike = (one: InFlightMessage) => (other: InFlightMessage) =>
    wouldLookAlike(one.message, other.message, scene);
  const importanceOf = ({ id, message }: InFlightMessage) =>
    (scene.awaited?.has(id) ? 2 : 0) + (isRoutine(message) ? 0 : 1);

  // The newest message of each kind stands for its kind. Among equally important kinds, newer wins.
  const deserving = messages.filter((sent) => deservesLabel(sent, scene));
  const labeled = deserving
    .filter((sent) => deserving.findLast(isLike(sent)) === sent)
    .toReversed()
    .sort((a, b) => importanceOf(b) - importanceOf(a))
    .slice(0, maxLabelsPerLink);
  const representatives = labeled.length > 0 ? labeled : messages.slice(-1);
  // These must be visible, but no label of the link stands for them.
  const omitted = messages.filter(
    (sent) => mustShow(sent.message, scene) && !labeled.some(isLike(sent)),
  );

  return representatives.map((sent, position): MessageGroup => {
    const alike = messages.filter(isLike(sent));
    const group: MessageGroup = {
      messages: [...alike, ...messages.filter((other) => !alike.includes(other))],
      shown: sent.message,
      id: sent.id,
      deliveryStatus: isHeld(sent.id, scene.moment) ? 'held' : 'flying',
      key: position === 0 ? link : `${link} ${sent.id}`,
      ...formatInFlightLabels(sent, deserving.filter(isLike(sent)).length, scene),
    };

    // The last label of a link counts the messages that got none: `heartbeat and 2 more`.
    const isLastLabel = position >= labeled.length - 1;
    if (omitted.length === 0 || !isLastLabel) return group;
    return { ...group, label: `${group.label} and ${omitted.length} more`, longLabel: undefined };
  });
}

const wouldLookAlike = (one: Message, other: Message, { features }: Scene): boolean =>
  formatShortLabel(one) === formatShortLabel(other) &&
  termOf(one) === termOf(other) &&
  (!features.rounds || roundOf(one) === roundOf(other));

const isHeld = (id: number, { diskFaults }: Moment): boolean =>
  Object.values(diskFaults).some((fault) => fault.type === 'stalls' && fault.held.includes(id));

/** In a game, the player must see every message that can be delivered. */
const mustShow = ({ from, to }: Message, { showsEveryMessage, moment: { world } }: Scene) =>
  showsEveryMessage === true && !world.down.has(to) && !world.cut.has(linkKey(from, to));

function deservesLabel(sent: InFlightMessage, scene: Scene): boolean {
  const { id, message } = sent;
  const { moment, features, subjects, awaited } = scene;
  if (mustShow(message, scene) || subjects?.inFlight.includes(id)) return true;
  if (isRepeatedLeftover(id, scene)) return false;
  // Without the logs, a no-op would need explaining.
  if (!features.logs && carriesOnly(message, noOp)) return false;
  if (awaited?.has(id)) return true;
  // Nothing else may distract from a broken guarantee.
  if (moment.contradiction) return false;
  return isHeld(id, moment) || isNoteworthy(sent, scene);
}

/** A quiet (non-interactive) picture labels a leftover message only the first time it appears. */
function isRepeatedLeftover(id: number, { isQuiet, leftover, since, moment }: Scene): boolean {
  if (!isQuiet || !leftover?.has(id) || isHeld(id, moment)) return false;
  return since?.inFlight.some((sent) => sent.id === id) ?? false;
}

function isNoteworthy({ id, message }: InFlightMessage, scene: Scene): boolean {
  const { moment, titled } = scene;
  const isFresh =
    (moment.lastStep !== undefined && wasSentAt(moment, id)) ||
    (titled !== undefined && wasSentAt(titled, id));
  // At a turning point, a new refusal is worth a label even if its receiver is down.
  if (titled && isFresh && isNo(message)) return true;
  if (moment.world.down.has(message.to)) return false;
  if (isFresh) return true;
  if (isAboutFinishedElection(message, moment.world)) return false;
  return !isRoutine(message) || hasSpaceForRoutine(id, scene);
}

const wasSentAt = ({ before, world }: Moment, id: number): boolean =>
  world.inFlight.some((sent) => sent.id === id) && before.inFlight.every((sent) => sent.id !== id);

function isAboutFinishedElection(message: Message, { states, down }: World): boolean {
  if (!/^(PreVote|RequestVote)/.test(message.type)) return false;
  const candidate = isReply(message) ? message.to : message.from;
  const campaigningRole = message.type.startsWith('PreVote') ? 'pre-candidate' : 'candidate';
  return states[candidate]?.role !== campaigningRole || down.has(candidate);
}

/** A turning point with few messages labels the routine ones, too. */
function hasSpaceForRoutine(id: number, { titled, since, leftover, moment }: Scene): boolean {
  const { inFlight, down } = moment.world;
  const deliverable = inFlight.filter(({ message }) => !down.has(message.to));
  if (!titled || deliverable.length > 3) return false;

  // The opening picture, which has no `since`, leaves out what the run's setup has left behind.
  return since !== undefined || !leftover?.has(id);
}

/** `copies` counts the like messages that deserve a label. At 0, only a held message gets one. */
function formatInFlightLabels(
  { id, message }: InFlightMessage,
  copies: number,
  scene: Scene,
): Pick<MessageGroup, 'label' | 'longLabel'> {
  const { moment } = scene;
  if (isHeld(id, moment)) {
    return { label: `${formatShortLabel(message)} waits`, longLabel: undefined };
  }

  const label = copies === 0 ? '' : formatLabel(message, moment.world, copies);
  if (!label) return { label, longLabel: '' };

  // Each of these gives undefined unless it applies, and the most specific comes first.
  const longLabel =
    formatConsistencyCheckLabel(message, scene) ??
    explainRefusedVote(message, moment.world) ??
    formatLabelWithRound(label, message, scene) ??
    formatLabelWithNumber(label, message, scene);
  return { label, longLabel };
}

/** Returns, for example, `heartbeat, twice, term 2`. */
function formatLabel(message: Message, { states }: World, copies: number): string {
  const receiverTerm = states[message.to]?.currentTerm ?? 0;
  const showsTerm = hasSurprisingTerm(message, receiverTerm);
  const isRejection = showsTerm && rejectsByTerm(message, receiverTerm);

  const parts = [isRejection ? 'rejected' : formatShortLabel(message)];
  if (copies > 1) parts.push(copies === 2 ? 'twice' : `${copies} times`);
  if (showsTerm) parts.push(`term ${termOf(message)}`);
  return parts.join(', ');
}

function hasSurprisingTerm(message: Message, receiverTerm: number): boolean {
  const term = termOf(message) ?? 0;
  if (term <= 0) return false;
  // The label of a Paxos promise names its term anyway.
  if (term < receiverTerm) return message.type !== 'PrepareReply';

  const isNewer = term > receiverTerm;
  if (!isNewer) return false;
  if (isNo(message)) return true;

  // A newer term is normal in a campaign, and for a receiver that has not seen any term yet.
  const isCampaigning = /^(RequestVote|PreVote|PreVoteReply|Prepare)$/.test(message.type);
  return receiverTerm > 0 && !isCampaigning;
}

function termOf(message: Message): number | undefined {
  const term = fieldOf(message, 'term');
  return typeof term === 'number' ? term : undefined;
}

/** A reply carries no reason, so we infer it from the current states, if they still show it. */
function explainRefusedVote(reply: Message, { states }: World): string | undefined {
  const voter = states[reply.from];
  const candidate = states[reply.to];
  if (!voter || !candidate || !isNo(reply) || !reply.type.endsWith('VoteReply')) return undefined;
  if ((voter.currentTerm ?? 0) > (candidate.currentTerm ?? 0)) return undefined;

  // Several reasons may hold. A node that has a leader refuses a pre-vote without comparing logs.
  const isPreVote = reply.type === 'PreVoteReply';
  if (isPreVote && voter.role === 'leader') return 'no: I lead';
  if (isPreVote && voter.hearsLeader) {
    return fieldOf(voter, 'leaderId') ? 'no: I have a leader' : 'no: too soon';
  }
  if (hasNewerLog(voter, candidate)) return 'no: your log is behind';

  const hasVotedForOther = voter.votedFor && voter.votedFor !== candidate.id;
  return !isPreVote && hasVotedForOther ? 'no: already voted' : undefined;
}

/** Compares two logs by their last terms, and then by their lengths (§5.4.1). */
function hasNewerLog(one: NodeState, other: NodeState): boolean {
  const log = logOf(one);
  const otherLog = logOf(other);
  const lead = log.lastTerm - otherLog.lastTerm || log.lastIndex - otherLog.lastIndex;
  return lead > 0;
}

const formatLabelWithRound = (label: string, message: Message, { features }: Scene) =>
  features.rounds && roundOf(message) ? `${label}, round ${roundOf(message)}` : undefined;

/** At a turning point with few messages, a label names the number that the receiver will act on. */
function formatLabelWithNumber(
  label: string,
  message: Message,
  { titled, features, moment }: Scene,
): string | undefined {
  if (!titled || moment.world.inFlight.length > 4) return undefined;
  // The label is long enough if it already has a term or a count.
  if (label !== formatShortLabel(message)) return undefined;

  const formatField = (field: string, format: (value: number) => string) => {
    const value = fieldOf(message, field);
    return typeof value === 'number' && value > 0 ? format(value) : undefined;
  };
  if (message.type === 'PreVote') {
    return formatField('nextTerm', (term) => `pre-vote, term ${term}?`);
  }
  if (!features.logs || message.type !== 'AppendEntriesReply') return undefined;
  return isNo(message)
    ? formatField('conflictTerm', (term) => `no: mine is of term ${term}`)
    : formatField('lastIndex', (index) => `ok, up to ${index}`);
}

/**
 * Returns groups for messages that have arrived. A turning point shows the deliveries that it is
 * about (its `subjects`). Any other step shows its delivery only if the receiver ignored it.
 */
function listDeliveredGroups(scene: Scene): MessageGroup[] {
  const { moment, subjects, features } = scene;
  const arrivals = subjects?.arrivals ?? [moment];

  return arrivals.flatMap((arrival, position): MessageGroup | [] => {
    const message = deliveredMessageOf(arrival);
    if (!message) return [];
    if (features.rounds && isTooOldForReads(arrival, message)) {
      const label = `round ${roundOf(message)}: too old`;
      return { ...buildFinishedGroup(message, 'ignored', scene, { hasLabel: false }), label };
    }

    // One arrow stands for all copies of a non-routine message that arrived in a row. It counts as
    // ignored only if every copy was, since the first may have had an effect.
    const repeatedArrivals = isRoutine(message) ? undefined : subjects?.copies[position];
    const copies = repeatedArrivals ?? [arrival];
    const isAwaited = subjects !== undefined || deliversAwaitedMessage(arrival, scene);
    if (copies.every((copy) => wasIgnored(copy, message, isAwaited))) {
      return buildFinishedGroup(message, 'ignored', scene);
    }

    if (!subjects) return [];
    // If the link has been cut since, the message would seem to have crossed the cut.
    if (moment.world.cut.has(linkKey(message.from, message.to))) return [];

    const group = { ...buildFinishedGroup(message, 'arrived', scene), needsLabel: true };
    // "arrived: no vote" would read as if nothing had arrived.
    if (isRefusedVote(message)) return { ...group, label: 'arrived: refusal' };
    return {
      ...group,
      longLabel: `arrived: ${formatLabel(message, arrival.before, copies.length)}`,
    };
  });
}

const isRefusedVote = (message: Message) => isNo(message) && message.type.includes('Vote');

const deliversAwaitedMessage = ({ before, world }: Moment, { awaited }: Scene): boolean =>
  before.inFlight.some(
    ({ id }) => awaited?.has(id) && world.inFlight.every((sent) => sent.id !== id),
  );

/** Returns true for a reply whose round began before every read that was waiting. */
function isTooOldForReads({ before, world }: Moment, reply: Message): boolean {
  const oldestRead = listFieldEntries(before.states[reply.to], 'waitingReads')[0]?.[1];
  const stillWaits = listFieldEntries(world.states[reply.to], 'waitingReads').length > 0;
  if (!isReply(reply) || !stillWaits) return false;

  const replyRound = roundOf(reply);
  return replyRound !== undefined && replyRound < (roundOf(oldestRead) ?? 0);
}

/** Returns true if the message that has just arrived changed nothing, and that is worth showing. */
function wasIgnored(
  { lastStep, before, world }: Moment,
  message: Message,
  isAwaited: boolean,
): boolean {
  const { to } = message;
  if (lastStep?.error !== undefined) return false;
  if (lastStep?.effects?.length || world.down.has(to)) return false;
  if (JSON.stringify(before.states[to]) !== JSON.stringify(world.states[to])) return false;
  if (!isReply(message)) return true;

  // Replies often change nothing, so that is notable only if the story has waited for this one.
  if (!isAwaited || isRefusedVote(message)) return false;
  const isCurrentAcknowledgment =
    isRoutine(message) && termOf(message) === world.states[to]?.currentTerm;
  return !isCurrentAcknowledgment;
}

function listLostGroups(scene: Scene, inFlight: readonly MessageGroup[]): MessageGroup[] {
  const { moment, subjects } = scene;
  const titled = scene.titled ?? moment;
  const isPartitioned = islandsOf(moment.world).length > 1;

  // A turning point may name the losses to draw. Otherwise, we draw those of this step and of the
  // title's step, after a drop or at a partition. A cut link is drawn as broken, which says enough.
  const hasDrop = [moment, titled].some(({ lastStep }) => lastStep?.act.type === 'drop');
  const recentlyLost = hasDrop || isPartitioned ? [...titled.lost, ...moment.lost] : [];
  const lost = subjects?.lost ?? recentlyLost;
  const lastLostByLink = new Map(
    lost.map((message) => [linkKey(message.from, message.to), message]),
  );

  return [...lastLostByLink.values()].map((message) => {
    const isNotable = subjects?.lost !== undefined || !(isReply(message) && isRoutine(message));
    const hasLabel = lastLostByLink.size <= 2 && isNotable;
    const group = buildFinishedGroup(message, 'lost', scene, { hasLabel });

    // A bare cross beside a message in flight would seem to be about that message.
    if (inFlight.some(({ shown }) => connectSameNodes(shown, message))) {
      return {
        ...group,
        label: 'lost',
        longLabel: group.longLabel ?? group.label,
        needsLabel: true,
      };
    }

    // At a partition, a message stops so far from its receiver that it could seem to be meant for a
    // neighboring node.
    const withReceiver =
      group.label && isPartitioned ? `${group.label} to ${message.to}` : undefined;
    return { ...group, longLabel: group.longLabel ?? withReceiver };
  });
}

const connectSameNodes = (one: Message, other: Message) =>
  [one.from, one.to].every((id) => id === other.from || id === other.to);

/** Builds the group for a message that is no longer in flight. */
function buildFinishedGroup(
  shown: Message,
  deliveryStatus: MessageGroup['deliveryStatus'],
  { features }: Scene,
  { hasLabel } = { hasLabel: true },
): MessageGroup {
  const showsRound = hasLabel && features.rounds && isHeartbeat(shown) && roundOf(shown);
  return {
    shown,
    deliveryStatus,
    messages: [],
    id: undefined,
    key: `${deliveryStatus} ${linkKey(shown.from, shown.to)}`,
    label: hasLabel ? `${deliveryStatus}: ${formatMessageAsNoun(shown)}` : '',
    longLabel: showsRound ? `${deliveryStatus}: round ${roundOf(shown)}` : undefined,
  };
}
