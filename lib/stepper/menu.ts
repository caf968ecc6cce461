// The list of what can happen next: its moves, its keys, and its lines.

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
  readonly input: string;
  /** An index among the choices that match what is typed. */
  readonly chosen: number;
}

/** The usual moves come first, and the many smaller groups that could talk come last. */
export function listMoveChoices({ world, powers }: PlayerTurn): MoveChoice[] {
  const moves = listPossibleMoves(world, powers);
  const those = (...types: Move['act']['type'][]) =>
    moves
      .filter(({ act }) => types.includes(act.type))
      .map((move) => ({ name: move.name, says: sayMove(world, move), also: wordsFor(move) }));
  const talks = [world.nodes, ...listNodeSubsets(world.nodes).filter(({ length }) => length > 1)]
    .filter((group) => findNextMessageAmong(world, group))
    .map((group) => ({
      name: formatTalkMove(group),
      says: `${list(group)} talk until they are quiet`,
    }));
  return [
    ...those('deliver'),
    ...talks.slice(0, 1),
    ...those('timeout'),
    ...those('request', 'change', 'transfer'),
    ...those('crash', 'restart'),
    ...those('partition', 'cut', 'heal'),
    ...those('drop'),
    ...those('duplicate'),
    ...talks.slice(1),
  ];
}

function sayMove({ inFlight }: World, { on, label, act }: Move): string {
  if (act.type === 'heal') {
    return on === undefined ? 'Restore every link' : `Undo the cut: ${on} reaches everybody again`;
  }
  const flying = inFlight.find(({ id }) => id === on);
  if (!flying) return label;
  const { id, message } = flying;
  // The gist comes first, because the screen cuts off the last fields.
  return `${formatMessageId(id)} (${formatShortLabel(message)}) ${formatFields(messageContentOf(message), true)}`;
}

function wordsFor({ on, act }: Move): string[] {
  if (act.type === 'request') return keywordsForCommand(act.command);
  if (act.type === 'heal') return ['reconnect', 'connect'];
  if (act.type === 'partition') {
    return keywordsForCut(act.groups.some((side) => side.length === 1 && side[0] === on));
  }
  return [];
}

export const matchesMoveName = (typed: string, { name }: MoveChoice): boolean =>
  tokenizeMove(typed).join(' ') === tokenizeMove(name).join(' ');

export const listMatchingMoves = ({
  turn,
  input: typed,
}: Pick<StepperMoveMenu, 'turn' | 'input'>): MoveChoice[] =>
  searchMoves(turn, listMoveChoices(turn), typed);

/** The menu after a key that types or chooses. */
export function pressInMenu(menu: StepperMoveMenu, key: string): StepperMoveMenu {
  const { input: typed, chosen } = menu;
  if (key === 'backspace') return { ...menu, input: typed.slice(0, -1), chosen: 0 };
  if (key.length === 1) return { ...menu, input: (typed + key).slice(0, 60), chosen: 0 };
  const count = Math.max(1, listMatchingMoves(menu).length);
  if (key === 'down') return { ...menu, chosen: (chosen + 1) % count };
  return key === 'up' ? { ...menu, chosen: (chosen + count - 1) % count } : menu;
}

/** A line for each choice, with the descriptions in a column. */
export function moveChoiceLines(choices: readonly MoveChoice[]): string[] {
  const width = Math.max(...choices.map(({ name }) => name.length));
  return choices.map(
    ({ name, says }) => `${padToWidth(name, width)}  ${applyStyle('quiet', says)}`,
  );
}

/** The list shows these moves only once they are typed, so its last line has to mention them. */
function examplesFor({ world, powers: { free = [] } }: PlayerTurn): string[] {
  const pair = world.nodes.slice(0, 2).join(' ');
  const examples = free.map((verb) => (verb === 'ask' ? 'x=5, read' : `${verb} ${pair}`));
  return examples.length > 0 && world.nodes.length > 2
    ? [applyStyle('quiet', `  Type for more: ${examples.join(', ')}`)]
    : [];
}

/** A heading, and as many choices around the chosen one as fit into these rows. */
export function moveMenuLines(menu: StepperMoveMenu, rows: number): string[] {
  const choices = listMatchingMoves(menu);
  if (choices.length === 0) {
    return ['No move that is possible now matches that. Backspace deletes a letter.'];
  }
  const examples = menu.input === '' && rows > 3 ? examplesFor(menu.turn) : [];
  const room = rows - 1 - examples.length;
  const top = Math.max(0, Math.min(menu.chosen - Math.floor(room / 2), choices.length - room));
  const lines = moveChoiceLines(choices).map((line, index) =>
    index === menu.chosen ? applyStyle('accent', `> ${line}`) : `  ${line}`,
  );
  const place = applyStyle('quiet', `${menu.chosen + 1} of ${choices.length}`);
  return [
    `${applyStyle('strong', 'What happens next?')}  ${place}`,
    ...lines.slice(top, top + room),
    ...examples,
  ];
}
