// Other correct ways to answer reads, and to recognize a command that a client sends again.

import { execute } from '../../../lib/node/key-value.ts';
import { inserting, replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import * as chapter9 from '../../../chapters/09-clients/clients.ts';
import type { Clients } from '../../../chapters/09-clients/state.ts';
import { confirmedRound, startRound, whose } from '../../../chapters/09-clients/state.ts';
import type { Variant } from '../bug.ts';
import { followerAnswers, followerRelays } from '../follower-reads.ts';
import { inChapter9 } from '../in-chapter.ts';

const { rule, refine } = rulesFor<Clients>();

const { clients: protocol } = chapter9;
const chapter = '09-clients';

export const clients: readonly Variant[] = [
  {
    name: 'reads-wait-for-a-heartbeat',
    allowed:
      'A read does not start its own round. It waits for the next heartbeat, which many reads can share.',
    origin: 'thesis §6.4',
    ...inChapter9(chapter9.readByIndex, {
      then(me, request) {
        const read = { command: request.command, ...whose(request), readIndex: me.commitIndex };
        me.waitingReads = [...me.waitingReads, { ...read, round: me.round + 1 }];
      },
    }),
  },
  {
    name: 'reads-share-a-round',
    chapter,
    allowed:
      'While the leader waits for replies to a round, new reads wait together for the next round.',
    origin: 'thesis §6.4',
    node: replacing(
      protocol,
      refine(chapter9.readByIndex, {
        then(me, request, act) {
          const isUnderWay = me.waitingReads.some(({ round }) => round === me.round);
          if (!isUnderWay) startRound(me, act);
          const round = isUnderWay ? me.round + 1 : me.round;
          const read = { command: request.command, ...whose(request), readIndex: me.commitIndex };
          me.waitingReads = [...me.waitingReads, { ...read, round }];
        },
      }),
      refine(chapter9.answerReads, {
        then(me, event, act) {
          const confirmed = confirmedRound(me);
          const isReady = ({ round }: { round: number }) => round <= confirmed;
          for (const read of me.waitingReads.filter(isReady)) {
            const { result } = execute(me.machine, read.command);
            act.answer(read.command, true, me.id, { ...whose(read), result });
          }
          me.waitingReads = me.waitingReads.filter((read) => !isReady(read));
          if (me.waitingReads.some(({ round }) => round > me.round)) startRound(me, act);
        },
      }),
    ),
  },
  {
    name: 'waits-for-its-first-commit',
    allowed: 'A new leader lets reads wait for its first commit instead of adding them to the log.',
    origin: 'thesis §6.4, step 1',
    ...inChapter9(chapter9.readByIndex, {
      when: { 'an entry of its own term is committed': () => true },
      then(me, request, act) {
        startRound(me, act);
        const { command } = request;
        // At least the first entry of its term, so that this is committed when the read is answered.
        const first = me.log.firstIndexOf(me.currentTerm);
        const readIndex = Math.max(me.commitIndex, first);
        const read = { command, ...whose(request), readIndex, round: me.round };
        me.waitingReads = [...me.waitingReads, read];
      },
    }),
  },
  {
    name: 'reads-through-the-log',
    chapter,
    allowed: 'Every read goes through the log, even if the client allows a faster way.',
    origin: '§8, thesis §6.4',
    node: protocol.without('read-by-lease').without('read-by-index'),
  },
  {
    name: 'no-leases',
    chapter,
    allowed: 'A leader never uses a lease, even if the client allows it.',
    origin: 'thesis §6.4.1',
    node: protocol.without('read-by-lease'),
  },
  {
    name: 'shorter-lease',
    allowed: 'A lease ends one round earlier.',
    origin: 'thesis §6.4.1',
    ...inChapter9(chapter9.readByLease, {
      when: {
        'the leader holds a lease': (me) =>
          confirmedRound(me) > 0 && confirmedRound(me) === me.round,
      },
    }),
  },
  {
    name: 'repeated-through-the-log',
    chapter,
    allowed:
      'A command that arrives again is always appended again. Only the sessions keep it from being executed twice.',
    origin: 'thesis §6.3',
    node: protocol.without('answer-again'),
  },
  {
    name: 'not-appended-twice',
    chapter,
    allowed: "A command that is already in the leader's log is not appended again.",
    origin: 'thesis §6.3',
    node: inserting(
      protocol,
      rule({
        name: 'wait-for-the-first',
        paper: 'thesis §6.3',
        says: 'Do not append a command that is already in the log.',
        on: 'ClientRequest',
        when: {
          'is the leader': (me) => me.role === 'leader',
          'the log holds it, and it is not applied': (me, { client, sequence }) =>
            client !== undefined &&
            me.log
              .entriesFrom(me.lastApplied + 1)
              .some((entry) => entry.client === client && entry.sequence === sequence),
        },
        then() {},
        last: true,
      }),
      { before: 'append-command' },
    ),
  },
  {
    name: 'follower-reads-by-index',
    chapter,
    allowed: "A follower answers a read once it has applied its leader's read index.",
    origin: 'thesis §6.4',
    node: followerAnswers,
  },
  {
    name: 'follower-reads-relayed',
    chapter,
    allowed: 'A follower forwards a read to its leader, and passes on the result.',
    origin: 'thesis §6.2',
    node: followerRelays,
  },
];
