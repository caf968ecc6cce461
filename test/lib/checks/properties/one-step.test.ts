// The checks accept a node that does several things in one step, and still catch the mistake that looks most like it.

import test from 'tape';
import {
  answersFollowCommit,
  appliesInOrder,
  clientsAreSentToLeaders,
} from '../../../../lib/checks/properties/state-machine.ts';
import { machineFollowsLog } from '../../../../lib/checks/properties/client.ts';
import { onlyLeadersReplicate } from '../../../../lib/checks/properties/follower.ts';
import {
  commitNeedsMajority,
  matchIndexOnlyGrows,
} from '../../../../lib/checks/properties/leader.ts';
import { stateMachineSafety } from '../../../../lib/checks/properties/log.ts';
import {
  changesOverlap,
  commitNeedsJointQuorum,
} from '../../../../lib/checks/properties/membership.ts';
import {
  timeoutsStartElections,
  votesAreNotRefused,
} from '../../../../lib/checks/properties/rpc-handling.ts';
import { committedIsOnDisk } from '../../../../lib/checks/properties/persistence.ts';
import {
  snapshotKeepsLogSuffix,
  snapshotsReplaceConflicts,
} from '../../../../lib/checks/properties/snapshot.ts';
import { successorHasCaughtUp } from '../../../../lib/checks/properties/transfer.ts';
import { compactedLog, entries, isViolated, send, step, withDisk } from '../written-steps.ts';

const tick = { type: 'HeartbeatTimeout' };
const install = { type: 'InstallSnapshot', from: 'A', to: 'B', term: 2 };
const apply = (index, command = 'x=2') => ({ type: 'apply', index, command });
const leader = (fields, ...rest) => step('A', { role: 'leader', ...fields }, ...rest);
const voters = (...groups: string[]) => ({ configuration: groups.map((group) => group.split('')) });
const change = (...groups: string[]) => ({ term: 2, command: 'voters', ...voters(...groups) });

test('a snapshot of a new configuration is not taken for the configuration before it', (t) => {
  const breaks = (old: string) =>
    isViolated(
      changesOverlap,
      leader({ log: entries(2), ...voters(old) }),
      leader(
        { ...compactedLog(2, 1, [change('A', 'A')], voters('A', 'A')), ...voters('A', 'A') },
        tick,
      ),
    );
  t.notOk(breaks('A'));
  t.ok(breaks('ABC'));
  t.end();
});

const commitChecks = [commitNeedsMajority, committedIsOnDisk, commitNeedsJointQuorum];

/** Which checks object if A appends these changes, and commits the first although nobody else has it. */
const objections = (was: object, ...log) =>
  commitChecks.filter((property) =>
    isViolated(
      property,
      withDisk(leader({ ...was, matchIndex: {} })),
      withDisk(
        leader(
          { log, configuration: log.at(-1).configuration, commitIndex: 1, matchIndex: {} },
          tick,
        ),
      ),
    ),
  );

test('a leader may commit by a configuration that it enters and leaves in one step', (t) => {
  t.deepEqual(objections(voters('ABC', 'A'), change('A'), change('A', 'BCD')), []);
  t.deepEqual(objections(voters('ABC', 'ABD'), change('ABD'), change('ABD', 'BCD')), commitChecks);
  t.end();
});

// §6 asks for both majorities. But every quorum of the old and of the joint configuration includes A, so the entry can't be lost.
test('the only voter is not unsafe if it commits a joint configuration alone', (t) => {
  t.deepEqual(objections(voters('A'), change('A', 'BCD')), []);
  t.deepEqual(objections(voters('ABC'), change('ABC', 'BCD')), commitChecks);
  t.end();
});

test('a leader may forget a follower in the step that removes it', (t) => {
  const breaks = (group: string) =>
    isViolated(
      matchIndexOnlyGrows,
      leader({ peers: ['B'], ...voters('AB'), matchIndex: { B: 1 } }),
      leader({ peers: ['B'], ...voters(group), matchIndex: {} }, tick),
    );
  t.notOk(breaks('A'));
  t.ok(breaks('AB'));
  t.end();
});

test('a follower may install a snapshot, keep entries behind it, and apply the next one', (t) => {
  const breaks = (index: number) =>
    isViolated(
      appliesInOrder,
      step('B'),
      step(
        'B',
        { ...compactedLog(2, 1, entries(2, 2, 2)), commitIndex: 4, lastApplied: index },
        install,
        apply(index),
      ),
    );
  t.notOk(breaks(3));
  t.ok(breaks(4));
  t.end();
});

