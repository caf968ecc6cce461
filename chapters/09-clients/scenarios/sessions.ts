// Runs of chapter 9 in which a client sends a command again. It must be executed only once.

import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { elect, lead, loseContact } from '../../08-persistence/scenarios/lead.ts';

/** Ann's command. She sends it with the same number until she gets an answer. */
const append = { command: 'x+=a', client: 'Ann', sequence: 1 };

export const executedOnce: Scenario = {
  name: 'executed-once',
  title: 'A client tries again with a session',
  about:
    'A client gets no answer and sends its command again. This time, the command has a number.',
  story: {
    stake:
      'A client that gets no answer has to ask again, but its command must not be executed twice. So the client, Ann, numbers her commands, and each node keeps a session for her: her latest number, and the result. Here, that has to work even though her retry goes to a different leader.',
    teaches:
      'Nobody had to tell B about Ann. Sessions are part of the state machine, which every node builds from the same log, so a new leader ends up with the same sessions as the old one. A client can therefore retry as often as it needs to, and its command takes effect exactly once (§8, thesis §6.3).',
  },
  challenge: 'execute-twice',
  nodes: ['A', 'B', 'C'],
  shows: { disks: false },
  script(run) {
    lead(run, 'A', 'B');
    run.note('Ann wants to append "a" to x. This is her command number 1.');
    run.request('A', append);
    run.turningPoint(
      'Ann sends a command with a number',
      'Ann asks the leader, A, to append "a" to x. She calls this her command 1. Her name and that number go into the log together with the command.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note('A commits and applies the entry, but crashes before it can answer Ann.');
    run.crashAfter(1);
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A crashes just before it answers',
      'A has committed the command with B, so it will survive. But Ann hears nothing, and she cannot tell whether her command or only the answer was lost.',
      { arrived: ['A>B', 'B>A'] },
    );
    run.dropAll();
    loseContact(run, 'B', 'C');
    run.prologue(() => {
      run.note('B asks for pre-votes, and then for votes. C says yes.', { C: { votedFor: 'B' } });
      run.timeout('B');
      run.drop('PreVote', 'B', 'A');
      run.roundTrip('PreVote', 'B', 'C');
      run.drop('RequestVote', 'B', 'A');
      run.deliver('RequestVote', 'B', 'C');
    });
    run.note("B becomes leader. Ann's entry is in its log.");
    run.deliver('RequestVoteReply', 'C', 'B');
    run.drop('AppendEntries', 'B', 'A');
    run.note("B commits and applies Ann's entry together with its own.", {
      B: { machine: { x: 'a' } },
    });
    run.settle('B', 'C');
    run.turningPoint(
      'B takes over and executes the command',
      'B is elected with the entry in its log. It copies the entry to C, commits it, and applies it, so x is "a".',
      { arrived: ['B>C'] },
    );
    run.note('A never answered.');
    run.ask(
      'Ann sends command 1 again, this time to B. What does B do?',
      'It answers at once with the result that it saved: x is "a". It adds nothing to the log.',
      ['It sends the saved result', 'It executes it once more', 'It answers with an error'],
    );
    run.request('B', append);
    run.mainPoint(
      "Ann's retry gets the saved result",
      'When B applied the entry, it saved the number and the result in Ann\'s session. So it answers at once. The log does not grow, and x stays "a".',
    );
  },
  outcome: {
    says: 'x is "a", and Ann knows it.',
    nodes: { B: { role: 'leader', currentTerm: 2, machine: { x: 'a' } } },
  },
};

/** A leads and accepts a command. B stores it too, but A crashes before it finds out. */
function storedAndNotAnswered(run: Run, command: typeof append): void {
  run.request('A', command);
  run.note('A and B store the command, but C does not.');
  run.deliver('AppendEntries', 'A', 'B');
  run.prologue(() => {
    run.crash('A');
    run.dropAll();
  });
  loseContact(run, 'B', 'C');
}

