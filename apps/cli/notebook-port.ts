// Decides on which port `notebook` listens. A browser stores the reader's work separately for each
// port, so on any other port than the usual one, that work would seem to be gone. The notebook
// therefore never picks another port by itself.

import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { UsageError } from '../../lib/terminal/flags.ts';

export const host = '127.0.0.1';
export const defaultPort = 8000;

/** The database of chapter 13 needs the ports from 8001 to 8107. */
const sparePorts = Array.from({ length: 20 }, (_, offset) => 8200 + offset);

/** The website has this file, so that a second `notebook` can tell who is on its port. */
const identityFile = 'notebook-identity.txt';
const identityPrefix = 'raft-notebook ';

/** A program that accepts a connection may never answer. */
const answerTimeoutMs = 3000;

export const formatAddress = (port: number): string => `http://localhost:${port}/`;

/** Another clone or project, or this one before an upgrade, may have different pages. */
const computeIdentity = () =>
  identityPrefix + hash('sha256', packageRoot + readPackageFile('package.json'));

export function writeIdentity(siteFolder: string): void {
  writeFileSync(join(siteFolder, identityFile), computeIdentity());
}

/** Returns true if this notebook is on the port, and false if the port is free. Else it throws. */
export async function isAlreadyServed(port: number): Promise<boolean> {
  if (await isPortFree(port)) return false;

  const identity = await fetchIdentity(port);
  if (identity === computeIdentity()) return true;

  const obstacle = identity?.startsWith(identityPrefix)
    ? `The notebook of another folder or release is running at ${formatAddress(port)}`
    : `Another program is using port ${port}`;
  throw new UsageError(
    `${obstacle}, so this notebook can't start. Stop it, or choose another port with \`--port\`.\n` +
      'The browser keeps your work separately for each port, and shows it only there. ' +
      `For example, \`--port ${sparePorts[0]}\` finds the work that you did on port ${sparePorts[0]}.`,
  );
}

/** A recording holds no work, so any port will do. Its links to the lessons are best on ours. */
export async function findPortForRecording(requestedPort: number | undefined): Promise<number> {
  const ports = requestedPort === undefined ? [defaultPort, ...sparePorts] : [requestedPort];
  for (const port of ports) {
    if (await isPortFree(port)) return port;
  }
  throw new UsageError(
    `Port ${ports[0]} is already in use. Use \`--port\` to choose a different port.`,
  );
}

async function fetchIdentity(port: number): Promise<string | undefined> {
  try {
    const response = await fetch(`http://${host}:${port}/${identityFile}`, {
      redirect: 'error',
      signal: AbortSignal.timeout(answerTimeoutMs),
    });
    return await response.text();
  } catch {
    // The program on that port may not even be a web server.
    return undefined;
  }
}

async function isPortFree(port: number): Promise<boolean> {
  const errorCode = await tryToListen(host, port);
  if (errorCode === 'EACCES') {
    throw new UsageError(
      `The system doesn't let you use port ${port}. Choose another port with \`--port\`.`,
    );
  }

  // A browser may look for `localhost` at its IPv6 address first, and find another program there.
  return errorCode === undefined && (await tryToListen('::1', port)) !== 'EADDRINUSE';
}

/** Returns the code of the error, if there is one. */
function tryToListen(address: string, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer().on('error', ({ code }: NodeJS.ErrnoException) => resolve(code));
    server.listen(port, address, () => server.close(() => resolve(undefined)));
  });
}
