// The last step of `npm pack`. npm can pack only the checkout itself, but the package needs
// compiled code and another package.json (see build.ts), which would disturb the commands that are
// running in the checkout. So this script unpacks npm's tarball into a temporary folder, builds the
// package there, and packs that in its place.

import { globSync, mkdtempDisposableSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { extractSync } from 'tar';
import { packFolder } from '../apps/cli/init/pack-folder.ts';
import { readPackageFile } from '../lib/files/root.ts';
import { buildPackage } from './build.ts';

async function finishTarball(tarball: string): Promise<void> {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'raft-notebook-package-'));
  process.once('exit', folder.remove).once('SIGINT', () => process.exit(130));

  try {
    extractSync({ file: tarball, cwd: folder.path, strip: 1 });
  } finally {
    // If the build fails, nobody must take the unfinished tarball for the package.
    rmSync(tarball);
  }

  await buildPackage(folder.path);
  removeUnpublished(folder.path);
  packFolder(folder.path, tarball);
}

/** Removes what the build has written, but `files` leaves out, as in `!dist/apps/website`. */
function removeUnpublished(folder: string): void {
  const { files } = JSON.parse(readPackageFile('package.json')) as { files: string[] };
  const patterns = files.filter((entry) => entry.startsWith('!')).map((entry) => entry.slice(1));
  for (const path of globSync(patterns, { cwd: folder })) {
    rmSync(join(folder, path), { recursive: true });
  }
}

const { env } = process;
if (env.npm_config_dry_run !== 'true') {
  const name = `${env.npm_package_name}-${env.npm_package_version}.tgz`;
  await finishTarball(resolve(env.INIT_CWD ?? '', env.npm_config_pack_destination ?? '', name));
}
