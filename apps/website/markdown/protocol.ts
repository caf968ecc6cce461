// Writes a chapter's whole protocol on one page: its state, its messages, and every rule in its final form.

import ts from 'typescript';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { joinLineBlocks, list, formatValue } from '../../../lib/trace/format-values.ts';
import type { FinalRule } from './final-rule.ts';
import { formatUnindentedSource } from './final-rule.ts';
import { findRuleLineAddress } from './one-file.ts';
import {
  hasSingleFileRaft,
  singleFileRaftPath,
  lessonLink,
  pathBetween,
  protocolFile,
  whatBreaksFile,
  generatedNote,
} from './links.ts';
import { parseChapterNumber, lessonFile } from '../../../lib/chapter/files.ts';
import type { SourceDeclaration } from './declarations.ts';
import {
  markdownCode,
  markdownDetails,
  formatRuleTrigger,
  escapeMarkdown,
} from '../../../lib/presentation/walkthrough/markdown.ts';
import { parseProjectFile } from './declarations.ts';

/** Where the code of a chapter is. */
export interface ProtocolSources {
  readonly finalOf: (rule: RuleInfo) => FinalRule;
  /** The chapters on which this one builds, and itself. */
  readonly builtOn: readonly Chapter[];
  /** The files that declare the fields of its state. */
  readonly stateFiles: readonly string[];
}

/** The page of a chapter. */
export function renderProtocolPage(
  chapters: readonly Chapter[],
  chapter: Chapter,
  { finalOf, builtOn, stateFiles }: ProtocolSources,
): string {
  const page = protocolFile(chapter.name);
  const { rules } = chapter.node;
  const final = rules.map(finalOf);
  const functions = new Map(
    final.flatMap((rule) => rule.functions).map((each) => [each.statement, each]),
  );
  const nameOf = (number = 0) =>
    chapters.find(({ name }) => parseChapterNumber(name) === number)?.name ?? '';
  const lessonOf = (number: number) =>
    `[${number}](${pathBetween(page, lessonFile(nameOf(number)))})`;
  const number = parseChapterNumber(chapter.name);
  // Also those of which nothing is left, because their lessons explain the rule.
  const chaptersOf = ({ name }: RuleInfo) => {
    const versions = builtOn.flatMap(({ node }) => node.rules.filter((rule) => rule.name === name));
    return [...new Set(versions.flatMap((rule) => finalOf(rule).chapters))].sort((a, b) => a - b);
  };
  const touched = rules.filter((rule) => chaptersOf(rule).includes(number));
  const added = touched.filter((rule) => chaptersOf(rule)[0] === number);
  const changed = touched.filter((rule) => !added.includes(rule));
  const lines = joinLineBlocks(
    [generatedNote],
    [`# The whole protocol of chapter ${parseChapterNumber(chapter.name)}`],
    [`*${lessonLink(page, chapter)}*`],
    ['## State'],
    ['In parentheses: what node A of a new cluster starts with. Other fields are empty at first.'],
    stateLines(chapter, docsIn(stateFiles)),
    ['## Messages'],
    messageLines(messagesIn(stateFiles)),
    ['## Rules'],
    [
      'A node gives each event to these rules, in this order. Each rule sees what the rules before it have changed.',
    ],
    added.length === 0 || added.length === rules.length
      ? []
      : [`New in this chapter: ${linksTo(added)}.`],
    changed.length === 0 ? [] : [`Changed in this chapter: ${linksTo(changed)}.`],
    ...rules.map((rule, index) => {
      const { code: text = '' } = final[index] ?? {};
      const parts = chaptersOf(rule);
      const where = `${parts.length === 1 ? 'Chapter' : 'Chapters'} ${list(parts.map(lessonOf))}`;
      const breaks = pathBetween(page, whatBreaksFile(nameOf(parts.at(-1))));
      const anchor = `<a id="code-${rule.name}"></a>`;
      return joinLineBlocks(
        [`### ${rule.name}`],
        [`${escapeMarkdown(rule.says)} (${escapeMarkdown(rule.paper)})`],
        [
          [
            `Listens to ${formatRuleTrigger(rule.on)}`,
            where,
            `[What breaks without it](${breaks}#${rule.name})`,
          ].join(' · '),
        ],
        // Links from elsewhere lead into the folded part, so that a browser opens it.
        hasSingleFileRaft(chapter.name)
          ? [
              `${anchor}[The code of ${markdownCode(rule.name)}](${findRuleLineAddress(page, chapter, rule.name)})`,
            ]
          : markdownDetails('Show the code', [anchor, '', '```ts', text, '```']),
      );
    }),
    ...(functions.size === 0
      ? []
      : [
          ['## Functions'],
          hasSingleFileRaft(chapter.name)
            ? [
                `The functions that the rules use are in [this chapter's Raft in one file](${pathBetween(page, singleFileRaftPath(chapter.name))}).`,
              ]
            : joinLineBlocks(
                ['The rules use these functions.'],
                markdownDetails('Show the code', [
                  '```ts',
                  functionsText([...functions.values()]),
                  '```',
                ]),
              ),
        ]),
  );
  return `${lines.join('\n')}\n`;
}

