// The attacks on client sessions (§8): copies of a command must change neither the data nor the
// command's answer. Clients append letters to x, so x shows which commands were executed, and how
// often. See lib/chapter/attack.ts for how to read an attack.

import { electA, lastIndexOf, reboot, three } from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { ClientCommand } from '../../../../lib/node/contract.ts';
import { ask, takeOver, valueAt } from './moves.ts';

// Several hints quote these two pieces of the solution.
const lookUpSessionCode =
  "`const { client, sequence = 0 } = command;` `const session = me.sessions[client ?? ''];`";
const skipLateCopyCode = '`if (session && session.sequence > sequence) return undefined;`';

const appendA = { command: 'x+=a', client: 'Ann', sequence: 1 };
const appendB = { command: 'x+=b', client: 'Ann', sequence: 2 };

const jobHints: Hint = [
  'This command is new. Does executeOnce get as far as executing it, and what does it keep and return?',
  'Every node executes each new command, and the leader returns the result (§5.3). A command is new if it has no client, if its client has no session, or if its number is higher than the one in the session (§8).',
  'For a new command: `const { store, result } = execute(me.machine, command.command);` `me.machine = store;` Update the session if there is a client, and return `{ ...whose(command), result }`.',
];

const sessionHints: Hint = [
  "What does Ann's session hold by now, and where does the answer to her retry come from?",
  "A session has the number and the result of its client's latest command, so that a retry gets the same answer (§8, thesis §6.3).",
  'Only after executing: `if (client) me.sessions = { ...me.sessions, [client]: { sequence, result } }`. For the same number, return `{ ...whose(command), result: session.result }`.',
];

const targets = ['A', 'B'];

/** Finds a node that runs the student's rule, and whose x is not the expected one. */
const findNodeWithWrongX = (run: Run, expectedX: string) =>
  targets.find((id) => valueAt(run, id, 'x') !== expectedX);

/**
 * Checks the ordinary job of apply-committed: a new command takes effect, and its client gets the
 * result.
 */
function executeNew(run: Run, request: ClientCommand, expectedX: string): void {
  const [result] = ask(run, 'A', request);
  const sender = request.client ?? 'A client without a session';
  const network = `${sender} sends a new command, ${request.command}, and it is committed.`;

  const wrongNode = findNodeWithWrongX(run, expectedX);
  if (wrongNode) {
    failsJob({
      network,
      node: `Your ${wrongNode} then holds ${valueAt(run, wrongNode, 'x')} for x.`,
      risk: `The commands so far should have made it ${expectedX}.`,
    });
  }

  if (request.client && result !== expectedX) {
    failsJob({
      network,
      node: `Your A executes it, but returns ${result ?? 'no result'}.`,
      risk: `${request.client} is waiting to hear that x is ${expectedX}.`,
    });
  }
}

/** Ann sends x+=b once more. This copy and her earlier ones must all have the result ab. */
function retryAppendB(run: Run, earlierResults: (string | null)[]): void {
  const [latest] = ask(run, 'A', appendB);
  for (const result of [...earlierResults, latest]) {
    if (result !== 'ab') {
      failsJob({
        network: 'Ann misses the answer to x+=b, and sends that command again.',
        node: `Your A returns ${result ?? 'no result'}.`,
        risk: 'But the result of her command was ab.',
        hints: sessionHints,
      });
    }
  }
}

const sessionsAtA = (run: Run): object => new Object(Reflect.get(run.stateOf('A'), 'sessions'));

/**
 * Ann retries x+=b after `applyOtherEntry`, which the clause `meanwhile` describes to the student.
 * If that entry has changed her session, the blame goes to its step, and not to the retry's.
 */
function retryAppendBAfter(run: Run, meanwhile: string, applyOtherEntry: () => void): void {
  const sessionOfAnn = () => JSON.stringify(Reflect.get(sessionsAtA(run), 'Ann'));
  const sessionBefore = sessionOfAnn();
  applyOtherEntry();
  const isOverwritten = sessionOfAnn() !== sessionBefore;
  const otherEntryStep = run.steps;

  const [result] = ask(run, 'A', appendB);
  if (result !== 'ab') {
    const overwriteClause = isOverwritten ? 'has overwritten her session by then, and ' : '';
    failsJob({
      network: `Ann misses the answer to x+=b. ${meanwhile}, and then she sends x+=b again.`,
      node: `Your A ${overwriteClause}returns ${result ?? 'no result'}.`,
      risk: 'But the result of her command was ab.',
      hints: sessionHints,
      ...(isOverwritten && { step: otherEntryStep }),
    });
  }
}

/**
 * Ann's command is logged in one term, and her retry in the next. A leader answers only for entries
 * of its own term, so her answer has to come from the second copy.
 */
