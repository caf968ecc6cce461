// The correct designs in which each mistake is planted. They differ in what can hide a mistake from the grader.

import type { Design, Feature } from './design.ts';
import { designOf, features } from './design.ts';

/** The seed draws all choices that are not given. */
const host = (seed: number, choices: Partial<Design>, has: readonly Feature[] = []): Design => ({
  ...designOf(seed, has),
  hidesOptionalFields: true,
  names: 'other',
  pipelines: false,
  heartbeat: 'entries',
  replyNames: 'lastIndex',
  votesForLeader: false,
  ...choices,
});

export const hosts = {
  'as-in-the-paper': host(0, {
    entriesPerMessage: Infinity,
    backoff: 'oneEntry',
    noOp: 'none',
    hidesOptionalFields: false,
  }),
  'one-at-a-time': host(1, {
    entriesPerMessage: 1,
    backoff: 'logLength',
    noOp: 'applied',
    catchUp: 'onProgress',
    sendsAtOnce: true,
  }),
  'three-numbered': host(2, {
    entriesPerMessage: 3,
    backoff: 'oneEntry',
    noOp: 'skipped',
    replyNames: 'serial',
    heartbeat: 'atNextIndex',
    votesForLeader: true,
  }),
  'eight-by-term': host(3, { entriesPerMessage: 8, backoff: 'conflictTerm', noOp: 'applied' }),
  'twenty-pipelined': host(4, {
    entriesPerMessage: 20,
    backoff: 'commitIndex',
    noOp: 'none',
    pipelines: true,
    replyNames: 'range',
    heartbeat: 'atMatchIndex',
  }),
  'hundred-by-term': host(5, {
    entriesPerMessage: 100,
    backoff: 'conflictTerm',
    noOp: 'skipped',
    replyNames: 'echo',
  }),
  'unlimited-pipelined': host(6, {
    entriesPerMessage: Infinity,
    backoff: 'conflictTerm',
    noOp: 'applied',
    pipelines: true,
    heartbeat: 'atNextIndex',
  }),
  'with-pre-votes': host(7, { entriesPerMessage: 64, backoff: 'commitIndex', noOp: 'applied' }, [
    'check-quorum',
    'prevote',
  ]),
  'with-snapshots': host(8, { entriesPerMessage: 8, backoff: 'conflictTerm', noOp: 'applied' }, [
    'check-quorum',
    'prevote',
    'snapshots',
  ]),
  'with-everything': host(
    9,
    {
      entriesPerMessage: 16,
      backoff: 'logLength',
      noOp: 'none',
      pipelines: true,
      duringTransfer: 'refused',
      successor: 'standsAtOnce',
    },
    features,
  ),
} satisfies Record<string, Design>;

export type HostName = keyof typeof hosts;

export const hostNames = Object.keys(hosts) as HostName[];
