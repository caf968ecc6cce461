// Lets a student repeat one step of a TypeScript node in Node's debugger:
//
//   node debug.cjs raft.ts 7.json
//
// The JSON file has the step's input (see debug/write-steps.ts). The script restarts itself under
// `node inspect`, and stops in the student's code. Every debug.cjs that a grading has written
// stores the path of this file, so it can't move. The same goes for ask.cjs, which only asks
// whether to trust a Python or Go program.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { Session, url } from 'node:inspector';
import { createInterface } from 'node:readline';
import { inside } from '../../lib/student-code/guest-runtime.ts';
import type { NodeEvent } from '../../lib/node/contract.ts';
import type { DebugStepOptions } from './debug/write-steps.ts';

interface Request {
  readonly init?: object;
  readonly step?: { readonly state: object; readonly event: NodeEvent };
}

/** Sets a breakpoint on each function. A `debugger` statement would stop in our code instead. */
function setBreakpoints(functions: readonly unknown[]): void {
  const session = new Session();
  session.connect();
  session.post('Debugger.enable');
  for (const called of functions) {
    // The inspector needs an ID for the function, which it gives out for a global expression.
    Reflect.set(globalThis, 'called', called);
    session.post('Runtime.evaluate', { expression: 'called' }, (_, { result: { objectId } }) =>
      session.post('Debugger.setBreakpointOnFunctionCall', { objectId }),
    );
  }
}

async function runRequest(
  program: string,
  file: string,
  { place, chapterFolder }: DebugStepOptions,
): Promise<void> {
  const { init, step } = JSON.parse(readFileSync(file, 'utf8')) as Request;
  const { loadForDebugger } = await import('./debug/load-for-debugger.ts');
  const { node, stops } = await loadForDebugger(program, place, chapterFolder);
  const callNode = inside({ node });

  setBreakpoints(step ? stops.step : stops.init);

  // As in the sandbox, the node gets each argument as a line of JSON.
  const args = step ? [step.state, step.event] : [init];
  console.log(callNode(args.map((arg) => JSON.stringify(arg)).join('\n')));
}

async function askForTrust(program: string): Promise<boolean> {
  console.log(
    `The debugger will run ${program} outside the sandbox, with all of your permissions.`,
  );
  process.stdout.write('Do you trust this file? [y/N] ');
  const lines = createInterface({ input: process.stdin, terminal: false });
  const line = await new Promise<string>((resolve) => {
    lines.once('line', resolve).once('close', () => resolve(''));
  });
  lines.close();
  return /^y(es)?$/i.test(line.trim());
}

function refuse(message: string): void {
  console.error(message);
  process.exitCode = 2;
}

/** The debuggers of Python and Go can't ask, so their command begins with this question. */
export async function confirmTrust(): Promise<void> {
  const [, , program = ''] = process.argv;
  if (!(await askForTrust(program))) refuse(`The file ${program} was not run.`);
}

export async function debugStep(options: DebugStepOptions): Promise<void> {
  const [, debugScript = '', program = '', file = '', flag] = process.argv;
  const trustFlag = '--allow-unsandboxed';
  if (!existsSync(program)) return refuse(`The file ${program} does not exist.`);
  if (!existsSync(file)) {
    return refuse(
      `The step file ${file} does not exist. Step files are written only for steps in which a node's code runs.`,
    );
  }
  if (options.asksFirst && flag !== trustFlag && !(await askForTrust(program))) {
    return refuse(`The file ${program} was not run.`);
  }

  // The debugger is an editor's, or the `node inspect` under which this script has restarted.
  const isUnderDebugger = url() !== undefined;
  if (isUnderDebugger) {
    return runRequest(program, file, options).catch((error: unknown) =>
      refuse(
        `${program} cannot be loaded: ${error instanceof Error ? error.message : String(error)}`,
      ),
    );
  }

  spawnSync(process.execPath, ['inspect', '--port=0', debugScript, program, file, trustFlag], {
    stdio: 'inherit',
    env: { ...process.env, NODE_INSPECT_RESUME_ON_START: '1' },
  });
}
