// How keys and values become commands of the key-value store, in which characters such as `=` have a meaning.

/** Stored data depends on this, so it must not change. */
export const escapeForStore = (text: string): string => encodeURIComponent(text);

/** The value of a deleted key. No escaped text looks like it. */
export const deletedMarker = '<deleted>';

/** The results of a write that was refused. No escaped text looks like them, either. */
export const storeFullResult = '<full>';
export const noSessionResult = '<no session>';

/** The entries after this command are executed within today's limits. Earlier ones must give the state that they always gave. */
export const useLimitsCommand = 'use-limits';

/** No client that names itself has such a name. */
export const isRegisteredClientName = (client: string): boolean =>
  /^session-[0-9a-f]{32}$/.test(client);

/** The command that opens a session for a client (thesis §6.3). */
export const buildRegisterCommand = (client: string): string => `register ${client}`;

export const parseRegisterCommand = (command: string): string | undefined =>
  /^register (session-\w+)$/.exec(command)?.[1];

/** A stored text for people to read. Only what would change the meaning of a command, or control a terminal, stays escaped. */
export const unescapeForDisplay = (stored: string): string =>
  stored.replace(/(?:%(?!25|2B|3C|3D|3F|5F|20if(?:%20| |$))[0-9A-F]{2})+/g, (part) => {
    try {
      return decodeURIComponent(part).replace(/\p{Cc}/gu, encodeURIComponent);
    } catch {
      return part;
    }
  });

/** For `JSON.parse`: shows keys and values as their clients wrote them. */
export function unescapingReviver(name: string, value: unknown): unknown {
  if (typeof value === 'string') return unescapeForDisplay(value);
  if (name !== 'machine' || typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [unescapeForDisplay(key), each]),
  );
}
