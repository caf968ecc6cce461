// A practice problem is a multiple-choice question about five nodes' logs, generated from a seed.
// Its kind is 'possible' (can the logs occur?), 'winners' (who can win an election?), or 'safe' (up
// to which index will every future leader have the entries?). A choice's `subject` is the node or
// entry that explains why it is right or wrong.

import test from 'tape';
import { listWrongChoices, generatePracticeProblem } from '../../../lib/log-puzzles/practice.ts';

const problems = Array.from({ length: 150 }, (_, seed) => generatePracticeProblem(seed));
const problemsOfKind = (kind) => problems.filter((problem) => problem.kind === kind);

/** The positions of a problem's right choices. */
const rightPicks = ({ choices }) => [...choices.keys()].filter((place) => choices[place].isRight);

/** The fraction of the problems of this kind that match. */
function shareOf(kind, matches) {
  const candidates = problemsOfKind(kind);
  return candidates.filter(matches).length / candidates.length;
}

test('a seed always gives the same problem, and different seeds give different logs', (t) => {
  const distinctLogs = new Set(problems.map(({ logs }) => JSON.stringify(logs)));

  t.deepEqual(generatePracticeProblem(7), problems[7]);
  // A link names a problem by its seed. If these logs change, so do the links that people shared.
  t.deepEqual(problems[1].logs, [[3], [], [3], [2, 2], [3]], 'a shared link keeps its problem');
  t.equal(distinctLogs.size, problems.length);
  t.end();
});

test('no problem has an undecided answer, or "undefined" in its text', (t) => {
  t.doesNotMatch(JSON.stringify(problems), /undecided|undefined/);
  t.end();
});

// The generator sets each of the next two traps in 75% of the problems. If a shortcut were always
// wrong, that would be a shortcut, too.

test('"the longest log wins" is wrong in most problems about winners, but not in all', (t) => {
  const hasLongestLogThatLoses = ({ logs, choices }) => {
    const maxLength = Math.max(...logs.map(({ length }) => length));
    return logs.some((log, node) => log.length === maxLength && !choices[node].isRight);
  };

  const share = shareOf('winners', hasLongestLogThatLoses);

  t.ok(share > 0.6 && share < 0.95, String(share));
  t.end();
});

test('"an entry on a majority is safe" is wrong in most problems about safety, but not in all', (t) => {
  const majority = 3;
  const hasUnsafeEntryOnMajority = ({ analysis }) =>
    analysis.entries.some(
      ({ holders, safety }) => holders.length >= majority && safety.answer !== 'safe',
    );

  const share = shareOf('safe', hasUnsafeEntryOnMajority);

  t.ok(share > 0.6 && share < 0.95, String(share));
  t.end();
});

test('the answer to "can these logs occur?" is yes about half of the time', (t) => {
  const share = shareOf('possible', ({ choices: [yes] }) => yes.isRight);

  t.ok(share > 0.25 && share < 0.75, String(share));
  t.end();
});

test('picking the right choices is never a mistake, and picking nothing always is', (t) => {
  const mistakes = problems.flatMap((problem) => listWrongChoices(problem, rightPicks(problem)));

  t.deepEqual(mistakes, []);
  t.ok(problems.every((problem) => listWrongChoices(problem, []).length > 0));
  t.end();
});

test('in a problem about safety, each wrong choice is explained by a different entry', (t) => {
  for (const problem of problemsOfKind('safe')) {
    // The choice at position n says that the log is safe up to index n.
    const mistakes = problem.choices.flatMap((_, position) =>
      listWrongChoices(problem, [position]),
    );
    const explainingIndexes = new Set(mistakes.map(({ subject }) => subject.index));

    t.deepEqual(rightPicks(problem), [problem.analysis.safeUpTo]);
    t.equal(explainingIndexes.size, problem.choices.length - 1);
  }
  t.end();
});

test('a reader who picks just the losers hears about each of them, and then about the winners', (t) => {
  for (const problem of problemsOfKind('winners')) {
    const losers = [0, 1, 2, 3, 4].filter((node) => !problem.analysis.votes[node].canWin);
    const winners = rightPicks(problem);

    const mistakes = listWrongChoices(problem, losers);

    const explainedNodes = mistakes.map(({ subject }) => subject.node);
    t.deepEqual(explainedNodes, [...losers, ...winners]);
  }
  t.end();
});
