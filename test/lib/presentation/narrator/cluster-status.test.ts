// `describeClusterStatus()` sums up a world (the state of a cluster) in sentences such as "B leads
// term 2. C's log is still behind B's. A is down." These tests play random runs, parse each
// sentence, and check its claim against the world.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { recordScenario } from '../../../../lib/chapter/scenario.ts';
import { linkKey } from '../../../../lib/cluster/network.ts';
import { runRandomSchedule } from '../../../../lib/cluster/schedule.ts';
import { worldOf } from '../../../../lib/cluster/world.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { describeClusterStatus } from '../../../../lib/presentation/narrator/cluster-status.ts';
import { outdatedLeader, regex } from '../../../phrases.ts';

const nodesNamedIn = (words: string): string[] => words.match(/\b[A-Z]\b/g) ?? [];

/** Whether the two logs hold different entries at an index that neither has discarded. */
function logsConflict(one, other): boolean {
  const differ = (a, b) => a !== undefined && b !== undefined && a !== b;
  const indexes = Array.from({ length: one.lastIndex }, (_, offset) => offset + 1);
  return indexes.some(
    (index) =>
      differ(one.termAt(index), other.termAt(index)) ||
      differ(one.entryAt(index)?.command, other.entryAt(index)?.command),
  );
}

interface SentenceKind {
  pattern: RegExp;
  /** Gets the nodes that the sentence names, in order, and the text of the pattern's group. */
  isTrue: (named: string[], detail: string) => boolean;
}

