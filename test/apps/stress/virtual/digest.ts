// Sums up the recording of a run, so that tests can tell whether two runs had the same messages at
// the same times. It ignores prints, and any events and fields that later versions may add.

import { createHash } from 'node:crypto';
import { readGzipped } from '../command.ts';

/** The fields in the messages of our test lab (a Raft in Go) and of our clients. */
const bodyFields = [
  ...['type', 'Term', 'LastLogIndex', 'LastLogTerm', 'VoteGranted', 'PrevLogIndex', 'PrevLogTerm'],
  ...['LeaderCommit', 'Success', 'ConflictIndex', 'LastIncludedIndex', 'LastIncludedTerm'],
  ...['key', 'value', 'from', 'to', 'code'],
];

/** Takes the path of a recording, and returns a text such as `334 messages, eaa2faa4da9be373`. */
export function digestOf(recording: string): string {
  const lines = readGzipped(recording).trimEnd().split('\n');
  const hash = createHash('sha256');

  // An event names its message by `sent`, the line on which it was sent. Ignored events shift
  // those lines, so we hash the message's number among the messages instead.
  const messageNumberByLine = new Map();
  for (const [index, line] of lines.entries()) {
    const { ms, type, from, to, body, sent } = JSON.parse(line);
    if (type === 'send') {
      messageNumberByLine.set(index + 1, messageNumberByLine.size);
      const values = bodyFields.map((name) => body[name]);
      hash.update(JSON.stringify([ms, from, to, values, body.Entries?.length]));
    } else if (['copy', 'deliver', 'drop'].includes(type)) {
      hash.update(JSON.stringify([ms, type, messageNumberByLine.get(sent)]));
    }
  }
  return `${messageNumberByLine.size} messages, ${hash.digest('hex').slice(0, 16)}`;
}
