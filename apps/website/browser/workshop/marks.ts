// Highlights the lines that a failure blames in the editor, and shows the values of the failing
// step (a problem's `facts`) below them. Both are decorations, so the text stays as it is.

import type { Range, Text } from '@codemirror/state';
import { StateEffect, StateField } from '@codemirror/state';
import type { DecorationSet } from '@codemirror/view';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import type { Problem, ShownCode } from '../../../../lib/exercise/problem.ts';
import { isEditorFile } from './chapters-to-build-on.ts';

export interface EditorMarks {
  readonly lines: readonly number[];
  /** The line below which the values stand. */
  readonly lastLine: number;
  readonly values: HTMLElement | undefined;
}

/** The code of a problem that is in the editor, the likeliest excerpt first. */
export const listCodeInEditor = ({ code }: Problem): ShownCode[] =>
  code.filter(({ file }) => isEditorFile(file));

/** The values belong to the likeliest excerpt, which may be in another file. */
export const hasValuesInEditor = ({ code, facts }: Problem): boolean =>
  facts.length > 0 && isEditorFile(code[0]?.file);

/** Returns the line that is known to be at fault, or else the student's executable lines. */
export function listSuspectLines(code: ShownCode): number[] {
  const { line, lines, markedLine, fillerLines = [], suppliedLines = [] } = code;
  if (markedLine !== undefined) return [markedLine];

  // Filler lines are comments and signatures, and supplied lines came with the exercise.
  const all = lines.map((_, offset) => line + offset);
  const studentLines = all.filter(
    (each) => !fillerLines.includes(each) && !suppliedLines.includes(each),
  );
  return studentLines.length > 0 ? studentLines : all;
}

/** `values` is the element that shows the problem's facts. */
export function buildEditorMarks(problem: Problem, values: HTMLElement): EditorMarks | undefined {
  const code = listCodeInEditor(problem);
  const [first] = code;
  if (!first) return undefined;

  return {
    lines: [...new Set(code.flatMap(listSuspectLines))],
    lastLine: first.markedLine ?? first.line + first.lines.length - 1,
    values: hasValuesInEditor(problem) ? values : undefined,
  };
}

class ValuesWidget extends WidgetType {
  private readonly element: HTMLElement;

  constructor(element: HTMLElement) {
    super();
    this.element = element;
  }

  override toDOM(): HTMLElement {
    return this.element;
  }
}

/**
 * Attaches the widget before the start of the next line (`side: -1`), if there is one. At the end
 * of `line`, the widget would precede the line break. CodeMirror would then miss that break when it
 * reads typed text from the page, and delete it.
 */
function placeBelow(line: number, widget: WidgetType, doc: Text): Range<Decoration> {
  if (line >= doc.lines) {
    return Decoration.widget({ widget, block: true, side: 1 }).range(doc.length);
  }
  return Decoration.widget({ widget, block: true, side: -1 }).range(doc.line(line + 1).from);
}

function buildDecorations({ lines, lastLine, values }: EditorMarks, doc: Text): DecorationSet {
  const lineAt = (number: number) => doc.line(Math.min(number, doc.lines));
  const all: Range<Decoration>[] = lines.map((line) =>
    Decoration.line({ class: 'suspect' }).range(lineAt(line).from),
  );
  if (values) all.push(placeBelow(lastLine, new ValuesWidget(values), doc));

  const needsSorting = true;
  return Decoration.set(all, needsSorting);
}

export const setMarks = StateEffect.define<EditorMarks | undefined>();

/** Until the next verdict, the marks move with their lines. */
export const marksField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(before, { changes, effects, newDoc }) {
    for (const effect of effects) {
      if (effect.is(setMarks)) {
        return effect.value ? buildDecorations(effect.value, newDoc) : Decoration.none;
      }
    }
    return before.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});
