// The "What if?" panel. The reader switches off parts of Raft (rules, or their conditions), and a
// worker searches for the shortest run that then violates a property, such as Election Safety.

import { useEffect, useRef, useState } from 'preact/hooks';
import type { Act } from '../../../../lib/cluster/step.ts';
import type { Part } from '../../../../lib/rules/node.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { PartPicker } from './part-picker.tsx';
import type { SearchUpdate } from '../run/violation-search.ts';
import { startViolationSearch } from '../run/violation-search.ts';
import { isFromDisk } from '../platform/from-disk.tsx';
import { LoadFailureNotice } from '../platform/load-failure-notice.tsx';

interface Props {
  readonly chapter: Chapter;
  /** The parts that are switched off. */
  readonly without: readonly Part[];
  readonly toggle: (part: Part) => void;
  /** Opens the run that the search found. An act is one input, such as a delivery or a crash. */
  readonly show: (acts: readonly Act[]) => void;
}

export function WhatIf({ chapter, without, toggle, show }: Props) {
  // Undefined before a search, then the count of states searched so far, and at last the result.
  const [update, setUpdate] = useState<SearchUpdate | 'failed'>();
  const stopWorker = useRef<() => void>(undefined);

  const startSearch = () => {
    setUpdate({ states: 0 });
    stopWorker.current = startViolationSearch({ chapter: chapter.name, without }, setUpdate, () =>
      setUpdate('failed'),
    );
  };
  const resetSearch = () => {
    stopWorker.current?.();
    stopWorker.current = undefined;
    setUpdate(undefined);
  };

  // A result holds only for the rules that were searched, so it is discarded when they change.
  const rulesKey = JSON.stringify(without);
  useEffect(() => {
    return () => resetSearch();
  }, [rulesKey]);

  function renderSearch() {
    if (chapter.properties.length === 0) return null;

    // A page that was opened from a disk may not load the worker's file.
    if (isFromDisk()) {
      return (
        <p class="quiet">
          This page was opened as a file, so it can’t search for the shortest run that breaks
          something. Run <code>npx raft-notebook notebook</code> and open the address that it
          prints.
        </p>
      );
    }

    if (update === undefined) {
      return (
        <button type="button" onClick={startSearch}>
          Find the shortest run that breaks something
        </button>
      );
    }

    if (update === 'failed') return <LoadFailureNotice />;

    const isSearching = 'states' in update;
    if (isSearching) {
      return (
        <p>
          {update.states.toLocaleString('en-US')} states searched{' '}
          <button type="button" onClick={resetSearch}>
            Stop
          </button>
        </p>
      );
    }

    const { found } = update;
    if (!found) {
      return (
        <p>As far as the search went, nothing breaks in a three-node cluster within three terms.</p>
      );
    }
    return (
      <p>
        <b>{found.property}</b> breaks in {found.acts.length} steps.{' '}
        <button type="button" onClick={() => show(found.acts)}>
          Show the run
        </button>
      </p>
    );
  }

  return (
    <section class="what-if" aria-label="What if?">
      <p class="title">What if?</p>
      <PartPicker node={chapter.node} without={without} toggle={toggle} />
      <div aria-live="polite">{renderSearch()}</div>
    </section>
  );
}
