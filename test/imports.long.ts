// Imports point one way: a folder imports only from those before it, and no files import each other in a circle.

import { posix } from 'node:path';
import test from 'tape';
import ts from 'typescript';
import { listProjectFilesIn } from '../apps/website/markdown/files.ts';
import { readPackageFile } from '../lib/root.ts';

/** The layers of docs/architecture.md. A folder imports only from those above it, also within a layer. */
const layers = {
  node: [
    'lib', // helpers for paths, text files, and caching
    'lib/node', // what a node is: events in, effects out; also its log, its disk, and the key-value store
    'compat', // what exists only for earlier releases
    'lib/rules', // rules, the pure step, and the explanation of a step
  ],
  simulator: [
    'lib/meaning', // what a node's messages and fields mean, however it spells them; ask it instead of reading `success` or `votedFor`
    'lib/trace', // the file format of recorded runs, and their steps in words
    'lib/checks', // what a property is, and helpers that read a step
    'lib/checks/linearizability', // checks a history of clients
    'lib/checks/properties', // the invariants that runs must keep
    'lib/checks/requirements', // the requirements, which only explain a failure
    'lib/cluster', // the simulated cluster: messages, disks, timers, clients, and every fault
  ],
  runs: [
    'lib/log-puzzles', // whether Raft can produce a grid of logs: `find-history.ts` looks for a history, and `rewind.ts` proves that there is none
    'lib/presentation', // narrates a run, in words and pictures
    'lib/presentation/moment', // what a moment of a run means
    'lib/presentation/narrator', // the sentences about a step, for the browser, the terminal, and the pages
    'lib/presentation/picture/colors.ts', // the colors of terms, which pictures and diagrams share
    'lib/presentation/picture/geometry.ts', // points, boxes, and curves, which pictures and diagrams share
    'lib/presentation/picture/run-features.ts', // what a run is about, which decides what pictures and diagrams show
    'lib/presentation/diagram', // the space-time diagrams of recorded runs: every message in its order, with marked folds in a long run
    'lib/presentation/picture', // the picture of a moment, for the browser and the pages
    'lib/presentation/walkthrough', // tells a recorded run as an illustrated story in Markdown
    'lib/trials', // what a trial is, and how a goal can be missed
    'lib/trials/drivers', // the clients, administrators, and deliveries that scripts use
    'lib/trials/nemesis', // injects faults
    'lib/trials/safety', // short runs
    'lib/trials/liveness', // goals
    'lib/chapter', // what a chapter is made of: scenarios, challenges, attacks, and a rubric; how to record and replay them, and in `game/`, how to play a challenge
    'compat/former-runs', // revised scenarios as they were, for old links
    'lib/search', // finds a run that breaks a property, exhaustively or at random, and shortens it
  ],
  teaching: [
    'lib/exercise', // the todos of an exercise, the fields and functions that each one can use, and a student's progress through the attacks
    'lib/terminal', // flags, colors, and wrapped text
    'lib/stepper', // the stepper in the terminal; `drawing/` draws a moment in characters, and `edits/` plays a lesson's runs with a reader's rules
    'lib/grader/compiler-errors', // rephrases the compiler's errors in a student's code, and suggests a corrected line
    'lib/grader/sandbox', // runs a submission in one of three ways: in QuickJS, directly in Node, or as a child process, for other languages
    'lib/grader/contract', // validates a node's states, messages, and effects
    'lib/grader/judge', // plays the attacks and the runs of a rubric, and gives a `Verdict`
    'lib/grader/score', // decides the `TestOutcome` of each test
    'lib/grader/shrink', // cuts a failing run down to a `Counterexample`
    'lib/grader/diagnose', // finds the step and the rule that caused a failure: a `Diagnosis`
    'lib/grader/describe', // chooses what to say about a failure: a `Diagnostic`
    'lib/grader/render', // lays a `Diagnostic` out as full text, as one screen, or as a trace
    'lib/grader/report', // the result of grading: its points, and the formats in which it is written
    'lib/grader/tape', // runs a tape suite's tests on a node
    'lib/grader', // grades a node with the stages above: by a rubric (`assess.ts`), or by a tape suite (`suite.ts`)
  ],
  book: [
    'chapters', // each chapter's lesson, rules, and exercise; `scenarios/` has its runs and challenges, and `teaching/` its rubric, tasks, attacks, and hints; `chapters/teaching/` has what they share
    'compat/exercise-steps', // the steps that exercises had up to 0.7.0, for programs that import them
    'myths', // misconceptions about Raft, each written as a change to the rules
  ],
  programs: [
    'apps/etcd-logs', // checks what a real cluster of etcd has logged
    'apps/database', // runs a node for real, with a disk, a network, timers, and HTTP
    'apps/stress', // runs other people's programs, and is their network and their clients; `adapter/` is Go, for labs of MIT 6.5840
    'apps/grader/exercises', // makes the exercises from our rules
    'apps/grader/course', // reads a course's points and tests
    'apps/grader/intake', // finds the work in a download
    'apps/grader/submission', // makes a program of the work that was found
    'apps/grader/debug', // writes a failing run for the stepper and for debuggers
    'apps/grader/jobs', // judges in worker threads
    'apps/grader', // grades one submission
    'apps/grader/gradebook', // grades and regrades a class
    'apps/website/browser/platform', // downloads, motion, and storage, which an embedded page may lack
    'apps/website/browser/run', // a run that a reader controls
    'apps/website/browser/stage', // draws a run's cluster
    'apps/website/browser/panels', // shows a run's rules, fields, and timeline
    'apps/website/browser', // entry points, and a folder for each feature
    'apps/website/markdown', // generates the Markdown pages: the lessons' code and pictures, and the pages in `traces/`
    'apps/website/html', // builds the website from the Markdown pages
    'apps/api', // what `import … from 'raft-notebook'` gives
    'apps/cli/common', // what subcommands share
    'apps/cli/init', // makes a project
    'apps/cli/database', // `cluster`, `node`, and `replay`
    'apps/cli/stress', // the flags and output of `stress`
    'apps/cli/grade', // `grade` and `test`
    'apps/cli/watch', // the live screen
    'apps/cli', // the other subcommands
    'chapters/*/run.ts', // the entry point of each chapter, for tsx
    'tools', // scripts for developers, which are not in the package
  ],
};