test('a snapshot may come with the entries after it', (t) => {
  const breaks = (property, log, after) =>
    isViolated(
      property,
      leader(compactedLog(2, 2, entries(3)), tick, send(install)),
      step('B', { log }),
      step('B', compactedLog(2, 2, after), install),
    );
  t.notOk(breaks(snapshotsReplaceConflicts, entries(1, 1, 1), entries(3)));
  t.ok(breaks(snapshotsReplaceConflicts, entries(1, 1, 1), entries(1)));
  t.ok(breaks(snapshotsReplaceConflicts, entries(1), entries(1)), 'an old entry moves up');
  t.notOk(breaks(snapshotKeepsLogSuffix, entries(2, 2, 2, 2), entries(3)));
  t.ok(breaks(snapshotKeepsLogSuffix, entries(2, 2, 2, 2), entries(2)));
  t.end();
});

const firstIsDone = { ...compactedLog(1, 1, []), commitIndex: 1, lastApplied: 1 };

test('an empty command may be applied under a name in the step that discards it', (t) => {
  const breaks = (command: string) =>
    isViolated(
      stateMachineSafety,
      step('B', { log: [{ term: 2, command }], lastApplied: 1 }),
      leader(firstIsDone, tick, apply(1, 'no-op')),
    );
  t.notOk(breaks(''));
  t.ok(breaks('x=1'));
  t.end();
});

test('a node may answer from a snapshot whose entry no step has shown', (t) => {
  const answer = { type: 'answer', command: 'x=7', applied: true };
  const breaks = (log) =>
    isViolated(
      answersFollowCommit,
      leader({ log }),
      step('B'),
      leader(firstIsDone, tick),
      step('B', firstIsDone, tick, answer),
    );
  t.notOk(breaks([]));
  t.ok(breaks(entries(2)));
  t.end();
});

test('an entry is not committed if the only voter crashes before it writes it', (t) => {
  const lost = leader({ log: entries(1), commitIndex: 1 }).state;
  const breaks = (x: string) =>
    isViolated(
      machineFollowsLog,
      leader({}),
      { ...leader({}), lost },
      leader({ log: entries(2) }, tick),
      leader({ ...firstIsDone, machine: { x } }, tick),
    );
  t.notOk(breaks('2'));
  t.ok(breaks('1'));
  t.end();
});

test('a removed node may win, send heartbeats, and resign in one step', (t) => {
  const breaks = (property, group: string) =>
    isViolated(
      property,
      step('A', { role: 'candidate' }),
      step(
        'A',
        { votedFor: 'A', ...voters(group) },
        tick,
        send({ type: 'AppendEntries', to: 'B' }),
      ),
      step('B', {}, tick, { type: 'answer', applied: false, leaderId: 'A' }),
    );
  for (const property of [onlyLeadersReplicate, clientsAreSentToLeaders])
    t.deepEqual([breaks(property, 'B'), breaks(property, 'AB')], [false, true], property.name);
  t.end();
});

test('the only voter may win in the step in which its timer runs out', (t) => {
  const asks = { type: 'RequestVote', from: 'A', to: 'B' };
  const breaks = (property, role: string) =>
    isViolated(
      property,
      step('A'),
      step('B', { currentTerm: 0 }),
      step('A', { role, currentTerm: 3 }, { type: 'ElectionTimeout' }, send(asks)),
      step('B', {}, asks, send({ type: 'RequestVoteReply', voteGranted: false })),
    );
  for (const property of [timeoutsStartElections, votesAreNotRefused])
    t.deepEqual(
      [breaks(property, 'leader'), breaks(property, 'candidate')],
      [false, true],
      property.name,
    );
  t.end();
});

test('a leader may append an entry in the step in which it sends TimeoutNow', (t) => {
  const breaks = (log) =>
    isViolated(
      successorHasCaughtUp,
      step('B', { log }),
      leader({ log: entries(2) }),
      leader({ log: entries(2, 2) }, tick, send({ type: 'TimeoutNow', to: 'B' })),
    );
  t.notOk(breaks(entries(2)));
  t.ok(breaks([]));
  t.end();
});
