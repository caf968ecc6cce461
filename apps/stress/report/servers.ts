// Our nodes are called n1, n2, and so on, but a student's Go lab knows them by their numbers. This
// file translates the names, so that students can match a report with their own prints.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { RecordingHeader } from '../judge/recording.ts';

type Cluster = Pick<RecordingHeader, 'nodes' | 'firstServer'>;

/** `server 0`; undefined for a client, and if the recording doesn't tell. */
export const formatLabServerName = (
  { nodes, firstServer }: Cluster,
  node: NodeId,
): string | undefined =>
  firstServer !== undefined && nodes.includes(node)
    ? `server ${firstServer + nodes.indexOf(node)}`
    : undefined;

/** `n1 is server 0, n2 is server 1`, as a line of a summary, or no line. */
export function buildServerNameLines(cluster: Cluster): (readonly [string, string])[] {
  const translations: string[] = [];
  for (const node of cluster.nodes) {
    const server = formatLabServerName(cluster, node);
    if (server) translations.push(`${node} is ${server}`);
  }
  return translations.length > 0 ? [['your lab', translations.join(', ')]] : [];
}
