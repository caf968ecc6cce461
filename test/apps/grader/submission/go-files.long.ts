// A student may split their capstone (the final project, a whole Raft) over several Go files, and
// keep backups, drafts, and tests beside them. `grade` and `watch` must build the right files.
// These tests grade only `elect`, the capstone's first milestone.

import { spawnSync } from 'node:child_process';
import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { loadChosenNode } from '../../../../apps/cli/database/custom-node.ts';
import { findBegunCapstoneFile } from '../../../../apps/grader/submission/begun-capstone.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { quoteForShell } from '../../../../lib/terminal/format-command.ts';
import { enterProject } from '../../cli/enter-project.ts';
import { gradeWithArguments } from '../../cli/solutions.ts';
import { createStubWorkers } from '../../cli/stub-workers.ts';
import { watchOnceIn } from '../../cli/watch/once.ts';
import { gradeClass } from '../grade-class.ts';
import { createFolderWith, zipFiles } from '../handed-in.ts';
import { passIfItStarts } from './start-only.ts';

const skip = spawnSync('go', ['version']).status !== 0 && !process.env.NO_SKIPS;

// A correct Raft in one file, and the same Raft in two: its function `step`, and all the rest.
const wholeRaft = readPackageFile('test/cases/capstone/correct.go');
const [stepFunction] = /^func step[^]*?^\}/m.exec(wholeRaft);
const withoutStep = wholeRaft.replace(stepFunction, '');
const onlyStep = `package main\n${stepFunction}`;
/** This file doesn't compile. */
const brokenStep = `${onlyStep}\nvar x = missing`;

// Each of these folders builds only if the grader leaves out some of its files.
const splitInTwo = {
  'raft.go': withoutStep,
  'step.go': onlyStep,
  'old.go': wholeRaft,
  'step_test.go': brokenStep,
};
const besideDraft = { 'raft.go': wholeRaft, 'old.go': wholeRaft, 'draft.go': brokenStep };
const declareDebugIf = (tag: string) => `//go:build ${tag}\n\npackage main\nconst debug = "${tag}"`;
const withBuildTags = {
  'raft.go': `${wholeRaft}\nvar _ = debug`,
  'on.go': declareDebugIf('debug'),
  'off.go': declareDebugIf('!debug'),
};

const workers = createStubWorkers(passIfItStarts);
const grade = (...args: string[]) => gradeWithArguments(args, workers);

/** Creates a student's project with these files in its folder `capstone`. */
const createProject = (files: object) =>
  createFolderWith(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`capstone/${name}`, text])),
  );

test(
  "grade and watch build only the files that a program needs, and the database loads watch's binary",
  { skip },
  async (t) => {
    for (const [label, files] of Object.entries({ splitInTwo, besideDraft, withBuildTags })) {
      const project = createProject(files);
      using _ = enterProject(project);

      const { text } = await grade('capstone', 'elect');

      t.match(text, /raft.go passes Elect/, label);

      // The database command runs a student's node from the binary that `watch` has left.
      await watchOnceIn(project, ['capstone', 'elect'], passIfItStarts);
      const binary = join(project, 'capstone/raft');
      const { rules, stop } = await loadChosenNode({ exec: quoteForShell(binary) });
      const { state } = rules.step(rules.init('A', []), { type: 'ElectionTimeout' });
      stop();

      t.equal(state.role, 'leader', `${label}: a node without peers elects itself`);
    }
  },
);

test('watch follows the program with the newest file, and shows its error', { skip }, async (t) => {
  // raft.py is newer than raft.go, but step.go, a part of the Go program, is the newest.
  const project = createProject({ ...splitInTwo, 'step.go': brokenStep, 'raft.py': 'begun' });
  utimesSync(join(project, 'capstone/raft.go'), 1, 1);
  utimesSync(join(project, 'capstone/raft.py'), 2, 2);

  const followedFile = findBegunCapstoneFile(join(project, 'capstone'));
  const { output } = await watchOnceIn(project, ['capstone']);

  t.equal(followedFile, join(project, 'capstone/raft.go'));
  // "capstone/step.go:129\n … >129 │ var x = missing"
  t.match(output, /capstone\/step.go[^]*var x = missing/);
});

test('in a class, each Go program is built from the latest of its files', { skip }, async (t) => {
  // Canvas names a file <student>_<student ID>_<attachment ID>_<original name>. Ada has uploaded a
  // broken step.go, and then a repaired one.
  const fromAda = {
    'ada_11_101_raft.go': withoutStep,
    'ada_11_102_step.go': brokenStep,
    'ada_11_103_step-1.go': onlyStep,
  };
  const files = {
    ...fromAda,
    'bo_12_104_raft.zip': await zipFiles(besideDraft),
    // Cy's function `main` is not in raft.go.
    'cy_13_105_raft.zip': await zipFiles({
      'raft.go': onlyStep,
      'main.go': withoutStep,
      'on.go': withBuildTags['on.go'],
      'off.go': withBuildTags['off.go'],
      'go.mod': 'module raft\ngo 1.18\n',
    }),
  };
  const flags = ['--chapter', 'elect', '--allow-unsandboxed'];

  const { text, points } = await gradeClass(files, flags, { workers });

  t.deepEqual(points, [60, 60, 60], 'all three get full marks');
  t.doesNotMatch(text, /main\.go/, 'main.go is not reported as a second program');

  // Without --all, a folder with only Ada's uploads is a single submission.
  const runs = createFolderWith({});
  const onlyAda = await grade(createFolderWith(fromAda), ...flags, '--runs', runs);

  t.ok(onlyAda.ok, "Ada's repaired file is used there, too");
});
