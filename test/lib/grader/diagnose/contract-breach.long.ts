// A node that breaks the contract in a step gets what any other failure gets: the step and its
// node, what it printed there, the run, and a command that debugs the step.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { grade } from '../../../../apps/api/grade.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { parseTrace } from '../../../../lib/trace/format.ts';
import { withTinyGradings } from '../../../apps/cli/tiny-gradings.ts';
import { pythonWith } from '../../../plain/python.ts';
import { chapterNamed } from '../../../support.ts';

const needsPython = { skip: !isCommandInstalled('python3') };

/** Grades our Python starter, with a statement that runs at the end of a leader's step. */
async function gradeWith(statement: string) {
  const endOfStep = '    return effects';
  const inserted = `    if me["role"] == "leader": print("leads", file=sys.stderr); ${statement}`;
  const submitted = pythonWith('starters/python/node.py', [
    [endOfStep, `${inserted}\n${endOfStep}`],
  ]);
  const runs = { folder: submitted.folder, program: join(submitted.folder, 'raft.py') };
  const job = { kind: 'runs', chapter: '01-roles', seed: 1, waived: [], submitted, runs };

  const { results } = await withTinyGradings(() => judgeJob(job));

  return { main: results.find(({ isMain }) => isMain), folder: submitted.folder };
}

const breaches = [
  ['an unknown effect', 'effects.append({"type": "shout"})', /"shout" is unknown/],
  ['a line on stdout', 'print("hello")', /hello/],
];

for (const [breach, statement, advice] of breaches) {
  test(`${breach} comes with its node, prints, run, and debugger`, needsPython, async (t) => {
    const { main, folder } = await gradeWith(statement);

    const { header, steps } = parseTrace(main.trace, 'the run');
    const { step, node } = steps.at(-1);
    const request = readFileSync(join(folder, '01-roles', 'steps', `${step}.json`), 'utf8');
    t.match(main.verdict, advice);
    t.match(header.outcome.says, advice);
    t.ok(main.details.includes(`In step ${step}, ${node} handles ElectionTimeout.`));
    t.deepEqual(main.problem.printed.slice(0, 1), [`step ${step}, ${node}: leads`]);
    t.equal(main.debug.step, step);
    t.match(request, /"type":"ElectionTimeout"/);
  });
}

test('a breach that is first met while the grader probes for leases comes with a run, too', (t) => {
  const { node } = chapterNamed('09-clients');
  const shouting = {
    init: node.init,
    step(state, event) {
      const result = node.step(state, event);
      return result.state.role === 'leader' ? { ...result, effects: [{ type: 'shout' }] } : result;
    },
  };

  const { text } = grade(shouting, 9);

  // "In step 3, A handles RequestVoteReply."
  t.match(text, /"shout" is unknown[^]*In step \d+, \w handles RequestVoteReply/);
  t.end();
});
