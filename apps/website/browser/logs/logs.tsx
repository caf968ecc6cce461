// Starts what a reader can use on the page "Why Raft is safe". No other page loads this script.

import { render } from 'preact';
import { OwnLogs } from './own-logs.tsx';
import { Practice } from './practice.tsx';

const [logs, practice] = ['logs', 'practice'].map((name) =>
  document.querySelector<HTMLElement>(`[data-${name}]`),
);
if (logs) render(<OwnLogs place={logs} />, logs);
if (practice) render(<Practice place={practice} />, practice);
