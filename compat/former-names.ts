// Stored traces, scripts, and a course's points.json may use names from earlier releases. This file
// translates the names of properties (invariants of Raft) and of attacks (scripts that test an
// exercise), and computes the ids that a course's own tests had.

const currentNamesByFormerName = new Map([
  ['A client hears only of applied commands', 'A client hears only of committed commands'],
  ['A command is executed once', 'The state machine follows the log'],
  ['A node follows the leader of its term', 'A node follows the leader'],
  ['Every group of voters elects', 'A leader has a majority'],
  ['Nothing is sent before it is written', 'Nothing is promised before it is written'],
  ['a commit beyond what the message covers', 'a leaderCommit beyond the end of the log'],
  ['followers that wait for heartbeats', 'a heartbeat timer that runs out'],
]);

/** A name that was never changed is returned as is. */
export const currentNameOf = (name: string): string => currentNamesByFormerName.get(name) ?? name;

/**
 * Returns the words from which earlier releases built the id of a test, or null if the title has
 * none. If the title had any ASCII letters or digits, all other letters were dropped: `Wähle 1`
 * gave `w`, `hle`, and `1`.
 */
export function formerIdWords(title: string): string[] | null {
  const lowercase = title.toLowerCase();
  const asciiWords = lowercase.match(/[a-z0-9]+/g);
  if (asciiWords) return asciiWords;

  // A title without any ASCII word, such as a Chinese one, kept its letters and digits.
  return lowercase.match(/[\p{L}\p{N}]+/gu);
}
