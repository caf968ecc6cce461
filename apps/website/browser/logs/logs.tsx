// This folder has the two interactive panels on the page "Why Raft is safe", which is the only page
// that loads this script. Both answer three questions about the logs of a cluster: can they occur,
// who can win an election, and which entries are safe?
//
// Read the rest in this order:
// - custom-logs.tsx and editor.tsx: the panel for the reader's own logs, with presets.ts.
// - practice.tsx: the panel with random practice problems.
// - table.tsx, answers.tsx, and link.tsx: what both panels show.
// - solution.ts and worker.ts: computing the answers in the background.

import { render } from 'preact';
import { CustomLogsPanel } from './custom-logs.tsx';
import { PracticePanel } from './practice.tsx';

const logsContainer = document.querySelector<HTMLElement>('[data-logs]');
const practiceContainer = document.querySelector<HTMLElement>('[data-practice]');

if (logsContainer) render(<CustomLogsPanel container={logsContainer} />, logsContainer);
if (practiceContainer) render(<PracticePanel container={practiceContainer} />, practiceContainer);
