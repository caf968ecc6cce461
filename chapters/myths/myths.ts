// All myths, and the chapter that each one is about.

import { chapters } from '../chapters.ts';
import type { RunAddress } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { asRecorded } from './as-recorded.ts';
import { commits } from './commits.ts';
import { costs } from './costs.ts';
import { heartbeats } from './heartbeats.ts';
import { leaders } from './leaders.ts';
import type { Myth, RefutedBySearch, VariantMyth } from './myth.ts';
import { isSearched, isVariant } from './myth.ts';

export const myths: readonly Myth[] = [
  ...leaders,
  ...commits,
  ...heartbeats,
  ...costs,
  ...asRecorded,
];

/** The ones that have their own run. */
export const variantMyths: readonly VariantMyth[] = myths.filter(isVariant);
/** The ones whose run was found by a search. */
export const searchedMyths: readonly RefutedBySearch[] = myths.filter(isSearched);

/** The chapter that a trace names. If a myth ran it, that is one of the chapter's nodes. */
export function chapterIn({ chapter, myth }: Omit<RunAddress, 'scenario'>): Chapter {
  const found = chapters.find(({ name }) => name === chapter);
  if (!found) throw new Error(`There is no chapter ${chapter}`);
  const variant = variantMyths.find(({ name }) => name === myth);
  return variant ? { ...found, myths: { [variant.name]: variant.node } } : found;
}

/** The chapter whose rules the myth changes, with the myth as one of its nodes. */
export const chapterOf = ({ name, chapter }: VariantMyth): Chapter =>
  chapterIn({ chapter, myth: name });
