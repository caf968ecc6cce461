// Our starter as a program that Node.js runs (see starter.ts). It answers the requests of
// docs/protocol.md as a follower that never does anything.

import { createInterface } from 'node:readline';

interface Request {
  readonly init?: { readonly id: string; readonly peers: readonly string[] };
  readonly step?: { readonly state: unknown };
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const { init, step } = JSON.parse(line) as Request;
  const state = init ? { id: init.id, peers: init.peers, role: 'follower' } : step?.state;
  console.log(JSON.stringify({ state, effects: [] }));
});
