// The menu in which a reader of the terminal's stepper chooses what happens next in the cluster.
// Each choice is a move, such as `crash A`, or `talk A B`, which delivers the messages between
// those nodes until none is left. Typing filters the choices, by the search in move-search.ts.

import type { Move } from '../cluster/moves.ts';
import { listPossibleMoves, findNextMessageAmong, formatTalkMove } from '../cluster/moves.ts';
import type { World } from '../cluster/world.ts';
import { formatShortLabel } from '../presentation/narrator/messages.ts';
import { padToWidth, applyStyle } from '../terminal/text.ts';
import { messageContentOf, list, formatFields, formatMessageId } from '../trace/format-values.ts';
import type { MoveChoice } from './move-search.ts';
import {
  listNodeSubsets,
  searchMoves,
  keywordsForCommand,
  keywordsForCut,
  tokenizeMove,
} from './move-search.ts';
import type { PlayerTurn } from './interactive-run.ts';

export interface StepperMoveMenu {
  readonly turn: PlayerTurn;
  /** What the reader has typed. */
  readonly input: string;
  /** The position of the highlighted choice, among those that match the input. */
  readonly chosen: number;
}

const maxInputLength = 60;

/**
 * Lists the moves that are possible in the cluster (`world`), among the kinds that are allowed
 * (`powers`). The most common come first, and the many smaller groups that could talk come last.
 */
export function listMoveChoices({ world, powers }: PlayerTurn): MoveChoice[] {
  const moves = listPossibleMoves(world, powers);
  const choicesOfType = (...types: Move['act']['type'][]) =>
    moves
      .filter(({ act }) => types.includes(act.type))
      .map((move) => ({
        name: move.name,
        says: describeMove(world, move),
        also: listExtraKeywords(move),
      }));

  // The groups that have a message to deliver can talk. The whole cluster is the first of them.
  const groups = [world.nodes, ...listNodeSubsets(world.nodes).filter(({ length }) => length > 1)];
  const talks = groups
    .filter((group) => findNextMessageAmong(world, group))
    .map((group) => ({
      name: formatTalkMove(group),
      says: `${list(group)} talk until they are quiet`,
    }));

  return [
    ...choicesOfType('deliver'),
    ...talks.slice(0, 1),
    ...choicesOfType('timeout'),
    ...choicesOfType('request', 'change', 'transfer'),
    ...choicesOfType('crash', 'restart'),
    ...choicesOfType('partition', 'cut', 'heal'),
    ...choicesOfType('drop'),
    ...choicesOfType('duplicate'),
    ...talks.slice(1),
  ];
}

/** A move's `on` is the node or the message that the move applies to. */
function describeMove({ inFlight }: World, { on, label, act }: Move): string {
  if (act.type === 'heal') {
    return on === undefined ? 'Restore every link' : `Undo the cut: ${on} reaches everybody again`;
  }

  // Only a move on a message needs more than its own label.
  const envelope = inFlight.find(({ id }) => id === on);
  if (!envelope) return label;

  // The short label comes before the fields, because the screen cuts off the end of a long line.
  const { id, message } = envelope;
  const fields = formatFields(messageContentOf(message), true);
  return `${formatMessageId(id)} (${formatShortLabel(message)}) ${fields}`;
}

function listExtraKeywords({ on, act }: Move): string[] {
  if (act.type === 'request') return keywordsForCommand(act.command);
  if (act.type === 'heal') return ['reconnect', 'connect'];
  if (act.type === 'partition') {
    const isolatesNode = act.groups.some((side) => side.length === 1 && side[0] === on);
    return keywordsForCut(isolatesNode);
  }
  return [];
}

/** Whether the input is the move's full name, apart from such differences as upper case. */
export const matchesMoveName = (input: string, { name }: MoveChoice): boolean =>
  tokenizeMove(input).join(' ') === tokenizeMove(name).join(' ');

export const listMatchingMoves = ({
  turn,
  input,
}: Pick<StepperMoveMenu, 'turn' | 'input'>): MoveChoice[] =>
  searchMoves(turn, listMoveChoices(turn), input);

/** Returns the menu after a key that edits the input or moves the highlight, which wraps around. */
export function pressInMenu(menu: StepperMoveMenu, key: string): StepperMoveMenu {
  const { input, chosen } = menu;
  if (key === 'backspace') return { ...menu, input: input.slice(0, -1), chosen: 0 };
  if (key.length === 1) {
    return { ...menu, input: (input + key).slice(0, maxInputLength), chosen: 0 };
  }

  const count = Math.max(1, listMatchingMoves(menu).length);
  if (key === 'down') return { ...menu, chosen: (chosen + 1) % count };
  if (key === 'up') return { ...menu, chosen: (chosen + count - 1) % count };
  return menu;
}

/** Returns a line for each choice, with the descriptions in a column. */
export function moveChoiceLines(choices: readonly MoveChoice[]): string[] {
  const width = Math.max(...choices.map(({ name }) => name.length));
  return choices.map(
    ({ name, says }) => `${padToWidth(name, width)}  ${applyStyle('quiet', says)}`,
  );
}

/** Returns a heading, and as many choices around the highlighted one as fit into `rows`. */
export function moveMenuLines(menu: StepperMoveMenu, rows: number): string[] {
  const choices = listMatchingMoves(menu);
  if (choices.length === 0) {
    return ['No available move matches what you typed. Press Backspace to edit it.'];
  }

  const counter = applyStyle('quiet', `${menu.chosen + 1} of ${choices.length}`);
  const heading = `${applyStyle('strong', 'What happens next?')}  ${counter}`;
  const examples = menu.input === '' && rows > 3 ? unlistedMoveLines(menu.turn) : [];
  const lines = moveChoiceLines(choices).map((line, position) =>
    position === menu.chosen ? applyStyle('accent', `> ${line}`) : `  ${line}`,
  );

  // The highlight stays in the middle, except near either end of the list.
  const choiceRows = rows - 1 - examples.length;
  const centeredTop = menu.chosen - Math.floor(choiceRows / 2);
  const top = Math.max(0, Math.min(centeredTop, choices.length - choiceRows));
  return [heading, ...lines.slice(top, top + choiceRows), ...examples];
}

/** Some moves appear only once they are typed, so the menu's last line gives examples of them. */
function unlistedMoveLines(turn: PlayerTurn): string[] {
  const { world, powers } = turn;

  // `free` has the verbs whose operands the reader may choose freely.
  const unlistedVerbs = powers.free ?? [];
  if (unlistedVerbs.length === 0 || world.nodes.length <= 2) return [];

  const pair = world.nodes.slice(0, 2).join(' ');
  // A node without a state machine, for example, can't serve a read.
  const requests = ['x=5', 'read'].filter((input) => searchMoves(turn, [], input).length > 0);
  const examples = unlistedVerbs.flatMap((verb) => (verb === 'ask' ? requests : `${verb} ${pair}`));
  return [applyStyle('quiet', `  Type for more: ${examples.join(', ')}`)];
}
