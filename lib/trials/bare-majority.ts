// Runs in which only two of three nodes are up, so that no other follower makes up for a stall: with a single fault at each
// message of a write, and with writes that keep coming.

import type { Timing } from '../cluster/random.ts';
import {
  electionTimeout,
  heartbeatInterval,
  randomFrom,
  scriptedTiming,
} from '../cluster/random.ts';
import type { Run } from '../cluster/run.ts';
import type { Envelope } from '../cluster/step.ts';
import type { Leader } from './expectations.ts';
import {
  appliedWithinMs,
  asWhole,
  Command,
  currentLeader,
  leaderOf,
  leaderWithinMs,
  serve,
  stillLeads,
  waitFor,
} from './expectations.ts';
import { symptoms } from './symptoms.ts';
import type { ShortRun } from './trial.ts';
import { expect, logAt, miss, missedIn, nodesNamed } from './trial.ts';

/** With scripted timing, a request and its reply take this long. */
const roundTripMs = 20;

/**
 * The same for every seed, so that runs differ only in their fault. A times out first. All later election timeouts are long,
 * because a correct leader may wait a few heartbeats before it repeats a request.
 */
function patientTiming(): Timing {
  const { low, high } = electionTimeout;
  const random = randomFrom(0);
  let draws = 0;
  const election = () => (draws++ === 0 ? low : random.between(high - heartbeatInterval, high));
  return { ...scriptedTiming, election };
}

const setting = {
  ignoresAbilities: true,
  nodes: () => nodesNamed(3),
  timing: patientTiming,
  namesCircumstances: true,
} as const;

/** Takes fewer steps than `elect`, which also waits to see whether the leader lasts. */
function electWithoutC(run: Run): void {
  run.crash('C');
  waitFor(run, leaderWithinMs, () => leaderOf(run));
  run.runFor(roundTripMs);
}

const expectToLead = (run: Run, leader: Leader) =>
  expect(run, symptoms.unstableLeader, (run) => {
    if (!stillLeads(run, leader)) miss(`${leader.id} stops leading term ${leader.term}`);
  });

/** Plays `check` as one expectation. What it misses is told after the circumstances. */
function expectGiven(run: Run, check: (run: Run, circumstances: string[]) => void): void {
  asWhole(run, (run) => {
    const circumstances = ['C is down'];
    const missed = missedIn(() => check(run, circumstances));
    if (!missed) return;
    missed.message = `${circumstances.join(', and ')}; ${missed.message}`;
    throw missed;
  });
}

interface Fault {
  readonly says: string;
  strike(run: Run, envelope: Envelope): void;
}

/** Long enough for the next heartbeat to overtake a message. */
const delayMs = 1.5 * heartbeatInterval;

const faults: readonly Fault[] = [
  {
    says: 'is lost',
    strike: (run, envelope) => run.act({ type: 'drop', message: run.cluster.addressOf(envelope) }),
  },
  {
    says: 'arrives twice',
    strike: (run, envelope) =>
      run.act({ type: 'duplicate', message: run.cluster.addressOf(envelope) }),
  },
  {
    says: `is ${delayMs} ms late`,
    strike: (run, envelope) => run.cluster.delay(envelope, delayMs),
  },
];

/** Three round trips. With our nodes, they carry the entry, the new commitIndex, and an idle heartbeat. */
const messagesPerWrite = 6;

const cases = faults.flatMap((fault) =>
  Array.from({ length: messagesPerWrite }, (_, place) => ({ fault, place })),
);

export const singleFaults: ShortRun = {
  ...setting,
  name: 'single-faults',
  runs: cases.length,
  play(run, seed) {
    const { fault, place } = cases[seed % cases.length] ?? miss('there is no such case');
    electWithoutC(run);
    expectGiven(run, (run, circumstances) => {
      const leader = currentLeader(run);
      const command = new Command(run, 'x=1');
      const messages: Envelope[] = [];
      run.listen(({ sent = [] }) =>
        messages.push(...sent.filter(({ message }) => run.cluster.isUp(message.to))),
      );
      command.sendTo(leader);
      const envelope = waitFor(run, appliedWithinMs, () => messages[place]);
      if (envelope && run.cluster.inFlight.includes(envelope) && stillLeads(run, leader)) {
        const { type, from, to } = envelope.message;
        circumstances.push(`one ${type} from ${from} to ${to} ${fault.says}`);
        fault.strike(run, envelope);
      }
      run.runFor(2 * heartbeatInterval + roundTripMs);
      expectToLead(run, leader);
      expect(run, symptoms.neverAnswered, () => command.untilAnswered());
      expect(run, symptoms.neverApplied, () => command.untilApplied());
      // A fault that comes after the commit can stall only the next write.
      serve(run, 'x=2');
      expectToLead(run, leader);
    });
  },
};

/** Less than a round trip, so the leader always has an entry that is not acknowledged yet. */
const writeEveryMs = 15;

const entriesToCommit = 10;

/** Raft sets no minimum speed, so the backlog may grow. Only a commitIndex that stands still is a miss. */
export const constantWrites: ShortRun = {
  ...setting,
  name: 'constant-writes',
  runs: 1,
  play(run) {
    electWithoutC(run);
    expectGiven(run, (run, circumstances) => {
      const leader = currentLeader(run);
      const { id } = leader;
      const committed = () => run.stateOf(id).commitIndex ?? 0;
      const target = logAt(run, id).lastIndex + entriesToCommit;
      circumstances.push(`${id} gets a write every ${writeEveryMs} ms`);
      expect(run, symptoms.commitStarves, (run) => {
        let highest = committed();
        for (let value = 1, stalledMs = 0; highest < target; value++) {
          run.request(id, `x=${value}`);
          run.runFor(writeEveryMs);
          expectToLead(run, leader);
          stalledMs = committed() > highest ? 0 : stalledMs + writeEveryMs;
          highest = Math.max(highest, committed());
          if (stalledMs < appliedWithinMs) continue;
          miss(
            `for ${appliedWithinMs} ms, its commitIndex does not get past ${highest}, and its log now ends at ${logAt(run, id).lastIndex}`,
          );
        }
      });
    });
  },
};
