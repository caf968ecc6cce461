// Lets a node in TypeScript answer one request in Node's debugger: node debug.cjs raft.ts 7.json

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { Session, url } from 'node:inspector';
import type { NodeEvent } from '../../node/contract.ts';
import { inside } from './inside.ts';
import { onOwnLines } from './own-lines.ts';
import { compileTrusted } from './trusted.ts';

interface Request {
  readonly init?: object;
  readonly step?: { readonly state: object; readonly event: NodeEvent };
}

/** A `debugger` statement would stop in our code instead. */
function stopIn(called: unknown): void {
  const session = new Session();
  session.connect();
  session.post('Debugger.enable');
  Reflect.set(globalThis, 'called', called);
  session.post('Runtime.evaluate', { expression: 'called' }, (_, { result: { objectId } }) =>
    session.post('Debugger.setBreakpointOnFunctionCall', { objectId }),
  );
}

async function answer(program: string, file: string): Promise<void> {
  const { init, step } = JSON.parse(readFileSync(file, 'utf8')) as Request;
  const ask = inside((await compileTrusted(program, onOwnLines))({}));
  stopIn(Reflect.get(ask.node, step ? 'step' : 'init'));
  const parts = step ? [step.state, step.event] : [init];
  console.log(ask(parts.map((part) => JSON.stringify(part)).join('\n')));
}

const [, starter = '', program = '', file = ''] = process.argv;
if (!existsSync(file)) {
  console.error(`There is no file ${file}. Only a step in which a node runs has one.`);
  process.exitCode = 2;
} else if (url() === undefined) {
  // No debugger is attached yet, as that of an editor would be.
  spawnSync(process.execPath, ['inspect', '--port=0', starter, program, file], {
    stdio: 'inherit',
    env: { ...process.env, NODE_INSPECT_RESUME_ON_START: '1' },
  });
} else void answer(program, file);
