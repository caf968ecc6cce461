// The judge of messages never accuses the rules of our own chapters, with their pre-votes, snapshots in chunks, and crashes.

import test from 'tape';
import { Run } from '../../../../lib/cluster/run.ts';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { chapterNamed } from '../../../support.ts';
import type { Mail } from './script.ts';
import { Script } from './script.ts';
import { isLong } from '../../../tiers.ts';

function watched(chapter: string, seed: number) {
  const nodes = ['A', 'B', 'C', 'D', 'E'].slice(0, 3 + (seed % 3));
  const [run, script] = [new Run(chapterNamed(chapter).node, { nodes, seed }), new Script(nodes)];
  const mails = new Map<number, Mail>();
  run.listen(({ act, envelope, copy, node = '', sent = [], lost }) => {
    const mail = mails.get(envelope?.id ?? -1);
    if (mail && copy) {
      script.see({ type: 'copy', sent: mail.line });
      mails.set(copy.id, mail);
    } else if (mail && act.type === 'deliver') script.deliver(mail);
    for (const { id, message } of sent)
      mails.set(id, script.send(message.from, message.to, JSON.parse(JSON.stringify(message))));
    if (lost || act.type === 'crash')
      script.see({ type: 'kill', node: act.type === 'crash' ? act.node : node });
  });
  const crashes = { crashEveryMs: 1500, crashWithin: 0.002, restartEveryMs: 300 };
  run.runFor(15_000, {
    drop: 0.1,
    duplicate: 0.1,
    partitionEveryMs: 600,
    requestEveryMs: 40,
    ...crashes,
  });
  return script.judge;
}

test('the messages of our own rules break no rule, and all rules are on', (t) => {
  const seeds = Number(process.env.SEEDS ?? (isLong ? 6 : 1));
  for (const chapter of ['08-persistence', '10-snapshots', '13-database'])
    for (let seed = 1; seed <= seeds; seed++) {
      const { finding, messageCoverage: vocabulary, elections } = watched(chapter, seed);
      const off = Object.values(stressChecks).flatMap((rule) =>
        vocabulary.listMissingFeatures(rule),
      );
      t.deepEqual([finding?.says, off], [undefined, []], `${chapter}, seed ${seed}`);
      t.ok(elections.leaders.size > 1, 'with several leaders');
    }
  t.end();
});