/** Every kind of sentence, with a check against this world. The first pattern to match applies. */
function listSentenceKinds({ nodes, states, down, cut }): SentenceKind[] {
  const log = (id) => logOf(states[id]);
  const termOf = (id) => states[id].currentTerm;
  const leaders = nodes.filter((id) => !down.has(id) && states[id].role === 'leader');

  // In chapter 1, neither the nodes nor the sentences have a term.
  const allLead = (named, term) =>
    named.every((id) => leaders.includes(id) && termOf(id) === (term && Number(term)));
  const conflict = (one, other) => logsConflict(log(one), log(other));
  const logsMatch = (named) =>
    named.every((one) =>
      named.every((other) => log(one).lastIndex === log(other).lastIndex && !conflict(one, other)),
    );
  const isCutBothWays = (one, other) =>
    cut.has(linkKey(one, other)) && cut.has(linkKey(other, one));

  /** For a sentence that names the leader last, and says the same about all other nodes in it. */
  const comparedToLeader = (holds) => (named) =>
    named.slice(0, -1).every((id) => holds(id, named.at(-1)));

  return [
    { pattern: /^Every node is down$/, isTrue: () => down.size === nodes.length },
    { pattern: /^Nobody leads$/, isTrue: () => leaders.length === 0 },
    // "A leads term 2"
    { pattern: /^\w leads(?: term (\d+))?$/, isTrue: allLead },
    // "A and B both lead term 2"
    { pattern: / (?:both|all) lead(?: term (\d+))?$/, isTrue: allLead },
    {
      // "A still thinks it leads term 1"
      pattern: regex` ${outdatedLeader} (\d+)$`,
      isTrue: (named, term) =>
        allLead(named, term) && leaders.some((id) => termOf(id) > Number(term)),
    },
    {
      // "C's log is still behind A's"
      pattern: / still behind \w's$/,
      isTrue: comparedToLeader(
        (id, leader) => log(id).lastIndex < log(leader).lastIndex && !conflict(id, leader),
      ),
    },
    {
      // "C's log differs from A's"
      pattern: / differs? from \w's$/,
      isTrue: comparedToLeader(
        (id, leader) => log(id).lastIndex > log(leader).lastIndex || conflict(id, leader),
      ),
    },
    // "The logs of A and B don't match"
    { pattern: / don't (?:all )?match$/, isTrue: (named) => !logsMatch(named) },
    // "The logs of A and B match"
    { pattern: / \w match$/, isTrue: logsMatch },
    {
      // "D is not a voter in A's configuration"
      pattern: / not (?:a voter|voters) in \w's configuration$/,
      isTrue: comparedToLeader((id, leader) => !states[leader].configuration.flat().includes(id)),
    },
    {
      // In Paxos: "A takes x=1 as chosen"
      pattern: / takes? (.+) as chosen$/,
      isTrue: (named, value) => named.every((id) => states[id].chosen === value),
    },
    {
      // In Paxos: "B knows of no chosen value"
      pattern: / of no chosen value$/,
      isTrue: (named) => named.every((id) => states[id].chosen === null),
    },
    {
      // "A and B are down"
      pattern: /^[A-Z]\b.* (?:is|are) down$/,
      isTrue: (named) => named.length === down.size && named.every((id) => down.has(id)),
    },
    {
      // "A is cut off from B and C", or "A is cut off from the others"
      pattern: / cut off from (.+)$/,
      isTrue: (named, otherSide) => {
        const side = named.filter((id) => !nodesNamedIn(otherSide).includes(id));
        const others = nodes.filter((id) => !side.includes(id));
        return side.every((one) => others.every((other) => isCutBothWays(one, other)));
      },
    },
    {
      pattern: /^(A link is|Some links are) cut$/,
      isTrue: (_, subject) => (subject === 'A link is' ? cut.size === 1 : cut.size > 1),
    },
  ];
}

/**
 * Continues a chapter's first scenario with random faults and requests, and then crashes all nodes.
 * Returns the world after each of those steps.
 */
function playRandomRun(chapter) {
  const { run } = recordScenario(chapter, chapter.scenarios[0]);
  const worlds = [];
  run.listen(() => worlds.push(worldOf(run.cluster)));

  // A node's state shows whether it can handle clients' requests and changes of membership.
  const { log, chosen, configuration } = run.stateOf('A');
  const schedule = {
    drop: 0.2,
    partitionEveryMs: 300,
    crashEveryMs: 700,
    restartEveryMs: 300,
    ...((log || chosen !== undefined) && { requestEveryMs: 100 }),
    ...(configuration && { administerEveryMs: 200 }),
  };
  const uncheckedRun = { cluster: run.cluster, violation: undefined, act: (act) => run.act(act) };
  runRandomSchedule(uncheckedRun, run.random, 2000, schedule);

  for (const node of run.cluster.nodes) {
    if (run.cluster.isUp(node)) run.crash(node);
  }
  return worlds;
}

/** Checks each sentence about a world. A sentence of an unknown kind counts as false. */
function checkSentences(world) {
  const kinds = listSentenceKinds(world);
  const sentences = describeClusterStatus(world)
    .split(/\.(?: |$)/)
    .filter(Boolean);

  return sentences.map((sentence) => {
    const kind = kinds.find(({ pattern }) => pattern.test(sentence));
    if (!kind) return { sentence, isTrue: false };
    const [, detail] = kind.pattern.exec(sentence);
    const isTrue = kind.isTrue(nodesNamedIn(sentence), detail);
    return { sentence, isTrue, pattern: String(kind.pattern) };
  });
}

const checkedByChapter = new Map();

/** Checks all sentences in a chapter's random run, which is played only once. */
function checkRandomRun(chapter) {
  if (!checkedByChapter.has(chapter)) {
    checkedByChapter.set(chapter, playRandomRun(chapter).flatMap(checkSentences));
  }
  return checkedByChapter.get(chapter);
}

for (const chapter of chapters) {
  test(`in a seeded run of ${chapter.name}, every claim about the cluster is true`, (t) => {
    const checked = checkRandomRun(chapter);

    const falseSentences = checked.filter(({ isTrue }) => !isTrue).map(({ sentence }) => sentence);
    t.deepEqual([...new Set(falseSentences)], []);
    t.end();
  });
}

test('together, the seeded runs of all chapters bring up every kind of sentence', (t) => {
  const [anyWorld] = playRandomRun(chapters[0]);
  const allPatterns = listSentenceKinds(anyWorld).map(({ pattern }) => String(pattern));

  const matched = new Set(chapters.flatMap(checkRandomRun).map(({ pattern }) => pattern));

  const neverMatched = allPatterns.filter((pattern) => !matched.has(pattern));
  t.deepEqual(neverMatched, []);
  t.end();
});
