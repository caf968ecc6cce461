// The searches are generators, so that a caller can show their progress and stop them early. This
// helper is for callers that want only the result.

export function runSearchToEnd<Result>(search: Generator<unknown, Result, boolean | void>): Result {
  let step = search.next();
  while (!step.done) step = search.next();
  return step.value;
}
