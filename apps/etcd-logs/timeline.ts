// Tells who led when, and why the leader changed, as far as a log shows it.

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

/** What a node knew of the leader before it, when it decided to stand for election. */
interface Campaign {
  readonly line: number;
  /** The leader from which it had heard last, and where. */
  readonly former: NodeId | undefined;
  readonly heardAt: number;
  /** How many messages of that leader to it had not arrived. */
  readonly unheard: number;
  /** The last thing that the former leader did before. */
  readonly lastSeen: number | undefined;
  /** True if the node had seen the former leader leave the voters. */
  readonly isRemoved: boolean;
  /** Where the node started, if it has heard from no leader since, and nothing is missing. */
  readonly start: Start | undefined;
  /** True if the former leader has voted for the node. */
  isBacked?: true;
  /** The first thing that it did afterward. */
  next?: { readonly line: number; readonly isRestart: boolean };
}

interface Start {
  readonly line: number;
  readonly isRestart: boolean;
}

/** An election timeout is much longer than the time between two heartbeats, so that one or two may still be on the way. */
const maxOnTheWay = 2;

export class LeadershipTimeline {
  readonly leaderships: TimelineLeadership[] = [];
  private readonly current = new Map<NodeId, TimelineLeadership>();
  private readonly heard = new Map<NodeId, { readonly from: NodeId; readonly line: number }>();
  private readonly unheard = new Map<NodeId, Map<NodeId, number>>();
  private readonly lastSeen = new Map<NodeId, number>();
  private readonly campaigns = new Map<NodeId, Campaign>();
  /** By the former leader: those who wait to learn what it does next. */
  private readonly waiting = new Map<NodeId, Campaign[]>();
  private readonly starts = new Map<NodeId, Start>();
  /** By node: all voters that it has known. */
  private readonly voters = new Map<NodeId, Set<NodeId>>();
  /** Names a line for a reader: `line 12`. */
  readonly formatLocation: (line: number) => string;
  /** False if only messages tell which of two nodes did something first. Then a silence or a loss does not show. */
  readonly isOrdered: boolean;

  constructor(placeOf = (line: number) => `line ${line}`, isOrdered = true) {
    this.formatLocation = placeOf;
    this.isOrdered = isOrdered;
  }

  see(now: Observation, before: Observation | undefined, leaders: ObservedLeaders): void {
    const { node, line, event, message, role, currentTerm = 0 } = now;
    for (const campaign of this.waiting.get(node) ?? []) {
      campaign.next = { line, isRestart: event === 'start' };
    }
    this.waiting.delete(node);

    // What seems lost or unheard may be in the missing lines.
    if (now.isAfterGap) {
      this.starts.delete(node);
      for (const sent of this.unheard.values()) sent.delete(node);
    }
    if (now.configuration && now.configuration !== before?.configuration) {
      this.voters.set(
        node,
        new Set([...(this.voters.get(node) ?? []), ...now.configuration.flat()]),
      );
    }
    if (event === 'send' && message?.type === 'RequestVoteReply' && message.voteGranted) {
      const campaign = this.campaigns.get(message.to);
      if (campaign?.former === node) campaign.isBacked = true;
    }

    // While a node was down, it could not hear anybody.
    if (event === 'start') {
      this.starts.set(node, { line, isRestart: this.lastSeen.has(node) });
      this.heard.delete(node);
      this.campaigns.delete(node);
      for (const sent of this.unheard.values()) sent.delete(node);
    }
    const reign = this.current.get(node);
    if (reign && (role !== 'leader' || event === 'start')) {
      reign.end = {
        line,
        says: sayEnd(now, before, this.formatLocation(this.lastSeen.get(node) ?? line)),
      };
      if (event !== 'start') this.heard.set(node, { from: node, line });
      this.current.delete(node);
    }
    if (message && isFromLeader(message)) this.count(message.from, message.to, event, line);
    if (role === 'follower') this.campaigns.delete(node);
    else if (role !== 'leader' && !this.campaigns.has(node)) this.campaign(now);
    if (role === 'leader' && this.current.get(node)?.leader.term !== currentTerm) {
      const leader = leaders.latestOf(node);
      if (leader) {
        const next = { leader, cause: this.campaigns.get(node) };
        this.leaderships.push(next);
        this.current.set(node, next);
      }
      this.campaigns.delete(node);
    }
    this.lastSeen.set(node, line);
  }

  private count(from: NodeId, to: NodeId, event: Observation['event'], line: number): void {
    const sent = this.unheard.get(from) ?? new Map<NodeId, number>();
    this.unheard.set(from, sent);
    sent.set(to, event === 'receive' ? 0 : (sent.get(to) ?? 0) + 1);
    if (event === 'receive') this.heard.set(to, { from, line });
  }

