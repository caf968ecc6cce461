// Chooses which panes of the exercise page are visible. A narrow screen shows one pane alone, and a
// wide screen shows the code with another pane beside it. Both choices are kept, and CSS picks one.

import { useLayoutEffect, useState } from 'preact/hooks';

const panes = ['Task', 'Code', 'Cluster'] as const;

export type Pane = (typeof panes)[number];

/**
 * `suggested` moves beside the code whenever it or the selected `rule` changes. In between, the
 * student chooses with the tabs.
 */
export function usePanes(
  initial: Pane,
  suggested: Exclude<Pane, 'Code'>,
  rule: string | undefined,
) {
  const [alone, setAlone] = useState(initial);
  const [beside, setBeside] = useState(suggested);
  useLayoutEffect(() => setBeside(suggested), [suggested, rule]);

  const show = (pane: Pane) => {
    setAlone(pane);
    if (pane !== 'Code') setBeside(pane);
  };

  const renderTabs = (screenClass: string, names: readonly Pane[], current: Pane) => (
    <nav class={`tabs ${screenClass}`} aria-label="Parts of the workshop">
      {names.map((name) => (
        <button key={name} type="button" aria-current={name === current} onClick={() => show(name)}>
          {name}
        </button>
      ))}
    </nav>
  );
  const classOf = (pane: Pane) => {
    const classes = ['pane', `${pane.toLowerCase()}-pane`];
    if (pane === alone) classes.push('chosen');
    if (pane === beside) classes.push('beside');
    return classes.join(' ');
  };

  return {
    show,
    /** Changes only what a narrow screen shows. */
    showAlone: setAlone,
    tabs: [
      renderTabs('on-narrow', panes, alone),
      renderTabs('on-wide', ['Task', 'Cluster'], beside),
    ],
    propsOf: (name: Pane) => ({
      class: classOf(name),
      'aria-label': name,
    }),
  };
}
