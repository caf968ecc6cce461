import test from 'tape';
import { withRubric } from '../../../../../apps/website/browser/run/rubrics.ts';
import { chapters } from '../../../../../chapters/chapters.ts';

test('a chapter without its rubric gets the rubric that it has outside the browser', (t) => {
  for (const chapter of chapters) {
    const { rubric } = withRubric({ ...chapter, rubric: undefined });

    t.ok(rubric === chapter.rubric, chapter.name);
  }
  t.end();
});
