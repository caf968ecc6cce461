// A student may leave several versions of their work in one submission. One of them counts, and the
// others are its "rivals". If a rival earns more, the student probably meant that one, so we give
// no grade. Letting the best version count would pay for work that the student has withdrawn.

import type { Report } from '../../../lib/grader/report/report.ts';
import { computeScore } from '../../../lib/grader/report/report.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { formatFileList } from '../intake/choose-file.ts';
import type { LocatedFile } from '../intake/contents.ts';
import type { DoubtfulChoiceError } from '../intake/items.ts';
import { createDoubt, NotRunError, SubmissionRefusedError } from '../intake/items.ts';
import type { Rival, Submission } from './types.ts';

/** For each file that counts, a submission costs at most this many more gradings. */
const maxRivals = 5;

/** Returns a doubt if a rival earns more than `report` gives, or might. */
export async function findDoubtAboutRivals(
  report: Report,
  rivals: readonly Rival[],
  grade: (submission: Submission) => Promise<Report>,
): Promise<DoubtfulChoiceError | undefined> {
  for (const rival of rivals) {
    const { counted, assignments } = rival;
    const tests = report.tests.filter(({ chapter }) =>
      assignments.some(({ name }) => name === chapter),
    );
    const { points, maxPoints } = computeScore(tests);
    if (points >= maxPoints) continue;

    const versions = rivals.filter((each) => each.counted === counted).map(({ found }) => found);
    if (versions.length > maxRivals) return createDoubt(describeDoubt(counted, versions));

    const rivalPoints = await tryToGrade(rival.open, grade);
    const doubt = describeDoubt(counted, [rival.found]);
    if (typeof rivalPoints !== 'number') {
      const reason = sanitizeLine(rivalPoints.message, 1000);
      return createDoubt(`${doubt} The grader could not compare them. ${reason}`);
    }
    if (rivalPoints <= points) continue;

    // The points include those of hidden tests, so they are only for the teacher.
    return createDoubt(
      doubt,
      `${formatFileList([rival.graded ?? counted])} earns ${points} of ${maxPoints} points, and ${formatFileList([rival.found])} earns ${rivalPoints}.`,
    );
  }
  return undefined;
}

/** Returns the points, or why they are unknown. */
async function tryToGrade(
  open: Rival['open'],
  grade: (submission: Submission) => Promise<Report>,
): Promise<number | NotRunError> {
  try {
    return computeScore((await grade(await open())).tests).points;
  } catch (error) {
    if (error instanceof NotRunError) return error;
    if (error instanceof SubmissionRefusedError) return 0;
    throw error;
  }
}

function describeDoubt(counted: LocatedFile, rivals: readonly LocatedFile[]): string {
  const [countedName, rivalNames] = [formatFileList([counted]), formatFileList(rivals)];
  return `${rivalNames} could be meant instead of ${countedName}. Remove ${rivalNames} from the submission, or else ${countedName}, and grade it again.`;
}
