// Copies a link from the Share menu, for the tests in a real browser.

import type { Locator } from 'playwright-core';
import { chooseFromShareMenu } from '../in-browser.ts';

/** `live` is the element that shows an interactive run. Returns the link. */
export async function copyLink(live: Locator): Promise<string> {
  await chooseFromShareMenu(live);
  await live.getByText('Link copied').waitFor();
  return live.page().evaluate<string>('navigator.clipboard.readText()');
}
