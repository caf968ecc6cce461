// The website, built once for all tests in the way that the workflow `pages` builds it.

import { execSync } from 'node:child_process';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { builtOnce } from '../../tiers.ts';
import { copyCheckout } from '../../tools/checkout.ts';

/** GitHub sets these variables for a workflow. */
const onGitHub = { GITHUB_SERVER_URL: 'https://example.com', GITHUB_REPOSITORY: 'raft' };

/** The address of the repository that the build derives from those variables. */
export const repository = 'https://example.com/raft';

/** Resolves to the folder of the built site. All tests share it, so none may change it. */
export const builtSite = () =>
  builtOnce('website', async (folder) => {
    const cwd = `${folder}-checkout`;
    copyCheckout(cwd);
    execSync('npm run site', { cwd, env: { ...process.env, ...onGitHub }, stdio: 'pipe' });
    renameSync(join(cwd, 'site'), folder);
  });
