// Downloads the JSON files that the website's build has prepared for the exercise editor.

import { siteUrl } from '../platform/site-url.ts';
import type { ExerciseData } from './exercise-data.ts';

export async function fetchJson<Content>(path: string): Promise<Content> {
  const response = await fetch(siteUrl(path)).catch(() => undefined);
  if (!response?.ok) throw new Error('The checker could not be loaded. Reload the page.');
  return (await response.json()) as Content;
}

/** The data for `chapters/03-voting/exercise.ts` is in `chapters/03-voting/exercise.json`. */
export const fetchExerciseData = (exercisePath: string): Promise<ExerciseData> =>
  fetchJson<ExerciseData>(exercisePath.replace(/ts$/, 'json'));
