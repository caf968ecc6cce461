// A member of the family that replicates simply and promptly, for tests that need any correct node with certain features.

import type { Design, Feature } from './design.ts';
import { designOf } from './design.ts';
import { nodeWith } from './node.ts';

export const textbookNode = (features: readonly Feature[], choices: Partial<Design> = {}) =>
  nodeWith({
    ...designOf(0, features),
    staleRequests: 'refused',
    asksAgain: false,
    concedes: false,
    votesForLeader: false,
    noOp: 'none',
    sendsAtOnce: true,
    entriesPerMessage: Infinity,
    pipelines: false,
    heartbeat: 'entries',
    catchUp: 'onProgress',
    backoff: 'logLength',
    rejections: 'latest',
    staysAboveMatchIndex: true,
    retry: 'always',
    commitsAt: 'reply',
    announcesCommit: false,
    appliesPerStep: Infinity,
    writes: 'eachChange',
    countsEvents: false,
    guardsLeader: false,
    hearsUntil: 'contactTimeout',
    reads: 'log',
    entriesPerSnapshot: 10,
    trailingEntries: 0,
    charactersPerChunk: Infinity,
    changes: 'joint',
    learners: 'rounds',
    names: 'usual',
    alsoSaves: 'nothing',
    ...choices,
  });
