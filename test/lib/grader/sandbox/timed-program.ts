// A node as a program without real processes, on a clock that only the program moves.

import { inside } from '../../../../lib/grader/sandbox/guest-runtime.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

/** Each request takes `secondsFor` it, and gets no answer if that is Infinity. What the node throws is the standard error of a crash. */
export function timedProgram(t, node, secondsFor, limits = {}) {
  let nowMs = 0;
  performance.now = () => nowMs;
  t.teardown(() => delete performance.now);
  const ask = inside({ default: node });
  function connect() {
    let [answer, errors] = [undefined, ''];
    return {
      write(bytes) {
        const { init, step } = JSON.parse(String(bytes));
        const seconds = secondsFor({ init, step });
        if (seconds === Infinity) return bytes.length;
        nowMs += 1000 * seconds;
        const parts = init ? [init] : [step.state, step.event];
        const line = ask(parts.map((part) => JSON.stringify(part)).join('\n'));
        errors = JSON.parse(line).threw ?? '';
        answer = errors ? '' : `${line}\n`;
        return bytes.length;
      },
      read(bytes) {
        const count = answer === undefined ? undefined : bytes.write(answer);
        answer = undefined;
        nowMs += 0.001;
        return count;
      },
      wait: (ms) => (nowMs += ms),
      errors: () => errors,
      dropErrorsOver() {},
      stop() {},
    };
  }
  return new ProcessNode(
    { command: '', folder: createFolderWith({ 'main.rs': '' }) },
    limits,
    connect,
  );
}