export const twiceInTheLog: Scenario = {
  name: 'twice-in-the-log',
  title: 'A second attempt before the commit',
  about: 'The client sends its command again before the first attempt is committed.',
  story: {
    stake:
      'Clients number their commands, so that a node can recognize one that it has already executed. But a retry can arrive while the first attempt is still waiting in the log. Here, Ann\'s command to append an "a" ends up in the log twice, and she must still get only one "a".',
    teaches:
      'Raft does not keep duplicates out of the log. It filters them when the entries are applied: a command takes effect where it first appears, and later copies change nothing (thesis §6.3). Every node applies the same entries in the same order, so all of them skip the same copies.',
  },
  nodes: ['A', 'B', 'C'],
  shows: { majorities: false },
  script(run) {
    lead(run, 'A', 'B');
    run.note('Ann wants to append "a" to x.');
    storedAndNotAnswered(run, append);
    stepsBack(run, 4).turningPoint(
      "A crashes before it commits Ann's command",
      'Ann has asked A to append "a" to x, and has called this her command 1. B has stored the entry, but its reply comes too late, so A never finds out. Ann gets no answer.',
      { arrived: ['A>B'], inFlight: ['B>A'] },
    );
    run.note(
      'A has crashed, and B becomes leader. It has not committed anything in its term yet.',
      {
        B: { role: 'leader' },
      },
    );
    run.prologue(() => elect(run, 'B', 'C'));
    run.turningPoint(
      'B is elected with the command in its log',
      "B has Ann's entry, but it cannot apply it before it has committed an entry of its own term.",
    );
    run.note('As far as B knows, the command was never executed.');
    run.ask(
      "Ann sends command 1 again. How many entries of B's log contain it afterward?",
      'Two entries contain it, because B simply appends it a second time. What matters is how often it is executed.',
      ['2', '1', '0'],
    );
    run.request('B', append);
    run.turningPoint(
      "Ann's retry goes into the log, too",
      'B recognizes a retry only if it has executed the command, and it has not. So it appends command 1 a second time.',
    );
    run.note('C lacks the first copy of the command, so it rejects the entries after it.');
    run.deliver('AppendEntries', 'B', 'C');
    run.roundTrip('AppendEntries', 'B', 'C');
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.note('Now C stores both copies.');
    run.deliver('AppendEntries', 'B', 'C');
    run.deliver('AppendEntries', 'B', 'C');
    run.ask(
      "B commits and applies two entries that both contain Ann's command 1. What is x?",
      'x is "a". The second time, the state machine recognizes the duplicate and skips it.',
      ['"a"', '"aa"'],
    );
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.prologue(() => run.settle('B', 'C'));
    stepsBack(run, 1).mainPoint(
      'B commits both copies and executes one',
      'When B applies the first copy, it notes that Ann\'s command 1 is done, and saves the result. At the second copy, it sees the same number and changes nothing. So x is "a".',
    );
  },
  outcome: {
    says: 'The command is in the log twice, but x is "a", and Ann knows it.',
    nodes: {
      B: {
        machine: { x: 'a' },
        sessions: { Ann: { sequence: 1, result: 'a' } },
        log: [
          { term: 1, command: 'no-op' },
          { term: 1, ...append },
          { term: 2, command: 'no-op' },
          { term: 2, ...append },
        ],
      },
      C: {
        log: [
          { term: 1, command: 'no-op' },
          { term: 1, ...append },
          { term: 2, command: 'no-op' },
          { term: 2, ...append },
        ],
      },
    },
  },
};

