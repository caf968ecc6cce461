// Formats the commands that our messages tell a user to type next. A user of a checkout types
// `npm run hint --`, and a user of the installed package types `npx raft-notebook hint`, so we
// follow the way in which the current process was started.

/**
 * Whether an npm script of a checkout has started this process. `npx` sets the package's name, too,
 * but its `npm_command` is `exec`.
 */
export const isRunByNpmScript = (): boolean =>
  process.env.npm_package_name === 'raft-notebook' && process.env.npm_command !== 'exec';

const commandsAlwaysRunByNpx = ['run', 'init', 'test'];

export function formatCommand(command: string): string {
  const usesScript = isRunByNpmScript() && !commandsAlwaysRunByNpx.includes(command);
  return usesScript ? `npm run ${command} --` : `npx raft-notebook ${command}`;
}

/**
 * Formats the command that serves a page of the notebook. `page` is a chapter's number, `capstone`,
 * or the name of a file in docs/, such as `figure-2`.
 */
export const formatPageCommand = (page: string | number): string =>
  `${formatCommand('notebook')} ${quoteForShell(String(page))}`;

/** Quotes a path for the shell, unless it has only harmless characters. */
export function quoteForShell(path: string): string {
  if (/^[\w./-]+$/.test(path)) return path;
  if (process.platform === 'win32') return `"${path}"`;

  // Nothing can be escaped inside single quotes, so `it's` has to become `'it'\''s'`.
  const escaped = path.replaceAll("'", "'\\''");
  return `'${escaped}'`;
}
