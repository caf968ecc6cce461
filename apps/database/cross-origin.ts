// Any website that a user visits can make the browser send requests to localhost. This file tells
// such requests from those of people, scripts, and pages on this computer.

import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import type { ClusterFile } from './cluster-file.ts';

/** Returns `::1` for `http://[::1]:8001`. An invalid URL gives '', which matches no host. */
const parseHostname = (url: string): string =>
  URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '';

/** Matches `localhost`, `app.localhost`, `127.0.0.1`, and `::1`. */
const isLocal = (name: string): boolean => /^((.+\.)?localhost|127(\.\d+){3}|::1)$/.test(name);

/** Why the request must not be served; undefined if it may be. */
export function findCrossOriginProblem(
  { origin, host }: IncomingHttpHeaders,
  { nodes }: ClusterFile,
): string | undefined {
  if (origin !== undefined && !isLocal(parseHostname(origin))) {
    return 'This database does not accept requests from other websites.';
  }

  // A request without a Host header is not from a browser.
  if (host === undefined) return undefined;

  // A website can point its own name at this computer (DNS rebinding). Then the browser may send
  // no Origin header, but the Host header has that name.
  const name = parseHostname(`http://${host}`);
  const isIpAddress = isIP(name) !== 0;
  if (isLocal(name) || isIpAddress) return undefined;

  const knownHosts = [hostname(), ...Object.values(nodes).map(({ clients }) => clients.host)];
  if (knownHosts.some((each) => each.toLowerCase() === name)) return undefined;
  return 'The host name in this request is not allowed. Use localhost, an IP address, or a host listed in cluster.json.';
}

/** Keeps a browser from loading a reply as a script or a picture of another website. */
export const plainTextHeaders = {
  'Content-Type': 'text/plain; charset=utf-8',
  'X-Content-Type-Options': 'nosniff',
  'Cross-Origin-Resource-Policy': 'same-origin',
};
