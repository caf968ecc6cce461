// A server doesn't exit, so it is timed until it answers. It first prints a line that says that it
// is ready. No request is sent before that line, so another program on its port can't answer.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { ProcessCost } from './process.ts';
import { readTreeMegabytes, userEnv } from './process.ts';

/** Returns the request to send if this line of output says that the server is ready. */
export type FindRequest = (line: string) => Request | undefined;

/** "The notebook is at http://localhost:8000/ until you press Ctrl-C." */
export const findNotebookRequest: FindRequest = (line) => {
  const [url] = /http:\S+/.exec(line) ?? [];
  return url === undefined ? undefined : new Request(url);
};

/** "Try: curl -X PUT http://localhost:8001/x -d 1" */
export const findClusterRequest: FindRequest = (line) => {
  const [, url] = /PUT (\S+)/.exec(line) ?? [];
  return url === undefined ? undefined : new Request(url, { method: 'PUT', body: '1' });
};

/** A server that never gets ready is stopped after this long. */
const lifetimeMs = 600_000;

/** Starts Node.js with `args`, calls `use` once it is ready, and stops it. */
export async function withServer<T>(
  args: readonly string[],
  cwd: string,
  findRequest: FindRequest,
  use: (request: Request, pid: number | undefined) => Promise<T>,
): Promise<T> {
  const server = spawn(process.execPath, args, { cwd, env: userEnv, timeout: lifetimeMs });
  const closed = once(server, 'close');
  const stderr = text(server.stderr);

  try {
    for await (const line of createInterface(server.stdout)) {
      const request = findRequest(line);
      if (request) return await use(request, server.pid);
    }
    throw new Error(
      `The command \`node ${args.join(' ')}\` ended before it was ready: ${await stderr}`,
    );
  } finally {
    server.stdout.resume();
    server.kill();
    await closed;
  }
}

/** The memory is what the server and its descendants hold when it has answered. */
export function measureServer(
  args: readonly string[],
  cwd: string,
  findRequest: FindRequest,
): Promise<Pick<ProcessCost, 'seconds' | 'megabytes'>> {
  const startMs = performance.now();
  return withServer(args, cwd, findRequest, async (request, pid) => {
    const response = await fetch(request);
    const body = await response.text();
    if (!response.ok) {
      throw new Error(`${request.url} answered with HTTP status ${response.status}: ${body}`);
    }
    return { seconds: (performance.now() - startMs) / 1000, megabytes: readTreeMegabytes(pid) };
  });
}
