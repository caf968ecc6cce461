// The judge of `stress` must never accuse a correct Raft. Here it reads the messages of our own
// chapters' nodes, which run in our simulator with faults. Between them, these chapters have
// crashes, pre-votes, and snapshots that are sent in chunks.

import test from 'tape';
import { Run } from '../../../../lib/cluster/run.ts';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { chapterNamed } from '../../../support.ts';
import type { Mail } from './script.ts';
import { Script } from './script.ts';
import { isNightly } from '../../../tiers.ts';

const faults = {
  drop: 0.1,
  duplicate: 0.1,
  partitionEveryMs: 600,
  requestEveryMs: 40,
  crashEveryMs: 1500,
  crashWithin: 0.002,
  restartEveryMs: 300,
};

/** Passes each future step of a simulated run to the script, as events of a `stress` recording. */
function recordSteps(run: Run, script: Script) {
  const mailById = new Map<number, Mail>();

  run.listen(({ act, envelope, copy, node = '', sent = [], lost }) => {
    // `envelope` is the message that the step acts on, if any.
    const mail = mailById.get(envelope?.id ?? -1);
    if (mail && copy) {
      script.see({ type: 'copy', sent: mail.line });
      mailById.set(copy.id, mail);
    } else if (mail && act.type === 'deliver') {
      script.deliver(mail);
    }

    for (const { id, message } of sent) {
      const body = JSON.parse(JSON.stringify(message));
      mailById.set(id, script.send(message.from, message.to, body));
    }

    // A step has a `lost` state if its node crashed in the middle of it.
    if (act.type === 'crash') script.see({ type: 'kill', node: act.node });
    else if (lost) script.see({ type: 'kill', node });
  });
}

/** Simulates three to five nodes for 15 seconds, and returns the judge that has watched them. */
function judgeSimulatedRun(chapter: string, seed: number) {
  const nodes = ['A', 'B', 'C', 'D', 'E'].slice(0, 3 + (seed % 3));
  const run = new Run(chapterNamed(chapter).node, { nodes, seed });
  const script = new Script(nodes);

  recordSteps(run, script);
  run.runFor(15_000, faults);
  return script.judge;
}

test('the judge can check every rule on our own nodes, and finds none broken', (t) => {
  const seedCount = Number(process.env.SEEDS ?? (isNightly ? 6 : 1));
  // The seed also decides the size of the cluster, so each chapter begins with another one.
  const firstSeedByChapter = { '08-persistence': 2, '10-snapshots': 1, '13-database': 3 };

  for (const [chapter, seedInCi] of Object.entries(firstSeedByChapter)) {
    const firstSeed = isNightly ? 1 : seedInCi;
    for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
      const { finding, messageCoverage, elections } = judgeSimulatedRun(chapter, seed);

      // The judge skips a rule if no message has shown a field that the rule needs.
      const missingFields = Object.values(stressChecks).flatMap((check) =>
        messageCoverage.listMissingFeatures(check),
      );
      t.deepEqual([finding?.says, missingFields], [undefined, []], `${chapter}, seed ${seed}`);
      t.ok(elections.leaders.size > 1, 'the faults cause more than one successful election');
    }
  }
  t.end();
});
