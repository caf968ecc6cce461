// How a person types our commands, so that a message can name the next one.

/** Whether an npm script of a checkout has started this process. */
export const isRunByNpmScript = (): boolean =>
  process.env.npm_package_name === 'raft-notebook' && process.env.npm_command !== 'exec';

/** `npm run hint --` after an npm script of a checkout, and otherwise `npx raft-notebook hint`. */
export const formatCommand = (command: string): string =>
  isRunByNpmScript() && !['run', 'init', 'test'].includes(command)
    ? `npm run ${command} --`
    : `npx raft-notebook ${command}`;

/** The command that serves a page of the notebook: a chapter's number, `capstone`, or a file of docs/ such as `figure-2`. */
export const formatPageCommand = (page: string | number): string =>
  `${formatCommand('notebook')} ${quoteForShell(String(page))}`;

/** A path as a shell reads it. */
export function quoteForShell(path: string): string {
  if (/^[\w./-]+$/.test(path)) return path;
  return process.platform === 'win32' ? `"${path}"` : `'${path.replaceAll("'", "'\\''")}'`;
}
