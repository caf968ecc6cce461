// Wraps the commands that build and run a program, so that each runs in a sandbox. The program can
// write to two subfolders of its temporary folder: `program`, with its files, and `home`. It never
// gets the temporary folder itself, or it could swap one of the two for a link to any other folder.

import { mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { quoteForShell } from '../../../../lib/terminal/format-command.ts';
import { NotRunError } from '../../intake/items.ts';
import type { Sandbox } from '../bubblewrap.ts';
import { limitProcessesIfSafe, listSandboxWords, tryInSandbox } from '../bubblewrap.ts';
import type { SandboxKind } from './budget.ts';
import {
  assertRoomForBudget,
  budgetFilesIn,
  budgetVariable,
  defaultBudgets,
  formatBudgetLabel,
  watchBudgets,
} from './budget.ts';
import { copyStandardCache } from './go-cache.ts';
import { markerVariable } from '../../../../lib/grader/child-process/temporary-folder.ts';
import { findExecutable, findToolchain } from './toolchain-files.ts';

/** Scripts for a shell. `loop` is like `command`, but can run the program again. */
export interface Scripts {
  readonly command: string;
  readonly loop?: string;
  readonly build?: string;
}

export interface SandboxSetup {
  /** The temporary folder. */
  readonly root: string;
  /** The names or paths of the tools to mount. */
  readonly tools: readonly string[];
  /** A command that must work in the sandbox, or else the program isn't to blame for failing. */
  readonly toolCheck?: string;
}

/** Splits `cd src && '/my bin/go' build` into `cd`, `src`, `/my bin/go`, and `build`. */
export function listWords(script: string): string[] {
  const matches = script.matchAll(/'([^']*)'|"([^"]*)"|[^\s;&|()<>'"`]+/g);
  return [...matches].flatMap(([whole, single, double]) => {
    const quoted = single ?? double;
    // A quoted text may be a script, as in `sh -c 'go run .'`.
    return quoted === undefined ? [whole] : [quoted, ...listWords(quoted)];
  });
}

const isGo = (name: string) => basename(name) === 'go';

/** If memory runs out anyway, the system should kill a program, and not the grader. */
const volunteerForKill = '{ echo 1000 > /proc/self/oom_score_adj; } 2>/dev/null';

/**
 * Returns the wrapped scripts, the variables for the shell that starts the sandbox, and the file
 * that will name an exceeded budget. The program's files must be in place.
 */
export async function wrapInSandbox(scripts: Scripts, setup: SandboxSetup, sandbox: Sandbox) {
  const { root, tools, toolCheck } = setup;
  const toolchain = findToolchain(tools, sandbox.hiddenPaths);
  const error = toolCheck && tryInSandbox(toolCheck, toolchain, sandbox);
  if (error) {
    throw new NotRunError(
      `The program was not run, because \`${toolCheck}\` fails in the sandbox (${error}). Use another installation of that tool, or add \`--allow-unsandboxed\`.`,
    );
  }

  const [folder, home] = [join(root, 'program'), join(root, 'home')];
  mkdirSync(home);
  const goCache = join(home, 'go-cache');
  const go = tools.filter(isGo).map(findExecutable).find(Boolean);
  const goEnv = go === undefined ? {} : await copyStandardCache(go, goCache);

  const env = { HOME: home, TMPDIR: home, LANG: 'C.UTF-8', PYTHONUTF8: '1', ...goEnv };
  const contents = { toolchain, writableFolders: [folder, home], workingFolder: folder, env };
  const words = listSandboxWords(contents, sandbox);

  const { budgets = defaultBudgets } = sandbox;
  const { budgetFile, stopFile } = budgetFilesIn(root);
  if (sandbox.hasClassmates) assertRoomForBudget(root, budgets);
  watchBudgets(root, contents.writableFolders, budgets);

  function wrap(kind: SandboxKind, script: string, ...options: string[]): string {
    const label = ['--setenv', budgetVariable, formatBudgetLabel(kind, root)];
    // This slows down a program that multiplies faster than we measure.
    const limited = limitProcessesIfSafe(2 * budgets[kind].threads) + script;
    const allWords = [...words, ...label, ...options, '--', '/bin/sh', '-c', limited];
    return [
      // This is the exit code of a sandbox that the budget has killed.
      `[ -e ${quoteForShell(stopFile)} ] && exit 137`,
      volunteerForKill,
      `exec ${allWords.map(quoteForShell).join(' ')}`,
    ].join('\n');
  }

  const { command, loop, build } = scripts;
  // A command such as `go run .` still needs the cache.
  const keepsCache = listWords(command).some(isGo);
  const afterBuild = keepsCache ? '' : `rm -rf ${quoteForShell(goCache)}`;
  return {
    // A node already has a session without a terminal. With another one, it could outlive its
    // process group, if that is killed while the sandbox starts.
    command: wrap('node', command),
    ...(loop !== undefined && { loop: wrap('node', loop) }),
    // A build would share the grader's terminal, and could type into it.
    ...(build !== undefined && {
      build: buildOnce(wrap('build', build, '--new-session'), root, afterBuild),
    }),
    // The outer shell starts among the student's files, so it must not look for any program or
    // library there. The marker lets the cleanup find the sandbox, whatever the program does.
    env: { PATH: '/usr/bin:/bin:/run/current-system/sw/bin', [markerVariable]: root },
    budgetFile,
  };
}

/** Each milestone asks for a build, and several may do so at once. One success is enough. */
function buildOnce(build: string, root: string, afterBuild: string): string {
  const [lock, done] = ['lock', 'built'].map((name) => quoteForShell(join(root, name)));
  const budgetFile = quoteForShell(budgetFilesIn(root).budgetFile);
  return [
    `exec 9> ${lock}; flock 9`,
    `[ -e ${done} ] && exit`,
    // A build that has exceeded a budget would only do so again.
    `[ -e ${budgetFile} ] && exit 1`,
    `(${build}) 9>&- || exit`,
    afterBuild,
    `: > ${done}`,
  ].join('\n');
}
