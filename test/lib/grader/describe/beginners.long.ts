// The verdict on a beginner's slip names the field, the line, or the error, in each of our languages.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { inferProgramFlags } from '../../../../apps/grader/capstone.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { StepWatchdog } from '../../../../apps/grader/jobs/step-watchdog.ts';
import { createScriptRunner } from '../../../../apps/grader/jobs/runner.ts';
import { loadSubmittedNode, mainSourceOf } from '../../../../apps/grader/submission/load.ts';
import { parseProgramCommands } from '../../../../apps/grader/submission/programs.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { withEdits } from '../../../bugs/edited.ts';

const assignment = assignmentNamed('figure-2');
const correct = {
  ts: readPackageFile('test/plain/figure-2.ts'),
  py: readPackageFile('test/plain/raft.py'),
  go: readPackageFile('test/cases/capstone/correct.go'),
};

/** `says` is a pattern, in which LINE is the edited line. `run` names a script, if the first runs don't show the slip. */
type Slip = [
  name: string,
  correct: string,
  instead: string,
  says: string,
  more?: { run?: string; beside?: object },
];

const goTypo = ['m.CurrentTerm++', 'm.CurentTerm++', 'raft.go:LINE.*CurentTerm'] as const;

// prettier-ignore
const slips: Record<keyof typeof correct, Slip[]> = {
  ts: [
    ['an answer without applied', ' applied: true,', '', 'no `applied` field'],
    ['one parameter for init', 'id: NodeId, peers: readonly NodeId[], saved?: Saved<State>', '{ id, peers, saved }', 'init\\(id, peers, saved\\)'],
    ['a spread of saved.log', 'saved?.log?.entriesFrom(1) ?? []', '[...(saved?.log ?? [])]', 'ts:LINE.*saved.log.entriesFrom', { run: 'power-failure' }],
    ['a request without lastLogTerm', ', lastLogTerm: lastTerm(node) }', ' }', 'RequestVote .* has no lastLogTerm'],
    ['the last entry of an empty log', 'at(-1)?.term', 'at(-1).term', 'ts:LINE'],
    ['a step without effects', 'state: node, effects: out', 'state: node', 'must return `{ state, effects }`'],
    ['a misnamed timer', "'restartTimer', timer: 'heartbeat'", "'restartTimer', timer: 'beat'", 'timer "beat" is unknown'],
    ['null in an unmarked step', 'effects: out }', "effects: event.type === 'AppendEntries' ? null : out }", '"effects": null'],
    ['null for the effects', 'effects: out }', "effects: event.type === 'RequestVote' ? null : out }", '"effects": null'],
  ],
  py: [
    ['a bare return', '    effects += commit', '    if event["type"] == "RequestVote": return\n$&', '"effects": null'],
    ['no return', 'return changes(me', 'changes(me', '"effects": null'],
    ['a mistyped key', 'me["currentTerm"] + 1', 'me["curentTerm"] + 1', 'KeyError.*curentTerm.*raft.py:LINE'],
    ['a missing colon', 'def maybe_lead(me):', 'def maybe_lead(me)', 'SyntaxError'],
    ['a set in the state', '"voters": []', '"voters": set()', 'set is not JSON serializable'],
    ['a print to standard output', '    effects += commit', '    print("here")\n$&', 'standard error.*: here'],
    ['a field in snake case', 'voteGranted=granted', 'vote_granted=granted', 'rename `vote_granted` to `voteGranted`'],
    ['a capitalized role', 'role="candidate"', 'role="Candidate"', '`role` must be .* not "Candidate"'],
  ],
  go: [
    ['a typo beside a backup', ...goTypo, { beside: { 'old.go': correct.go.replace('func main', 'func oldMain') } }],
    ['a typo beside another package', ...goTypo, { beside: { 'lab.go': 'package raft\ntype ApplyMsg struct{}' } }],
    ['a typo beside a snippet', ...goTypo, { beside: { 'notes.go': 'func oldStep() {\n}' } }],
    ['an omitted null', '"votedFor"`', '"votedFor,omitempty"`', '`votedFor`, even if it is null'],
    ['a field without a tag', '`json:"currentTerm"`', '', 'the state has no field `currentTerm`; rename `CurrentTerm` to `currentTerm`'],
    ['a write to a nil map', 'm.CurrentTerm++', '$&; m.Votes[m.ID] = true', 'nil map.*raft.go:LINE'],
  ],
};

function verdictOn(node, traced, run?: string, source?) {
  const plans = planRuns(assignment, 1).filter(
    ({ seed, script }) => seed === 0 && script.name === (run ?? script.name),
  );
  const options = { plans, source, stopsAtFailure: true };
  const { results } = assessNode(assignment, node, 1, options).explained({ traced });
  const { verdict, details } = results.find(({ isMain }) => isMain) ?? results[0];
  return `${verdict} ${details}`;
}

async function gradeScript(text: string, run?: string) {
  const submitted = buildSubmittedFromText(assignment, text);
  const runner = await createScriptRunner(submitted, { pulse: new StepWatchdog() });
  const traced = await runner.traced();
  return runner.use(async (node) => verdictOn(node, traced, run, mainSourceOf(submitted)));
}

async function gradeProgram(file: string, text: string, beside = {}) {
  const folder = createFolderWith({ [file]: text, ...beside });
  const commands = parseProgramCommands(inferProgramFlags(join(folder, file)), {
    chapters: [assignment],
  });
  let node;
  try {
    node = await loadSubmittedNode({ ...commands, folder });
    return verdictOn(node, node);
  } catch (error) {
    return error.message;
  } finally {
    node?.stop();
  }
}

for (const [language, rows] of Object.entries(slips)) {
  const tool = { py: 'python3', go: 'go' }[language];
  const skip = tool && spawnSync(tool, ['-h']).error && !process.env.NO_SKIPS;
  for (const [name, right, instead, says, { run, beside } = {}] of rows)
    test(`the verdict on raft.${language} explains ${name}`, { skip }, async (t) => {
      const text = withEdits(correct[language], [[right, instead]]);
      const line = correct[language].split(right)[0].split('\n').length;
      const verdict = await (tool
        ? gradeProgram(`raft.${language}`, text, beside)
        : gradeScript(text, run));
      t.match(verdict, new RegExp(says.replace('LINE', `${line}\\b`), 's'));
    });
}
