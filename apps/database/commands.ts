// The key-value store takes commands as text, such as `x=1` or `x=2 if x=1`. Keys and values are
// percent-encoded, so that their characters can't be taken for that syntax. This file has the
// escaping, and the special values and commands that the database adds to the store.

/** Stored data depends on this, so it must not change. */
export const escapeForStore = (text: string): string => encodeURIComponent(text);

/** The value of a deleted key. No escaped text looks like it. */
export const deletedMarker = '<deleted>';

/** The results of a write that was refused. No escaped text looks like them, either. */
export const storeFullResult = '<full>';
export const noSessionResult = '<no session>';

/**
 * The entries after this command are executed within the size limits of store.ts. Entries before
 * it, which older releases wrote, must still lead to the same state as in those releases.
 */
export const useLimitsCommand = 'use-limits';

/** True for a name that the cluster gave out. A name that a client chooses has no hyphen. */
export const isRegisteredClientName = (client: string): boolean =>
  /^session-[0-9a-f]{32}$/.test(client);

/** The command that opens a session for a client (thesis §6.3). */
export const buildRegisterCommand = (client: string): string => `register ${client}`;

/** Returns the client's name, or undefined for any other command. */
export const parseRegisterCommand = (command: string): string | undefined =>
  /^register (session-\w+)$/.exec(command)?.[1];

/**
 * Decodes stored text for people: `caf%C3%A9%3D1` becomes `café%3D1`. Whatever would change the
 * meaning of a command stays escaped: `%`, `+`, `<`, `=`, `?`, and `_` (25, 2B, 3C, 3D, 3F, and
 * 5F), and the space before the word `if`. So do control characters, which a terminal would obey.
 */
export const unescapeForDisplay = (stored: string): string =>
  stored.replace(/(?:%(?!25|2B|3C|3D|3F|5F|20if(?:%20| |$))[0-9A-F]{2})+/g, (part) => {
    try {
      return decodeURIComponent(part).replace(/\p{Cc}/gu, encodeURIComponent);
    } catch {
      return part;
    }
  });

/**
 * A reviver for `JSON.parse` that shows keys and values as their clients wrote them. A field named
 * `machine` is the key-value store, so its keys are unescaped, too.
 */
export function unescapingReviver(name: string, value: unknown): unknown {
  if (typeof value === 'string') return unescapeForDisplay(value);
  if (name !== 'machine' || typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [unescapeForDisplay(key), each]),
  );
}
