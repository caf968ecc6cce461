// Writes the events of a stress run by hand, and shows them to the judge.

import { StressJudge } from '../../../../apps/stress/judge/judge.ts';
import type { MessageBody, RecordedEvent } from '../../../../apps/stress/judge/recording.ts';
import { recordingFormat } from '../../../../apps/stress/judge/recording.ts';

export interface Mail {
  readonly line: number;
  readonly from: string;
  readonly to: string;
  readonly body: MessageBody;
}

/** An index and a term. */
type At = readonly [number, number];

export class Script {
  readonly judge: StressJudge;
  private line = 1;

  constructor(nodes: number | string[] = 3, names?: unknown) {
    const ids = Array.isArray(nodes)
      ? nodes
      : Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
    const header = { program: 'script', nodes: ids, seed: 1, faults: [], names };
    this.judge = new StressJudge({ format: recordingFormat, version: 1, ...header });
  }

  /** The name of the broken rule. */
  get broken() {
    return this.judge.finding?.rule.name ?? 'nothing';
  }

  see(happening: RecordedEvent, ms = this.line) {
    this.judge.see({ ...happening, ms }, ++this.line);
    return this.line;
  }

  send(from: string, to: string, body: MessageBody): Mail {
    return { line: this.see({ type: 'send', from, to, body }), from, to, body };
  }

  deliver(mail: Mail) {
    this.see({ type: 'deliver', sent: mail.line });
    return mail;
  }

  /** Sends a request, which stays on its way. */
  call(from: string, to: string, body: MessageBody) {
    return this.send(from, to, { ...body, msg_id: this.line });
  }

  /** Sends a reply, which stays on its way. Its term is that of the request, unless it says otherwise. */
  reply({ from, to, body }: Mail, fields: MessageBody) {
    const usual = { type: `${String(body.type)}_res`, term: body.term, in_reply_to: body.msg_id };
    return this.send(to, from, { ...usual, ...fields });
  }

  /** Delivers a request and its reply. */
  answer(request: Mail, fields: MessageBody) {
    return this.deliver(this.reply(this.deliver(request), fields));
  }

  ask(from: string, to: string, term: number, [index, of]: At = [0, 0], more: MessageBody = {}) {
    const last = { last_log_index: index, last_log_term: of };
    return this.call(from, to, { type: 'request_vote', term, ...last, ...more });
  }

  elect(node: string, term: number, voters: string, last?: At) {
    for (const voter of voters.split(' '))
      this.answer(this.ask(node, voter, term, last), { vote_granted: true });
    return this;
  }

  /** `terms` has a number for each entry. */
  append(
    from: string,
    to: string,
    term: number,
    [index, of]: At,
    terms: number[],
    commit = 0,
    more: MessageBody = {},
  ) {
    return this.call(from, to, {
      type: 'append_entries',
      term,
      prev_log_index: index,
      prev_log_term: of,
      entries: terms.map((each) => ({ term: each })),
      leader_commit: commit,
      ...more,
    });
  }

  /** Sends entries that are acknowledged. */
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
  // Otherwise, each story would need an idle leader first.
  run.judge.numbering.isCommitAnIndex = true;
  return run;
}
