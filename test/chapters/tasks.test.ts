// A task is a rule for which an exercise states only a purpose, so that the student has to work out
// the rest. The description (`says`) and the condition names of our own rule would give that away,
// so the exercise must not contain them.

import test from 'tape';
import { gradedChapters } from '../../chapters/chapters.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { listGaps } from '../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../lib/files/root.ts';

/** Joins the lines of a text, and unescapes its apostrophes, so that a sentence can be found. */
const normalize = (text: string) => text.replace(/\s+/g, ' ').replaceAll("\\'", "'");

/** Removes the `//`, `/**`, or `*` at the start of each line. */
const stripCommentMarks = (text: string) => text.replace(/^\s*(\/\/|\/?\*+)/gm, '');

/** The sentences of our rule that would give away its task. */
function listSecrets(chapter, ruleName) {
  // `when` maps each condition's name in the exercise to the names of ours that it stands for.
  const { when = {} } = chapter.tasks[ruleName];
  const description = chapter.node.rules.find(({ name }) => name === ruleName)?.says;
  const sentences = [description ?? [], ...Object.values(when)].flat();

  // A condition keeps its name in the exercise if it has to replace an inherited one.
  const keptNames = Object.keys(when);
  // A rule without a task shows the names of all its conditions, and a task may share one.
  const namesInOtherRules = listGaps(chapter)
    .filter(({ rule }) => !(rule.name in chapter.tasks))
    .flatMap(({ rule }) => rule.conditions.map(({ name }) => name));
  return sentences.filter((each) => !keptNames.includes(each) && !namesInOtherRules.includes(each));
}

for (const chapter of gradedChapters.filter(({ tasks }) => tasks)) {
  test(`the exercise of ${chapter.name} quotes no description or condition of a task's rule`, (t) => {
    const exercise = normalize(stripCommentMarks(readPackageFile(exerciseFile(chapter))));

    for (const ruleName of Object.keys(chapter.tasks)) {
      const secrets = listSecrets(chapter, ruleName);

      const quoted = secrets.filter((secret) => exercise.includes(normalize(secret)));

      t.deepEqual(quoted, [], ruleName);
    }
    t.end();
  });
}
