// Wraps a page's content in the frame that all pages of the website share: the `<head>`, a top bar
// with the search box, and a sidebar with links to the chapters and to the page's own sections.

import { chapters } from '../../../chapters/chapters.ts';
import {
  mythsFile,
  overviewPage,
  pathBetween,
  safetyPage,
} from '../../generate/walkthroughs/links.ts';
import { capstoneLesson, parseChapterNumber, lessonFile } from '../../../lib/chapter/files.ts';
import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';

/** A heading that the sidebar links to. */
export interface PageHeading {
  readonly id: string;
  readonly title: string;
}

export interface SitePage {
  /** The path of its source in the project, or its path on the website if it has no source. */
  readonly file: string;
  readonly title: string;
  readonly sections: readonly PageHeading[];
  /** Its content as HTML. */
  readonly content: string;
  /** The chapter whose exercise the page shows. */
  readonly exercise?: string | undefined;
  /** The text of a link preview, such as a chat shows. */
  readonly description?: string | undefined;
  /** The class of `<body>`. The default is a column beside the sidebar. */
  readonly layout?: 'front' | 'tour' | 'wide' | 'full' | undefined;
  /** The script that the page needs besides `frame.js`. */
  readonly script?: 'notebook.js' | 'front.js' | 'tour.js' | 'recording.js' | undefined;
}

export const challengesPagePath = 'challenges/index.html';
export const playgroundPagePath = 'playground.html';

export const tourPagePath = 'tour.html';

const tagline = 'Learn Raft by watching it run, breaking it, and writing it yourself.';

/** What the parts of a frame need to know. */
interface Frame {
  readonly page: SitePage;
  /** The relative path from the page to the website's root, such as `../../`. */
  readonly root: string;
  /** Returns the relative link from the page to the page for a file of the project. */
  readonly hrefOf: (file: string) => string;
  /** True for a lesson that links to its exercise. */
  readonly hasExercise: boolean;
  readonly repositoryUrl: string | undefined;
}

/** A lesson is in the same folder as its exercise. */
const exerciseHref = 'href="exercise.ts.html"';
const exerciseLink = `<a class="to-exercise" ${exerciseHref}>Open the exercise</a>`;

/** Returns the whole HTML document. `addressOf` maps a project file to its path on the website. */
export function renderInSiteFrame(
  page: SitePage,
  addressOf: (file: string) => string,
  repositoryUrl?: string,
): string {
  const { file, content, exercise, layout, script } = page;
  // The path to an imaginary file at the root, such as `../../x`, without that file's name.
  const root = pathBetween(addressOf(file), 'x').slice(0, -1);
  const hrefOf = (target: string) => `${root}${addressOf(target)}`;
  const isLesson = chapters.some(({ name }) => file === lessonFile(name));
  const hasExercise = isLesson && content.includes(exerciseHref);
  const frame = { page, root, hrefOf, hasExercise, repositoryUrl };

  let mainHtml = hasExercise ? withExerciseLink(content) : content;
  if (repositoryUrl) mainHtml = withCloneInstructions(mainHtml, repositoryUrl);

  const renderTab = (target: string, label: string, isCurrent: boolean) =>
    `<a href="${hrefOf(target)}"${isCurrent ? ' aria-current="true"' : ''}>${label}</a>`;

  return `<!doctype html>
<html lang="en">
${renderHead(frame)}
<body class="${layout ?? 'column'}">
<a class="skip" href="#content">Skip to the content</a>
<header class="top">
<a class="home" href="${root}index.html"><img src="${root}icon.svg" alt="" width="24" height="24"><span>The Raft notebook</span></a>
<button type="button" popovertarget="chapters">Lessons</button>
${renderTab(challengesPagePath, 'Challenges', file.startsWith('challenges/'))}
${renderTab(playgroundPagePath, 'Playground', file === playgroundPagePath)}
<div id="search" data-root="${root}" data-chapter="${exercise ?? ''}"></div>
</header>
<nav id="chapters" popover aria-label="Chapters">
<ol>
${renderSidebarItems(frame)}
</ol>
<div id="offline"></div>
</nav>
<main id="content">
${mainHtml}</main>
${script === 'notebook.js' ? renderNotebookLoader(root) : ''}</body>
</html>
`;
}

/**
 * With `?embed` in its address, a page shows only a figure, and its links open in a new tab. This
 * script runs in the head, so that the rest of the page never flashes up.
 */
const embedScript =
  "<script>if(new URLSearchParams(location.search).has('embed')){document.documentElement.classList.add('embedded');" +
  "document.head.append(Object.assign(document.createElement('base'),{target:'_blank'}))}</script>\n";

function renderHead({ page, root, repositoryUrl }: Frame): string {
  const { title, description = tagline, script, exercise } = page;
  // A link preview needs the absolute address of its picture, if we can tell that address.
  const previewRoot = findGitHubPagesUrl(repositoryUrl) ?? root;

  // The notebook (the script behind the interactive figures) gets no tag here, because it has a
  // loader of its own at the end of the body. Any other script of the page precedes frame.js.
  const hasNotebook = script === 'notebook.js';
  const scripts = script && !hasNotebook ? [script, 'frame.js'] : ['frame.js'];
  const scriptTags = scripts.map((name) => `<script defer src="${root}${name}"></script>`);
  if (exercise) scriptTags.push(`<script type="module" src="${root}workshop/start.js"></script>`);

  return `<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeMarkup(title)}</title>
<meta name="description" content="${escapeMarkup(description)}">
<meta property="og:title" content="${escapeMarkup(title)}">
<meta property="og:description" content="${escapeMarkup(description)}">
<meta property="og:site_name" content="The Raft notebook">
<meta property="og:image" content="${previewRoot}preview.png">
<meta name="twitter:card" content="summary_large_image">
${hasNotebook ? embedScript : ''}<link rel="icon" href="${root}icon.svg">
<link rel="stylesheet" href="${root}site.css">
<link rel="stylesheet" href="${root}notebook.css">
${scriptTags.join('\n')}
</head>`;
}

