// `raft-notebook node A`: runs a single node of a cluster, so that a cluster can span several computers.

import { join } from 'node:path';
import { foundedBy } from '../../../chapters/11-membership/state.ts';
import { fixedMembersMessage } from '../../database/abilities.ts';
import { readClusterFile } from '../../database/cluster-file.ts';
import { startDatabaseNode } from '../../database/start.ts';
import { createSubcommand, UsageError } from '../../../lib/terminal/flags.ts';
import type { CustomNodeFlags } from './custom-node.ts';
import { loadChosenNode, execOption, nodeOption } from './custom-node.ts';
import { resolveInProject } from '../common/project.ts';

export interface NodeFlags extends CustomNodeFlags {
  readonly data: string;
  readonly losesUnsynced?: true;
}

export const command = createSubcommand('node', 'Runs a single node of a cluster.')
  .argument('<name>', 'its name in the file of the cluster, such as A')
  .option(
    '--data <folder>',
    'the folder with cluster.json, and with what the nodes write',
    resolveInProject('data'),
  )
  .addOption(nodeOption())
  .addOption(execOption())
  .option('--loses-unsynced', 'make a crash undo the last second of writes, like a power failure')
  .action(async (name: string, flags: NodeFlags) => {
    const cluster = readClusterFile(join(flags.data, 'cluster.json'));
    const { rules, canChangeMembers } = await loadChosenNode(flags);
    // It would take itself for a voter, and disturb the others with elections.
    if (!canChangeMembers && !cluster.voters.includes(name)) {
      throw new UsageError(`${name} is not a voter. ${fixedMembersMessage}`);
    }
    // A node that cannot write, for example because its disk is full, must not go on. This is a crash like any other.
    const stop = (error: Error) => {
      console.error(`${name} stops: ${error.message}`);
      process.exit(error instanceof UsageError ? 2 : 1);
    };
    // It comes before the command's own listener, which would print a stack trace.
    process.prependListener('uncaughtException', stop);
    // If it was started by `cluster`, it ends with it.
    process.on('disconnect', () => process.exit());
    await startDatabaseNode(rules, name, {
      cluster,
      data: flags.data,
      ...(!cluster.voters.includes(name) && {
        start: foundedBy(cluster.voters, [name])[name] ?? {},
      }),
      changed: ({ role, currentTerm }) => {
        if (role === 'leader') console.log(`${name} leads term ${currentTerm}.`);
      },
      warn: (text) => console.log(text),
      ...(flags.losesUnsynced && { losesUnsynced: true }),
    }).catch(stop);
  });
