// What comes of mistakes about the state machine and about answers: a client is told something that cannot be true.

import * as chapter9 from '../../../chapters/09-clients/clients.ts';
import { readByAnn, setByAnn } from '../../../chapters/09-clients/scenarios/requests.ts';
import type { Clients } from '../../../chapters/09-clients/state.ts';
import { whose } from '../../../chapters/09-clients/state.ts';
import { deliverNewest, exchangeNewest, three } from '../../../lib/chapter/attack-moves.ts';
import {
  answersFollowCommit,
  appliesInOrder,
  machinesAgree,
} from '../../../lib/checks/properties/state-machine.ts';
import {
  answersMatchFirstExecution,
  machineFollowsLog,
  readsAreFresh,
} from '../../../lib/checks/properties/client.ts';
import { readsAreConfirmed } from '../../../lib/checks/properties/read.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import { execute } from '../../../lib/node/key-value.ts';
import { replacing } from '../../../lib/rules/node.ts';
import type { Rule } from '../../../lib/rules/rule.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { applyNext } from '../parts.ts';
import type { Harm } from './harm.ts';
import { fromLesson, fromZoo, inChapter } from './harm.ts';
import { appendByAnn, beat, leadApart, readX, replicate } from './steps.ts';

const { refine } = rulesFor<Clients>();

const chapter = '09-clients';

const applyLastAgain: Rule<Clients> = {
  ...chapter9.applyCommitted,
  then(me, event, act) {
    me.lastApplied = Math.max(0, me.lastApplied - 1);
    chapter9.applyCommitted.then(me, event, act);
  },
};

const sessionsOnLeaderOnly: Rule<Clients> = {
  ...chapter9.applyCommitted,
  then(me, event, act) {
    if (me.role === 'leader') chapter9.applyCommitted.then(me, event, act);
    else while (me.lastApplied < me.commitIndex) applyNext(me, act);
  },
};

const answerAtOnce = refine(chapter9.appendCommand, {
  also(me, request, act) {
    const { result } = execute(me.machine, request.command);
    act.answer(request.command, true, me.id, { ...whose(request), result });
  },
});

/** A leads, and its log has Ann's command twice. */
function asksTwice(run: Run): void {
  leadApart(run, 'A', 'B');
  run.request('A', appendByAnn);
  run.note(
    'Ann has asked A to append “a” to x. She has no answer yet, and sends the same command again.',
  );

  run.request('A', appendByAnn);
}

