// `raft-notebook notebook`: serves the notebook on this machine.

import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { context } from 'esbuild';
import { root } from '../lib/root.ts';
import { subcommand, UsageError, wholeNumber } from '../lib/terminal/flags.ts';

const host = '127.0.0.1';

/** A browser keeps its saved work by port, so the first one comes first. The database of chapter 13 needs 8001 to 8107. */
const usualPorts = [8000, ...Array.from({ length: 20 }, (_, place) => 8200 + place)];

const isFree = (port: number) =>
  new Promise<boolean>((resolve) => {
    const server = createServer().on('error', () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });

async function firstFree(ports: readonly number[]): Promise<number> {
  for (const port of ports) if (await isFree(port)) return port;
  throw new UsageError(`Port ${ports[0]} is taken. Choose another with --port.`);
}

/** Serves a built website on this machine. With port 0, the system chooses one. */
export async function serve(folder: string, wanted = 0) {
  const server = await context({});
  const { port } = await server.serve({ host, port: wanted, servedir: folder });
  return { address: `http://localhost:${port}/`, stop: () => server.dispose() };
}

/** A package comes with its website. In a checkout, the lessons may have changed. */
async function siteFolder(): Promise<string> {
  if (!existsSync(join(root, 'book'))) return join(root, 'dist/site');
  const folder = mkdtempSync(join(tmpdir(), 'raft-notebook-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  console.log('Building the notebook takes a few seconds.');
  await (await import('../book/site/site.ts')).buildSite(folder);
  return folder;
}

export const command = subcommand(
  'notebook',
  'Serves the notebook for a browser: the lessons, with runs that you can play, change, and break.',
)
  .option(
    '--port <number>',
    'where it listens (default: 8000, or else the first free one from 8200)',
    wholeNumber(65_535),
  )
  .action(async ({ port }: { readonly port?: number }) => {
    const free = await firstFree(port === undefined ? usualPorts : [port]);
    process.once('SIGINT', () => process.exit());
    process.once('SIGTERM', () => process.exit());
    const { address } = await serve(await siteFolder(), free);
    console.log(`The notebook is at ${address} until you press Ctrl-C.`);
  });
