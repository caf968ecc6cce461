// Starts what a reader can use on the page "Why Raft is safe". No other page loads this script.

import { render } from 'preact';
import { startMajorities } from '../majorities.tsx';
import { OwnLogs } from './own-logs.tsx';
import { Practice } from './practice.tsx';

const [majorities, logs, practice] = ['majorities', 'logs', 'practice'].map((name) =>
  document.querySelector<HTMLElement>(`[data-${name}]`),
);
if (majorities) startMajorities(majorities);
if (logs) render(<OwnLogs place={logs} />, logs);
if (practice) render(<Practice place={practice} />, practice);
