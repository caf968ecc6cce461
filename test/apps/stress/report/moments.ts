// Small recordings for the tests of a moment.

import type { Source } from '../../../../lib/lines.ts';
import { judgeRecording } from '../../../../apps/stress/judge/groups.ts';
import { momentIn } from '../../../../apps/stress/report/moment.ts';
import type { Body, Happening } from '../../../../apps/stress/judge/recording.ts';
import { headerOf, recordingFormat } from '../../../../apps/stress/judge/recording.ts';
import { lessonOnSite } from '../../../../apps/stress/report/lessons.ts';

export class Tape {
  ms = 0;
  readonly lines = [
    JSON.stringify({
      ...{ format: recordingFormat, version: 1, program: 'ruby <b>raft.rb</b>' },
      ...{ nodes: ['n1', 'n2', 'n3'], seed: 1, faults: [] },
    }),
  ];

  add(happening: Happening): number {
    return this.lines.push(JSON.stringify({ ms: ++this.ms, ...happening }));
  }

  /** Sends a message and delivers it. Returns its id. */
  pass(from: string, to: string, body: Body): number {
    const id = this.lines.length;
    const sent = this.add({ type: 'send', from, to, body: { msg_id: id, ...body } });
    this.add({ type: 'deliver', sent });
    return id;
  }

  vote(candidate: string, voter: string, term: number, more: Body = {}): void {
    const asks = { type: 'request_vote', term, last_log_index: 0, last_log_term: 0 };
    const id = this.pass(candidate, voter, asks);
    const grants = { type: 'request_vote_res', term, vote_granted: true, in_reply_to: id };
    this.pass(voter, candidate, { ...grants, ...more });
  }

  beat(leader: string, follower: string, term: number): void {
    const empty = { prev_log_index: 0, prev_log_term: 0, entries: [], leader_commit: 0 };
    const id = this.pass(leader, follower, { type: 'append_entries', term, ...empty });
    this.pass(follower, leader, {
      type: 'append_entries_res',
      term,
      success: true,
      in_reply_to: id,
    });
  }

  /** Sends entries after `prev`, with a number in `terms` for each. Without `reply`, nobody answers. */
  append(
    leader: string,
    follower: string,
    term: number,
    prev: number[],
    terms: number[],
    reply?: Body,
  ): void {
    const id = this.pass(leader, follower, {
      ...{ type: 'append_entries', term, prev_log_index: prev[0], prev_log_term: prev[1] },
      ...{ entries: terms.map((each) => ({ term: each })), leader_commit: 0 },
    });
    if (reply)
      this.pass(follower, leader, { type: 'append_entries_res', term, in_reply_to: id, ...reply });
  }

  async moment() {
    const { lines } = this;
    const source: Source = {
      name: 'recording.jsonl',
      async *lines() {
        yield lines;
      },
    };
    const judge = await judgeRecording(source, await headerOf(source));
    return momentIn(source, judge, lessonOnSite);
  }
}

/** n2 acknowledges entries of n1, and later refuses the next one. n3 gets them, too, and answers with `fromN3`. */
export function losesEntry(count: number, fromN3?: Body): Tape {
  const tape = new Tape();
  tape.vote('n1', 'n2', 1);
  for (let index = 0; index < count; index++) {
    const prev = [index, Math.min(index, 1)];
    tape.append('n1', 'n3', 1, prev, [1], fromN3);
    tape.append('n1', 'n2', 1, prev, [1], { success: true });
  }
  tape.append('n1', 'n2', 1, [count, 1], [1], { success: false });
  return tape;
}

/** Makes it the recording of a lab. */
export function ofLab(tape: Tape): Tape {
  tape.lines[0] = JSON.stringify({ ...JSON.parse(tape.lines[0]), firstServer: 0 });
  return tape;
}

export const markedUp = '<img src=x onerror="alert(1)">';

/** n2 votes for n1, is restarted, and votes for n3 in the same term. In between, n1 sends heartbeats. */
export function votesTwice(beats: number, between: (tape: Tape) => void = () => {}): Tape {
  const tape = new Tape();
  tape.add({ type: 'partition', groups: [['n1', 'n2'], ['n3']] });
  tape.ms += 5000;
  tape.vote('n1', 'n2', 1, { gob: 'AAAA', note: markedUp });
  tape.add({ type: 'stderr', node: 'n2', text: `voted ${markedUp}` });
  for (let beat = 0; beat < beats; beat++) {
    tape.beat('n1', 'n2', 1);
    between(tape);
  }
  tape.add({ type: 'kill', node: 'n2' });
  tape.add({ type: 'restart', node: 'n2' });
  tape.add({ type: 'heal' });
  tape.vote('n3', 'n2', 1);
  tape.add({ type: 'stderr', node: 'n2', text: 'voted again' });
  tape.add({ type: 'end', reason: 'proof' });
  return tape;
}
