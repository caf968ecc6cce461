// Gets the website that `notebook` serves. An installed package comes with it. In a checkout, the
// lessons may have been edited, so the website is built whenever the checkout has changed.

import { once } from 'node:events';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { BuildCache } from './common/build-cache.ts';

/** Only a checkout has this file. */
const buildThreadFile = 'apps/website/html/build-thread.ts';

/** Puts the website of the checkout or installed package at `root` into an empty folder. */
export async function writeSite(root: string, folder: string): Promise<void> {
  if (existsSync(join(root, buildThreadFile))) return reuseOrBuildSite(root, folder);

  // The package's website lacks the pictures in traces/.
  copyFiles(join(root, 'dist/site'), folder, '');
  copyFiles(join(root, 'traces'), join(folder, 'traces'), '.svg');
}

async function reuseOrBuildSite(checkout: string, folder: string): Promise<void> {
  const cache = new BuildCache(checkout, 'website');
  const cached = cache.read();
  if (cached) return unpackFiles(cached, folder);

  console.log('Building the notebook. This takes a few seconds.');
  await buildInThread(checkout, folder);
  cache.keep(packFiles(folder));
}

/**
 * A thread loads every module anew, so the build can't use one that this process has loaded before
 * an edit. It also gives its memory back when it is done.
 */
async function buildInThread(checkout: string, folder: string): Promise<void> {
  const thread = new Worker(join(checkout, buildThreadFile), { workerData: folder });
  // After Ctrl-C, the thread must stop writing before the folder is deleted.
  process.prependOnceListener('exit', () => void thread.terminate());

  const [exitCode] = (await once(thread, 'exit')) as [number];
  if (exitCode !== 0) throw new Error(`The build of the website ended with code ${exitCode}.`);
}

/** The bytes of each file, by its path in a folder. */
type Files = Map<string, Buffer>;

function packFiles(folder: string): Buffer {
  const files: Files = new Map();
  for (const file of listFiles(folder)) files.set(file, readFileSync(join(folder, file)));
  return serialize(files);
}

function unpackFiles(packed: Buffer, folder: string): void {
  for (const [file, bytes] of deserialize(packed) as Files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), bytes);
  }
}

/** Unlike `cpSync`, this makes folders that can be deleted again, even if `from` is read-only. */
function copyFiles(from: string, to: string, nameEnding: string): void {
  for (const file of listFiles(from).filter((each) => each.endsWith(nameEnding))) {
    mkdirSync(dirname(join(to, file)), { recursive: true });
    copyFileSync(join(from, file), join(to, file));
  }
}

function listFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)));
}
