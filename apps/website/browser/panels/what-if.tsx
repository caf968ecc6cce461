// Searches for the shortest run that breaks something with the rules that are switched on, and opens it.

import { useEffect, useRef, useState } from 'preact/hooks';
import type { Act } from '../../../../lib/cluster/step.ts';
import type { Part } from '../../../../lib/rules/node.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { PartPicker } from './part-picker.tsx';
import type { SearchUpdate } from '../run/violation-search.ts';
import { startViolationSearch } from '../run/violation-search.ts';
import { isFromDisk } from '../platform/from-disk.tsx';

interface Props {
  readonly chapter: Chapter;
  readonly without: readonly Part[];
  readonly toggle: (part: Part) => void;
  readonly show: (acts: readonly Act[]) => void;
}

export function WhatIf({ chapter, without, toggle, show }: Props) {
  const [answer, setAnswer] = useState<SearchUpdate>();
  const stop = useRef<() => void>(undefined);
  const reset = () => {
    stop.current?.();
    stop.current = undefined;
    setAnswer(undefined);
  };
  // An answer is about the rules that were searched, so it goes when they change.
  const rules = JSON.stringify(without);
  useEffect(() => reset, [rules]);
  const start = () => {
    setAnswer({ states: 0 });
    stop.current = startViolationSearch({ chapter: chapter.name, without }, setAnswer);
  };
  return (
    <section class="what-if" aria-label="What if?">
      <p class="title">What if?</p>
      <PartPicker node={chapter.node} without={without} toggle={toggle} />
      <div aria-live="polite">
        {chapter.properties.length === 0 ? null : isFromDisk() ? (
          <p class="quiet">
            To search for the shortest run that breaks something, open the notebook from a server,
            such as npx raft-notebook notebook.
          </p>
        ) : answer === undefined ? (
          <button type="button" onClick={start}>
            Find the shortest run that breaks something
          </button>
        ) : 'states' in answer ? (
          <p>
            {answer.states.toLocaleString('en-US')} states searched{' '}
            <button type="button" onClick={reset}>
              Stop
            </button>
          </p>
        ) : answer.found ? (
          <p>
            <b>{answer.found.property}</b> breaks in {answer.found.acts.length} steps.{' '}
            <button type="button" onClick={() => show(answer.found?.acts ?? [])}>
              Show the run
            </button>
          </p>
        ) : (
          <p>Nothing breaks in a cluster of three within three terms, as far as we searched.</p>
        )}
      </div>
    </section>
  );
}
