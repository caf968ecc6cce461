// Wraps HTML into a page that needs no other file.

import { markOf } from '../../trace/mark.ts';
import { markup } from './markup.ts';

/** A page around its content, which is HTML. */
export function wholePage(title: string, css: string, content: string, look?: string): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${markup(title)}</title>
<style>${css}</style>
</head>
<body${look ? ` class="${look}"` : ''}>
${content}
</body>
</html>
${markOf('page')}
`;
}
