// Wraps HTML into a page that needs no other file.

import { formatFileMark } from '../../trace/file-mark.ts';
import { escapeMarkup } from './markup.ts';

/** `title` is plain text, and is escaped. The other arguments are inserted as they are. */
export function renderStandalonePage(
  title: string,
  css: string,
  content: string,
  bodyClass?: string,
): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeMarkup(title)}</title>
<style>${css}</style>
</head>
<body${bodyClass ? ` class="${bodyClass}"` : ''}>
${content}
</body>
</html>
${formatFileMark('page')}
`;
}
