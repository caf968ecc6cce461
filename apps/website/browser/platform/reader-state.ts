// Keeps what a reader has done in a figure, a challenge, the playground, or a puzzle. One rule
// holds for them all: a reload or Back returns to where the reader was, and a link that they open
// starts a new entry in the tab's history. A link to a heading continues the same state.
//
// An entry of the history has only an id, and the link that it began with. The state itself is in
// `sessionStorage`, under that id, because it can change many times a second. Safari allows a page
// as few as 100 changes to its history in 30 seconds.

import { useLayoutEffect, useRef } from 'preact/hooks';
import { fieldOf } from '../../../../lib/presentation/moment/step-summary.ts';
import { readStorage, writeStorage } from './storage.ts';

/** The state of one feature of a page, such as its figures. It is made of named lists of texts. */
export interface ReaderState {
  readonly id: string;
  /** The part after `#` of the address at which the reader began. What they saved comes first. */
  readonly link: string;
  /** The list is empty if nothing is saved. */
  readonly read: (name: string) => string[];
  readonly save: (name: string, texts: readonly string[]) => void;
  /** Replaces the link in the address bar. With '', an anchor that has replaced it stays. */
  readonly showAddress: (address: string) => void;
}

type Entry = Pick<ReaderState, 'id' | 'link'>;

/**
 * `feature` is the field by which its links are known, such as `logs` in `#logs=1.2_1&nodes=2`.
 * When a link, Back, or Forward leads to another state in the open page, `reopen` has to show that.
 */
export function openReaderState(
  feature: string,
  reopen: (state: ReaderState) => void = () => location.reload(),
): ReaderState {
  let entry = findEntry(feature) ?? attachEntry(feature, createEntry());

  // Unlike `hashchange`, this event also fires for a link that equals the address.
  addEventListener('popstate', () => {
    const previous = entry;
    entry = findEntry(feature) ?? attachEntry(feature, isAtLink(feature) ? createEntry() : entry);
    if (entry.id !== previous.id) reopen(buildState(feature, entry));
  });
  return buildState(feature, entry);
}

/**
 * Saves the texts whenever they change. The address bar then shows `address` instead of the link,
 * which is outdated. If the link stayed, opening it again would replace this entry of the history.
 */
export function useSavedState(
  state: ReaderState | undefined,
  name: string,
  texts: readonly string[],
  address = '',
): void {
  const json = JSON.stringify(texts);
  const latestJson = useRef(json);
  useLayoutEffect(() => {
    if (json === latestJson.current) return;
    latestJson.current = json;
    state?.save(name, texts);
    state?.showAddress(address);
  }, [json]);
}

/** Whether the address bar shows a link of this feature. */
export const isAtLink = (feature: string): boolean => {
  const address = location.hash.slice(1);
  // A heading's anchor, such as `#logs`, has no value.
  return address.split('&').some((field) => field.startsWith(`${feature}=`));
};

const createEntry = (): Entry => ({
  id: Math.random().toString(36).slice(2),
  link: location.hash.slice(1),
});

function findEntry(feature: string): Entry | undefined {
  const entry = fieldOf(history.state, `state:${feature}`);
  const id = fieldOf(entry, 'id');
  const link = fieldOf(entry, 'link');
  return typeof id === 'string' && typeof link === 'string' ? { id, link } : undefined;
}

function attachEntry(feature: string, entry: Entry): Entry {
  replaceInHistory({ ...history.state, [`state:${feature}`]: entry }, location.href);
  return entry;
}

function replaceInHistory(data: unknown, url: string): void {
  try {
    history.replaceState(data, '', url);
  } catch {
    // A browser may refuse to change its history. The page works on without that.
  }
}

function buildState(feature: string, { id, link }: Entry): ReaderState {
  const keyOf = (name: string) => `state:${id}:${name}`;

  const read = (name: string) => {
    try {
      const texts: unknown = JSON.parse(readStorage(keyOf(name), 'sessionStorage') ?? '[]');
      return Array.isArray(texts) ? texts.map(String) : [];
    } catch {
      return [];
    }
  };
  const save = (name: string, texts: readonly string[]) =>
    void writeStorage(keyOf(name), JSON.stringify(texts), 'sessionStorage');

  const showAddress = (address: string) => {
    // A page runs on for a moment while it reloads to show another entry.
    if (findEntry(feature)?.id !== id) return;
    if (address === '' && !isAtLink(feature)) return;

    const url = new URL(location.href);
    url.hash = address;
    if (url.href !== location.href) replaceInHistory(history.state, url.href);
  };
  return { id, link, read, save, showAddress };
}
