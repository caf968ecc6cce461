// Loads the Raft implementation that `cluster`, `node`, and `replay` run. By default, that is the
// reference rules. A user can supply a custom node instead, as a TypeScript file (`--node`) or as a
// program in any language (`--exec`).

import { existsSync } from 'node:fs';
import { Option } from 'commander';
import { supportsMembershipChanges, probeForSessions } from '../../database/abilities.ts';
import { adaptToDatabase } from '../../database/adapter.ts';
import { limitedDatabase } from '../../database/limits.ts';
import type { Print } from '../../database/prints.ts';
import { capturePrints, redirectPrints } from '../../database/prints.ts';
import { ProgramFailed, ProgramNode } from '../../database/program.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { nodeIn } from '../../../lib/node/exports.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';

export interface CustomNodeFlags {
  readonly node?: string;
  readonly exec?: string;
}

export const hasCustomNode = ({ node, exec }: CustomNodeFlags): boolean =>
  node !== undefined || exec !== undefined;

export const nodeOption = (): Option =>
  new Option('--node <file>', 'use your own TypeScript node instead of our rules');

export const execOption = (): Option =>
  new Option(
    '--exec <command>',
    'use your own node, written in any language; <command> starts the node',
  ).conflicts('node');

interface ChosenNode {
  readonly rules: RaftNode;
  readonly canChangeMembers: boolean;
  /** Ends the `--exec` program, if there is one. The program also ends with this process. */
  readonly stop: () => void;
}

/**
 * Throws UsageError if a custom node is missing or fails at once, or ProgramFailed if the failure
 * is that of an `--exec` program. `print` gets what a custom node prints once it is loaded.
 */
export async function loadChosenNode(
  { node: file, exec }: CustomNodeFlags,
  print?: Print,
): Promise<ChosenNode> {
  if (file !== undefined && !existsSync(file)) {
    throw new UsageError(`The file ${file} does not exist.`);
  }

  if (file !== undefined && /\.(py|go)$/i.test(file)) {
    throw new UsageError(
      `\`--node\` takes only TypeScript or JavaScript. To run ${file}, use \`--exec\` to give the command that starts it.`,
    );
  }

  // The probes below play a made-up cluster, whose prints would mislead.
  let isProbing = true;
  const printAfterProbes: Print = (text) => {
    if (!isProbing) print?.(text);
  };

  const program = exec === undefined ? undefined : new ProgramNode(exec, printAfterProbes);
  const stop = () => program?.stop();
  try {
    const customNode =
      file === undefined ? program : await loadNodeFile(file, print && printAfterProbes);
    // With neither flag, the reference rules run, within the size limits of a real database.
    if (!customNode) return { rules: limitedDatabase, canChangeMembers: true, stop };

    // A node without a key-value store and client sessions (chapter 9) needs an adapter, which
    // keeps the store for it.
    const rules: RaftNode = probeForSessions(customNode) ? customNode : adaptToDatabase(customNode);
    // The fields of any initial state show whether the node can change the members.
    const sampleState = rules.init('A', ['B', 'C']);
    isProbing = false;
    return { rules, canChangeMembers: supportsMembershipChanges(sampleState), stop };
  } catch (error) {
    stop();
    if (error instanceof ProgramFailed) throw error;

    const reason = error instanceof Error ? error.message : String(error);
    throw new UsageError(`${file ?? exec}: ${reason}`);
  }
}

/** Without `print`, the node prints to the terminal. */
async function loadNodeFile(file: string, print: Print | undefined): Promise<RaftNode> {
  const trusted = await import('../../../lib/grader/in-process/trusted.ts');
  if (!print) return nodeIn(await trusted.loadTrusted(file), 'database');

  const runFile = await trusted.compileTrusted(file);
  const exports = capturePrints(() => runFile({}), print);
  return redirectPrints(nodeIn(exports, 'database'), print);
}
