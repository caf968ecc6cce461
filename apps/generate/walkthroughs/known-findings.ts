// Keeps the data behind each chapter's "what breaks" page. A finding says what goes wrong if one
// part of the chapter's Raft (a rule, a condition, or a change to a rule) is removed. Searching for
// findings is slow, so they are stored, and a stored finding is rechecked before any new search.

import { gradedChapters } from '../../../chapters/chapters.ts';
import { partName } from '../../../lib/rules/node.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { MissingPartResult } from '../../../lib/search/missing-part.ts';
import { investigateMissingPart, listNewParts } from '../../../lib/search/missing-part.ts';
import type { GeneratedFiles } from './files.ts';
import { readProjectFileIfExists } from './files.ts';

/** The file has one finding on each line. To search for a finding again, delete its line. */
export const whatBreaksDataFile = ({ name }: Chapter): string => `traces/${name}/what-breaks.json`;

/** A new chapter has no file yet, and so no findings. */
export const readKnownFindings = (chapter: Chapter): readonly MissingPartResult[] =>
  JSON.parse(readProjectFileIfExists(whatBreaksDataFile(chapter)) ?? '[]') as MissingPartResult[];

export function generateWhatBreaksData(): GeneratedFiles {
  const files = new Map<string, string>();
  for (const chapter of gradedChapters) {
    const lines = updateFindings(chapter).map((finding) => JSON.stringify(finding));
    files.set(whatBreaksDataFile(chapter), `[\n${lines.join(',\n')}\n]\n`);
  }
  return files;
}

/** Returns a finding for each part that is new in this chapter. */
function updateFindings(chapter: Chapter): MissingPartResult[] {
  const knownByPart = new Map(readKnownFindings(chapter).map((each) => [partName(each), each]));
  return listNewParts(gradedChapters, chapter).map((part) =>
    investigateMissingPart(chapter, part, knownByPart.get(partName(part))),
  );
}
