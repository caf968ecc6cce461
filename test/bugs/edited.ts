// Faulty exercises as a student would hand them in, each kept as a few edits of our solution.

import { buildSubmittedFromText } from '../../apps/grader/intake/imports.ts';
import { readMergedSolution } from '../../apps/generate/exercises/exercises.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { DirectNode } from '../../lib/grader/in-process/direct-node.ts';
import { bundleSubmission } from '../../lib/grader/sandbox/bundle.ts';
import { chapterNamed } from '../support.ts';

export type Edit = readonly [correct: string, instead: string];

export function withEdits(text: string, edits: readonly Edit[]): string {
  return edits.reduce((code, [correct, instead]) => {
    if (!code.includes(correct)) throw new Error(`the correct node no longer says: ${correct}`);
    return code.replace(correct, instead);
  }, text);
}

/** The node of an exercise with this text, outside the sandbox. */
export const loadExercise = async (chapter: Chapter, text: string) =>
  DirectNode.load(await bundleSubmission(buildSubmittedFromText(chapter, text)), (call) => call());

function exerciseWith(name: string, ...edits: Edit[]) {
  const chapter = chapterNamed(name);
  return loadExercise(chapter, withEdits(readMergedSolution(chapter), edits));
}

export const grantedPreVoteResetsTimer = () =>
  exerciseWith('07-prevote', ['voteGranted: true,\n    });', '$& act.restartElectionTimer();']);

/** A read has a message of its own, from which a follower takes the commit index without comparing logs. */
export const readProbeCommits = () =>
  exerciseWith(
    '09-clients',
    [
      'startRound(me, act);\n    const { command }',
      `me.round += 1;
      act.broadcast({ type: 'ConfirmRead', term: me.currentTerm, round: me.round, leaderCommit: me.commitIndex });
      const { command }`,
    ],
    ['    readByLease,\n', ''],
    [
      '    noteRound,\n',
      `$& { ...noteRound, name: 'note-confirmation', on: 'ConfirmReadReply' },
      rule({
        name: 'confirm-read', paper: 'thesis §6.4', says: 'Tell the leader that it still leads.', on: 'ConfirmRead',
        then(me, probe, act) {
          const isCurrent = probe.term === me.currentTerm;
          if (isCurrent) me.commitIndex = Math.max(me.commitIndex, Math.min(probe.leaderCommit, me.log.lastIndex));
          act.reply({ type: 'ConfirmReadReply', term: me.currentTerm, round: isCurrent ? probe.round : 0 });
        },
      }),`,
    ],
  );

/** It ignores a configuration at or below the index of the one in use, so a truncation does not undo that one. */
export const configurationSurvivesTruncation = () =>
  exerciseWith(
    '11-membership',
    [
      'commandOf(latestConfiguration(me).configuration) !== commandOf(me.configuration)',
      'latestConfiguration(me).index > (me.usedIndex ?? 0)',
    ],
    [
      'me.configuration = latestConfiguration(me).configuration;',
      '$& me.usedIndex = latestConfiguration(me).index;',
    ],
  );

/** In a joint configuration, a candidate also waits for a majority of all voters together. */
export const majorityOfTheUnion = () =>
  exerciseWith('11-membership', [
    "'has votes from a majority': (me) =>",
    '$& isMajority([[...new Set(me.configuration.flat())]], me.votesGranted) &&',
  ]);

/** The successor first asks for pre-votes. The voters grant them, but the next heartbeat cancels the transfer. */
export const transferWithPreVote = () =>
  exerciseWith(
    '11-membership',
    [
      'becomeCandidate(me, act, true);',
      `Object.assign(me, { role: 'pre-candidate', leaderId: null, hearsLeader: false, votesGranted: [], preVotesGranted: [me.id], wanted: true });
      act.broadcast({ type: 'PreVote', nextTerm: me.currentTerm + 1, lastLogIndex: me.log.lastIndex, lastLogTerm: me.log.lastTerm, transfer: true });`,
    ],
    ['becomeCandidate(me, act, false);', 'becomeCandidate(me, act, me.wanted === true);'],
    ['refine(chapter7.startPreVote, {', '$& also(me) { me.wanted = false; },'],
    [
      'chapter7.grantPreVote,',
      `refine(chapter7.grantPreVote, { when: {
        'does not hear from a leader': (me, request) => request.transfer || (me.role !== 'leader' && !me.hearsLeader),
      } }),`,
    ],
  );
