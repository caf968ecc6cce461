// Chooses which parts of the workshop are shown. A narrow screen shows one at a time, and a wide one shows the code and one other.

import { useLayoutEffect, useState } from 'preact/hooks';

const panes = ['Task', 'Code', 'Cluster'] as const;

export type Pane = (typeof panes)[number];

/** `needed` comes to stand beside the code whenever it or the `topic` changes. In between, the student chooses. */
export function usePanes(first: Pane, needed: Exclude<Pane, 'Code'>, topic: string | undefined) {
  const [alone, setAlone] = useState(first);
  const [beside, setBeside] = useState(needed);
  useLayoutEffect(() => setBeside(needed), [needed, topic]);
  const show = (pane: Pane) => {
    setAlone(pane);
    if (pane !== 'Code') setBeside(pane);
  };
  const tabsFor = (screen: string, names: readonly Pane[], current: Pane) => (
    <nav class={`tabs ${screen}`} aria-label="Parts of the workshop">
      {names.map((name) => (
        <button key={name} type="button" aria-current={name === current} onClick={() => show(name)}>
          {name}
        </button>
      ))}
    </nav>
  );
  return {
    show,
    /** Changes only what a narrow screen shows. */
    showAlone: setAlone,
    tabs: [tabsFor('on-narrow', panes, alone), tabsFor('on-wide', ['Task', 'Cluster'], beside)],
    propsOf: (name: Pane) => ({
      class: `pane ${name.toLowerCase()}-pane${name === alone ? ' chosen' : ''}${name === beside ? ' beside' : ''}`,
      'aria-label': name,
    }),
  };
}
