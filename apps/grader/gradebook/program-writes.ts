// Outside the sandbox, the commands of `--exec` and `--build` may write into a student's folder.
// That changes the hash of the folder, so the next grading would take it for new work. To prevent
// this, a file among the results maps each changed hash back to the hash of the work as handed in.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClassDownload, StudentUpload } from '../intake/class-download.ts';
import { hashContent } from './fingerprints.ts';

/** Each line of this file is `<SHA-256 after the program ran> <SHA-256 as handed in>`. */
const hashListFile = (resultsPath: string) => join(resultsPath, '.after-exec');

/**
 * Call this right after the program has run, so that a teacher's later edit is not taken for the
 * program's output.
 */
export async function recordProgramWrites(
  upload: StudentUpload,
  contentHash: string,
  resultsPath: string,
) {
  const isFolderOnDisk = upload.folder.path !== undefined;
  if (!isFolderOnDisk) return;

  const hashAfterRun = await hashContent([upload]);
  if (hashAfterRun !== contentHash) {
    appendFileSync(hashListFile(resultsPath), `${hashAfterRun} ${contentHash}\n`);
  }
}

/** Gives each submission an `originalHash`, with which `hashContent` maps a changed hash back. */
export function ignoreProgramWrites(download: ClassDownload, resultsPath: string): ClassDownload {
  const listFile = hashListFile(resultsPath);
  if (!existsSync(listFile)) return download;

  const lines = readFileSync(listFile, 'utf8').matchAll(/^(\w{64}) (\w{64})$/gm);
  const originalByChanged = new Map([...lines].map(([, changed, original]) => [changed, original]));
  const originalHash = (hash: string) => originalByChanged.get(hash) ?? hash;
  const withOriginalHash = (uploads: readonly StudentUpload[]) =>
    uploads.map((upload) => ({ ...upload, originalHash }));

  return {
    ...download,
    handedIn: withOriginalHash(download.handedIn),
    selectUploads: async (originals) => withOriginalHash(await download.selectUploads(originals)),
  };
}