  private campaign({ node, line, configuration }: Observation): void {
    const { from: former, line: heardAt = 0 } = this.heard.get(node) ?? {};
    const campaign: Campaign = {
      line,
      former,
      heardAt,
      unheard: this.unheard.get(former ?? '')?.get(node) ?? 0,
      lastSeen: this.lastSeen.get(former ?? ''),
      isRemoved:
        this.voters.get(node)?.has(former ?? '') === true &&
        configuration?.flat().includes(former ?? '') === false,
      start: this.starts.get(node),
    };
    this.campaigns.set(node, campaign);
    if (former === undefined) return;
    const waiting = this.waiting.get(former) ?? [];
    this.waiting.set(former, waiting);
    waiting.push(campaign);
  }

  /** Why a node does not lead any longer. */
  describeLeadershipEnd(node: NodeId): string {
    return (
      this.leaderships.findLast(({ leader }) => leader.node === node)?.end?.says ??
      `${node} no longer leads`
    );
  }

  /** The sides of the network, and the line from which on it was split, if a node stands for election because of that. */
  findPartitionBefore(node: NodeId): { line: number; sides: NodeId[][] } | undefined {
    const { former = '', heardAt = 0, unheard = 0 } = this.campaigns.get(node) ?? {};
    if (unheard <= maxOnTheWay || !this.isOrdered) return undefined;
    const lost = this.unheard.get(former);
    const all = [...this.lastSeen.keys()].sort();
    const isCutOff = (each: NodeId) => (lost?.get(each) ?? 0) > maxOnTheWay;
    const sides = [all.filter((each) => !isCutOff(each)), all.filter(isCutOff)];
    return { line: heardAt, sides };
  }

  /** Why a leader took over from the one before it. */
  describeElectionCause({ leader, cause }: TimelineLeadership): string | undefined {
    if (!cause) return undefined;
    const { node } = leader;
    const at = this.formatLocation;
    const { line, former, heardAt, unheard, lastSeen, next, start } = cause;
    if (former === undefined) {
      if (!start) return `unknown, because the log does not show what ${node} had heard before`;
      const since = start.isRestart ? ` since it restarted at ${at(start.line)}` : '';
      return `${node} had not heard from any leader${since}`;
    }
    const end = this.leaderships.findLast(
      (each) => each.leader.node === former && each.end && each.end.line < line,
    )?.end;
    if (end && former === node) {
      return `${node} had led until ${at(end.line)}, and had heard from no other leader since`;
    }
    if (cause.isRemoved) return `${former} had been removed from the voters`;
    const heard = `${node} last heard from ${former} at ${at(heardAt)}`;
    if (lastSeen === undefined) {
      return `unknown, because the log has no events of ${former} from that time. ${heard}`;
    }
    if (!this.isOrdered) {
      return `unknown, because no times show what ${former} did meanwhile. ${heard}`;
    }
    if (end && end.line > heardAt) return `${former} no longer led: ${end.says} (${at(end.line)})`;
    if (next?.isRestart) {
      return `${former} was down: it did nothing after ${at(lastSeen)} until it restarted at ${at(next.line)}`;
    }
    if (unheard > maxOnTheWay) {
      return `${former} was cut off from ${node}: ${unheard} of its messages did not arrive after ${at(heardAt)}`;
    }
    if (!next) return `${former} was silent: the log has no event of it after ${at(lastSeen)}`;
    if (next.line > leader.line) {
      return `${former} was silent: the log has no event of it between ${at(lastSeen)} and ${at(next.line)}`;
    }
    const stood = `${node} stood for election while ${former} was running`;
    return cause.isBacked
      ? `${stood}, and ${former} voted for it. That fits a leadership transfer or a timeout; such a log records neither`
      : `${stood}. The log does not show what made it do so`;
  }
}

/** Why a node is no longer leader. */
function sayEnd(now: Observation, before: Observation | undefined, lastSeen: string): string {
  const { node, event, currentTerm = 0, configuration } = now;
  if (event === 'start') return `${node} restarted, after it had done nothing since ${lastSeen}`;
  const message = before?.event === 'receive' ? before.message : undefined;
  if (message && message.term > (before?.currentTerm ?? 0)) {
    return `${node} learned of term ${message.term} from ${message.from}`;
  }
  if (configuration && !configuration.flat().includes(node)) {
    return `${node} was removed from the cluster`;
  }
  return currentTerm === before?.currentTerm
    ? `${node} stepped down because it no longer heard from a majority`
    : `${node} stepped down`;
}
