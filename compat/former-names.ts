// What earlier releases called the checks, the attacks, and a course's own tests.

const formerNames = new Map([
  ['A client hears only of applied commands', 'A client hears only of committed commands'],
  ['A command is executed once', 'The state machine follows the log'],
  ['A node follows the leader of its term', 'A node follows the leader'],
  ['Every group of voters elects', 'A leader has a majority'],
  ['Nothing is sent before it is written', 'Nothing is promised before it is written'],
  ['a commit beyond what the message covers', 'a leaderCommit beyond the end of the log'],
  ['followers that wait for heartbeats', 'a heartbeat timer that runs out'],
]);

/** Scripts and stored traces may use the former name of a property or an attack. */
export const currentNameOf = (name: string): string => formerNames.get(name) ?? name;

/** The words in the former id of a test. If its title had any letters of ASCII, all others were dropped. */
export function formerIdWords(title: string): string[] | null {
  const lower = title.toLowerCase();
  return lower.match(/[a-z0-9]+/g) ?? lower.match(/[\p{L}\p{N}]+/gu);
}
