// Generates each chapter's finished.ts, which has the rules that the exercise imports instead of
// asking the student to write them. A plain re-export would have no text for an editor's hover, and
// "go to definition" would follow it to the answers. So each rule gets a constant with a doc
// comment.

import { posix } from 'node:path';
import { parseChapterNumber, chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { wrapAsComment } from './exercise-comments.ts';
import { classifySolutionExports } from './exercises.ts';

/** Returns the unformatted text of finished.ts. */
export function generateFinishedRulesSource(chapter: Chapter): string {
  const rulesFile = posix.basename(chapterRulesFile(chapter.name));
  const constants = [...classifySolutionExports(chapter).rules]
    .filter(([, rule]) => chapter.finished?.includes(rule))
    .sort(([name], [otherName]) => (name < otherName ? -1 : 1))
    .map(([name, rule]) => formatRuleConstant(name, rule));

  const header = `The rules of chapter ${parseChapterNumber(chapter.name)} that its exercise imports, finished. Their code is beside the answers to the exercise, so following \`solution\` gives those away. \`npm run generate\` writes the comments in this file.`;
  const solutionImport = `import * as solution from './${rulesFile}';`;
  return [wrapAsComment(header), solutionImport, ...constants].join('\n\n');
}

function formatRuleConstant(
  name: string,
  { says: description, paper: citation }: RuleInfo,
): string {
  const comment = wrapAsComment(`${description} (${citation})`, ' *');
  // The type is explicit, because the compiler would declare an inferred type through apps/api,
  // which brings Node's types into a student's project.
  return `/**\n${comment}\n */\nexport const ${name}: typeof solution.${name} = solution.${name};`;
}
