// Describes chapter 14 (operating Raft) to the commands and the website. It has no rules or
// exercise of its own, and plays its scripted runs (scenarios) with the node of chapter 11.
// `Chapter` in lib/chapter/scenario.ts explains each field.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { chapter as membership } from '../../11-membership/teaching/chapter.ts';
import { challenges } from '../scenarios/challenges.ts';
import { scenarios } from '../scenarios/index.ts';
import { withoutPreVote } from '../scenarios/without-pre-vote.ts';

export const chapter: Chapter = {
  name: '14-operations',
  title: 'Operating Raft',
  problem:
    'Correct rules don’t prevent every outage. Disks get lost or slow, links break, and sometimes a majority is gone for good.',
  adds: 'Keep it running. What to do when a disk is lost or slow, a connection breaks, or most servers are gone for good.',
  keywords: 'failure domains, quorum loss',
  rulesFrom: membership,
  node: membership.node,
  // Some scenarios run these alternative nodes for comparison.
  variants: { 'without-pre-vote': withoutPreVote },
  properties: membership.properties,
  rubric: membership.rubric,
  scenarios,
  challenges,
  hints: {},
};
