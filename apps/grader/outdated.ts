// Tells whether a program may have failed only because the Go or Python on this computer is older than its author's.

/** The newest releases that we know. A program that fails on one of them has a mistake of its own. */
const current = { Go: { major: 1, minor: 26 }, Python: { major: 3, minor: 14 } };

/** What Go prints if `go.mod` asks for a later release, whichever that is. */
const asksForNewerGo = /requires go >= |module requires Go /;

/** How newer syntax, imports, and annotations fail while a Python program starts. */
const missesFeature = /^(Syntax|Import|ModuleNotFound|Attribute|Type|Name)Error\b/;

/** Once it has started, a Python program can still miss something in the standard library. */
const missesLibrary = /^(ImportError|ModuleNotFoundError|AttributeError: module)\b/;

export interface Failed {
  readonly during: 'build' | 'start' | 'step';
  readonly says: string;
}

/** A sentence for the student and the instructor. `version` is such as `Go 1.19.8`. Undefined if it can't be the reason. */
export function doubtAbout(
  version: string | undefined,
  { during, says }: Failed,
): string | undefined {
  const [, language, major, minor] = /^(Go|Python) (\d+)\.(\d+)/.exec(version ?? '') ?? [];
  if (language !== 'Go' && language !== 'Python') return undefined;
  const newest = current[language];
  const isOld = (Number(major) - newest.major || Number(minor) - newest.minor) < 0;
  const mayBeWhy =
    language === 'Go'
      ? during === 'build' && (isOld || asksForNewerGo.test(says))
      : isOld && (during === 'start' ? missesFeature.test(says) : missesLibrary.test(says));
  return mayBeWhy
    ? `It failed with ${version}, which may be too old for it. If it works with a newer ${language}, grade it again with that.`
    : undefined;
}
