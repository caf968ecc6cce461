// `npm run site`: builds the pages as a plain website in site/, which also opens without a server.

import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildSite } from '../apps/website/html/site.ts';
import { packageRoot } from '../lib/root.ts';
import { createCommand, runAsMain } from '../lib/terminal/flags.ts';

export const site = createCommand(
  'npm run site --',
  'Builds the pages as a website in the folder site/.',
).action(async () => {
  const finished = join(packageRoot, 'site');
  const unfinished = join(packageRoot, 'site.part');
  // GitHub sets both where it builds the website.
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name } = process.env;
  await buildSite(unfinished, { repository: server && name && `${server}/${name}` });
  rmSync(finished, { recursive: true, force: true });
  renameSync(unfinished, finished);
});

if (require.main === module) void runAsMain(site);
