// Writes a chapter's whole protocol on one page: its state, its messages, and its rules. Each
// chapter's source has only what it adds to the earlier chapters, so this page merges them. The
// descriptions of fields and messages come from the doc comments in that source.

import ts from 'typescript';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { joinLineBlocks, list, formatValue } from '../../../lib/trace/format-values.ts';
import { renderRulePageWarning } from './exercise.ts';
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

export interface ProtocolSources {
  /** Merges a rule with the earlier versions that it refines. */
  readonly finalOf: (rule: RuleInfo) => FinalRule;
  /** The chapters on which this one builds, and then the chapter itself. */
  readonly builtOn: readonly Chapter[];
  /** The files that declare the chapter's state and messages, from the earliest to the latest. */
  readonly stateFiles: readonly string[];
}

export function renderProtocolPage(
  chapters: readonly Chapter[],
  chapter: Chapter,
  sources: ProtocolSources,
): string {
  const { rules } = chapter.node;
  const members = sources.stateFiles.flatMap(listInterfaceMembers);

  const lines = joinLineBlocks(
    [generatedNote],
    [`# The whole protocol of chapter ${parseChapterNumber(chapter.name)}`],
    [`*${lessonLink(protocolFile(chapter.name), chapter)}*`],
    renderRulePageWarning(protocolFile(chapter.name)),
    ['## State'],
    ['In parentheses: what node A of a new cluster starts with. Other fields are empty at first.'],
    renderStateFields(chapter, collectDocs(members)),
    ['## Messages'],
    [...collectMessageTypes(members)].flatMap(([name, type]) => renderMessageType(name, type)),
    ['## Rules'],
    [
      'A node gives each event to these rules, in this order. Each rule sees what the rules before it have changed.',
    ],
    renderChangeSummary(chapter, sources),
    ...rules.map((rule) => renderRuleSection(rule, chapter, chapters, sources)),
    renderFunctionsSection(chapter, rules.map(sources.finalOf)),
  );
  return `${lines.join('\n')}\n`;
}

/**
 * Lists the numbers of the chapters that wrote or changed a rule, in ascending order. A chapter
 * counts even if none of its code is left, because its lesson still explains the rule.
 */
function listChaptersOfRule({ name }: RuleInfo, { builtOn, finalOf }: ProtocolSources): number[] {
  const versions = builtOn.flatMap(({ node }) => node.rules.filter((rule) => rule.name === name));
  const numbers = new Set(versions.flatMap((version) => finalOf(version).chapters));
  return [...numbers].sort((a, b) => a - b);
}

function renderChangeSummary(chapter: Chapter, sources: ProtocolSources): readonly string[] {
  const { rules } = chapter.node;
  const chapterNumber = parseChapterNumber(chapter.name);

  const added: string[] = [];
  const changed: string[] = [];
  for (const rule of rules) {
    const link = `[${markdownCode(rule.name)}](#${rule.name})`;
    const numbers = listChaptersOfRule(rule, sources);
    const [introducedIn] = numbers;
    if (introducedIn === chapterNumber) added.push(link);
    else if (numbers.includes(chapterNumber)) changed.push(link);
  }

  const areSomeButNotAllNew = added.length > 0 && added.length < rules.length;
  return joinLineBlocks(
    areSomeButNotAllNew ? [`New in this chapter: ${list(added)}.`] : [],
    changed.length > 0 ? [`Changed in this chapter: ${list(changed)}.`] : [],
  );
}

function renderRuleSection(
  rule: RuleInfo,
  chapter: Chapter,
  chapters: readonly Chapter[],
  sources: ProtocolSources,
): readonly string[] {
  const page = protocolFile(chapter.name);
  const findChapterName = (number: number | undefined) =>
    chapters.find(({ name }) => parseChapterNumber(name) === number)?.name ?? '';

  const numbers = listChaptersOfRule(rule, sources);
  const lessonLinks = numbers.map((number) => {
    const lesson = lessonFile(findChapterName(number));
    return `[${number}](${pathBetween(page, lesson)})`;
  });
  const latestWhatBreaksFile = whatBreaksFile(findChapterName(numbers.at(-1)));
  const facts = [
    `Listens to ${formatRuleTrigger(rule.on)}`,
    `${numbers.length === 1 ? 'Chapter' : 'Chapters'} ${list(lessonLinks)}`,
    `[What breaks without it](${pathBetween(page, latestWhatBreaksFile)}#${rule.name})`,
  ];

  return joinLineBlocks(
    [`### ${rule.name}`],
    [`${escapeMarkdown(rule.says)} (${escapeMarkdown(rule.paper)})`],
    [facts.join(' · ')],
    renderRuleCode(rule, chapter, sources.finalOf(rule)),
  );
}

/** Links to the rule in the chapter's one-file program if there is one, or else shows its code. */
function renderRuleCode(rule: RuleInfo, chapter: Chapter, { code }: FinalRule): readonly string[] {
  const anchor = `<a id="code-${rule.name}"></a>`;
  if (hasSingleFileRaft(chapter.name)) {
    const url = findRuleLineAddress(protocolFile(chapter.name), chapter, rule.name);
    return [`${anchor}[The code of ${markdownCode(rule.name)}](${url})`];
  }

  // The anchor is inside the fold, so that a browser opens the fold when it follows a link.
  return markdownDetails('Show the code', [anchor, '', '```ts', code, '```']);
}

