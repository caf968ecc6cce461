// The grader runs a node in another language as a process, and limits its time. This helper fakes
// that process and the clock, so that tests of the limits neither start a program nor wait.

import { inside } from '../../../../lib/student-code/guest-runtime.ts';
import { ProcessNode } from '../../../../lib/grader/child-process/process-node.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

/**
 * Returns a `ProcessNode` whose program behaves like `node`. Until the test `t` ends,
 * `performance.now` moves only when that program is used.
 *
 * `secondsFor({ init, step })` says how long a request takes. If that is Infinity, the program
 * never answers. If `node` throws, the program crashes, with the message on its standard error.
 */
export function timedProgram(t, node, secondsFor, limits = {}) {
  let nowMs = 0;
  performance.now = () => nowMs;
  t.teardown(() => delete performance.now);

  // Takes the arguments of `init` or `step`, one line of JSON for each, and answers in JSON.
  const askNode = inside({ default: node });

  function connectFakePipes() {
    // The program's unread output: undefined if there is none yet, and '' if it has crashed.
    let output;
    let stderr = '';

    return {
      write(bytes) {
        const { init, step } = JSON.parse(String(bytes));
        const seconds = secondsFor({ init, step });
        if (seconds === Infinity) return bytes.length;
        nowMs += 1000 * seconds;

        const args = init ? [init] : [step.state, step.event];
        const answer = askNode(args.map((arg) => JSON.stringify(arg)).join('\n'));
        stderr = JSON.parse(answer).threw ?? '';
        output = stderr ? '' : `${answer}\n`;
        return bytes.length;
      },
      read(buffer) {
        const byteCount = output === undefined ? undefined : buffer.write(output);
        output = undefined;
        // Reading takes a little time, so that a loop that polls for an answer comes to an end.
        nowMs += 0.001;
        return byteCount;
      },
      wait: (ms) => (nowMs += ms),
      errors: () => stderr,
      dropErrorsOver() {},
      stop() {},
    };
  }

  const program = { command: '', folder: createFolderWith({ 'main.rs': '' }) };
  return new ProcessNode(program, limits, connectFakePipes);
}
