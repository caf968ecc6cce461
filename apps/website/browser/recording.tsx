// `stress` tests a real program, and records its messages. This script shows an excerpt of such a
// recording, step by step. The recording is either served by `raft-notebook notebook`, or is a file
// that the reader drops on the page, which is read here and sent nowhere. The script also shows the
// log of a real cluster that a reader drops on a figure (an interactive run in a lesson).

import { render } from 'preact';
import { buildLessonSitePath } from '../../stress/report/lessons.ts';
import { judgeRecording } from '../../stress/judge/groups.ts';
import type { RecordingExcerpt } from '../../stress/report/excerpt.ts';
import { readRecordingExcerpt } from '../../stress/report/excerpt.ts';
import { readRecordingHeader } from '../../stress/judge/recording.ts';
import { openFileAsSource } from './platform/file-source.ts';
import { ClusterLogView, readClusterLog } from './recording/cluster-log.tsx';
import type { OpenRecordingRequest } from './recording/open.ts';
import { openRecordingEvent } from './recording/open.ts';
import { ExcerptStepper } from './recording/stepper.tsx';

const script = document.currentScript;
// This script lies in the website's root, so links to lessons are relative to its URL.
const root = script instanceof HTMLScriptElement ? script.src : location.href;

async function readExcerpt(file: File): Promise<RecordingExcerpt> {
  const source = await openFileAsSource(file);
  const header = await readRecordingHeader(source);
  if (!header) throw new Error(`The file ${file.name} is not a recording of a stress run.`);
  const judge = await judgeRecording(source, header);
  return readRecordingExcerpt(
    source,
    judge,
    (topic) => new URL(buildLessonSitePath(topic), root).href,
  );
}

async function fetchServedExcerpt(): Promise<RecordingExcerpt> {
  const response = await fetch('moment.json').catch(() => undefined);
  if (response?.ok) return (await response.json()) as RecordingExcerpt;
  throw new Error(
    'No recording could be loaded from the server. Drop a recording file on this page to view it.',
  );
}

/** `close` brings back the figure that the recording has replaced, if there is such a figure. */
async function showExcerpt(
  box: Element,
  excerpt: Promise<RecordingExcerpt>,
  close?: () => void,
): Promise<void> {
  render(<p role="status">Reading the recording…</p>, box);
  try {
    render(<ExcerptStepper moment={await excerpt} close={close} />, box);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    if (close) {
      alert(message);
      close();
    } else {
      render(<p role="alert">{message}</p>, box);
    }
  }
}

/** Returns false if the file is neither a recording nor the log of a cluster. */
async function showInPlaceOf(run: HTMLElement, file: File): Promise<boolean> {
  const recordingHeader = await readRecordingHeader(await openFileAsSource(file));
  const log = recordingHeader ? undefined : await readClusterLog(file);
  if (!recordingHeader && !log) return false;

  const box = document.createElement('div');
  const close = () => {
    render(null, box);
    box.replaceWith(run);
  };
  run.replaceWith(box);

  if (log) render(<ClusterLogView log={log} close={close} />, box);
  else {
    acceptDroppedRecordings(box, box, close);
    await showExcerpt(box, readExcerpt(file), close);
  }
  box.scrollIntoView();
  return true;
}

function acceptDroppedRecordings(area: HTMLElement, box: Element, close?: () => void): void {
  area.addEventListener('dragover', (event) => event.preventDefault());
  area.addEventListener('drop', (event) => {
    event.preventDefault();
    const file = event.dataTransfer?.files[0];
    if (file) void showExcerpt(box, readExcerpt(file), close);
  });
}

// A figure loads this script on demand, and passes it the file in an event (see recording/open.ts).
script?.addEventListener(openRecordingEvent, (event) => {
  const { file, run, answer } = (event as CustomEvent<OpenRecordingRequest>).detail;
  answer(showInPlaceOf(run, file));
});

const page = document.querySelector('#recording');
if (page) {
  acceptDroppedRecordings(document.documentElement, page);
  void showExcerpt(page, fetchServedExcerpt());
}