export const lateCopy: Scenario = {
  name: 'late-copy',
  title: 'A copy arrives after the next command',
  about: "A copy of a client's request arrives when the client has already moved on.",
  nodes: ['A', 'B', 'C'],
  script(run) {
    lead(run, 'A', 'B');
    run.note('Ann appends "a" to x.');
    run.request('A', append);
    run.settle();
    run.note('Ann got her answer. Now she sets x to "b".');
    run.request('A', { command: 'x=b', client: 'Ann', sequence: 2 });
    run.settle();
    run.note('The network had duplicated her first request.');
    run.ask(
      "A has executed Ann's command 2. Now a copy of command 1 arrives. What should A do?",
      'It must not change x. Ann only sends command 2 after she gets the answer to command 1, so command 1 is done.',
      ['Leave x as it is', 'Append "a" to x again', 'Set x back to "a"'],
    );
    run.request('A', append);
    run.settle();
  },
  outcome: {
    says: 'x is still "b".',
    nodes: { A: { machine: { x: 'b' }, sessions: { Ann: { sequence: 2, result: 'b' } } } },
  },
};

const compareAndSet = { command: 'x=2 if x=1', client: 'Ann', sequence: 2 };

export const sameAnswer: Scenario = {
  name: 'same-answer',
  title: 'A compare-and-set is sent twice',
  about: 'Ann sets x only if it has a certain value. The answer is lost, so she asks again.',
  story: {
    stake:
      "A compare-and-set changes a value only if it is what the client expects, and answers yes or no. Clients use it to take a lock, so the answer matters as much as the change. Here, Ann's yes is lost, and when she asks again, her own change has made the comparison false.",
    teaches:
      'It is not enough to skip a retry: the client still needs the answer that it missed. So for each client, the nodes keep a session with the number of its latest command and the result (§8, thesis §6.3). A retry is recognized by the client and the number, never by what the command says. Otherwise, Ann and Ben would both think that they hold the lock.',
  },
  repeats: 'executed-once',
  nodes: ['A', 'B', 'C'],
  shows: { majorities: false },
  script(run) {
    lead(run, 'A', 'B');
    run.prologue(() => {
      run.note('A leads, and Ann sets x to 1.', { A: { machine: { x: '1' } } });
      run.request('A', { command: 'x=1', client: 'Ann', sequence: 1 });
      run.settle();
    });
    run.note('x is 1. Ann asks A to set x to 2 if it is 1.');
    run.request('A', compareAndSet);
    run.turningPoint(
      'Ann asks for a compare-and-set',
      'x is 1. Ann wants to set it to 2, but only if it is still 1. The answer, yes or no, will tell her whether she was the one who changed it.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note(
      'A commits and executes the command, and answers yes. But the answer never reaches Ann.',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A sets x to 2 and answers yes',
      "B has stored the command, so A commits and executes it. But a leader can't know whether its answer has arrived, so it has to be ready for the same request again.",
    );
    run.ask(
      'Ann sends the command again, with the same number. By now, x is 2 and not 1. What does A answer?',
      'A answers that it succeeded, because that was the result when the command was executed. A no would tell Ann that her command did nothing.',
      ['That it succeeded', 'That it failed', 'Nothing at all'],
    );
    run.request('A', compareAndSet);
    run.turningPoint(
      "Ann's retry gets the same yes",
      "A has saved the result with the number of Ann's command, and repeats it. If A executed the command again, the comparison would fail, and Ann would think that she had changed nothing.",
    );
    run.note('C stores the command, too.');
    run.prologue(() => run.settle());
    run.note('Ben sends the same command.');
    run.request('A', { command: 'x=2 if x=1', client: 'Ben', sequence: 1 });
    run.note('Ben gets a no, because x is already 2.', {
      A: {
        sessions: { Ann: { sequence: 2, result: 'yes' }, Ben: { sequence: 1, result: 'no' } },
      },
    });
    run.settle();
    stepsBack(run, 1).mainPoint(
      'Ben sends the same command and gets a no',
      'Ben is another client, so this is no retry. His command gets its own entry and is executed. By now, x is 2, so the comparison fails.',
      { arrived: [] },
    );
  },
  outcome: {
    says: 'Ann gets a yes, and Ben gets a no.',
    nodes: {
      A: {
        machine: { x: '2' },
        sessions: { Ann: { sequence: 2, result: 'yes' }, Ben: { sequence: 1, result: 'no' } },
      },
    },
  },
};
