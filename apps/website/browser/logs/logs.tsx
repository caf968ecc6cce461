// This folder has the two interactive panels on the page "Why Raft is safe", which is the only page
// that loads this script. Both answer three questions about the logs of a cluster: can they occur,
// who can win an election, and which entries are safe?
//
// Read the rest in this order:
// - custom-logs.tsx and editor.tsx: the panel for the reader's own logs, with presets.ts.
// - practice.tsx: the panel with random practice problems.
// - table.tsx, answers.tsx, link.ts, and copy-link-button.tsx: what both panels show.
// - solution.ts and worker.ts: computing the answers in the background.

import { render } from 'preact';
import type { ComponentChild } from 'preact';
import type { ReaderState } from '../platform/reader-state.ts';
import { isAtLink, openReaderState } from '../platform/reader-state.ts';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';
import { CustomLogsPanel } from './custom-logs.tsx';
import { PracticePanel } from './practice.tsx';

/** `linkField` is the field by which the panel's links are known. */
function startPanel(
  selector: string,
  linkField: string,
  renderPanel: (state: ReaderState, container: Element) => ComponentChild,
): void {
  const container = document.querySelector(selector);
  if (!container) return;

  const show = (state: ReaderState) => {
    render(renderPanel(state, container), container);
    if (isAtLink(linkField)) requestAnimationFrame(() => scrollToAndAnchor(container));
  };
  show(openReaderState(linkField, show));
}

startPanel('[data-logs]', 'logs', (state) => <CustomLogsPanel key={state.id} state={state} />);
startPanel('[data-practice]', 'problem', (state, container) => (
  <PracticePanel key={state.id} {...{ state, container }} />
));
