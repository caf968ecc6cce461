// Follows the events of a trace ("observations") to tell who led when, and why the leader changed.
// A trace records neither timeouts nor lost messages. So when a node starts to campaign, we note
// what it knew of its former leader, and later see what that leader did next. Together, these show
// whether the former leader was down, cut off, silent, or still running.

import type { NodeId } from '../../lib/node/contract.ts';
import type { ObservedLeader, ObservedLeaders } from './leaders.ts';
import type { Observation } from './observation.ts';
import { isFromLeader } from './observation.ts';

/** A leader from its election on, and what became of it. */
export interface TimelineLeadership {
  readonly leader: ObservedLeader;
  /** What made the node stand for election. */
  readonly cause: Campaign | undefined;
  /** How it ended, if the log shows it. */
  end?: { readonly line: number; readonly says: string };
}

/** What was known about a node's former leader when the node stopped being a follower. */
interface Campaign {
  readonly line: number;
  /** The leader from which the node had last heard, which may be the node itself. */
  readonly former: NodeId | undefined;
  /** The line at which it had last heard from that leader. */
  readonly heardAt: number;
  /** How many messages the former leader had sent to the node since then. */
  readonly undeliveredCount: number;
  /** The line of the former leader's last event before the campaign. */
  readonly formerLastLine: number | undefined;
  /** True if the node had seen the former leader leave the voters. */
  readonly isFormerRemoved: boolean;
  /** The node's latest start, unless events are missing since then. */
  readonly start: EventPosition | undefined;
  /** Is set later, if the former leader votes for the node. */
  hasVoteOfFormer?: true;
  /** Is set later, to the former leader's first event after the campaign began. */
  formerNextEvent?: EventPosition;
}

interface EventPosition {
  readonly line: number;
  readonly isRestart: boolean;
}

/**
 * One or two heartbeats may simply be in flight. An election timeout spans many more, so a higher
 * number of undelivered messages means that they were lost.
 */
const maxInFlight = 2;

const noFormerLeader = {
  former: undefined,
  heardAt: 0,
  undeliveredCount: 0,
  formerLastLine: undefined,
  isFormerRemoved: false,
};

export class LeadershipTimeline {
  readonly leaderships: TimelineLeadership[] = [];
  private readonly ongoing = new Map<NodeId, TimelineLeadership>();
  private readonly lastHeard = new Map<NodeId, { readonly from: NodeId; readonly line: number }>();
  /** By leader and then by follower: the number of messages sent since one last arrived. */
  private readonly undelivered = new Map<NodeId, Map<NodeId, number>>();
  private readonly lastLines = new Map<NodeId, number>();
  private readonly campaigns = new Map<NodeId, Campaign>();
  /** By former leader: the campaigns whose `formerNextEvent` is still to come. */
  private readonly awaitingNextEvent = new Map<NodeId, Campaign[]>();
  private readonly starts = new Map<NodeId, EventPosition>();
  /** By node: every voter that has ever been in its configuration. */
  private readonly knownVoters = new Map<NodeId, Set<NodeId>>();
  /** Names a line for the user, such as `line 12`. */
  readonly formatLocation: (line: number) => string;
  /** False if files were merged without timestamps. Then a silence or a loss cannot be seen. */
  readonly isOrdered: boolean;

  constructor(formatLocation = (line: number) => `line ${line}`, isOrdered = true) {
    this.formatLocation = formatLocation;
    this.isOrdered = isOrdered;
  }

  /** `before` is the node's previous observation, or undefined after a start or missing events. */
  observe(now: Observation, before: Observation | undefined, leaders: ObservedLeaders): void {
    this.updateCampaignsAgainst(now);
    this.forgetAfterInterruption(now);
    this.recordVoters(now, before);
    this.recordLeadershipEnd(now, before);
    this.recordLeaderMessage(now);
    this.recordRole(now, leaders);
    // This comes last, because the steps above need the line of the node's previous event.
    this.lastLines.set(now.node, now.line);
  }

