// Writes the Raft of each of the first chapters as one ordinary program, without the rule engine.

import ts from 'typescript';
import wrapAnsi from 'wrap-ansi';
import type { Files } from '../../apps/website/markdown/files.ts';
import { finalRule } from '../../apps/website/markdown/final-rule.ts';
import { hasOneFile, oneFile } from '../../apps/website/markdown/links.ts';
import { parsedFile } from '../../apps/website/markdown/source-files.ts';
import { ruleDeclarations } from '../../apps/website/markdown/source.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { chapterNumber, topicFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { formatted } from '../exercises.ts';
import { checkerFor, commentOn, Copier, first, inBookOrder, isType } from './copier.ts';
import type { WrittenRule } from './handlers.ts';
import { closingRules, handler, isShared, sharedRule } from './handlers.ts';

const actionsFile = 'lib/rules/step.ts';

/** The events as a reader meets them: first an election, then replication. */
const readingOrder = [
  'ElectionTimeout',
  'ContactTimeout',
  'PreVote',
  'PreVoteReply',
  'RequestVote',
  'RequestVoteReply',
  'ClientRequest',
  'HeartbeatTimeout',
  'AppendEntries',
  'AppendEntriesReply',
];

const sharedNote = `// Each checks its own condition, and does nothing unless it holds. \`onElectionTimeout\` calls
// those about elections, too, so a node that is alone in its cluster can win without any reply.`;

export async function programFiles(): Promise<Files> {
  const chapters = gradedChapters.filter(({ name }) => hasOneFile(name));
  const topics = chapters.map(({ name }) => topicFile(name));
  const declarationOf = ruleDeclarations(topics);
  const checker = checkerFor([...topics, actionsFile]);
  const files = new Map<string, string>();
  for (const chapter of chapters) {
    const rules = chapter.node.rules.map((rule) => ({
      ...rule,
      syntax: finalRule(declarationOf, rule).syntax,
    }));
    const file = oneFile(chapter.name);
    files.set(
      file,
      withWrappedComments(await formatted(file, program(new Copier(checker), chapter, rules))),
    );
  }
  return files;
}

function program(copier: Copier, chapter: Chapter, rules: readonly WrittenRule[]): string {
  const definition = first(parsedFile(topicFile(chapter.name)), isNodeDefinition);
  const { state, messages } = protocolOf(copier, definition);
  const start = chapter.node.init('A', ['B', 'C']);
  const heard = [
    ...messages.keys(),
    ...rules.filter((rule) => !isShared(rule)).map(({ on }) => on),
  ];
  const events = [...new Set([...readingOrder, ...heard])].filter((type) => heard.includes(type));
  const handlers = events.map((type) => {
    const hasTerm = messages.get(type)?.fields.some(({ name }) => name === 'term') ?? false;
    return { type, ...handler(copier, rules, type, hasTerm) };
  });
  const shared = rules.filter(isShared).map((rule) => sharedRule(copier, rule).text);
  const init = initFunction(copier, definition);
  const functions = helpers(copier, (node) => !isType(node));
  const code = [...handlers.map(({ text }) => text), ...shared, ...functions].join('\n');
  const types = [
    `interface State {\n${fieldsText(
      copier,
      state.filter(({ name }) => name in start),
    )}\n}`,
    init,
    `type Message = ${events.filter((type) => messages.has(type)).join(' | ')};`,
    'interface Envelope { from: NodeId; to: NodeId }',
    ...events.map((type) => {
      const message = messages.get(type);
      if (message)
        return `${message.comment}interface ${type} extends Envelope {\ntype: '${type}';\n${fieldsText(copier, message.fields)}\n}`;
      return code.includes(`: ${type}`)
        ? `type ${type} = Extract<LocalEvent, { type: '${type}' }>;`
        : '';
    }),
  ];
  const actions = actionsClass(copier, code);
  for (const name of ['Effect', 'LocalEvent', 'NodeId']) copier.addImport(`type ${name}`);
  return [
    `// Raft as of chapter ${chapterNumber(chapter.name)}, in one file. It gives away the solutions to the exercises so far.
    // Generated from the rules of the chapters. Do not edit.
    //
    // In every function, \`me\` is this node's state, and \`act\` collects what the node wants done, such
    // as sending a message. Each rule starts with its name and its source: § and Fig. refer to the
    // extended Raft paper, and "thesis" to Ongaro's dissertation.${code.includes('act.persist(') ? '' : '\n//\n// Nothing is written to disk yet, so a node that restarts forgets everything.'}`,
    [...copier.imports]
      .map(([file, names]) => `import { ${[...names].sort().join()} } from '../../${file}';`)
      .sort()
      .join('\n'),
    `/** Handles one event. Returns the next state, and the effects to carry out in order. */
    function step(before: State, event: Message | LocalEvent): { state: State; effects: Effect[] } {
      const me = { ...before };${'log' in start ? '\n// A state that was stored as JSON has its log as a plain list.\nif (!(me.log instanceof Log)) me.log = Log.of(me.log);' : ''}
      const act = new Actions(me, event);

      ${handlers.map(({ type, call }) => `if (event.type === '${type}') ${call}`).join('\nelse ')}

      ${closingRules(rules)
        .map((rule) => sharedRule(copier, rule).call)
        .join('\n')}
      return { state: me, effects: act.effects };
    }`,
    ...section(
      'One handler for each event',
      handlers.map(({ text }) => text),
    ),
    ...section('Rules that are not tied to one event', [
      messages.has('RequestVote') ? sharedNote : '',
      ...shared,
    ]),
    ...section('Helpers', functions),
    ...section('State and messages', [...types, ...helpers(copier, isType)]),
    ...section('Effects', [actions]),
    'export default { init, step };',
  ].join('\n\n');
}

