// cluster.json, which lists a cluster's nodes, must survive a power failure. So it is written under
// another name, synced, and renamed. Then its folder is synced, to make the new name durable.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { readClusterFile, writeClusterFile } from '../../../apps/database/cluster-file.ts';
import { createEmptyFolder } from './folders.ts';
import { mockFs } from '../../mock-fs.ts';

test('cluster.json is synced before it gets its name, and its folder afterward', (t) => {
  const path = join(createEmptyFolder(t), 'cluster.json');
  const cluster = createClusterConfig(3, 8000);
  // For each sync: what was synced, and whether that was before or after cluster.json appeared.
  const synced: string[] = [];
  mockFs(t, 'fsyncSync', (file: number) => {
    const kind = fs.fstatSync(file).isFile() ? 'file' : 'folder';
    synced.push(`${kind} ${fs.existsSync(path) ? 'after' : 'before'}`);
  });

  writeClusterFile(path, cluster);

  t.deepEqual(synced, ['file before', 'folder after']);
  t.deepEqual(readClusterFile(path), cluster);
  t.end();
});

test('a cluster.json with a field of the wrong type is refused, and the field is named', (t) => {
  const path = join(createEmptyFolder(t), 'cluster.json');
  const cluster = createClusterConfig(3, 8000);
  const { clients, peers } = cluster.nodes.A;
  const withNodeA = (addresses) => ({ nodes: { ...cluster.nodes, A: addresses } });
  const cases = [
    { change: { voters: 'A' }, error: /"voters" must be an array/ },
    { change: { secret: 42 }, error: /"secret" must be a string/ },
    { change: { nodes: ['A'] }, error: /"nodes" must be an object/ },
    {
      change: { nodes: { ...cluster.nodes, A: 'localhost' } },
      error: /node A must have "clients"/,
    },
    { change: withNodeA({ peers }), error: /node A must have "clients"/ },
    { change: withNodeA({ clients }), error: /node A must have "clients" and "peers"/ },
    { change: withNodeA({ clients: { ...clients, host: 1 }, peers }), error: /with a "host"/ },
    // Without a host, a node would listen on every network interface.
    { change: withNodeA({ clients: { port: 8001 }, peers }), error: /with a "host"/ },
    { change: withNodeA({ clients, peers: { ...peers, host: '' } }), error: /with a "host"/ },
    { change: withNodeA({ clients, peers: { host: 'localhost' } }), error: /and a "port"/ },
    { change: withNodeA({ clients, peers: { ...peers, port: 99_999 } }), error: /1 to 65535/ },
  ];

  for (const { change, error } of cases) {
    fs.writeFileSync(path, JSON.stringify({ ...cluster, ...change }));

    t.throws(() => readClusterFile(path), error);
  }
  t.end();
});

test('a port in quotes is accepted, because Node.js can listen on it', (t) => {
  const path = join(createEmptyFolder(t), 'cluster.json');
  const cluster = createClusterConfig(1, 8000);
  cluster.nodes.A.clients = { host: 'localhost', port: '8001' };
  fs.writeFileSync(path, JSON.stringify(cluster));

  t.deepEqual(readClusterFile(path), cluster);
  t.end();
});