  /** Adds this event to the campaigns in which its node is the former leader. */
  private updateCampaignsAgainst({ node, line, event, message }: Observation): void {
    for (const campaign of this.awaitingNextEvent.get(node) ?? []) {
      campaign.formerNextEvent = { line, isRestart: event === 'start' };
    }
    this.awaitingNextEvent.delete(node);

    if (event === 'send' && message?.type === 'RequestVoteReply' && message.voteGranted) {
      const campaign = this.campaigns.get(message.to);
      if (campaign?.former === node) campaign.hasVoteOfFormer = true;
    }
  }

  private forgetAfterInterruption({ node, line, event, isAfterGap }: Observation): void {
    // Messages that seem lost may have arrived in the missing lines.
    if (isAfterGap) {
      this.starts.delete(node);
      for (const counts of this.undelivered.values()) counts.delete(node);
    }

    // While a node was down, it could not hear anybody.
    if (event === 'start') {
      this.starts.set(node, { line, isRestart: this.lastLines.has(node) });
      this.lastHeard.delete(node);
      this.campaigns.delete(node);
      for (const counts of this.undelivered.values()) counts.delete(node);
    }
  }

  private recordVoters(
    { node, configuration }: Observation,
    before: Observation | undefined,
  ): void {
    if (!configuration || configuration === before?.configuration) return;
    const known = this.knownVoters.get(node) ?? [];
    this.knownVoters.set(node, new Set([...known, ...configuration.flat()]));
  }

  private recordLeadershipEnd(now: Observation, before: Observation | undefined): void {
    const { node, line, event, role } = now;
    const leadership = this.ongoing.get(node);
    const stillLeads = role === 'leader' && event !== 'start';
    if (!leadership || stillLeads) return;

    const lastLocation = this.formatLocation(this.lastLines.get(node) ?? line);
    leadership.end = { line, says: describeStepDown(now, before, lastLocation) };
    // A leader that steps down is itself the last leader that it knows of.
    if (event !== 'start') this.lastHeard.set(node, { from: node, line });
    this.ongoing.delete(node);
  }

  private recordLeaderMessage({ line, event, message }: Observation): void {
    if (!message || !isFromLeader(message)) return;
    const { from, to } = message;
    const counts = this.undelivered.get(from) ?? new Map<NodeId, number>();
    this.undelivered.set(from, counts);

    if (event === 'receive') {
      counts.set(to, 0);
      this.lastHeard.set(to, { from, line });
    } else {
      counts.set(to, (counts.get(to) ?? 0) + 1);
    }
  }

  private recordRole(now: Observation, leaders: ObservedLeaders): void {
    const { node, role, currentTerm = 0 } = now;
    if (role === 'follower') {
      this.campaigns.delete(node);
      return;
    }
    if (role !== 'leader') {
      // A candidate or pre-candidate stays in one campaign, however many elections it starts.
      if (!this.campaigns.has(node)) this.startCampaign(now);
      return;
    }
    const isAlreadyRecorded = this.ongoing.get(node)?.leader.term === currentTerm;
    if (isAlreadyRecorded) return;

    const leader = leaders.latestOf(node);
    if (leader) {
      const leadership = { leader, cause: this.campaigns.get(node) };
      this.leaderships.push(leadership);
      this.ongoing.set(node, leadership);
    }
    this.campaigns.delete(node);
  }

  private startCampaign({ node, line, configuration }: Observation): void {
    const start = this.starts.get(node);
    const heard = this.lastHeard.get(node);
    if (!heard) {
      this.campaigns.set(node, { ...noFormerLeader, line, start });
      return;
    }

    const former = heard.from;
    const wasVoter = this.knownVoters.get(node)?.has(former) === true;
    const campaign: Campaign = {
      line,
      former,
      heardAt: heard.line,
      undeliveredCount: this.undelivered.get(former)?.get(node) ?? 0,
      formerLastLine: this.lastLines.get(former),
      isFormerRemoved: wasVoter && configuration?.flat().includes(former) === false,
      start,
    };
    this.campaigns.set(node, campaign);

    const awaiting = this.awaitingNextEvent.get(former) ?? [];
    awaiting.push(campaign);
    this.awaitingNextEvent.set(former, awaiting);
  }

  /** Says why a node's latest leadership ended. */
  describeLeadershipEnd(node: NodeId): string {
    return (
      this.leaderships.findLast(({ leader }) => leader.node === node)?.end?.says ??
      `${node} no longer leads`
    );
  }

