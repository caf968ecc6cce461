// Makes each chapter's finished.ts from the rules that it exports. A plain re-export would have no text for an editor's hover, and
// "go to definition" would follow it to the answers, so each rule gets a constant with a doc comment.

import { posix } from 'node:path';
import { parseChapterNumber, chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { wrapAsComment } from './exercise-comments.ts';
import { classifySolutionExports } from './exercises.ts';

/** The text of a chapter's finished.ts, before it is formatted. */
export function generateFinishedRulesSource(chapter: Chapter): string {
  const topic = posix.basename(chapterRulesFile(chapter.name));
  // The compiler would declare an inferred type through apps/api, which brings Node's types into a student's project.
  const constants = [...classifySolutionExports(chapter).rules]
    .filter(([, rule]) => chapter.finished?.includes(rule))
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(
      ([name, { says, paper }]) =>
        `/**\n${wrapAsComment(`${says} (${paper})`, ' *')}\n */\nexport const ${name}: typeof solution.${name} = solution.${name};`,
    );
  const about = `The rules of chapter ${parseChapterNumber(chapter.name)} that its exercise imports, finished. Their code is beside the answers to the exercise, so following \`solution\` gives those away. \`npm run generate\` writes the comments in this file.`;
  return [wrapAsComment(about), `import * as solution from './${topic}';`, ...constants].join(
    '\n\n',
  );
}
