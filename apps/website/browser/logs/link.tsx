// Links to a grid, such as `#logs=1.2.4_1.2_-&nodes=3` or `#logs=3_3.4&names=S1.S2&first=10&nodes=2`, and to a practice problem, `#problem=7`.

import { useLayoutEffect, useState } from 'preact/hooks';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { hasOwnNames, listShownLogs } from '../../../../lib/log-puzzles/grid.ts';
import { nodeLetter } from '../../../../lib/log-puzzles/logs.ts';
import { UnclearLogsError } from '../../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';
import { buildPageLink } from '../lecture/embed.ts';

export const damagedLogsLinkWarning = 'This link is incomplete or damaged. Ask for the whole link.';

/** The number of nodes comes last. Without it, a link that was cut off would pass for other logs. */
export const formatLogsAddress = (grid: Grid): string =>
  [
    `logs=${listShownLogs(grid)
      .map((log) => log.join('.') || '-')
      .join('_')}`,
    ...(hasOwnNames(grid) ? [`names=${grid.names.join('.')}`] : []),
    ...(grid.skipped > 0 ? [`first=${grid.skipped + 1}`] : []),
    `nodes=${grid.logs.length}`,
  ].join('&');

/** Undefined if the link is damaged. */
export function parseLogsAddress(fields: URLSearchParams): Grid | undefined {
  const logs = (fields.get('logs') ?? '').replaceAll('.', ' ').split('_');
  const names = fields.get('names')?.split('.') ?? logs.map((_, node) => nodeLetter(node));
  if (names.length !== logs.length || logs.includes('')) return undefined;
  const rows = logs.map((log, node) => `${names[node]}: ${log}`);
  try {
    const grid = parseLogs([`index ${fields.get('first') ?? 1}`, ...rows].join('\n'));
    return String(grid.logs.length) === fields.get('nodes') ? grid : undefined;
  } catch (error) {
    if (error instanceof UnclearLogsError) return undefined;
    throw error;
  }
}

/** Whenever the page's address has this field, opens it and scrolls to `place`. */
export function useAddressField(
  field: string,
  place: Element,
  open: (fields: URLSearchParams) => void,
): void {
  useLayoutEffect(() => {
    const follow = () => {
      const fields = new URLSearchParams(location.hash.slice(1));
      if (!fields.has(field)) return;
      open(fields);
      requestAnimationFrame(() => scrollToAndAnchor(place));
    };
    follow();
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
}

/** `address` is the part after `#`. */
export function CopyLinkButton({ address }: { readonly address: string }) {
  const [last, setLast] = useState<{ address: string; says: string }>();
  const copy = async () => {
    try {
      history.replaceState(null, '', buildPageLink(address));
      await navigator.clipboard.writeText(buildPageLink(address));
      setLast({ address, says: '✓ Link copied' });
    } catch {
      setLast({
        address,
        says: `The browser won’t let us copy. Please copy this: ${buildPageLink(address)}`,
      });
    }
  };
  return (
    <>
      <button type="button" onClick={() => void copy()}>
        Copy a link
      </button>
      <span aria-live="polite">{last?.address === address && last.says}</span>
    </>
  );
}
