// Lets a node in TypeScript answer one request in Node's debugger: node debug.cjs raft.ts 7.json
// Every debug.cjs that a grading has written stores the path of this file, so it can't move.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { Session, url } from 'node:inspector';
import { createInterface } from 'node:readline';
import { inside } from '../../lib/grader/sandbox/guest-runtime.ts';
import type { NodeEvent } from '../../lib/node/contract.ts';
import type { DebugStepOptions } from './debug/write-steps.ts';

interface Request {
  readonly init?: object;
  readonly step?: { readonly state: object; readonly event: NodeEvent };
}

/** A `debugger` statement would stop in our code instead. */
function stopIn(functions: readonly unknown[]): void {
  const session = new Session();
  session.connect();
  session.post('Debugger.enable');
  for (const called of functions) {
    Reflect.set(globalThis, 'called', called);
    session.post('Runtime.evaluate', { expression: 'called' }, (_, { result: { objectId } }) =>
      session.post('Debugger.setBreakpointOnFunctionCall', { objectId }),
    );
  }
}

async function answer(program: string, file: string, { place }: DebugStepOptions): Promise<void> {
  const { init, step } = JSON.parse(readFileSync(file, 'utf8')) as Request;
  const { loadForDebugger: debuggedAt } = await import('./debug/load-for-debugger.ts');
  const { node, stops } = await debuggedAt(program, place);
  const ask = inside({ node });
  const name = step ? 'step' : 'init';
  stopIn(stops[name].length > 0 ? stops[name] : [Reflect.get(node, name)]);
  const parts = step ? [step.state, step.event] : [init];
  console.log(ask(parts.map((part) => JSON.stringify(part)).join('\n')));
}

async function isTrusted(program: string): Promise<boolean> {
  console.log(`The debugger runs ${program} without the sandbox, with all your rights.`);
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

export async function debugStep(graded: DebugStepOptions): Promise<void> {
  const [, starter = '', program = '', file = '', flag] = process.argv;
  const allowed = '--allow-unsandboxed';
  if (!existsSync(program)) return refuse(`There is no file ${program}.`);
  if (!existsSync(file)) {
    return refuse(`There is no file ${file}. Only a step in which a node runs has one.`);
  }
  if (graded.asksFirst && flag !== allowed && !(await isTrusted(program))) {
    return refuse(`${program} was not run.`);
  }
  // A debugger is attached already: the one below, or that of an editor.
  if (url() !== undefined) {
    return answer(program, file, graded).catch((error: unknown) =>
      refuse(
        `${program} cannot be loaded: ${error instanceof Error ? error.message : String(error)}`,
      ),
    );
  }
  spawnSync(process.execPath, ['inspect', '--port=0', starter, program, file, allowed], {
    stdio: 'inherit',
    env: { ...process.env, NODE_INSPECT_RESUME_ON_START: '1' },
  });
}
