// Tells the requests of other websites from those of people, scripts, and pages on this computer.

import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import type { ClusterFile } from './cluster-file.ts';

const nameIn = (url: string): string =>
  URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '';

const isLocal = (name: string): boolean => /^((.+\.)?localhost|127(\.\d+){3}|::1)$/.test(name);

/** Why the request must not be served; undefined if it may be. */
export function findCrossOriginProblem(
  { origin, host }: IncomingHttpHeaders,
  { nodes }: ClusterFile,
): string | undefined {
  if (origin !== undefined && !isLocal(nameIn(origin))) {
    return 'Other websites may not use this database.';
  }
  // A website can point its own name at this computer. Then the browser sends no origin, but it does send that name.
  const name = host === undefined ? 'localhost' : nameIn(`http://${host}`);
  if (isLocal(name) || isIP(name) !== 0) return undefined;
  const ours = [hostname(), ...Object.values(nodes).map(({ clients }) => clients.host)];
  if (ours.some((each) => each.toLowerCase() === name)) return undefined;
  return 'Expected localhost, an IP address, or a host from the file of the cluster.';
}

/** Keeps a browser from loading a reply as a script or a picture of another website. */
export const plainTextHeaders = {
  'Content-Type': 'text/plain; charset=utf-8',
  'X-Content-Type-Options': 'nosniff',
  'Cross-Origin-Resource-Policy': 'same-origin',
};
