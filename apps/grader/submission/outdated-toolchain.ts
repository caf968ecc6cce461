// Tells whether a student's program may have failed only because the Go or Python on this computer
// is older than the student's. We can't know which release is the newest, so we go by the error
// message alone, and not by the version number.

/** The errors that newer syntax and annotations cause while an older Python starts a program. */
const newerSyntaxErrors = [
  // Unbalanced brackets and "Maybe you meant '=='" are mistakes in any version.
  /^SyntaxError: (?!'.' was never closed|unmatched|closing parenthesis|.*Maybe you meant)/,
  // Annotations such as `int | None` and `list[int]` cause these.
  /^TypeError: (.* for \|:|.*\b(type|ABCMeta)\b.* not subscriptable)/,
  // Since 3.14, an annotation may name a class that is defined later.
  /^NameError: name '[A-Z]/,
];

const standardModule =
  '(bisect|collections|copy|dataclasses|datetime|enum|functools|heapq|itertools|math|operator|statistics|types|typing|warnings)';

/**
 * A typo raises the same errors as a missing feature. So the error must name a standard module,
 * or something that Python added after 3.8, such as `removeprefix`, `zip(strict=True)`, or `|`
 * between dictionaries.
 */
const newerLibraryErrors = [
  new RegExp(`^(AttributeError: module|ImportError: .* from) '${standardModule}'`),
  /^ModuleNotFoundError: .*'(annotationlib|compression|graphlib|tomllib|zoneinfo)'/,
  /^NameError: name '(aiter|anext|(Base)?ExceptionGroup|frozendict)'/,
  /^AttributeError: '(str|bytes|int)' .* attribute '(removeprefix|removesuffix|bit_count|is_integer)'/,
  /^TypeError: (?=.*keyword argument).*\b(zip|map|dataclass|field|(bisect|insort)\w*)\(\)/,
  /^TypeError: .* for \|=?: 'dict' and 'dict'/,
];

/**
 * A newer feature of Go can cause any error in a line of code (`raft.go:87`), and `go.mod` can
 * ask for a newer release.
 */
const newerGoError = /\.go:\d+|go\.mod/;

export interface ProgramFailureInfo {
  readonly during: 'build' | 'start' | 'step';
  /** The error message of the compiler or the program. */
  readonly says: string;
}

/**
 * Returns a sentence for the student and the instructor if the toolchain may be to blame. Its
 * `version` is like `Go 1.19.8` or `Python 3.10.12`.
 */
export function describeOutdatedToolchain(
  version: string | undefined,
  failure: ProgramFailureInfo,
): string | undefined {
  if (version === undefined || !mayNeedNewerVersion(version, failure)) return undefined;
  return `The program was graded with ${version}. If the program works on another computer, ${version} might be too old for it.`;
}

function mayNeedNewerVersion(version: string, { during, says }: ProgramFailureInfo): boolean {
  if (version.startsWith('Go ')) return during === 'build' && newerGoError.test(says);

  if (newerLibraryErrors.some((pattern) => pattern.test(says))) return true;
  return during === 'start' && newerSyntaxErrors.some((pattern) => pattern.test(says));
}