function renderFunctionsSection(chapter: Chapter, rules: readonly FinalRule[]): readonly string[] {
  const uses = rules.flatMap((rule) => rule.functions);
  const functionsByStatement = new Map(uses.map((each) => [each.statement, each]));
  if (functionsByStatement.size === 0) return [];

  if (hasSingleFileRaft(chapter.name)) {
    const program = pathBetween(protocolFile(chapter.name), singleFileRaftPath(chapter.name));
    return joinLineBlocks(
      ['## Functions'],
      [`The functions that the rules use are in [this chapter's Raft in one file](${program}).`],
    );
  }

  const code = formatFunctions([...functionsByStatement.values()]);
  return joinLineBlocks(
    ['## Functions'],
    ['The rules use these functions.'],
    markdownDetails('Show the code', ['```ts', code, '```']),
  );
}

/** Sorting by path puts the functions in the order of their chapters. */
function formatFunctions(functions: readonly SourceDeclaration[]): string {
  return functions
    .toSorted((a, b) => a.file.localeCompare(b.file, 'en') || a.statement.pos - b.statement.pos)
    .map(({ statement }) => formatUnindentedSource(statement).replace(/^export /m, ''))
    .join('\n\n');
}

/** Lists the fields of a node's state, each with its initial value and its description. */
function renderStateFields({ node }: Chapter, docs: ReadonlyMap<string, string>): string[] {
  const initialState: [string, unknown][] = Object.entries(node.init('A', ['B', 'C']));
  return initialState.map(([field, value]) => {
    const isBrief = true;
    const initialValue = formatValue(value, isBrief);
    const isEmpty = ['none', '[]', '{}'].includes(initialValue);
    const valueNote = isEmpty ? '' : ` (${escapeMarkdown(initialValue)})`;
    return `- ${markdownCode(field)}${valueNote}: ${docs.get(field) ?? ''}`;
  });
}

function listInterfaceMembers(file: string): ts.TypeElement[] {
  const interfaces = parseProjectFile(file).statements.filter(ts.isInterfaceDeclaration);
  return interfaces.flatMap(({ members }) => [...members]);
}

/** Maps the names of members to their doc comments. A later comment replaces an earlier one. */
function collectDocs(members: readonly ts.TypeElement[]): ReadonlyMap<string, string> {
  const docs = new Map<string, string>();
  for (const member of members) {
    const doc = findDoc(member);
    if (doc !== undefined) docs.set(nameOf(member), doc);
  }
  return docs;
}

const nameOf = (member: ts.TypeElement) => member.name?.getText() ?? '';

/** Returns the text of a member's doc comment, on one line. */
function findDoc(member: ts.Node): string | undefined {
  const [doc] = ts.getJSDocCommentsAndTags(member);
  return ts.getTextOfJSDocComment(doc?.comment)?.replace(/\s+/g, ' ');
}

interface MessageType {
  readonly doc: string | undefined;
  /** The doc comment of each field, by the field's name. */
  readonly fields: ReadonlyMap<string, string | undefined>;
}

/**
 * A chapter declares its messages in a member such as `messages: { AppendEntries: {…} }`. A later
 * chapter may replace a message in the same way, or add fields to it with
 * `Before['AppendEntries'] & {…}`.
 */
function collectMessageTypes(members: readonly ts.TypeElement[]): Map<string, MessageType> {
  const messages = members.filter((member) => nameOf(member) === 'messages').flatMap(listMembers);

  const typesByName = new Map<string, MessageType>();
  for (const message of messages) {
    // A plain `{…}` starts afresh. Any other type is taken to extend the earlier message.
    const replacesEarlier =
      ts.isPropertySignature(message) && message.type?.kind === ts.SyntaxKind.TypeLiteral;
    const inherited = replacesEarlier ? undefined : typesByName.get(nameOf(message));

    const fields = new Map(inherited?.fields);
    for (const field of listMembers(message)) fields.set(nameOf(field), findDoc(field));
    typesByName.set(nameOf(message), { doc: findDoc(message) ?? inherited?.doc, fields });
  }
  return typesByName;
}

/**
 * Lists the members of a type, or of a property's type. It understands `{…}`, `A & B`, and the name
 * of an interface in the same file. Any other type, such as `Before['AppendEntries']`, has no
 * members here.
 */
function listMembers(propertyOrType: ts.Node): readonly ts.TypeElement[] {
  const type = ts.isPropertySignature(propertyOrType) ? propertyOrType.type : propertyOrType;
  if (!type) return [];
  if (ts.isTypeLiteralNode(type)) return [...type.members];
  if (ts.isIntersectionTypeNode(type)) return type.types.flatMap(listMembers);

  return type
    .getSourceFile()
    .statements.filter(ts.isInterfaceDeclaration)
    .filter(({ name }) => name.text === type.getText())
    .flatMap(({ members }) => [...members]);
}

/** Renders a list item for the message, with a nested item for each documented field. */
function renderMessageType(name: string, { doc, fields }: MessageType): string[] {
  let summary = `- ${markdownCode(name)}`;
  if (fields.size > 0) summary += `: ${list([...fields.keys()].map(markdownCode))}`;
  if (doc !== undefined) summary += `. ${doc}`;

  const lines = [summary];
  for (const [field, fieldDoc] of fields) {
    if (fieldDoc !== undefined) lines.push(`  - ${markdownCode(field)}: ${fieldDoc}`);
  }
  return lines;
}
