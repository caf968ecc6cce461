// Loads the node that `cluster`, `node`, and `replay` run: our rules, a file in TypeScript, or a program in any language.

import { existsSync } from 'node:fs';
import { Option } from 'commander';
import { supportsMembershipChanges, probeForSessions } from '../../database/abilities.ts';
import { adaptToDatabase } from '../../database/adapter.ts';
import { limitedDatabase } from '../../database/limits.ts';
import { ProgramFailed, ProgramNode } from '../../database/program.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { nodeIn } from '../../../lib/node/exports.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';

/** How people give us a node of their own. */
export interface CustomNodeFlags {
  readonly node?: string;
  readonly exec?: string;
}

export const nodeOption = (): Option =>
  new Option('--node <file>', 'your own node in TypeScript, instead of our rules');

export const execOption = (): Option =>
  new Option('--exec <command>', 'your own node in any language, which this starts').conflicts(
    'node',
  );

interface Chosen {
  readonly rules: RaftNode;
  readonly canChangeMembers: boolean;
  /** Ends the program, if there is one. It also ends with this process. */
  readonly stop: () => void;
}

/** The node that the flags ask for, in an adapter if it needs one. Throws UsageError if there is none, or it fails at once. */
export async function loadChosenNode({ node: file, exec }: CustomNodeFlags): Promise<Chosen> {
  if (file !== undefined && !existsSync(file)) throw new UsageError(`There is no file ${file}.`);
  const program = exec === undefined ? undefined : new ProgramNode(exec);
  const stop = () => program?.stop();
  try {
    const own = file === undefined ? program : await nodeInFile(file);
    if (!own) return { rules: limitedDatabase, canChangeMembers: true, stop };
    const rules: RaftNode = probeForSessions(own) ? own : adaptToDatabase(own);
    return {
      rules,
      canChangeMembers: supportsMembershipChanges(rules.init('A', ['B', 'C'])),
      stop,
    };
  } catch (error) {
    stop();
    if (error instanceof ProgramFailed) throw error;
    const why = error instanceof Error ? error.message : String(error);
    throw new UsageError(`${file ?? exec}: ${why}`);
  }
}

async function nodeInFile(file: string): Promise<RaftNode> {
  const { loadTrusted } = await import('../../../lib/grader/sandbox/trusted.ts');
  return nodeIn(await loadTrusted(file), 'database');
}
