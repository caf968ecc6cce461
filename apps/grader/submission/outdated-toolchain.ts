// Tells whether a program may have failed only because the Go or Python on this computer is older than its author's.
// We can't know which release is the newest, so only the kind of failure decides.

/** How newer syntax and annotations fail while a Python program starts. Since 3.14, an annotation may name a class that comes later. */
const missesSyntax = [
  /^SyntaxError: (?!'.' was never closed|unmatched|closing parenthesis|.*Maybe you meant)/,
  /^TypeError: (.* for \|:|.*\b(type|ABCMeta)\b.* not subscriptable)/,
  /^NameError: name '[A-Z]/,
];

const standardModule =
  '(bisect|collections|copy|dataclasses|datetime|enum|functools|heapq|itertools|math|operator|statistics|types|typing|warnings)';

/** A typo raises the same errors as a missing feature. So the error must name a standard module, or something that Python added after 3.8. */
const missesLibrary = [
  new RegExp(`^(AttributeError: module|ImportError: .* from) '${standardModule}'`),
  /^ModuleNotFoundError: .*'(annotationlib|compression|graphlib|tomllib|zoneinfo)'/,
  /^NameError: name '(aiter|anext|(Base)?ExceptionGroup|frozendict)'/,
  /^AttributeError: '(str|bytes|int)' .* attribute '(removeprefix|removesuffix|bit_count|is_integer)'/,
  /^TypeError: (?=.*keyword argument).*\b(zip|map|dataclass|field|(bisect|insort)\w*)\(\)/,
  /^TypeError: .* for \|=?: 'dict' and 'dict'/,
];

/** A newer feature of Go can look like any error in a line of code, and `go.mod` can ask for a newer release. */
const missesInGo = /\.go:\d+|go\.mod/;

export interface ProgramFailureInfo {
  readonly during: 'build' | 'start' | 'step';
  readonly says: string;
}

/** A sentence for the student and the instructor. `version` is such as `Go 1.19.8`. Undefined if it can't be the reason. */
export function describeOutdatedToolchain(
  version: string | undefined,
  { during, says }: ProgramFailureInfo,
): string | undefined {
  if (version === undefined) return undefined;
  const mayBeWhy = version.startsWith('Go ')
    ? during === 'build' && missesInGo.test(says)
    : [...missesLibrary, ...(during === 'start' ? missesSyntax : [])].some((sign) =>
        sign.test(says),
      );
  return mayBeWhy
    ? `If it works on another computer, ${version} may be too old for it.`
    : undefined;
}