function retryInNextTerm(run: Run): void {
  const appendE = { command: 'x+=e', client: 'Ann', sequence: 3 };
  run.request('A', appendE);
  reboot(run, 'A');
  run.dropAll();
  takeOver(run, 'A', 'B');

  const lastIndexBefore = lastIndexOf(run, 'A');
  const results = ask(run, 'A', appendE);
  const isRetryLogged = lastIndexOf(run, 'A') > lastIndexBefore;
  // A retry that is not in the log never reaches the student's rule, so it proves nothing.
  if (results.length === 0 && isRetryLogged) {
    beaten({
      network:
        "A stores Ann's x+=e, restarts, and is elected again. She retries, and both copies are committed.",
      node: 'Your A answers neither.',
      risk: 'Ann has to time out and ask a third time.',
      isOnlySlower: true,
      hints: [
        'A leader answers only for entries of its own term. What does executeOnce return for the second copy?',
        "A command with the same number as the one in its client's session is not executed again, but its client may still be waiting. It gets the saved result (§8, thesis §6.3).",
        'Return undefined only for a lower number. For the same number, return `{ ...whose(command), result: session.result }`.',
      ],
    });
  }
}

export const duplicateEntry: Attack = {
  name: 'a command that is in the log twice',
  rule: 'apply-committed',
  blamesActionOn: 'A',
  nodes: three,
  targets,
  shows: { stores: true },
  play(run) {
    electA(run);
    executeNew(run, appendA, 'a');

    const results = ask(run, 'A', appendB, appendB);
    const wrongNode = findNodeWithWrongX(run, 'ab');
    if (wrongNode) {
      const x = valueAt(run, wrongNode, 'x');
      const network =
        'After x+=a, Ann sends x+=b. The network is slow, so she retries, and both copies get into the log.';
      if (x === 'abb') {
        beaten({
          network,
          node: `Your ${wrongNode} executes both.`,
          risk: 'Ann wanted one b, and now x is abb.',
        });
      }
      failsJob({
        network,
        node: `Your ${wrongNode} ends up with ${x} for x.`,
        risk: 'Her two commands should have made it ab.',
      });
    }

    retryAppendB(run, results);
    retryAppendBAfter(run, "Ben's x+=c is executed", () =>
      executeNew(run, { command: 'x+=c', client: 'Ben', sequence: 1 }, 'abc'),
    );

    // A command without a client is executed each time, and needs no session.
    for (const x of ['abcd', 'abcdd']) executeNew(run, { command: 'x+=d' }, x);
    if (Object.keys(sessionsAtA(run)).length > ['Ann', 'Ben'].length) {
      failsJob({
        network: 'Commands from Ann and Ben are committed, and some without a client.',
        node: 'Your A stores a session besides those of Ann and Ben.',
        risk: 'That wastes space, because no retry can be matched with it.',
        isOnlySlower: true,
        hints: [
          'Under which name does executeOnce store this session?',
          'A session recognizes the retries of one client. A command without a client needs none.',
          'Update `me.sessions` only if `command.client !== undefined`.',
        ],
      });
    }

    retryInNextTerm(run);
  },
  hints: [
    'Look at the client and the number of each entry. Which command should have changed nothing, and how could the node tell?',
    'A request that arrives again may get a second entry, for example if the first is not committed yet. So the state machine checks the session when it applies an entry, and executes only a command with a higher number (§8, thesis §6.3).',
    `Before you execute the command: ${lookUpSessionCode} ${skipLateCopyCode} \`if (session?.sequence === sequence) return { ...whose(command), result: session.result };\``,
  ],
  jobHints,
};

/** Sends x+=a again after x+=b is done. A may stay silent, or repeat the original result. */
function deliverLateCopy(run: Run): void {
  const [result] = ask(run, 'A', appendA);
  const network =
    "Ann's x+=a and x+=b are both done when the network delivers an old copy of x+=a.";
  const wrongNode = findNodeWithWrongX(run, 'ab');
  if (wrongNode) {
    beaten({
      network,
      node: `Your ${wrongNode} changes x from ab to ${valueAt(run, wrongNode, 'x')}.`,
      risk: 'Nobody wanted a third write.',
      hints: [
        "Compare this entry's number with the one in Ann's session. Can the command be new?",
        'Our clients send one command at a time, and count up. So a lower number belongs to a command that its client is done with, and must not be executed (§8, thesis §6.3).',
        `Before you execute the command: ${lookUpSessionCode} ${skipLateCopyCode}`,
      ],
    });
  }

  // Silence is fine, and so is the original result, a. Any other answer is wrong.
  if (result && result !== 'a') {
    beaten({
      network,
      node: `Your A answers it with ${result}.`,
      risk: 'Its result was a, so Ann gets two different answers to one command.',
    });
  }
}

export const lateCommand: Attack = {
  name: 'a late copy of an earlier command',
  rule: 'apply-committed',
  blamesActionOn: 'A',
  nodes: three,
  targets,
  shows: { stores: true },
  play(run) {
    electA(run);
    executeNew(run, appendA, 'a');
    executeNew(run, appendB, 'ab');
    retryAppendBAfter(run, 'An old copy of her x+=a arrives', () => deliverLateCopy(run));
  },
  hints: [
    'Which command does the result in the session belong to? Does the client still wait for this answer?',
    'A retry must get the result that its command had (§8, thesis §6.3), and a session keeps only the latest one. Our clients send one command at a time. So a lower number is a late copy of a command that its client no longer waits for, and it needs no answer.',
    `Return the saved result only for the same number. Before that: ${lookUpSessionCode} ${skipLateCopyCode}`,
  ],
  jobHints,
};
