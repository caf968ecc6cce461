// Tells whether a program may have failed only because the Go or Python on this computer is older than its author's.
// We can't know which release is the newest, so only the kind of failure decides.

/** How newer syntax, imports, and annotations fail while a Python program starts. */
const missesFeature = /^(Syntax|Import|ModuleNotFound|Attribute|Type|Name)Error\b/;

/** Once it has started, a Python program can still miss a module, a built-in, a method, or a parameter. */
const missesLibrary =
  /^((Import|ModuleNotFound|Name)Error\b|AttributeError: (?!'NoneType')|TypeError: .*keyword argument)/;

/** A newer feature of Go can look like any error in a line of code, and `go.mod` can ask for a newer release. */
const missesInGo = /\.go:\d+|go\.mod/;

export interface Failed {
  readonly during: 'build' | 'start' | 'step';
  readonly says: string;
}

/** A sentence for the student and the instructor. `version` is such as `Go 1.19.8`. Undefined if it can't be the reason. */
export function doubtAbout(
  version: string | undefined,
  { during, says }: Failed,
): string | undefined {
  if (version === undefined) return undefined;
  const mayBeWhy = version.startsWith('Go ')
    ? during === 'build' && missesInGo.test(says)
    : (during === 'start' ? missesFeature : missesLibrary).test(says);
  return mayBeWhy
    ? `If it works on another computer, ${version} may be too old for it.`
    : undefined;
}
