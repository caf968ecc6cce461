// The frame of every page of the website: the way to every chapter, to the sections of the page, and the search.

import { chapters } from '../../../chapters/chapters.ts';
import { mythsFile, overviewPage, pathBetween, safetyPage } from '../markdown/links.ts';
import { capstoneLesson, parseChapterNumber, lessonFile } from '../../../lib/chapter/files.ts';
import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';

/** A heading that a page can be entered at. */
export interface PageHeading {
  readonly id: string;
  readonly title: string;
}

export interface SitePage {
  /** Its place in the project. */
  readonly file: string;
  readonly title: string;
  readonly sections: readonly PageHeading[];
  /** Its content as HTML. */
  readonly content: string;
  /** The chapter whose exercise the page shows. */
  readonly exercise?: string | undefined;
  /** What a link to it shows in a chat. */
  readonly description?: string | undefined;
  /** Without one, a column beside the list of chapters. */
  readonly layout?: 'front' | 'tour' | 'wide' | 'full' | undefined;
  /** The program that it needs besides that of the frame. */
  readonly script?: 'notebook.js' | 'front.js' | 'tour.js' | 'recording.js' | undefined;
}

export const challengesPagePath = 'challenges/index.html';
export const playgroundPagePath = 'playground.html';

export const tourPagePath = 'tour.html';

const tagline = 'Learn Raft by watching it run, breaking it, and writing it yourself.';

/** It runs in the head, so that an embed never shows the page around its figure. Its links open in a new tab. */
const embedding =
  "<script>if(new URLSearchParams(location.search).has('embed')){document.documentElement.classList.add('embedded');" +
  "document.head.append(Object.assign(document.createElement('base'),{target:'_blank'}))}</script>\n";

/** Modules let a page load only what it shows. But a browser refuses them to a file on disk, and to a sandboxed frame. */
const notebookFrom = (root: string) =>
  "<script>document.head.append(Object.assign(document.createElement('script'),/^http/.test(origin)?" +
  `{type:'module',src:'${root}notebook/notebook.js'}:{src:'${root}notebook.js'}))</script>\n`;

/** Where GitHub Pages has the website of a repository. A preview needs the whole address of its picture. */
const websiteOf = (repository = '') =>
  /^https:\/\/github\.com\/([\w-]+)\/([\w.-]+)$/
    .exec(repository)
    ?.slice(1)
    .join('.github.io/')
    .replace(/.*/, 'https://$&/');

