// Runs a search to its end, which yields its progress now and then.

export function runSearchToEnd<Result>(
  running: Generator<unknown, Result, boolean | void>,
): Result {
  let step = running.next();
  while (!step.done) step = running.next();
  return step.value;
}
