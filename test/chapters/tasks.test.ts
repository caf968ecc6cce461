// An exercise gives away nothing that its tasks leave for the student to find.

import test from 'tape';
import { gradedChapters } from '../../chapters/chapters.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { listGaps } from '../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../lib/root.ts';

const inOneLine = (text: string) => text.replace(/\s+/g, ' ').replaceAll("\\'", "'");

for (const chapter of gradedChapters.filter(({ tasks }) => tasks)) {
  const { name, tasks } = chapter;
  const exercise = readPackageFile(exerciseFile(chapter));
  test(`the exercise of ${name} recites neither the rules of its tasks nor their conditions`, (t) => {
    const words = inOneLine(exercise.replace(/^\s*(\/\/|\/?\*+)/gm, ''));
    const ofPlainGaps = listGaps(chapter)
      .flatMap(({ rule }) => (rule.name in tasks ? [] : rule.conditions))
      .map((condition) => condition.name);
    for (const [rule, { when = {} }] of Object.entries(tasks)) {
      const says = chapter.node.rules.find((each) => each.name === rule)?.says;
      // A condition keeps its name if it has to replace an inherited one. A rule without a task names all of its own.
      const secrets = [says ?? [], ...Object.values(when)]
        .flat()
        .filter((each) => !(each in when) && !ofPlainGaps.includes(each));
      const recited = secrets.filter((each) => words.includes(inOneLine(each)));
      t.deepEqual(recited, [], rule);
    }
    t.end();
  });
}
