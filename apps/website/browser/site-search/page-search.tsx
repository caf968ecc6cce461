// The search box of every page, and its results.

import { useState } from 'preact/hooks';
import type { SectionSearchResult, SearchSection } from './find-sections.ts';
import { createSectionSearch } from './find-sections.ts';
import { isFromDisk, NeedsServer } from '../platform/from-disk.tsx';
import { siteUrl } from '../platform/site-url.ts';
import { formatPassageAddress, showPassage } from './passage.ts';

const linkTo = ({ address, passage }: SectionSearchResult) =>
  siteUrl(formatPassageAddress(address, passage));

export function PageSearch() {
  const [search, setSearch] = useState<ReturnType<typeof createSectionSearch>>();
  const [query, setQuery] = useState('');
  const [hasFailed, setFailed] = useState(false);
  const load = async () => {
    if (search || isFromDisk()) return;
    const response = await fetch(siteUrl('search.json'));
    const loaded = createSectionSearch((await response.json()) as SearchSection[]);
    setSearch(() => loaded);
  };
  const results = search?.(query) ?? [];
  const leaveFor = (found: SectionSearchResult) => {
    setQuery('');
    // The browser reports no change of address if the reader chooses the same result again.
    if (new URL(linkTo(found), location.href).href === location.href) setTimeout(showPassage);
  };
  const onKeyDown = ({ key }: KeyboardEvent) => {
    const [first] = results;
    if (key === 'Escape') setQuery('');
    if (key !== 'Enter' || !first) return;
    leaveFor(first);
    location.assign(linkTo(first));
  };
  const without = isFromDisk() ? (
    <NeedsServer what="The search" />
  ) : search ? (
    'Nothing found'
  ) : hasFailed ? (
    'The search could not be loaded.'
  ) : (
    'Loading…'
  );
  return (
    <search>
      <input
        type="search"
        placeholder="Search"
        aria-label="Search the notebook"
        value={query}
        onFocus={() => void load().catch(() => setFailed(true))}
        onInput={({ currentTarget }) => setQuery(currentTarget.value)}
        onKeyDown={onKeyDown}
      />
      {query !== '' && (
        <ul aria-live="polite">
          {results.map((found) => (
            <li key={found.address}>
              <a href={linkTo(found)} onClick={() => leaveFor(found)}>
                {found.title ? `${found.page} · ${found.title}` : found.page}
                <small>{found.excerpt}</small>
              </a>
            </li>
          ))}
          {results.length === 0 && <li>{without}</li>}
        </ul>
      )}
    </search>
  );
}
