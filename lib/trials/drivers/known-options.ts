// Users run their tests with tsx, which doesn't check types. A misspelled option would silently do
// nothing, and the test would pass without the fault that it was meant to inject.

/** Reports a name in `options` that `known` lacks. `call` names the function that got them. */
export function describeUnknownOption(
  call: string,
  options: object,
  known: object,
): string | undefined {
  const unknown = Object.keys(options).find((name) => !Object.hasOwn(known, name));
  if (unknown === undefined) return undefined;

  const names = Object.keys(known).join(', ');
  return `${call}() has no option '${unknown}'. Its options are ${names}.`;
}

export function requireKnownOptions(call: string, options: object, known: object): void {
  const problem = describeUnknownOption(call, options, known);
  if (problem !== undefined) throw new TypeError(problem);
}
