// `raft-notebook node A` runs a single node of the database. `raft-notebook cluster` starts one
// such process for each node. A user can also start them by hand, to spread a cluster over several
// computers.

import { join } from 'node:path';
import { foundedBy } from '../../../chapters/11-membership/state.ts';
import { fixedMembersMessage } from '../../database/abilities.ts';
import { readClusterFile } from '../../database/cluster-file.ts';
import { createPrintsWriter, printsPathOf } from '../../database/prints.ts';
import { startDatabaseNode } from '../../database/start.ts';
import { addStartedNode, describeDeletedNode } from '../../database/started-nodes.ts';
import { createSubcommand, UsageError } from '../../../lib/terminal/flags.ts';
import type { CustomNodeFlags } from './custom-node.ts';
import { hasCustomNode, loadChosenNode, execOption, nodeOption } from './custom-node.ts';
import { resolveInProject } from '../common/project.ts';

export interface NodeFlags extends CustomNodeFlags {
  readonly data: string;
  readonly losesUnsynced?: true;
}

export const command = createSubcommand('node', 'Runs a single node of a cluster.')
  .argument('<name>', 'the name of the node in cluster.json, such as A')
  .option(
    '--data <folder>',
    "the folder that contains cluster.json and each node's data",
    resolveInProject('data'),
  )
  .addOption(nodeOption())
  .addOption(execOption())
  .option('--loses-unsynced', 'make a crash undo the last second of writes, like a power failure')
  .action(runNode);

async function runNode(name: string, flags: NodeFlags): Promise<void> {
  const cluster = readClusterFile(join(flags.data, 'cluster.json'));
  const refusal = describeDeletedNode(flags.data, name);
  if (refusal !== undefined) throw new UsageError(refusal);

  const printsPath = printsPathOf(flags.data, name);
  const print = createPrintsWriter(printsPath, (text) => console.log(text));
  const { rules, canChangeMembers } = await loadChosenNode(flags, print);

  // A node that knows nothing of membership changes would assume that it is a voter, and disturb
  // the others with elections.
  const isFirstVoter = cluster.voters.includes(name);
  if (!isFirstVoter && !canChangeMembers) {
    throw new UsageError(
      `Node ${name} cannot start, because it is not one of the cluster's initial voters and could join only through a membership change. ${fixedMembersMessage}`,
    );
  }

  // A node that cannot write, for example because its disk is full, must not go on. To Raft, this
  // is a crash like any other.
  const exitWithError = (error: Error) => {
    console.error(`Node ${name} stopped: ${error.message}`);
    process.exit(error instanceof UsageError ? 2 : 1);
  };
  // This must run before the listener in bin/raft-notebook.js, which would print a stack trace.
  process.prependListener('uncaughtException', exitWithError);
  // If `cluster` has started this process, the two end together.
  process.on('disconnect', () => process.exit());

  // A node that joins later starts with a configuration that has only the cluster's first voters.
  // `foundedBy` returns such initial states, by the name of the node.
  const joiningOptions = isFirstVoter
    ? {}
    : { start: foundedBy(cluster.voters, [name])[name] ?? {} };
  await startDatabaseNode(rules, name, {
    cluster,
    data: flags.data,
    ...joiningOptions,
    changed: ({ role, currentTerm }) => {
      if (role === 'leader') console.log(`${name} leads term ${currentTerm}.`);
    },
    warn: (text) => console.log(text),
    ...(flags.losesUnsynced && { losesUnsynced: true }),
  }).catch(exitWithError);
  addStartedNode(flags.data, name);
  if (!hasCustomNode(flags)) return;

  // This creates the file, so that it can be followed before the node prints anything.
  print('');
  // `cluster` names the files itself.
  if (!process.connected) console.log(`What your node prints is kept in ${printsPath}.`);
}