/** The whole page. `addressOf` says where the website has a file, and `repository` is the address of the code. */
export function renderInSiteFrame(
  { file, title, sections, content, exercise, description = tagline, layout, script }: SitePage,
  addressOf: (file: string) => string,
  repository?: string,
): string {
  const here = addressOf(file);
  const root = pathBetween(here, 'x').slice(0, -1);
  const hasExercise =
    chapters.some(({ name }) => file === lessonFile(name)) && content.includes(exerciseHref);
  const body = hasExercise ? withExerciseLink(content) : content;
  const link = (target: string, label: string, chapter?: string) => {
    const isCurrent = target === file;
    const current = isCurrent ? ' aria-current="page"' : '';
    const below = isCurrent && sections.length > 1 ? contentsOf(sections) : '';
    const way = isCurrent && hasExercise ? exerciseLink : '';
    return `<li><a href="${root}${addressOf(target)}"${current}${chapter ? ` data-chapter="${chapter}"` : ''}>${escapeMarkup(label)}</a>${way}${below}</li>`;
  };
  const links = [
    link(tourPagePath, 'Raft in ten minutes'),
    link(overviewPage.file, overviewPage.title),
    ...chapters.flatMap(({ name, title }) => [
      link(lessonFile(name), `${parseChapterNumber(name)} ${title}`, name),
      ...(name === safetyPage.after ? [link(safetyPage.file, safetyPage.title)] : []),
      ...(name === '08-persistence' ? [link(capstoneLesson, 'Capstone', 'capstone')] : []),
    ]),
    link(challengesPagePath, 'Challenges'),
    link(playgroundPagePath, 'Playground'),
    link('docs/questions.md', 'Questions and answers'),
    link(mythsFile, 'Myths about Raft'),
    link('docs/figure-2.md', 'Figure 2'),
    link('docs/glossary.md', 'Glossary'),
    link('about.md', 'Tools and manual'),
    link('docs/grading.md', 'Grading'),
    link('CONTRIBUTING.md', 'Contributing'),
    ...(repository ? [`<li><a href="${repository}">Get the code</a></li>`] : []),
  ];
  const workshop = exercise
    ? `\n<script type="module" src="${root}workshop/start.js"></script>`
    : '';
  const tab = (target: string, label: string, isHere: boolean) =>
    `<a href="${root}${addressOf(target)}"${isHere ? ' aria-current="true"' : ''}>${label}</a>`;
  const isNotebook = script === 'notebook.js';
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeMarkup(title)}</title>
<meta name="description" content="${escapeMarkup(description)}">
<meta property="og:title" content="${escapeMarkup(title)}">
<meta property="og:description" content="${escapeMarkup(description)}">
<meta property="og:site_name" content="The Raft notebook">
<meta property="og:image" content="${websiteOf(repository) ?? root}preview.png">
<meta name="twitter:card" content="summary_large_image">
${isNotebook ? embedding : ''}<link rel="icon" href="${root}icon.svg">
<link rel="stylesheet" href="${root}site.css">
<link rel="stylesheet" href="${root}notebook.css">
${[...(script && !isNotebook ? [script] : []), 'frame.js'].map((each) => `<script defer src="${root}${each}"></script>`).join('\n')}${workshop}
</head>
<body class="${layout ?? 'column'}">
<a class="skip" href="#content">Skip to the content</a>
<header class="top">
<a class="home" href="${root}index.html"><img src="${root}icon.svg" alt="" width="24" height="24"><span>The Raft notebook</span></a>
<button type="button" popovertarget="chapters">Lessons</button>
${tab(challengesPagePath, 'Challenges', file.startsWith('challenges/'))}
${tab(playgroundPagePath, 'Playground', file === playgroundPagePath)}
<div id="search" data-root="${root}" data-chapter="${exercise ?? ''}"></div>
</header>
<nav id="chapters" popover aria-label="Chapters">
<ol>
${links.join('\n')}
</ol>
<div id="offline"></div>
</nav>
<main id="content">
${repository ? withCode(body, repository) : body}</main>
${isNotebook ? notebookFrom(root) : ''}</body>
</html>
`;
}

/** A lesson is in the folder of its exercise. */
const exerciseHref = 'href="exercise.ts.html"';
const exerciseLink = `<a class="to-exercise" ${exerciseHref}>Open the exercise</a>`;

/** A lesson's text comes to its exercise only far down, so the page also offers it below the title. */
const withExerciseLink = (content: string): string =>
  content.replace(
    '</h1>',
    `</h1>\n<p class="has-exercise screen-only">${exerciseLink} <span>After the lesson, write its rules in your browser.</span></p>`,
  );

const contentsOf = (sections: readonly PageHeading[]) =>
  `<ul>${sections.map(({ id, title }) => `<li><a href="#${id}">${escapeMarkup(title)}</a></li>`).join('')}</ul>`;

/** The content of a page. If it has commands, the section with the first one says how to get the code, after its first paragraph. */
function withCode(content: string, repository: string): string {
  const command = content.search(/>np[mx] /);
  if (command === -1) return content;
  const heading = content.lastIndexOf('</h', command);
  const start = content.indexOf('</p>', heading) + '</p>'.length;
  const note =
    '<p><small>The commands on this page need <a href="https://nodejs.org">Node.js</a> 22.12 or newer and ' +
    `<a href="${repository}">the code</a>. Get it with <code>git clone ${repository}</code>, ` +
    'and run <code>npm ci</code> in its folder.</small></p>';
  return `${content.slice(0, start)}\n${note}${content.slice(start)}`;
}
