// `analyzeLogs` takes one log for each node, as a list of its entries' terms. It says whether some
// run leads to these logs (`possible`), who could win the next election (`canWin`), and how many
// entries of the most up-to-date log every future leader will have (`safeUpTo`).

import test from 'tape';
import { analyzeLogs, Run, solution } from '../../../apps/api/index.ts';
import { compareUpToDate, logStartsWith } from '../../../lib/log-puzzles/logs.ts';
import { assertValidLogs, logPuzzleLimits } from '../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { figure7 } from '../../../tools/bench/logs.ts';
import { longTest } from '../../tiers.ts';
import { messageOf } from '../grader/message-of.ts';

test('analyzeLogs says whether logs are possible, who can win, and what is safe', async (t) => {
  // Commas separate the logs of A, B, C, and so on, and "-" is an empty log.
  const cases = [
    // Figure 8 (c) of the paper: entry 2 is on a majority, but E can still win and replace it.
    { logs: '1 2 4, 1 2, 1 2, 1, 1 3', possible: true, canWin: ['A', 'B', 'C', 'E'], safeUpTo: 1 },
    // Figure 8 (e): the entry from term 4 has reached a majority, too, so E can't win.
    { logs: '1 2 4, 1 2 4, 1 2 4, 1, 1 3', possible: true, canWin: ['A', 'B', 'C'], safeUpTo: 3 },
    // Everyone who can win now has entry 1, and that is still not enough to make it safe.
    { logs: '1 1 4, 1 3, 1 3, 2, -', possible: true, canWin: ['A', 'B', 'C'], safeUpTo: 0 },
    { logs: '1, 1, -', possible: true, canWin: ['A', 'B'], safeUpTo: 1 },
    // A single node is its own majority.
    { logs: '1 3', possible: true, canWin: ['A'], safeUpTo: 2 },
    { logs: '-, -, -', possible: true, canWin: ['A', 'B', 'C'], safeUpTo: 0 },
    // Impossible logs have no safe index, but their votes can still be counted.
    { logs: '1 2, 1 3, 1 4', possible: false, canWin: ['B', 'C'], safeUpTo: undefined },
  ];

  for (const { logs, ...expected } of cases) {
    t.deepEqual(analyzeLogs(parseLogs(logs).logs), expected, logs);
  }
});

test("analyzeLogs finds four possible winners and nine safe entries in the paper's Figure 7", async (t) => {
  t.deepEqual(analyzeLogs(figure7), { possible: true, canWin: ['A', 'B', 'D', 'E'], safeUpTo: 9 });
});

test('analyzeLogs refuses too many nodes, too many entries, and too high a term', async (t) => {
  const eightLogs = Array.from({ length: 8 }, () => [1]);
  const thirteenEntries = Array.from({ length: 13 }, () => 1);

  for (const logs of [eightLogs, [thirteenEntries], [[21]]]) {
    const message = await messageOf(Promise.try(assertValidLogs, logs));

    t.throws(() => analyzeLogs(logs), { message });
  }
});

const faults = { drop: 0.3, partitionEveryMs: 300, requestEveryMs: 100 };

/** Plays with faults. It ends without a leader or a message in flight, as analyzeLogs assumes. */
function playRound(run, nodes: string[], round: number) {
  run.runFor(240, faults);

  // A command just before the crash stays on its leader. Few entries would be lost otherwise.
  for (const leader of run.leaders()) run.request(leader, `x=${round}`);
  for (const node of nodes) run.crash(node);
  run.settle();
  for (const node of nodes) run.restart(node);
}

const isBeyondLimits = (log: number[]) =>
  log.length > logPuzzleLimits.entries || Math.max(...log) > logPuzzleLimits.term;

longTest(
  'in simulated runs, logs are possible, committed entries are safe, and safe entries stay',
  async (t) => {
    const problems = new Set<string>();
    const rounds = { analyzed: 0, withCommit: 0, withLostEntry: 0 };

    for (let seed = 1; seed <= 40; seed++) {
      // The seeds alternate between clusters of three, four, and five nodes.
      const nodes = ['A', 'B', 'C', 'D', 'E'].slice(0, 3 + (seed % 3));
      const run = new Run(solution(8), { nodes, seed });
      const termsOf = (node: string) => run.log(node).map(({ term }) => term);
      let highestCommitIndex = 0;
      let safeEntries: number[] = [];
      let previousLogs: number[][] = [];

      // After every step, each leader must have what the latest analysis called safe.
      run.listen(() => {
        const commitIndexes = nodes.map((node) => run.stateOf(node).commitIndex);
        highestCommitIndex = Math.max(highestCommitIndex, ...commitIndexes);
        if (!run.leaders().every((node) => logStartsWith(termsOf(node), safeEntries))) {
          problems.add(`seed ${seed}: a leader lacks a safe entry`);
        }
      });

      for (let round = 0; round < 25; round++) {
        playRound(run, nodes, round);
        const logs = nodes.map(termsOf);
        if (logs.some(isBeyondLimits)) break;

        // If the analysis has no safe index, -1 makes the check below fail.
        const { possible, safeUpTo = -1 } = analyzeLogs(logs);

        if (!possible) problems.add(`seed ${seed}: not possible`);
        if (safeUpTo < Math.max(highestCommitIndex, safeEntries.length)) {
          problems.add(`seed ${seed}: too little is safe`);
        }

        const hasSurvived = (old) => logs.some((log) => logStartsWith(log, old));
        rounds.analyzed++;
        if (highestCommitIndex > 0) rounds.withCommit++;
        if (!previousLogs.every(hasSurvived)) rounds.withLostEntry++;

        const mostUpToDate = logs.toSorted(compareUpToDate).at(-1)!;
        safeEntries = mostUpToDate.slice(0, safeUpTo);
        previousLogs = logs;
      }
    }

    t.deepEqual([...problems], []);
    t.ok(
      rounds.withCommit > 100 && rounds.withLostEntry > 5,
      `the runs commit and lose enough entries to test the analysis: ${JSON.stringify(rounds)}`,
    );
  },
);
