// Starts what a reader can use on the page "Why Raft is safe". No other page loads this script.

import { render } from 'preact';
import { CustomLogsPanel } from './custom-logs.tsx';
import { PracticePanel } from './practice.tsx';

const [logs, practice] = ['logs', 'practice'].map((name) =>
  document.querySelector<HTMLElement>(`[data-${name}]`),
);
if (logs) render(<CustomLogsPanel place={logs} />, logs);
if (practice) render(<PracticePanel place={practice} />, practice);