  /**
   * If a node is campaigning because of a network partition, returns the line at which that began,
   * and its two sides. The former leader's side is the first.
   */
  findPartitionBefore(node: NodeId): { line: number; sides: NodeId[][] } | undefined {
    const campaign = this.campaigns.get(node);
    if (!this.isOrdered || campaign?.former === undefined) return undefined;
    if (campaign.undeliveredCount <= maxInFlight) return undefined;

    const counts = this.undelivered.get(campaign.former);
    const isCutOff = (id: NodeId) => (counts?.get(id) ?? 0) > maxInFlight;
    const nodes = [...this.lastLines.keys()].sort();
    const sides = [nodes.filter((id) => !isCutOff(id)), nodes.filter(isCutOff)];
    return { line: campaign.heardAt, sides };
  }

  /** Says why a leader took over from the one before it. The first explanation that fits wins. */
  describeElectionCause({ leader, cause }: TimelineLeadership): string | undefined {
    if (!cause) return undefined;
    const { node } = leader;
    const at = this.formatLocation;
    const { line, former, heardAt, undeliveredCount, formerLastLine, formerNextEvent, start } =
      cause;

    if (former === undefined) {
      if (!start) {
        return `unknown, because the log does not show whether ${node} had heard from an earlier leader`;
      }
      const since = start.isRestart ? ` since it restarted at ${at(start.line)}` : '';
      return `${node} had not heard from any leader${since}`;
    }

    const formerEnd = this.leaderships.findLast(
      (other) => other.leader.node === former && other.end && other.end.line < line,
    )?.end;
    if (formerEnd && former === node) {
      return `${node} had led until ${at(formerEnd.line)}, and had heard from no other leader since`;
    }
    if (cause.isFormerRemoved) return `${former} had been removed from the voters`;

    // The remaining explanations need the former leader's events, in their true order.
    const heard = `${node} last heard from ${former} at ${at(heardAt)}`;
    if (formerLastLine === undefined) {
      return `unknown, because the log has no events from ${former} at that time. ${heard}`;
    }
    if (!this.isOrdered) {
      return `unknown, because no timestamps show what ${former} did in the meantime. ${heard}`;
    }

    if (formerEnd && formerEnd.line > heardAt) {
      return `${former} no longer led: ${formerEnd.says} (${at(formerEnd.line)})`;
    }
    if (formerNextEvent?.isRestart) {
      return `${former} was down: it did nothing after ${at(formerLastLine)} until it restarted at ${at(formerNextEvent.line)}`;
    }
    if (undeliveredCount > maxInFlight) {
      return `${former} was cut off from ${node}: ${undeliveredCount} of its messages did not arrive after ${at(heardAt)}`;
    }
    if (!formerNextEvent) {
      return `${former} was silent: the log has no events from it after ${at(formerLastLine)}`;
    }
    const wasSilentUntilElected = formerNextEvent.line > leader.line;
    if (wasSilentUntilElected) {
      return `${former} was silent: the log has no events from it between ${at(formerLastLine)} and ${at(formerNextEvent.line)}`;
    }

    const stood = `${node} started an election while ${former} was running`;
    return cause.hasVoteOfFormer
      ? `${stood}, and ${former} voted for ${node}. The cause could be a leadership transfer or a timeout; this kind of log records neither`
      : `${stood}. The log does not show why`;
  }
}

/** Says why a node has stopped leading. `lastLocation` names the line of its previous event. */
function describeStepDown(
  now: Observation,
  before: Observation | undefined,
  lastLocation: string,
): string {
  const { node, event, currentTerm = 0, configuration } = now;
  if (event === 'start') {
    return `${node} restarted, with no activity since ${lastLocation}`;
  }

  const message = before?.event === 'receive' ? before.message : undefined;
  if (message && message.term > (before?.currentTerm ?? 0)) {
    return `${node} learned of term ${message.term} from ${message.from}`;
  }
  if (configuration && !configuration.flat().includes(node)) {
    return `${node} was removed from the cluster`;
  }
  // What remains for a leader that keeps its term is etcd's CheckQuorum.
  return currentTerm === before?.currentTerm
    ? `${node} stepped down because it no longer heard from a majority`
    : `${node} stepped down`;
}
