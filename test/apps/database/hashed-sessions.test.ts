// A replay compares many sessions by a hash that it updates client by client. The hash must depend
// only on the sessions, and not on how a node came by them.

import test from 'tape';
import { withHashedClaims } from '../../../apps/database/hashed-claims.ts';
import { withHashedSessions } from '../../../apps/database/hashed-sessions.ts';
import { SessionTable } from '../../../apps/database/session-table.ts';
import { snapshotMatchesAppliedState } from '../../../lib/checks/properties/snapshot.ts';
import { Log } from '../../../lib/node/log.ts';

/** The table after each of 400 writes by 90 clients, of which it remembers 60. */
function buildHistory() {
  const tables = [SessionTable.of({})];
  for (let write = 1; write <= 400; write++) {
    // Every third write is by one of a few regular clients, whose old rows become obsolete.
    const client = write % 3 === 0 ? `regular${write % 10}` : `client${write % 80}`;
    tables.push(tables.at(-1).with(client, { sequence: write, result: 'ok' }).latest(60));
  }
  return tables;
}

/** Returns functions that show a node's sessions to one check, and return the violation, if any. */
function startCheck() {
  const check = withHashedClaims(withHashedSessions(snapshotMatchesAppliedState)).watch();
  const log = Log.of(Array.from({ length: 400 }, () => ({ term: 1, command: 'x=1' })));
  const show = (node, fields) => check({ step: 1, node, state: { id: node, log, ...fields } });

  return {
    showState: (node, lastApplied, sessions) => show(node, { lastApplied, machine: {}, sessions }),
    showSnapshot: (node, lastIncludedIndex, sessions) =>
      show(node, { snapshot: { lastIncludedIndex, lastIncludedTerm: 1, machine: {}, sessions } }),
  };
}

test('equal sessions agree after clients are forgotten, writes are batched, or a node goes back', (t) => {
  const { showState, showSnapshot } = startCheck();
  const history = buildHistory().map((table) => table.asRecord());
  const violations = [];

  history.forEach((sessions, index) => violations.push(showState('A', index, sessions)));
  for (const index of [100, 101, 350, 340, 120, 20, 400]) {
    violations.push(showState('B', index, history[index]));
    // A snapshot from the leader or from the disk is a plain record.
    violations.push(showSnapshot('C', index, { ...history[index] }));
  }

  t.deepEqual(violations.filter(Boolean), []);
  t.end();
});

test('one wrong, extra, or missing session among many is a violation', (t) => {
  const history = buildHistory();
  const right = history[200];
  const wrongTables = {
    sequence: right.with('regular8', { sequence: 1, result: 'ok' }),
    result: right.with('regular8', { sequence: 198, result: 'other' }),
    extra: right.with('stranger', { sequence: 1, result: 'ok' }),
    missing: right.latest(59),
  };

  for (const [name, wrong] of Object.entries(wrongTables)) {
    const { showState, showSnapshot } = startCheck();
    showState('A', 200, right.asRecord());
    showState('B', 199, history[199].asRecord());

    t.equal(
      showState('B', 200, wrong.asRecord())?.[1],
      'B has lastApplied 200, and its sessions hold different data',
      name,
    );
    t.equal(
      showSnapshot('C', 200, wrong.asRecord())?.[1],
      'C has a snapshot up to index 200 whose sessions hold different data',
      name,
    );
  }
  t.end();
});

test('among a few sessions, a violation names the one that differs', (t) => {
  const { showState } = startCheck();

  showState('A', 1, { ann: { sequence: 1, result: 'ok' } });
  const violation = showState('B', 1, {});

  t.equal(violation[1], 'B has lastApplied 1, and its sessions hold no ann');
  t.end();
});