/** The chapters' comments are wider than their code, and the formatter leaves comments alone. */
function withWrappedComments(code: string): string {
  const width = 100;
  const wrapped = (start: string, text: string) =>
    wrapAnsi(text.replace(/\n *(\/\/|\*)/g, '').trim(), width - start.length).replace(/^/gm, start);
  const fits = (comment: string) => comment.split('\n').every((line) => line.length <= width);
  return code
    .replace(
      new RegExp(`^(?=.{${width + 1}})( *// )(.*(?:\n\\1.*)*)`, 'gm'),
      (_, start: string, text: string) => wrapped(start, text),
    )
    .replace(/^( *)\/\*\*([^]*?)\*\//gm, (comment, indent: string, text: string) =>
      fits(comment) ? comment : `${indent}/**\n${wrapped(`${indent} * `, text)}\n${indent} */`,
    );
}

const section = (title: string, parts: readonly string[]) =>
  parts.length === 0 ? [] : [`// ----- ${title} -----`, ...parts];

const helpers = (copier: Copier, isWanted: (node: ts.Node) => boolean) =>
  [...copier.helpers]
    .filter(([node]) => isWanted(node))
    .sort(([one], [other]) => inBookOrder(one, other))
    .map(([, text]) => text);

const isNodeDefinition = (node: ts.Node): node is ts.CallExpression =>
  ts.isCallExpression(node) && node.expression.getText() === 'nodeFromRules';

/** The fields of the state and of each message, from the `P` in `nodeFromRules<P>`. */
function protocolOf({ checker }: Copier, definition: ts.CallExpression) {
  const protocol = checker.getTypeFromTypeNode(first(definition, ts.isTypeReferenceNode));
  const fieldsOf = (symbol?: ts.Symbol) =>
    symbol ? checker.getTypeOfSymbol(symbol).getProperties() : [];
  const messages = fieldsOf(protocol.getProperty('messages')).map((message) => {
    const comment = message.declarations?.map(commentOn)[0] ?? '';
    return [message.name, { comment, fields: fieldsOf(message) }] as const;
  });
  return { state: fieldsOf(protocol.getProperty('state')), messages: new Map(messages) };
}

const fieldsText = (copier: Copier, fields: readonly ts.Symbol[]) =>
  fields
    .flatMap(({ declarations }) => declarations?.[0] ?? [])
    .sort(inBookOrder)
    .map((field) => copier.withComment(field))
    .join('\n');

const isInit = (node: ts.Node): node is ts.PropertyAssignment =>
  ts.isPropertyAssignment(node) && node.name.getText() === 'init';

function initFunction(copier: Copier, definition: ts.Node): string {
  const fields = initialFields(copier, first(definition, isInit).initializer);
  const restores = fields.includes('...saved');
  if (restores) copier.addImport('type Saved');
  return `/** A node's first state.${restores ? ' After a crash, `saved` has what it wrote with `act.persist`.' : ''} */
  function init(id: NodeId, peers: readonly NodeId[]${restores ? ', saved?: Saved<State>' : ''}): State {
    return {\n${fields.join(',\n')} };
  }`;
}

/** The fields that an `init` sets, including those that it takes from the `init` of an earlier chapter. */
function initialFields(copier: Copier, init: ts.Expression): string[] {
  const earlier = ts.isPropertyAccessExpression(init) && copier.declarationOf(init.expression);
  if (earlier) return initialFields(copier, first(earlier, isInit).initializer);
  return first(init, ts.isObjectLiteralExpression).properties.flatMap((field) =>
    ts.isSpreadAssignment(field) && ts.isCallExpression(field.expression)
      ? initialFields(copier, field.expression.expression)
      : copier.withComment(field),
  );
}

/** The rule engine's class of actions, with only those that `code` uses, and with the file's own message types. */
function actionsClass(copier: Copier, code: string): string {
  const typedMethods: Record<string, string> = {
    send: `send(to: NodeId, body: Body): void { this.effects.push({ type: 'send', message: { ...body, from: this.me.id, to } }); }`,
    broadcast:
      'broadcast(body: Body): void { for (const peer of this.me.peers) this.send(peer, body); }',
    reply: `reply(body: Body): void {
      if (!('from' in this.event)) throw new Error(\`\${this.event.type} has no sender to reply to\`);
      this.send(this.event.from, body);
    }`,
  };
  const methods = first(parsedFile(actionsFile), ts.isClassDeclaration)
    .members.filter(ts.isMethodDeclaration)
    .filter(({ name }) => name.getText() === 'send' || code.includes(`act.${name.getText()}(`))
    .map((method) => typedMethods[method.name.getText()] ?? copier.withComment(method));
  return `/** A message without its envelope. */
  type Body<M = Message> = M extends Message ? Omit<M, keyof Envelope> : never;

  /** Collects what a step asks the outside world to do, in order. */
  class Actions {
    readonly effects: Effect[] = [];
    readonly me: State;
    readonly event: Message | LocalEvent;

    constructor(me: State, event: Message | LocalEvent) { this.me = me; this.event = event; }

    ${methods.join('\n\n')}
  }`;
}
