// The judge of `stress` reads a recording of a cluster's events, and looks for a broken rule. A
// Script lets a test write such events by hand, without any Raft, and feeds each one to a judge.
// A message is sent and delivered in separate events, so a test can delay, reorder, or lose it.

import { StressJudge } from '../../../../apps/stress/judge/judge.ts';
import type { MessageBody, RecordedEvent } from '../../../../apps/stress/judge/recording.ts';
import { recordingFormat } from '../../../../apps/stress/judge/recording.ts';

/** A message that has been sent. */
export interface Mail {
  /** The line of the recording on which it was sent. Later events refer to it by this number. */
  readonly line: number;
  readonly from: string;
  readonly to: string;
  readonly body: MessageBody;
}

type EntryPosition = readonly [index: number, term: number];

export class Script {
  readonly judge: StressJudge;
  /** The last line of the recording so far. Line 1 is the header. */
  private line = 1;

  /** A number of nodes gives n1, n2, and so on. `names` is the content of a `--names` file. */
  constructor(nodes: number | string[] = 3, names?: unknown) {
    const ids = Array.isArray(nodes)
      ? nodes
      : Array.from({ length: nodes }, (_, position) => `n${position + 1}`);
    const header = { program: 'script', nodes: ids, seed: 1, faults: [], names };
    this.judge = new StressJudge({ format: recordingFormat, version: 1, ...header });
  }

  /** The name of the rule that the judge has found broken, or 'nothing'. */
  get broken() {
    return this.judge.finding?.rule.name ?? 'nothing';
  }

  /** Records an event, and returns its line. By default, events are 1 ms apart. */
  see(event: RecordedEvent, ms = this.line) {
    this.line++;
    this.judge.see({ ...event, ms }, this.line);
    return this.line;
  }

  send(from: string, to: string, body: MessageBody): Mail {
    const line = this.see({ type: 'send', from, to, body });
    return { line, from, to, body };
  }

  deliver(mail: Mail) {
    this.see({ type: 'deliver', sent: mail.line });
    return mail;
  }

  /** Sends a request with a new `msg_id`, but does not deliver it. */
  call(from: string, to: string, body: MessageBody) {
    return this.send(from, to, { ...body, msg_id: this.line });
  }

  /** Sends a reply, but does not deliver it. It has the request's term, unless `fields` has one. */
  reply({ from, to, body }: Mail, fields: MessageBody) {
    const defaults = {
      type: `${String(body.type)}_res`,
      term: body.term,
      in_reply_to: body.msg_id,
    };
    return this.send(to, from, { ...defaults, ...fields });
  }

  /** Delivers a request, and then sends and delivers a reply with these fields. */
  answer(request: Mail, fields: MessageBody) {
    return this.deliver(this.reply(this.deliver(request), fields));
  }

  /** Sends a RequestVote, but does not deliver it. By default, the candidate's log is empty. */
  ask(
    from: string,
    to: string,
    term: number,
    [lastLogIndex, lastLogTerm]: EntryPosition = [0, 0],
    extraFields: MessageBody = {},
  ) {
    const last = { last_log_index: lastLogIndex, last_log_term: lastLogTerm };
    return this.call(from, to, { type: 'request_vote', term, ...last, ...extraFields });
  }

  /** The candidate asks each of the voters, such as 'n2 n3', and receives its vote. */
  elect(candidate: string, term: number, voters: string, lastEntry?: EntryPosition) {
    for (const voter of voters.split(' ')) {
      const request = this.ask(candidate, voter, term, lastEntry);
      this.answer(request, { vote_granted: true });
    }
    return this;
  }

  /** Sends an AppendEntries, but does not deliver it. `entryTerms` has the term of each entry. */
  append(
    from: string,
    to: string,
    term: number,
    [prevLogIndex, prevLogTerm]: EntryPosition,
    entryTerms: number[],
    leaderCommit = 0,
    extraFields: MessageBody = {},
  ) {
    return this.call(from, to, {
      type: 'append_entries',
      term,
      prev_log_index: prevLogIndex,
      prev_log_term: prevLogTerm,
      entries: entryTerms.map((entryTerm) => ({ term: entryTerm })),
      leader_commit: leaderCommit,
      ...extraFields,
    });
  }

  /** Like `append`, but the follower accepts the request, and the leader receives that reply. */
  store(...args: Parameters<Script['append']>) {
    this.answer(this.append(...args), { success: true });
    return this;
  }

  restart(node: string) {
    this.see({ type: 'kill', node });
    this.see({ type: 'restart', node });
    return this;
  }
}

/** Three nodes, of which n1 leads term 1, and n2 has acknowledged two entries. */
export function scriptWithTwoEntries() {
  const run = new Script().elect('n1', 1, 'n2').store('n1', 'n2', 1, [0, 0], [1, 1]);
  // In some programs, leaderCommit is the committed index plus 1. The judge rules that out only
  // after it has watched an idle leader. This saves each test from having to show it one.
  run.judge.numbering.isCommitAnIndex = true;
  return run;
}
