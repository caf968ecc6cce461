// Answers about logs, each with its reason. "Show me" plays the run that proves one.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { proofOf } from '../../../../chapters/06-partitions/scenarios/proofs.ts';
import { chapter } from '../../../../chapters/06-partitions/teaching/chapter.ts';
import type { Logs } from '../../../../lib/logs/logs.ts';
import type { Problem } from '../../../../lib/logs/practice.ts';
import type { Answer, Proof } from '../../../../lib/logs/words.ts';
import { questions } from '../../../../lib/logs/words.ts';
import { asRecorded, play } from '../live-run.ts';
import { Live } from '../live.tsx';
import type { Solution } from './worker.ts';

function ProofRun({ logs, proof }: { readonly logs: Logs; readonly proof: Proof }) {
  const original = useMemo(() => {
    const live = asRecorded(chapter, proofOf(logs, proof));
    return { live, step: play(live).points[0]?.step ?? 0 };
  }, []);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <div ref={box}>
      <Live original={original} marker={{ run: original.live.scenario.name }} />
    </div>
  );
}

/** With `only`, just the answers to that question. */
export function Answers({ logs, answers, only }: Solution & { readonly only?: Problem['kind'] }) {
  // One at a time, because the page would get too long.
  const [shown, show] = useState<Answer>();
  const sections = [
    { kind: 'possible', title: questions.possible, list: [answers.possible] },
    { kind: 'winners', title: questions.winners, list: answers.elections },
    { kind: 'safe', title: questions.safety, list: answers.groups },
  ].filter(({ kind, list }) => list.length > 0 && kind === (only ?? kind));
  return sections.map(({ kind, title, list }) => (
    <div key={kind}>
      {!only && <h3>{title}</h3>}
      {only === 'safe' && <p>{answers.safety}</p>}
      {list.map((answer) => (
        <>
          <div class="log-answer">
            <p>
              <strong>{answer.verdict}</strong> {answer.reason}
            </p>
            {answer.proof && (
              <button
                type="button"
                aria-description={answer.verdict}
                aria-expanded={answer === shown}
                onClick={() => show(answer === shown ? undefined : answer)}
              >
                {answer === shown ? 'Hide' : 'Show me'}
              </button>
            )}
          </div>
          {answer === shown && answer.proof && <ProofRun logs={logs} proof={answer.proof} />}
        </>
      ))}
    </div>
  ));
}