export const clients: readonly Harm[] = [
  {
    property: appliesInOrder,
    mistake: 'A node starts applying entries at lastApplied, not at the index after it.',
    ...inChapter(chapter, replacing(chapter9.clients, applyLastAgain)),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.note('A client without a session appends “a” to x.');
      run.note(
        'A starts applying one entry too early, and so applies the no-op a second time. That does no harm yet.',
        { A: { commitIndex: 2 } },
      );
      run.note('Again, A starts one entry too early, so it executes x+=a a second time.', {
        A: { commitIndex: 3 },
      });

      replicate(run, 'A', 'x+=a', 'B');
      replicate(run, 'A', 'y=1', 'B');
      readX(
        run,
        'A',
        'B',
        'Ann reads x and gets “aa”, although only one “a” was ever appended.',
        1,
      );
    },
    repair: {
      does: 'lastApplied is the last entry that is already applied. While it is less than commitIndex, first add 1 to it, and then apply the entry at that index.',
      here: 'A executes x+=a once, so Ann reads “a”.',
      paper: 'Raft paper, §5.3; Figure 2, the first rule for “All Servers”',
      rules: ['apply-committed'],
      alsoCheck:
        'that you skip no entry when commitIndex jumps by more than 1, and that you count log indexes from 1',
    },
  },
  {
    property: machineFollowsLog,
    ...fromZoo('executed-each-time'),
    mistake: 'A node deduplicates a command when it arrives, but not when it is applied.',
    nodes: three,
    script(run) {
      asksTwice(run);
      run.note(
        'When the second copy arrived, the first was not applied yet, so both are in the log. Now A executes both.',
        { A: { commitIndex: 3 } },
      );
      exchangeNewest(run, 'AppendEntries', 'A', 'B');
      readX(run, 'A', 'B', 'Ann reads x and gets “aa”, although she meant to append one “a”.');
    },
    repair: {
      does: 'Deduplicate when you apply an entry, because a command can be in the log twice. For each client, keep the number of its last executed command and the result. If an entry has that number again, answer with that result, and execute nothing. Do not execute an older number either.',
      here: 'A executes the first copy and skips the second, so Ann reads “a”.',
      paper: 'Raft paper, §8; dissertation, §6.3',
      rules: ['apply-committed'],
      alsoCheck:
        'that the state machine changes only when a committed entry is applied or a snapshot is loaded',
    },
  },
  {
    property: machinesAgree,
    mistake: 'Only the leader keeps sessions, so a follower executes a repeated command again.',
    ...inChapter(chapter, replacing(chapter9.clients, sessionsOnLeaderOnly)),
    nodes: three,
    script(run) {
      asksTwice(run);
      run.note('B stores both copies, so A commits them. It answers “a” both times.', {
        A: { commitIndex: 3 },
      });
      exchangeNewest(run, 'AppendEntries', 'A', 'B');
      run.note(
        "A has found Ann's command in her session and skipped the second copy. B keeps no sessions and executes both, so x is “a” on A and “aa” on B.",
        { B: { commitIndex: 3 } },
      );
      beat(run, 'A', 'B');
      leadApart(run, 'B', 'C');
      readX(
        run,
        'B',
        'C',
        'Ann reads x at the new leader and gets “aa”, although she meant to append one “a”.',
      );
    },
    repair: {
      does: 'Make the sessions part of the state machine. Every node updates them and skips duplicates as it applies entries, whatever its role. Only answering the client is left to the leader.',
      here: 'B skips the second copy, as A did, so Ann reads “a”.',
      paper: 'Raft paper, §2 and §8; dissertation, §6.3',
      rules: ['apply-committed'],
      alsoCheck:
        "that applying an entry depends on nothing but the entry and the state machine: not on a clock, a random number, or the node's role",
    },
  },
  {
    property: answersFollowCommit,
    mistake: 'A leader answers a client as soon as it has appended the command.',
    ...inChapter(chapter, replacing(chapter9.clients, answerAtOnce)),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.note(
        'Ann sets x to 1. A tells her at once that it is done, although the entry is not committed.',
      );
      run.request('A', setByAnn);
      run.note('A is cut off before any other node stores x=1.');
      leadApart(run, 'B', 'C');
      replicate(run, 'B', readByAnn, 'C');
    },
    repair: {
      does: 'Tell a client that its command is done only after its entry is committed and applied. Until then, another leader may replace the entry.',
      here: 'A never tells Ann that x=1 is done, so it is no contradiction that B finds no value.',
      paper: 'Raft paper, §5.3; Figure 2, the second rule for “Leaders”',
      rules: ['append-command', 'apply-committed'],
      alsoCheck:
        'that the entry that you apply is the one that the client is waiting for. After a change of leader, another command can have its index',
    },
  },
  {
    property: answersMatchFirstExecution,
    ...fromZoo('sessions-without-results'),
    mistake: 'A node answers a repeated command without the result that it had.',
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.note('Ann asks A to append “a” to x, and B stores that entry.');
      run.request('A', appendByAnn);
      deliverNewest(run, 'AppendEntries', 'A', 'B');
      run.note('A is cut off before it can answer Ann.');
      leadApart(run, 'B', 'C');
      run.note(
        'Ann sends her command again. B recognizes the duplicate and skips it. But it ignores the result in her session, “a”, and tells her that there is none.',
      );

      run.request('B', appendByAnn);
    },
    repair: {
      does: "When you execute a command, cache its result in the client's session, with its number. Do that on every node, since a retry may go to a new leader. Answer a duplicate with the cached result.",
      here: "B finds the result “a” in Ann's session, and answers with that.",
      paper: 'Raft paper, §8; dissertation, §6.3',
      rules: ['apply-committed', 'answer-again'],
      alsoCheck:
        'that you answer with the saved result, not with the value that the key has by now',
    },
  },
  {
    property: readsAreFresh,
    mistake: 'A new leader answers a read before it has committed an entry of its own term.',
    ...fromLesson(chapter, 'read-too-early'),
    repair: {
      does: 'A new leader has every committed entry, but may not know which ones those are. So answer no read from the state machine until an entry of your own term is committed; that is what the no-op is for. Until then, let a read wait, or send it through the log.',
      here: "B puts Ann's read in its log, after x=1 and the no-op, and does not answer yet.",
      paper: 'Raft paper, §8; dissertation, §6.4, step 1',
      rules: ['read-by-index', 'append-command'],
      alsoCheck:
        'that you answer only after you have applied everything that was committed when the read arrived',
    },
  },
  {
    property: readsAreConfirmed,
    mistake: 'A leader answers a read without checking that it still leads.',
    ...fromLesson(chapter, 'stale-read'),
    repair: {
      does: 'Before you answer a read, send a new round of heartbeats, and wait until a quorum, you included, has replied in your term. That shows that no later leader had been elected when the read arrived.',
      here: "A's heartbeats reach nobody, so A keeps Ann waiting, and does not give her a stale value.",
      paper: 'Raft paper, §8; dissertation, §6.4, step 3',
      rules: ['read-by-index', 'answer-reads'],
      alsoCheck:
        'that you count only replies to messages that you sent after the read arrived, and each follower once',
    },
  },
];
