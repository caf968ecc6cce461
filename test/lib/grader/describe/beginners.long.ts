// Beginners make slips that have nothing to do with Raft, such as a typo or a missing field. Each
// test plants one in a correct node in TypeScript, Python, or Go. The grader's explanation must
// name the field, the line, or the error.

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
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { withEdits } from '../../../bugs/edited.ts';

const assignment = assignmentNamed('figure-2');
const correctSource = {
  ts: readPackageFile('test/plain/figure-2.ts'),
  py: readPackageFile('test/plain/raft.py'),
  go: readPackageFile('test/cases/capstone/correct.go'),
};

interface Slip {
  name: string;
  /** The first occurrence of `correct` becomes `wrong`, in which `$&` stands for the old text. */
  edit: [correct: string, wrong: string];
  /** What the explanation must say. LINE is the edited line's number, and `.` matches newlines. */
  says: RegExp;
  /** The only script to play, if the first runs don't show the slip. */
  script?: string;
  /** More files in the student's folder. */
  otherFiles?: Record<string, string>;
}

const typeScriptSlips: Slip[] = [
  {
    name: 'an answer without applied',
    edit: [' applied: true,', ''],
    says: /no `applied` field/,
  },
  {
    name: 'an init that takes one object instead of three parameters',
    edit: ['id: NodeId, peers: readonly NodeId[], saved?: Saved<State>', '{ id, peers, saved }'],
    says: /init\(id, peers, saved\)/,
  },
  {
    name: 'a spread of saved.log, which is not an array',
    edit: ['saved?.log?.entriesFrom(1) ?? []', '[...(saved?.log ?? [])]'],
    // "The node throws at exercise.ts:49. … Use `saved.log.entriesFrom(1)` to get its entries."
    says: /ts:LINE.*saved.log.entriesFrom/,
    script: 'power-failure',
  },
  {
    name: 'a request without lastLogTerm',
    edit: [', lastLogTerm: lastTerm(node) }', ' }'],
    // "The RequestVote that A sends in step 1 has no lastLogTerm."
    says: /RequestVote .* has no lastLogTerm/,
  },
  {
    name: 'a read of the last entry of an empty log',
    edit: ['at(-1)?.term', 'at(-1).term'],
    // "The node throws at exercise.ts:96, called from line 154."
    says: /ts:LINE/,
  },
  {
    name: 'a step without effects',
    edit: ['state: node, effects: out', 'state: node'],
    says: /must return `{ state, effects }`/,
  },
  {
    name: 'a misnamed timer',
    edit: ["'restartTimer', timer: 'heartbeat'", "'restartTimer', timer: 'beat'"],
    says: /timer "beat" is unknown/,
  },
  {
    name: 'null for the effects, in a step before the one that fails',
    edit: ['effects: out }', "effects: event.type === 'AppendEntries' ? null : out }"],
    says: /"effects": null/,
  },
  {
    name: 'null for the effects, in the step that fails',
    edit: ['effects: out }', "effects: event.type === 'RequestVote' ? null : out }"],
    says: /"effects": null/,
  },
];

const pythonSlips: Slip[] = [
  {
    name: 'a bare return',
    edit: ['    effects += commit', '    if event["type"] == "RequestVote": return\n$&'],
    says: /"effects": null/,
  },
  {
    name: 'a missing return',
    edit: ['return changes(me', 'changes(me'],
    says: /"effects": null/,
  },
  {
    name: 'a mistyped key',
    edit: ['me["currentTerm"] + 1', 'me["curentTerm"] + 1'],
    // "KeyError: 'curentTerm' … The node throws at raft.py:46, called from line 160."
    says: /KeyError.*curentTerm.*raft.py:LINE/,
  },
  {
    name: 'a missing colon',
    edit: ['def maybe_lead(me):', 'def maybe_lead(me)'],
    says: /SyntaxError/,
  },
  {
    name: 'a set in the state',
    edit: ['"voters": []', '"voters": set()'],
    says: /set is not JSON serializable/,
  },
  {
    name: 'a print to standard output',
    edit: ['    effects += commit', '    print("here")\n$&'],
    // "print debug output to standard error; expected one line, but the program printed 2: here"
    says: /standard error.*: here/,
  },
  {
    name: 'a field in snake case',
    edit: ['voteGranted=granted', 'vote_granted=granted'],
    says: /rename `vote_granted` to `voteGranted`/,
  },
  {
    name: 'a capitalized role',
    edit: ['role="candidate"', 'role="Candidate"'],
    // `role` must be one of follower, pre-candidate, candidate, leader, not "Candidate"
    says: /`role` must be .* not "Candidate"/,
  },
];

