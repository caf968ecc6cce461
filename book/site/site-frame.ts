// The frame of every page of the website: the way to every chapter, to the sections of the page, and the search.

import { chapters } from '../../chapters/chapters.ts';
import { mythsFile, pathBetween } from '../pages/links.ts';
import { chapterNumber, lessonFile } from '../../lib/scenario/files.ts';
import { markup } from '../../lib/diagram/markup.ts';

/** A heading that a page can be entered at. */
export interface Section {
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

export interface Page {
  /** Its place in the project. */
  readonly file: string;
  readonly title: string;
  readonly sections: readonly Section[];
  /** Its content as HTML. */
  readonly content: string;
  /** The chapter whose exercise the page shows. */
  readonly exercise?: string | undefined;
}

/** The whole page. `addressOf` says where the website has a file, and `repository` is the address of the code. */
export function framed(
  { file, title, sections, content, exercise }: Page,
  addressOf: (file: string) => string,
  repository?: string,
): string {
  const here = addressOf(file);
  const root = pathBetween(here, 'x').slice(0, -1);
  const link = (target: string, label: string) => {
    const isCurrent = target === file;
    const current = isCurrent ? ' aria-current="page"' : '';
    const below = isCurrent && sections.length > 1 ? contentsOf(sections) : '';
    return `<li><a href="${root}${addressOf(target)}"${current}>${markup(label)}</a>${below}</li>`;
  };
  const links = [
    ...chapters.map(({ name, title }) => link(lessonFile(name), `${chapterNumber(name)} ${title}`)),
    link(mythsFile, 'Myths about Raft'),
    link('docs/grading.md', 'Grading'),
    link('CONTRIBUTING.md', 'Contributing'),
    ...(repository ? [`<li><a href="${repository}">Get the code</a></li>`] : []),
  ];
  const workshop = exercise
    ? `\n<script type="module" src="${root}workshop/start.js"></script>`
    : '';
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${markup(title)}</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${root}site.css">
<link rel="stylesheet" href="${root}notebook.css">
<script defer src="${root}notebook.js"></script>${workshop}
</head>
<body${exercise ? ' class="wide"' : ''}>
<a class="skip" href="#content">Skip to the content</a>
<header class="top">
<button type="button" popovertarget="chapters">Chapters</button>
<a href="${root}index.html">The Raft notebook</a>
<div id="search" data-root="${root}" data-chapter="${exercise ?? ''}"></div>
</header>
<nav id="chapters" popover aria-label="Chapters">
<ol>
${links.join('\n')}
</ol>
</nav>
<main id="content">
${repository ? withCode(content, repository) : content}</main>
</body>
</html>
`;
}

const contentsOf = (sections: readonly Section[]) =>
  `<ul>${sections.map(({ id, title }) => `<li><a href="#${id}">${markup(title)}</a></li>`).join('')}</ul>`;

/** The content of a page. If it has commands, the section with the first one says how to get the code, after its first paragraph. */
function withCode(content: string, repository: string): string {
  const command = content.search(/>np[mx] /);
  if (command === -1) return content;
  const heading = content.lastIndexOf('</h', command);
  const start = content.indexOf('</p>', heading) + '</p>'.length;
  const note =
    '<p><small>The commands on this page need <a href="https://nodejs.org">Node.js</a> 20.19 or newer and ' +
    `<a href="${repository}">the code</a>. Get it with <code>git clone ${repository}</code>, ` +
    'and run <code>npm ci</code> in its folder.</small></p>';
  return `${content.slice(0, start)}\n${note}${content.slice(start)}`;
}
