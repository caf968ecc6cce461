// `--exec` and `--build` may write into a student's folder. This remembers what they made of it, so that it still counts as the same work.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClassDownload, StudentUpload } from '../intake/class-download.ts';
import { hashContent } from './fingerprints.ts';

type Graded = StudentUpload & { readonly contentHash: string };

/** Each line has the hash of some work after it ran, and then its hash as it was handed in. */
const listIn = (out: string) => join(out, '.after-exec');

/** Call it right after the program has run, so that a teacher's later edit is not taken for its output. */
export async function recordProgramWrites(ran: Graded, all: readonly Graded[], out: string) {
  if (ran.folder.path === undefined) return;
  // One hash covers all submissions of a student.
  const after = await hashContent(all.filter((each) => each.contentHash === ran.contentHash));
  if (after !== ran.contentHash) appendFileSync(listIn(out), `${after} ${ran.contentHash}\n`);
}

/** The same download, whose submissions have the hashes that they had before they ran. */
export function ignoreProgramWrites(download: ClassDownload, out: string): ClassDownload {
  if (!existsSync(listIn(out))) return download;
  const lines = readFileSync(listIn(out), 'utf8').matchAll(/^(\w{64}) (\w{64})$/gm);
  const before = new Map([...lines].map(([, after, original]) => [after, original]));
  const originalHash = (hash: string) => before.get(hash) ?? hash;
  const restored = (all: readonly StudentUpload[]) =>
    all.map((each) => ({ ...each, originalHash }));
  return {
    ...download,
    handedIn: restored(download.handedIn),
    selectUploads: async (originals) => restored(await download.selectUploads(originals)),
  };
}
