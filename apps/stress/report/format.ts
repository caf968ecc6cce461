// Puts times, counts, and the messages of a proof into words.

import { isApplyReport } from '../judge/applies.ts';
import type { EvidenceItem } from '../judge/checks.ts';
import type { RecordedMessage } from '../judge/message.ts';
import { formatMessageFields } from '../judge/message.ts';
import type { LabLine } from '../judge/recording.ts';

export const formatMsAsSeconds = (ms: number): string => `${(ms / 1000).toFixed(3)} s`;

export const formatGroupedCount = (count: number, one: string, many = `${one}s`) =>
  `${count.toLocaleString('en-US')} ${count === 1 ? one : many}`;

export const truncateToChars = (text: string, most: number): string =>
  text.length > most ? `${text.slice(0, most)}…` : text;

/** The lines of a lab that are behind a message. Undefined for a program that is no lab, and in a search. */
export function describeLabLines(code: readonly LabLine[] = []): string | undefined {
  const [first] = code;
  if (!first) return undefined;
  const at = `${first.file}:${first.line}`;
  if (first.does === 'return') return `${first.name} left by the return at ${at}`;
  if (first.does === 'end') return `${first.name} ran to its end at ${at}`;
  const calls = code.map(({ name, file, line }) => `${file}:${line} in ${name}`);
  return `${first.does === 'call' ? 'sent ' : ''}at ${calls.join(', from ')}`;
}

/** `n1 → n2 append_entries: term 3, prev 5 (term 2), entry 6` */
function saySent(sent: RecordedMessage): string {
  if (isApplyReport(sent)) return sent.description;
  const { from, to, type, parsed: says } = sent;
  const fields = formatMessageFields(says);
  return `${from} → ${to} ${type}${fields && `: ${fields}`}`;
}

export const buildEvidenceLine = ([sent, shows]: EvidenceItem) =>
  [
    formatMsAsSeconds(sent.ms),
    [saySent(sent), shows, describeLabLines(sent.code) ?? []].flat().join('\n  '),
  ] as const;
