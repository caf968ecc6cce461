// Sums up a run by its messages and their times. Prints, and the events and fields that later versions add, don't count.

import { createHash } from 'node:crypto';
import { readGzipped } from '../command.ts';

/** Those of the test lab and of our clients. */
const fields = [
  ...['type', 'Term', 'LastLogIndex', 'LastLogTerm', 'VoteGranted', 'PrevLogIndex', 'PrevLogTerm'],
  ...['LeaderCommit', 'Success', 'ConflictIndex', 'LastIncludedIndex', 'LastIncludedTerm'],
  ...['key', 'value', 'from', 'to', 'code'],
];

export function digestOf(recording: string): string {
  const lines = readGzipped(recording).trimEnd().split('\n');
  const hash = createHash('sha256');
  /** Other events take up lines, so a message goes by its place among the messages. */
  const places = new Map();
  for (const [i, line] of lines.entries()) {
    const { ms, type, from, to, body, sent } = JSON.parse(line);
    if (type === 'send') {
      places.set(i + 1, places.size);
      const says = fields.map((name) => body[name]);
      hash.update(JSON.stringify([ms, from, to, says, body.Entries?.length]));
    } else if (['copy', 'deliver', 'drop'].includes(type))
      hash.update(JSON.stringify([ms, type, places.get(sent)]));
  }
  return `${places.size} messages, ${hash.digest('hex').slice(0, 16)}`;
}