/** For example, `https://github.com/ann/raft` has its website at `https://ann.github.io/raft/`. */
function findGitHubPagesUrl(repositoryUrl = ''): string | undefined {
  const match = /^https:\/\/github\.com\/([\w-]+)\/([\w.-]+)$/.exec(repositoryUrl);
  if (!match) return undefined;
  const [, owner, name] = match;
  return `https://${owner}.github.io/${name}/`;
}

/**
 * The notebook is the script behind the interactive figures. As modules, it loads only what the
 * page shows. But a browser refuses modules to a file on disk and to a sandboxed frame, whose
 * origins don't begin with "http". Those get the notebook in one piece.
 */
const renderNotebookLoader = (root: string) =>
  "<script>document.head.append(Object.assign(document.createElement('script'),/^http/.test(origin)?" +
  `{type:'module',src:'${root}notebook/notebook.js'}:{src:'${root}notebook.js'}))</script>\n`;

interface SidebarLink {
  readonly file: string;
  readonly title: string;
  /** The name of the chapter, if the link leads to a lesson. */
  readonly chapter?: string;
}

function renderSidebarItems(frame: Frame): string {
  const items = listSidebarLinks().map((link) => renderSidebarItem(link, frame));
  if (frame.repositoryUrl) items.push(`<li><a href="${frame.repositoryUrl}">Get the code</a></li>`);
  return items.join('\n');
}

function listSidebarLinks(): SidebarLink[] {
  const lessons: SidebarLink[] = [];
  for (const { name, title } of chapters) {
    lessons.push({
      file: lessonFile(name),
      title: `${parseChapterNumber(name)} ${title}`,
      chapter: name,
    });
    // Two other pages have their place in the course right after a chapter.
    if (name === safetyPage.after) lessons.push({ file: safetyPage.file, title: safetyPage.title });
    if (name === '08-persistence') {
      lessons.push({ file: capstoneLesson, title: 'Capstone', chapter: 'capstone' });
    }
  }

  return [
    { file: tourPagePath, title: 'Raft in ten minutes' },
    overviewPage,
    { file: 'docs/student-guide.md', title: 'Student guide' },
    ...lessons,
    { file: challengesPagePath, title: 'Challenges' },
    { file: playgroundPagePath, title: 'Playground' },
    { file: 'docs/questions.md', title: 'Questions and answers' },
    { file: mythsFile, title: 'Myths about Raft' },
    { file: 'docs/figure-2.md', title: 'Figure 2' },
    { file: 'docs/glossary.md', title: 'Glossary' },
    { file: 'about.md', title: 'Tools and manual' },
    { file: 'docs/grading.md', title: 'Grading' },
    { file: 'docs/own-chapter.md', title: 'Write your own chapter' },
    { file: 'CHANGELOG.md', title: 'Changelog' },
    { file: 'CONTRIBUTING.md', title: 'Contributing' },
  ];
}

/** The item of the current page also links to that page's exercise and sections. */
function renderSidebarItem(link: SidebarLink, { page, hrefOf, hasExercise }: Frame): string {
  const isCurrent = link.file === page.file;
  const currentAttribute = isCurrent ? ' aria-current="page"' : '';
  const chapterAttribute = link.chapter ? ` data-chapter="${link.chapter}"` : '';

  let html = `<a href="${hrefOf(link.file)}"${currentAttribute}${chapterAttribute}>${escapeMarkup(link.title)}</a>`;
  if (isCurrent && hasExercise) html += exerciseLink;
  if (isCurrent && page.sections.length > 1) html += renderSectionList(page.sections);
  return `<li>${html}</li>`;
}

function renderSectionList(sections: readonly PageHeading[]): string {
  const items = sections.map(
    ({ id, title }) => `<li><a href="#${id}">${escapeMarkup(title)}</a></li>`,
  );
  return `<ul>${items.join('')}</ul>`;
}

/** A lesson mentions its exercise only far down, so the page also offers it below the title. */
const withExerciseLink = (content: string): string =>
  content.replace(
    '</h1>',
    `</h1>\n<p class="has-exercise screen-only">${exerciseLink} <span>After the lesson, write its rules in your browser.</span></p>`,
  );

/**
 * If the page has an `npm` or `npx` command, adds a note on how to get the code. The note goes into
 * the section with the first command, after that section's first paragraph.
 */
function withCloneInstructions(content: string, repositoryUrl: string): string {
  // A command begins right after a tag, as in `<code>npm test`.
  const commandOffset = content.search(/>np[mx] /);
  if (commandOffset === -1) return content;

  const headingEnd = content.lastIndexOf('</h', commandOffset);
  const paragraphEnd = content.indexOf('</p>', headingEnd) + '</p>'.length;
  const note =
    '<p><small>The commands on this page need <a href="https://nodejs.org">Node.js</a> 26 or newer and ' +
    `<a href="${repositoryUrl}">the code</a>. Get it with <code>git clone ${repositoryUrl}</code>, ` +
    'and run <code>npm ci</code> in its folder.</small></p>';
  return `${content.slice(0, paragraphEnd)}\n${note}${content.slice(paragraphEnd)}`;
}
