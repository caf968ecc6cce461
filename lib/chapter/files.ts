// Where the files of a chapter and of a recorded run are, as paths from the root of the package.

/** A chapter's scenario or a trace header, as far as its files go. */
export interface RunAddress {
  readonly chapter: string;
  readonly scenario: string;
  /** Set when a myth ran it. The runs of myths have a folder of their own. */
  readonly myth?: string;
}

/** The path of a run's files, without their endings. */
export const runFilesPath = ({ chapter, scenario, myth }: RunAddress) =>
  `traces/${myth === undefined ? chapter : 'myths'}/${scenario}`;

export const traceFile = (run: RunAddress) => `${runFilesPath(run)}.trace.jsonl`;

export const lessonFile = (chapter: string) => `chapters/${chapter}/README.md`;

export const chapterRunFile = (chapter: string) => `chapters/${chapter}/run.ts`;

/** What a project's run.ts imports. */
export const runImportSpecifier = 'raft-notebook/run';

export const exerciseFile = ({ name }: { readonly name: string }) => `chapters/${name}/exercise.ts`;

/** The rules that an exercise gets finished. */
export const finishedFile = ({ name }: { readonly name: string }) => `chapters/${name}/finished.ts`;

/** The node with a mistake for a student to find. */
export const bugFile = ({ name }: { readonly name: string }) => `chapters/${name}/bug.ts`;

/** The file with a chapter's list of rules: `chapters/03-voting/voting.ts`. */
export const chapterRulesFile = (chapter: string) =>
  `chapters/${chapter}/${chapter.replace(/^\d+-/, '')}.ts`;

/** The file that declares a chapter's state and messages, when they are not in the topic file. */
export const stateFile = (chapter: string) => `chapters/${chapter}/state.ts`;

/** The number in a chapter's name: 3 for `03-voting`. */
export const parseChapterNumber = (chapter: string) => Number.parseInt(chapter, 10);

/** Where the website has a challenge. */
export const challengePage = (name: string): string => `challenges/${name}.html`;

/** The lesson of the capstone, and the file from which a student starts in TypeScript. */
export const capstoneLesson = 'chapters/capstone/README.md';
export const capstoneStarter = 'starters/capstone/raft.ts';
