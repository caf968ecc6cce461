// The attacks on sessions: copies of a command must not change the data or its answer.

import { electA, lastIndexOf, reboot, three } from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { ClientCommand } from '../../../../lib/node/contract.ts';
import { ask, takeOver, valueAt } from './moves.ts';

const lookUp =
  "`const { client, sequence = 0 } = command;` `const session = me.sessions[client ?? ''];`";
const skipLateCopy = '`if (session && session.sequence > sequence) return undefined;`';

const first = { command: 'x+=a', client: 'Ann', sequence: 1 };
const second = { command: 'x+=b', client: 'Ann', sequence: 2 };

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
const findDiffering = (run: Run, x: string) => targets.find((id) => valueAt(run, id, 'x') !== x);

/** The ordinary job of apply-committed. A new command takes effect, and its client gets the result. */
function executeNew(run: Run, request: ClientCommand, x: string): void {
  const [result] = ask(run, 'A', request);
  const network = `${request.client ?? 'A client without a session'} sends a new command, ${request.command}, and it is committed.`;
  const wrong = findDiffering(run, x);
  if (wrong) {
    failsJob({
      network,
      node: `Your ${wrong} then holds ${valueAt(run, wrong, 'x')} for x.`,
      risk: `The commands so far should have made it ${x}.`,
    });
  }
  if (request.client && result !== x) {
    failsJob({
      network,
      node: `Your A executes it, but returns ${result ?? 'no result'}.`,
      risk: `${request.client} is waiting to hear that x is ${x}.`,
    });
  }
}

/** `earlier` are the results that Ann has had for copies of her second command. */
function retrySecond(run: Run, earlier: (string | null)[]): void {
  const [latest] = ask(run, 'A', second);
  for (const result of [...earlier, latest]) {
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

/** Ann retries after another entry was applied. If that entry has changed her session, its step is at fault, and not the retry's. */
function retrySecondAfter(run: Run, meanwhile: string, applyOther: () => void): void {
  const sessionOfAnn = () => JSON.stringify(Reflect.get(sessionsAtA(run), 'Ann'));
  const before = sessionOfAnn();
  applyOther();
  const step = sessionOfAnn() === before ? undefined : run.steps;
  const [result] = ask(run, 'A', second);
  if (result !== 'ab') {
    failsJob({
      network: `Ann misses the answer to x+=b. ${meanwhile}, and then she sends x+=b again.`,
      node: `Your A ${step ? 'has overwritten her session by then, and ' : ''}returns ${result ?? 'no result'}.`,
      risk: 'But the result of her command was ab.',
      hints: sessionHints,
      ...(step && { step }),
    });
  }
}

/** A leader answers only for entries of its own term, so here only the second copy can get an answer. */
function retryInNextTerm(run: Run): void {
  const third = { command: 'x+=e', client: 'Ann', sequence: 3 };
  run.request('A', third);
  reboot(run, 'A');
  run.dropAll();
  takeOver(run, 'A', 'B');
  const before = lastIndexOf(run, 'A');
  const results = ask(run, 'A', third);
  if (results.length === 0 && lastIndexOf(run, 'A') > before) {
    beaten({
      network:
        "A stores Ann's x+=e, restarts, and is elected again. She retries, and both copies are committed.",
      node: 'Your A answers neither.',
      risk: 'Ann has to time out and ask a third time.',
      isOnlySlower: true,
      hints: [
        'A leader answers only for entries of its own term. What does executeOnce return for the second copy?',
        'A command with the number of its session is not executed again, but its client may still be waiting. It gets the saved result (§8, thesis §6.3).',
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
    executeNew(run, first, 'a');
    const results = ask(run, 'A', second, second);
    const wrong = findDiffering(run, 'ab');
    if (wrong) {
      const x = valueAt(run, wrong, 'x');
      const network =
        'After x+=a, Ann sends x+=b. The network is slow, so she retries, and both copies get into the log.';
      if (x === 'abb') {
        beaten({
          network,
          node: `Your ${wrong} executes both.`,
          risk: 'Ann wanted one b, and now x is abb.',
        });
      }
      failsJob({
        network,
        node: `Your ${wrong} ends up with ${x} for x.`,
        risk: 'Her two commands should have made it ab.',
      });
    }
    retrySecond(run, results);
    retrySecondAfter(run, "Ben's x+=c is executed", () =>
      executeNew(run, { command: 'x+=c', client: 'Ben', sequence: 1 }, 'abc'),
    );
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
    `Before you execute the command: ${lookUp} ${skipLateCopy} \`if (session?.sequence === sequence) return { ...whose(command), result: session.result };\``,
  ],
  jobHints,
};

function deliverLateCopy(run: Run): void {
  const [result] = ask(run, 'A', first);
  const network =
    "Ann's x+=a and x+=b are both done when the network delivers an old copy of x+=a.";
  const wrong = findDiffering(run, 'ab');
  if (wrong) {
    beaten({
      network,
      node: `Your ${wrong} changes x from ab to ${valueAt(run, wrong, 'x')}.`,
      risk: 'Nobody wanted a third write.',
      hints: [
        "Compare this entry's number with the one in Ann's session. Can the command be new?",
        'Our clients send one command at a time, and count up. So a lower number belongs to a command that its client is done with, and must not be executed (§8, thesis §6.3).',
        `Before you execute the command: ${lookUp} ${skipLateCopy}`,
      ],
    });
  }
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
    executeNew(run, first, 'a');
    executeNew(run, second, 'ab');
    retrySecondAfter(run, 'An old copy of her x+=a arrives', () => deliverLateCopy(run));
  },
  hints: [
    'Which command does the result in the session belong to? Does the client still wait for this answer?',
    'A retry must get the result that its command had (§8, thesis §6.3), and a session keeps only the latest one. Our clients send one command at a time. So a lower number is a late copy of a command that its client no longer waits for, and it needs no answer.',
    `Return the saved result only for the same number. Before that: ${lookUp} ${skipLateCopy}`,
  ],
  jobHints,
};
