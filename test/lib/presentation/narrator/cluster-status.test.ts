// Each sentence about where a cluster stands is read back, and checked against the state of the cluster.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { recordScenario } from '../../../../lib/chapter/scenario.ts';
import { linkKey } from '../../../../lib/cluster/network.ts';
import { runRandomSchedule } from '../../../../lib/cluster/schedule.ts';
import { worldOf } from '../../../../lib/cluster/world.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { describeClusterStatus } from '../../../../lib/presentation/narrator/cluster-status.ts';

const namesIn = (words: string): string[] => words.match(/\b[A-Z]\b/g) ?? [];

/** Whether the two logs hold different entries at an index that neither has discarded. */
function conflict(one, other): boolean {
  const indexes = Array.from({ length: one.lastIndex }, (_, place) => place + 1);
  return indexes.some((index) =>
    [(log) => log.termAt(index), (log) => log.entryAt(index)?.command].some(
      (read) => read(one) !== undefined && read(other) !== undefined && read(one) !== read(other),
    ),
  );
}

/** What each kind of sentence claims about the nodes that it names. */
function claimsAbout({
  nodes,
  states,
  down,
  cut,
}): [RegExp, (named: string[], detail: string) => boolean][] {
  const log = (id) => logOf(states[id]);
  const leaders = nodes.filter((id) => !down.has(id) && states[id].role === 'leader');
  const termOf = (id) => states[id].currentTerm;
  const lead = (named, term) =>
    named.every((id) => leaders.includes(id) && termOf(id) === (term && Number(term)));
  const match = (named) =>
    named.every((one) =>
      named.every(
        (each) => log(one).lastIndex === log(each).lastIndex && !conflict(log(one), log(each)),
      ),
    );
  const eachToLast = (holds) => (named) =>
    named.slice(0, -1).every((id) => holds(id, named.at(-1)));
  const areApart = (some, others) =>
    some.every((one) =>
      others.every((other) => cut.has(linkKey(one, other)) && cut.has(linkKey(other, one))),
    );
  return [
    [/^Every node is down$/, () => down.size === nodes.length],
    [/^Nobody leads$/, () => leaders.length === 0],
    [/^\w leads(?: term (\d+))?$/, lead],
    [/ (?:both|all) lead(?: term (\d+))?$/, lead],
    [
      / still thinks it leads term (\d+)$/,
      (named, term) => lead(named, term) && leaders.some((id) => termOf(id) > Number(term)),
    ],
    [
      / still behind \w's$/,
      eachToLast(
        (id, leader) =>
          log(id).lastIndex < log(leader).lastIndex && !conflict(log(id), log(leader)),
      ),
    ],
    [
      / differs? from \w's$/,
      eachToLast(
        (id, leader) => log(id).lastIndex > log(leader).lastIndex || conflict(log(id), log(leader)),
      ),
    ],
    [/ don't (?:all )?match$/, (named) => !match(named)],
    [/ \w match$/, match],
    [
      / not (?:a voter|voters) in \w's configuration$/,
      eachToLast((id, leader) => !states[leader].configuration.flat().includes(id)),
    ],
    [/ takes? (.+) as chosen$/, (named, value) => named.every((id) => states[id].chosen === value)],
    [/ of no chosen value$/, (named) => named.every((id) => states[id].chosen === null)],
    [
      /^[A-Z]\b.* (?:is|are) down$/,
      (named) => named.length === down.size && named.every((id) => down.has(id)),
    ],
    [
      / cut off from (.+)$/,
      (named, rest) => {
        const side = named.filter((id) => !namesIn(rest).includes(id));
        return areApart(
          side,
          nodes.filter((id) => !side.includes(id)),
        );
      },
    ],
    [
      /^(A link is|Some links are) cut$/,
      (_, some) => (some === 'A link is' ? cut.size === 1 : cut.size > 1),
    ],
  ];
}

/** The worlds of a chapter's first run, which then goes on with random faults and requests, until all nodes crash. */
function worldsIn(chapter) {
  const { run } = recordScenario(chapter, chapter.scenarios[0]);
  const worlds = [];
  run.listen(() => worlds.push(worldOf(run.cluster)));
  const { log, chosen, configuration } = run.stateOf('A');
  runRandomSchedule(
    { cluster: run.cluster, violation: undefined, act: (act) => run.act(act) },
    run.random,
    2000,
    {
      drop: 0.2,
      partitionEveryMs: 300,
      crashEveryMs: 700,
      restartEveryMs: 300,
      ...((log || chosen !== undefined) && { requestEveryMs: 100 }),
      ...(configuration && { administerEveryMs: 200 }),
    },
  );
  for (const node of run.cluster.nodes) if (run.cluster.isUp(node)) run.crash(node);
  return worlds;
}

const checked = new Set<number>();

for (const chapter of chapters) {
  test(`in a seeded run of ${chapter.name}, every claim about the cluster is true`, (t) => {
    const wrong = worldsIn(chapter).flatMap((world) => {
      const claims = claimsAbout(world);
      return describeClusterStatus(world)
        .split(/\.(?: |$)/)
        .filter(Boolean)
        .filter((sentence) => {
          const kind = claims.findIndex(([pattern]) => pattern.test(sentence));
          if (kind < 0) return true;
          checked.add(kind);
          const [pattern, holds] = claims[kind];
          return !holds(namesIn(sentence), pattern.exec(sentence)[1]);
        });
    });
    t.deepEqual([...new Set(wrong)], []);
    t.end();
  });
}

test('those runs bring up every kind of sentence', (t) => {
  const claims = claimsAbout(worldsIn(chapters[0])[0]);
  t.deepEqual(
    claims.flatMap(([pattern], kind) => (checked.has(kind) ? [] : String(pattern))),
    [],
  );
  t.end();
});