const goSlips: Slip[] = [
  {
    name: 'a typo, despite a backup, a file of another package, and a snippet in its folder',
    edit: ['m.CurrentTerm++', 'm.CurentTerm++'],
    // "./raft.go:119:5: m.CurentTerm undefined …"
    says: /raft.go:LINE.*CurentTerm/,
    otherFiles: {
      'old.go': correctSource.go.replace('func main', 'func oldMain'),
      'lab.go': 'package raft\ntype ApplyMsg struct{}',
      'notes.go': 'func oldStep() {\n}',
    },
  },
  {
    name: 'a write to a nil map',
    edit: ['m.CurrentTerm++', '$&; m.Votes[m.ID] = true'],
    // "panic: assignment to entry in nil map … The node throws at raft.go:119, …"
    says: /nil map.*raft.go:LINE/,
  },
];

/**
 * Plays each script (or just `script`) once, until a run fails, and returns the explanation.
 * `traced` is a version of the node that can tell in which line it throws.
 */
function explainFailure(node, { traced, script, source }) {
  const plans = planRuns(assignment, 1).filter(
    (plan) => plan.seed === 0 && (script === undefined || plan.script.name === script),
  );
  const assessment = assessNode(assignment, node, 1, { plans, source, stopsAtFailure: true });
  const { results } = assessment.explained({ traced });

  const { verdict, details } = results.find(({ isMain }) => isMain) ?? results[0];
  return `${verdict} ${details}`;
}

/** Grades TypeScript in the sandbox, and returns the explanation. */
async function gradeTypeScript(text: string, script?: string) {
  const submitted = buildSubmittedFromText(assignment, text);
  const runner = await createScriptRunner(submitted, { pulse: new StepWatchdog() });
  const traced = await runner.traced();
  const source = mainSourceOf(submitted);
  return runner.use(async (node) => explainFailure(node, { traced, script, source }));
}

/** Grades a program as a process. Returns the explanation, or the error if it can't be started. */
async function gradeProgram(file: string, text: string, otherFiles = {}) {
  const folder = createFolderWith({ [file]: text, ...otherFiles });
  const flags = inferProgramFlags(join(folder, file));
  const commands = parseProgramCommands(flags, { chapters: [assignment] });

  let node;
  try {
    node = await loadSubmittedNode({ kind: 'program', ...commands, folder });
    return explainFailure(node, { traced: node });
  } catch (error) {
    return error.message;
  } finally {
    node?.stop();
  }
}

const languages = [
  { extension: 'ts', slips: typeScriptSlips },
  { extension: 'py', slips: pythonSlips, tool: 'python3' },
  { extension: 'go', slips: goSlips, tool: 'go' },
];

for (const { extension, slips, tool } of languages) {
  const file = `raft.${extension}`;
  const original = correctSource[extension];
  const isToolMissing = tool !== undefined && spawnSync(tool, ['-h']).error !== undefined;
  const skip = isToolMissing && !process.env.NO_SKIPS;

  for (const { name, edit, says, script, otherFiles } of slips) {
    test(`the verdict on ${file} explains ${name}`, { skip }, async (t) => {
      const text = withEdits(original, [edit]);
      const [replacedText] = edit;
      const editedLine = original.split(replacedText)[0].split('\n').length;

      const explanation = tool
        ? await gradeProgram(file, text, otherFiles)
        : await gradeTypeScript(text, script);

      t.match(explanation, new RegExp(says.source.replace('LINE', `${editedLine}\\b`), 's'));
    });
  }
}