const linksTo = (rules: readonly RuleInfo[]): string =>
  list(rules.map(({ name }) => `[${markdownCode(name)}](#${name})`));

/** The fields of a node's state: how they start, and what they mean. */
function stateLines({ node }: Chapter, docs: ReadonlyMap<string, string>): readonly string[] {
  const state: [string, unknown][] = Object.entries(node.init('A', ['B', 'C']));
  return state.map(([field, value]) => {
    const start = formatValue(value, true);
    const isEmpty = ['none', '[]', '{}'].includes(start);
    return `- ${markdownCode(field)}${isEmpty ? '' : ` (${escapeMarkdown(start)})`}: ${docs.get(field) ?? ''}`;
  });
}

/** The comments on the members of all interfaces in these files. Later files replace earlier ones. */
function docsIn(names: readonly string[]): ReadonlyMap<string, string> {
  const members = interfacesIn(names).flatMap((each) => [...each.members]);
  return new Map(
    members.flatMap((member) => {
      const doc = docOf(member);
      return doc === undefined ? [] : [[member.name?.getText() ?? '', doc]];
    }),
  );
}

const interfacesIn = (names: readonly string[]) =>
  names.flatMap((name) => parseProjectFile(name).statements.filter(ts.isInterfaceDeclaration));

function docOf(member: ts.Node): string | undefined {
  const [doc] = ts.getJSDocCommentsAndTags(member);
  return ts.getTextOfJSDocComment(doc?.comment)?.replace(/\s+/g, ' ');
}

interface MessageType {
  readonly doc: string | undefined;
  /** The fields with the comments on them. */
  readonly fields: ReadonlyMap<string, string | undefined>;
}

/** The messages that these files declare. A later file replaces a message, or adds fields to it: `Before['AppendEntries'] & {…}`. */
function messagesIn(names: readonly string[]): ReadonlyMap<string, MessageType> {
  const found = new Map<string, MessageType>();
  const messages = interfacesIn(names)
    .flatMap((each) => [...each.members])
    .filter((member) => member.name?.getText() === 'messages')
    .flatMap(membersOf);
  for (const message of messages) {
    const name = message.name?.getText() ?? '';
    const isWhole =
      ts.isPropertySignature(message) && message.type?.kind === ts.SyntaxKind.TypeLiteral;
    const before = isWhole ? undefined : found.get(name);
    const fields = membersOf(message).map(
      (field) => [field.name?.getText() ?? '', docOf(field)] as const,
    );
    found.set(name, {
      doc: docOf(message) ?? before?.doc,
      fields: new Map([...(before?.fields ?? []), ...fields]),
    });
  }
  return found;
}

/** The members that the type of a property lists, or an interface of the same file that it names. */
function membersOf(property: ts.Node): readonly ts.TypeElement[] {
  const type = ts.isPropertySignature(property) ? property.type : property;
  if (!type) return [];
  if (ts.isTypeLiteralNode(type)) return [...type.members];
  if (ts.isIntersectionTypeNode(type)) return type.types.flatMap(membersOf);
  const named = type.getSourceFile().statements.filter(ts.isInterfaceDeclaration);
  return named.flatMap((each) => (each.name.text === type.getText() ? [...each.members] : []));
}

/** Each message with its fields, and below it what the comments say. */
const messageLines = (messages: ReadonlyMap<string, MessageType>): readonly string[] =>
  [...messages].flatMap(([name, { doc, fields }]) => [
    `- ${markdownCode(name)}${fields.size > 0 ? `: ${list([...fields.keys()].map(markdownCode))}` : ''}${doc === undefined ? '' : `. ${doc}`}`,
    ...[...fields].flatMap(([field, says]) =>
      says === undefined ? [] : [`  - ${markdownCode(field)}: ${says}`],
    ),
  ]);

/** The functions in the order of their chapters. */
function functionsText(functions: readonly SourceDeclaration[]): string {
  const sorted = functions.toSorted(
    (one, other) =>
      one.file.localeCompare(other.file, 'en') || one.statement.pos - other.statement.pos,
  );
  return sorted
    .map(({ statement }) => formatUnindentedSource(statement).replace(/^export /m, ''))
    .join('\n\n');
}
