// Wraps HTML into a page that needs no other file.

import { formatFileMark } from '../../trace/file-mark.ts';
import { escapeMarkup } from './markup.ts';

/** A page around its content, which is HTML. */
export function renderStandalonePage(
  title: string,
  css: string,
  content: string,
  look?: string,
): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeMarkup(title)}</title>
<style>${css}</style>
</head>
<body${look ? ` class="${look}"` : ''}>
${content}
</body>
</html>
${formatFileMark('page')}
`;
}
