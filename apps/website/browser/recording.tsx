// Shows the moment of a stress run: the one that `raft-notebook notebook` serves, or that of a file, which is read here and sent nowhere.
// It also shows the log of a real cluster that a reader has dropped on a run.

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
const root = script instanceof HTMLScriptElement ? script.src : location.href;

async function momentOf(file: File): Promise<RecordingExcerpt> {
  const source = await openFileAsSource(file);
  const header = await readRecordingHeader(source);
  if (!header) throw new Error(`${file.name} is no recording of a stress run.`);
  const judge = await judgeRecording(source, header);
  return readRecordingExcerpt(
    source,
    judge,
    (topic) => new URL(buildLessonSitePath(topic), root).href,
  );
}

async function served(): Promise<RecordingExcerpt> {
  const response = await fetch('moment.json').catch(() => undefined);
  if (response?.ok) return (await response.json()) as RecordingExcerpt;
  throw new Error('No recording is being served. Drop one on this page.');
}

async function show(
  box: Element,
  moment: Promise<RecordingExcerpt>,
  close?: () => void,
): Promise<void> {
  render(<p role="status">Reading the recording…</p>, box);
  try {
    render(<ExcerptStepper moment={await moment} close={close} />, box);
  } catch (error) {
    const says = error instanceof Error ? error.message : String(error);
    if (close) alert(says);
    else render(<p role="alert">{says}</p>, box);
    close?.();
  }
}

async function showInPlaceOf(run: HTMLElement, file: File): Promise<boolean> {
  const isRecording = await readRecordingHeader(await openFileAsSource(file));
  const log = isRecording ? undefined : await readClusterLog(file);
  if (!isRecording && !log) return false;
  const box = document.createElement('div');
  const close = () => {
    render(null, box);
    box.replaceWith(run);
  };
  run.replaceWith(box);
  if (log) render(<ClusterLogView log={log} close={close} />, box);
  else {
    openDropped(box, box, close);
    await show(box, momentOf(file), close);
  }
  box.scrollIntoView();
  return true;
}

function openDropped(area: HTMLElement, box: Element, close?: () => void): void {
  area.addEventListener('dragover', (event) => event.preventDefault());
  area.addEventListener('drop', (event) => {
    event.preventDefault();
    const file = event.dataTransfer?.files[0];
    if (file) void show(box, momentOf(file), close);
  });
}

script?.addEventListener(openRecordingEvent, (event) => {
  const { file, run, answer } = (event as CustomEvent<OpenRecordingRequest>).detail;
  answer(showInPlaceOf(run, file));
});

const page = document.querySelector('#recording');
if (page) {
  openDropped(document.documentElement, page);
  void show(page, served());
}
