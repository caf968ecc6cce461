// Mistakes whose first symptom points away from their cause get a verdict that points to it.

import test from 'tape';
import { layOutSteps } from '../../../../lib/grader/render/steps.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { openSubmissionAtPath } from '../../../../apps/grader/submission/submissions.ts';
import { appliesAtOnce } from '../../../../chapters/04-replication/teaching/rubric.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { describeUnchargedFailure } from '../../../../lib/grader/describe/sentences.ts';
import { describeSharedVariable } from '../../../../lib/grader/describe/variables.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';

const voting = assignmentNamed('03-voting');

/** What `grade` prints, and the facts that `watch` has for the worst failure and the first lost attack. */
function read(results) {
  const { verdict, details, problem } = results.find(({ isMain }) => isMain);
  const lost = results.flatMap(({ attacks = [] }) => attacks).find((each) => each.problem);
  const [facts, attack] = [problem, lost?.problem].map((each) => each?.facts.join('\n'));
  return {
    steps: layOutSteps(problem.steps ?? [], 80).join('\n'),
    full: `${verdict}\n${details}`,
    facts,
    attack,
    all: JSON.stringify(results.map(({ notes }) => notes)) + verdict + details,
  };
}

async function gradeVoting(code, edit = (text: string) => text) {
  const text = edit(writeExercise(voting, { ...student(() => true), ...code }));
  const file = `${createFolderWith({ 'exercise.ts': text })}/exercise.ts`;
  const [{ submitted }] = (
    await openSubmissionAtPath(file, { chapters: [voting] })
  ).exercises.values();
  const job = { kind: 'runs', chapter: voting.name, seed: 1, submitted, skipsSandbox: true };
  return read((await judgeJob(job)).results);
}

const gradeSteps = (step) =>
  read(assessNode(voting, { init: voting.node.init, step }, 1).explained().results);

const grant = `act.restartElectionTimer(); me.votedFor = request.from;
  act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true })`;

test('a vote with an old term is told as a wrong reply, not as a vote in that term', (t) => {
  const { full } = gradeSteps((before, event) => {
    const { state, effects } = voting.node.step(before, event);
    const backdate = (each) =>
      each.message?.voteGranted
        ? { ...each, message: { ...each.message, term: before.currentTerm } }
        : each;
    return { state, effects: effects.map(backdate) };
  });
  t.match(full, /^.*\nThat breaks "A reply tells the current term"/);
  t.match(full, /with a RequestVoteReply that carries term \d/);
  t.end();
});

test('a throw shows the message that led to it, also if a timer comes between', (t) => {
  for (const type of ['RequestVoteReply', 'HeartbeatTimeout']) {
    const { full, steps } = gradeSteps((state, event) => {
      if (event.type === type) throw new Error('oops');
      return voting.node.step(state, event);
    });
    for (const said of [full, steps]) t.match(said, /RequestVoteReply from/);
  }
  t.end();
});

test('a votedFor that is left over is not blamed on a timer', async (t) => {
  const { full, all } = await gradeVoting({
    'adopt-newer-term': [''],
    'grant-vote': [
      "me.role === 'follower' && me.votedIn !== request.term",
      `me.votedIn = request.term; ${grant}`,
    ],
  });
  t.match(full, /adopt-newer-term/);
  t.match(full, /step \d+, . has votedFor . in term/);
  t.doesNotMatch(all, /does not reset|A voter resets/);
});

test('a variable outside of the state is pointed out', async (t) => {
  const code = { 'grant-vote': ['!voted', `voted = true; ${grant}`] };
  const { steps: _, ...said } = await gradeVoting(code, (text) => `let voted = false;\n${text}`);
  for (const each of Object.values(said))
    t.match(each, /voted \(line 1\).*Keep each node's state in `me`/);
  const warns = (body: string) =>
    describeSharedVariable({
      file: 'a.ts',
      text: `let x = []; x.push(1); rule({ then(me) { ${body} } });`,
    });
  for (const body of ['x.push(1)', 'x[me.id] = 1', 'x++', '--x']) t.ok(warns(body), body);
  for (const body of ['me.x = x', 'let x; x = 1', 'x.includes(1)']) t.notOk(warns(body), body);
});

test('a guard in an action is blamed where it drops a vote, with the field that it reads', async (t) => {
  const guarded = `me.seen ??= [];
    if (me.seen.includes(reply.from)) return;
    me.seen = [...me.seen, reply.from];
    me.votesGranted = [...me.votesGranted, reply.from];`;
  const { facts } = await gradeVoting({}, (text) =>
    text.replace(/me\.votesGranted = .*reply\.from.*/, guarded),
  );
  t.match(facts, /the rule sees .*seen /);
  t.match(facts, /votesGranted is still/);
});

test('a leader that never commits is not said to wait for a command', (t) => {
  const chapter = assignmentNamed('06-partitions');
  const node = chapter.node.edited('advance-commit-index', (rule) => ({
    ...rule,
    then(me, ...rest) {
      if (me.log.termAt(me.commitIndex + 1) === me.currentTerm) rule.then(me, ...rest);
    },
  }));
  const plans = planRuns(chapter, 1).filter(({ script }) => script.name === 'inherited-entries');
  const { full } = read(assessNode(chapter, node, 1, { plans }).explained().results);
  t.match(full, /A new leader does not commit the entries that it inherits\./);
  t.end();
});

test('a note says what our lesson does, and not just the name of a check', (t) => {
  const failure = { harm: appliesAtOnce.harm, check: appliesAtOnce, violation: { paper: '§5.3' } };
  t.match(
    describeUnchargedFailure(failure),
    /apply-committed finishes all of its work in one step/,
  );
  t.end();
});

/** The results of one script for Figure 2 with an edit. */
function gradeFigure2(name: string, edit) {
  const assignment = assignmentNamed('figure-2');
  const plans = planRuns(assignment, 1).filter(({ script }) => script.name === name);
  return assessNode(assignment, figure2With(edit), 1, { plans }).explained({}).results;
}

test('a command that is in every log is said to be unapplied, and not to be missing', (t) => {
  const edit = ['Math.max(node.commitIndex, committed)', '0'];
  t.match(read(gradeFigure2('replicates', edit)).full, /A node never applies a command\./);
  t.end();
});
