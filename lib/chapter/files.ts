// The paths of a chapter's files and of recorded runs, relative to the root of the package. A
// chapter is identified by the name of its folder, such as `03-voting`.

/** The fields of a trace's header that determine where the run's files are. */
export interface RunAddress {
  readonly chapter: string;
  readonly scenario: string;
  /** Set if the run demonstrates a misconception about Raft. Such runs have their own folder. */
  readonly myth?: string;
}

/** The path that a run's files share, without an extension: `traces/03-voting/clean-election`. */
export const runFilesPath = ({ chapter, scenario, myth }: RunAddress) =>
  `traces/${myth === undefined ? chapter : 'myths'}/${scenario}`;

export const traceFile = (run: RunAddress) => `${runFilesPath(run)}.trace.jsonl`;

export const lessonFile = (chapter: string) => `chapters/${chapter}/README.md`;

export const chapterRunFile = (chapter: string) => `chapters/${chapter}/run.ts`;

/** The module that run.ts imports in a student's project. */
export const runImportSpecifier = 'raft-notebook/run';

export const exerciseFile = ({ name }: { readonly name: string }) => `chapters/${name}/exercise.ts`;

/** The file with the rules that an exercise supplies, so that the student need not write them. */
export const finishedFile = ({ name }: { readonly name: string }) => `chapters/${name}/finished.ts`;

/** The file with a faulty node, whose mistake a student is asked to find. */
export const bugFile = ({ name }: { readonly name: string }) => `chapters/${name}/bug.ts`;

/** The file with a chapter's list of rules: `chapters/03-voting/voting.ts`. */
export const chapterRulesFile = (chapter: string) =>
  `chapters/${chapter}/${chapter.replace(/^\d+-/, '')}.ts`;

/** The file that declares a chapter's state and messages, if its rules file doesn't. */
export const stateFile = (chapter: string) => `chapters/${chapter}/state.ts`;

/** The number in a chapter's name: 3 for `03-voting`. */
export const parseChapterNumber = (chapter: string) => Number.parseInt(chapter, 10);

/** The path of a challenge's page, relative to the root of the website. */
export const challengePage = (name: string): string => `challenges/${name}.html`;

/** The lesson of the capstone (the final project), and its starter file for TypeScript. */
export const capstoneLesson = 'chapters/capstone/README.md';
export const capstoneStarter = 'starters/capstone/raft.ts';

/** A student's own tests of their capstone, from the top of their project. */
export const capstoneTestFile = 'tests/capstone.test.ts';
