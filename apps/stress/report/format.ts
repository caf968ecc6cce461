// Formats times, counts, and recorded messages for the reports of a stress run.

import { isApplyReport } from '../judge/applies.ts';
import type { EvidenceItem } from '../judge/checks.ts';
import type { RecordedMessage } from '../judge/message.ts';
import { formatMessageFields } from '../judge/message.ts';
import type { LabLine } from '../judge/recording.ts';

export const formatMsAsSeconds = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;

/** Groups the digits, and picks the noun: `1 run`, `1,200 runs`. */
export const formatGroupedCount = (count: number, singular: string, plural = `${singular}s`) =>
  `${count.toLocaleString('en-US')} ${count === 1 ? singular : plural}`;

export const truncateToChars = (text: string, maxChars: number): string =>
  text.length > maxChars ? `${text.slice(0, maxChars)}…` : text;

/**
 * Says which lines of a student's Go code produced a message, such as `sent at raft.go:80 in send,
 * from raft.go:52 in ticker`. Returns undefined if the run did not record such lines: for any other
 * program, and during a search through many seeds.
 */
export function describeLabLines(code: readonly LabLine[] = []): string | undefined {
  const [first] = code;
  if (!first) return undefined;

  const location = `${first.file}:${first.line}`;
  if (first.does === 'return') return `${first.name} left by the return at ${location}`;
  if (first.does === 'end') return `${first.name} ran to its end at ${location}`;

  // The first line is a call that sent a request, or an assignment. Its callers follow it.
  const calls = code.map(({ name, file, line }) => `${file}:${line} in ${name}`);
  return `${first.does === 'call' ? 'sent ' : ''}at ${calls.join(', from ')}`;
}

/** `n1 → n2 append_entries: term 3, prev 5 (term 2), entry 6` */
function formatMessage(sent: RecordedMessage): string {
  if (isApplyReport(sent)) return sent.description;
  const { from, to, type, parsed } = sent;
  const fields = formatMessageFields(parsed);
  const label = `${from} → ${to} ${type}`;
  return fields === '' ? label : `${label}: ${fields}`;
}

/** Builds a summary's line for a cited message. Its label is the time at which it was sent. */
export function buildEvidenceLine([sent, caption]: EvidenceItem): readonly [
  label: string,
  text: string,
] {
  const lines = [formatMessage(sent), caption];
  const sourceLines = describeLabLines(sent.code);
  if (sourceLines !== undefined) lines.push(sourceLines);
  return [formatMsAsSeconds(sent.ms), lines.join('\n  ')];
}
