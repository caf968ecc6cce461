// The search box of every page, and its results. The search runs in the browser, on the list of
// sections in `search.json`, which is fetched when the box first gets the focus. So is the code
// that searches it.
//
// Read this folder in this order:
// 1. search-words.ts reduces a text to the terms that the search compares.
// 2. find-sections.ts ranks the sections of the website for a query.
// 3. passage.ts links to the best paragraph of a section, and scrolls there.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { createSectionSearch, SectionSearchResult, SearchSection } from './find-sections.ts';
import { isFromDisk, NeedsServer } from '../platform/from-disk.tsx';
import { siteUrl } from '../platform/site-url.ts';
import { formatPassageAddress, showPassage } from './passage.ts';

const linkTo = ({ address, passage }: SectionSearchResult) =>
  siteUrl(formatPassageAddress(address, passage));

/**
 * frame.js must also run from a disk, so it is no module, and esbuild can't split it. That's why
 * find-sections.ts is bundled separately, and imported by its URL.
 */
async function downloadSearch() {
  const codeUrl = new URL(siteUrl('find-sections.js'), location.href).href;
  const [code, response] = await Promise.all([
    import(codeUrl) as Promise<{ createSectionSearch: typeof createSectionSearch }>,
    fetch(siteUrl('search.json')),
  ]);
  return code.createSectionSearch((await response.json()) as SearchSection[]);
}

export function PageSearch() {
  const [search, setSearch] = useState<ReturnType<typeof createSectionSearch>>();
  const [query, setQuery] = useState('');
  const [hasFailed, setFailed] = useState(false);
  const [isOpen, setOpen] = useState(false);
  // True from Enter until there is a first result to open, because the search may still be loading.
  const [wantsFirst, setWantsFirst] = useState(false);
  const box = useRef<HTMLElement>(null);

  const loadSearch = async () => {
    // A page that was opened from a file, without a server, may not fetch anything.
    if (search || isFromDisk()) return;
    const loaded = await downloadSearch();
    // The state is itself a function, which the setter would call if we passed it directly.
    setSearch(() => loaded);
  };
  const results = search?.(query) ?? [];

  const onChoose = (result: SectionSearchResult) => {
    setQuery('');
    // The browser reports no change of address if the reader chooses the same result again,
    // so we have to scroll to its passage ourselves.
    const isCurrentAddress = new URL(linkTo(result), location.href).href === location.href;
    if (isCurrentAddress) setTimeout(showPassage);
  };

  const changeQuery = (newQuery: string) => {
    setQuery(newQuery);
    setOpen(true);
    setWantsFirst(false);
  };

  useLayoutEffect(() => {
    if (!wantsFirst || !search) return;
    setWantsFirst(false);

    const [first] = results;
    if (!first) return;
    onChoose(first);
    location.assign(linkTo(first));
  }, [wantsFirst, search]);

  // A click or a focus elsewhere closes the results, and one in the box opens them again.
  useLayoutEffect(() => {
    const follow = ({ target }: Event) => {
      const isInside = target instanceof Node && box.current?.contains(target) === true;
      setOpen(isInside);
      if (!isInside) setWantsFirst(false);
    };
    const types = ['pointerdown', 'focusin'];
    for (const type of types) document.addEventListener(type, follow);
    return () => {
      for (const type of types) document.removeEventListener(type, follow);
    };
  }, []);

  const onKeyDown = (event: KeyboardEvent) => {
    const { key, target } = event;
    // The arrow keys move through these: first the field, and then the results.
    const stops = [...(box.current?.querySelectorAll<HTMLElement>('input, a') ?? [])];
    const position = stops.findIndex((stop) => stop === target);

    if (key === 'Enter' && position === 0) setWantsFirst(true);
    if (key === 'Escape') {
      stops[0]?.focus();
      changeQuery('');
    }
    if (key === 'ArrowDown' || key === 'ArrowUp') {
      event.preventDefault();
      stops[position + (key === 'ArrowDown' ? 1 : -1)]?.focus();
    }
  };

  const explainNoResults = () => {
    if (isFromDisk()) return <NeedsServer what="The search" />;
    if (search) return 'Nothing found';
    return hasFailed ? 'The search could not be loaded. Reload the page.' : 'Loading…';
  };

  return (
    <search ref={box} onKeyDown={onKeyDown}>
      <input
        type="search"
        placeholder="Search"
        aria-label="Search the notebook"
        value={query}
        onFocus={() => void loadSearch().catch(() => setFailed(true))}
        onInput={({ currentTarget }) => changeQuery(currentTarget.value)}
      />
      {isOpen && query !== '' && (
        <ul aria-live="polite">
          {results.map((result) => (
            <li key={result.address}>
              <a href={linkTo(result)} onClick={() => onChoose(result)}>
                {result.title ? `${result.page} · ${result.title}` : result.page}
                <small>{result.excerpt}</small>
              </a>
            </li>
          ))}
          {results.length === 0 && <li>{explainNoResults()}</li>}
        </ul>
      )}
    </search>
  );
}
