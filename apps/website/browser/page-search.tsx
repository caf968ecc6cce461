// The search box of every page, and its results.

import { useState } from 'preact/hooks';
import type { Section } from './find-sections.ts';
import { searchIn } from './find-sections.ts';
import { isFromDisk, NeedsServer } from './workshop/from-disk.tsx';
import { inSite } from './in-site.ts';

export function PageSearch() {
  const [search, setSearch] = useState<ReturnType<typeof searchIn>>();
  const [query, setQuery] = useState('');
  const [hasFailed, setFailed] = useState(false);
  const load = async () => {
    if (search || isFromDisk()) return;
    const response = await fetch(inSite('search.json'));
    const loaded = searchIn((await response.json()) as Section[]);
    setSearch(() => loaded);
  };
  const results = search?.(query) ?? [];
  const onKeyDown = ({ key }: KeyboardEvent) => {
    const [first] = results;
    if (key === 'Enter' && first) location.assign(inSite(first.address));
    if (key === 'Escape' || (key === 'Enter' && first)) setQuery('');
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
          {results.map(({ address, page, title, excerpt }) => (
            <li key={address}>
              <a href={inSite(address)} onClick={() => setQuery('')}>
                {title ? `${page} · ${title}` : page}
                <small>{excerpt}</small>
              </a>
            </li>
          ))}
          {results.length === 0 && <li>{without}</li>}
        </ul>
      )}
    </search>
  );
}
