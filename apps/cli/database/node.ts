// `raft-notebook node A`: runs a single node of a cluster, so that a cluster can span several computers.

import { join } from 'node:path';
import { foundedBy } from '../../../chapters/11-membership/state.ts';
import { fixedMembers } from '../../database/abilities.ts';
import { readCluster } from '../../database/cluster-file.ts';
import { startNode } from '../../database/start.ts';
import { subcommand, UsageError } from '../../../lib/terminal/flags.ts';
import type { OwnFlags } from './own-node.ts';
import { chosenNode, execOption, nodeOption } from './own-node.ts';
import { inProject } from '../common/project.ts';

export interface NodeFlags extends OwnFlags {
  readonly data: string;
  readonly losesUnsynced?: true;
}

export const command = subcommand('node', 'Runs a single node of a cluster.')
  .argument('<name>', 'its name in the file of the cluster, such as A')
  .option(
    '--data <folder>',
    'the folder with cluster.json, and with what the nodes write',
    inProject('data'),
  )
  .addOption(nodeOption())
  .addOption(execOption())
  .option('--loses-unsynced', 'make a crash undo the last second of writes, like a power failure')
  .action(async (name: string, flags: NodeFlags) => {
    const cluster = readCluster(join(flags.data, 'cluster.json'));
    const { rules, canChangeMembers } = await chosenNode(flags);
    // It would take itself for a voter, and disturb the others with elections.
    if (!canChangeMembers && !cluster.voters.includes(name))
      throw new UsageError(`${name} is not a voter. ${fixedMembers}`);
    // A node that cannot write, for example because its disk is full, must not go on. This is a crash like any other.
    const stop = (error: Error) => {
      console.error(`${name} stops: ${error.message}`);
      process.exit(error instanceof UsageError ? 2 : 1);
    };
    // It comes before the command's own listener, which would print a stack trace.
    process.prependListener('uncaughtException', stop);
    // If it was started by `cluster`, it ends with it.
    process.on('disconnect', () => process.exit());
    await startNode(rules, name, {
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
