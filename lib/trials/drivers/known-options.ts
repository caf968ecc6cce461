// Users run their tests with tsx, which doesn't check types. A misspelled option would silently do
// nothing, and the test would pass without the fault that it was meant to inject.

/** Throws if `options` has a name that `known` lacks. `call` names the function that got them. */
export function requireKnownOptions(call: string, options: object, known: object): void {
  const unknown = Object.keys(options).find((name) => !Object.hasOwn(known, name));
  if (unknown === undefined) return;

  const names = Object.keys(known).join(', ');
  throw new TypeError(`${call}() has no option '${unknown}'. Its options are ${names}.`);
}