const order = Object.values(layers).flat();

/** Returns the place of the file in the order, or else that of the nearest folder around it. */
function placeOf(file: string): number {
  const place = order.indexOf(file.replace(/^chapters\/[^/]+/, 'chapters/*'));
  return place >= 0 || file === '.' ? place : placeOf(posix.dirname(file));
}

const imports = new Map(
  [...new Set(order.map((folder) => folder.split('/')[0]))]
    .flatMap(listProjectFilesIn)
    .filter((file) => /\.tsx?$/.test(file) && !file.startsWith('test/'))
    .map((file) => [
      file,
      ts
        .preProcessFile(readPackageFile(file))
        .importedFiles.filter(({ fileName }) => /^\..*\.tsx?$/.test(fileName))
        .map(({ fileName }) => posix.join(posix.dirname(file), fileName)),
    ]),
);

test('a folder imports only from those before it', (t) => {
  t.ok(imports.size > 300, `${imports.size} files`);
  // The zoo and the runs that show harm are test data, which scripts for developers read.
  const isAllowed = (file: string, other: string) =>
    placeOf(other) <= placeOf(file) ||
    (file.startsWith('tools/') && other.startsWith('test/bugs/'));
  const wrong = [...imports].flatMap(([file, others]) =>
    others
      .filter((other) => placeOf(file) < 0 || !isAllowed(file, other))
      .map((other) => `${file} → ${other}`),
  );
  t.deepEqual(wrong, []);
  t.end();
});

test('the architecture puts each folder into the layer that is enforced here', (t) => {
  const rows = [...readPackageFile('docs/architecture.md').matchAll(/^\| (.*) \| \d\. (\w+) \|/gm)];
  t.deepEqual(
    rows.map(([, , layer]) => layer),
    Object.keys(layers),
  );
  for (const [, cell, layer] of rows)
    for (const [, folder] of cell.matchAll(/`(.*?)\/?`/g)) {
      const inside = order.filter((each) => `${each}/`.startsWith(`${folder}/`));
      t.ok(layers[layer].includes(inside[0]), `${folder} is in the layer ${layer}`);
    }
  t.end();
});

test('no files import each other in a circle', (t) => {
  const done = new Set<string>();
  const circles: string[] = [];
  const visit = (file: string, way: string[]) => {
    if (way.includes(file)) circles.push([...way.slice(way.indexOf(file)), file].join(' → '));
    if (way.includes(file) || done.has(file)) return;
    for (const other of imports.get(file) ?? []) visit(other, [...way, file]);
    done.add(file);
  };
  for (const file of imports.keys()) visit(file, []);
  t.deepEqual(circles, []);
  t.end();
});
