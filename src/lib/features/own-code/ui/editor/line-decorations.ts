/** Draws a run's line marks in the editor. The marks move with their lines as the user edits. */
import { RangeSet, StateEffect, StateField, type Text } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  gutterLineClass,
  GutterMarker,
  WidgetType,
  type DecorationSet,
} from '@codemirror/view';
import type { LineMark } from './line-mark.ts';

/** The priority of each kind of mark. A line with several marks shows the highest. */
const weights = { ran: 0, changed: 1, untested: 2, deciding: 3, error: 4 } as const;

class LineNote extends WidgetType {
  readonly text: string;

  constructor(text: string) {
    super();
    this.text = text;
  }

  override eq(other: LineNote): boolean {
    return other.text === this.text;
  }

  toDOM(): HTMLElement {
    const note = document.createElement('span');
    note.className = 'cm-note';
    note.textContent = this.text;
    return note;
  }
}

class MarkedNumber extends GutterMarker {
  constructor(kind: LineMark['kind']) {
    super();
    this.elementClass = `cm-${kind}`;
  }
}

interface Decorations {
  readonly lines: DecorationSet;
  readonly numbers: RangeSet<GutterMarker>;
}

const setMarks = StateEffect.define<readonly LineMark[]>();

export const lineMarksField = StateField.define<Decorations>({
  create: () => ({ lines: Decoration.none, numbers: RangeSet.empty }),
  update({ lines, numbers }, { effects, changes, newDoc }) {
    const marks = effects.find((effect) => effect.is(setMarks))?.value;
    if (marks) return draw(marks, newDoc);
    return { lines: lines.map(changes), numbers: numbers.map(changes) };
  },
  provide: (field) => [
    EditorView.decorations.from(field, ({ lines }) => lines),
    gutterLineClass.from(field, ({ numbers }) => numbers),
  ],
});

function draw(marks: readonly LineMark[], doc: Text): Decorations {
  const lines = marks.flatMap(({ line, kind, note }) => {
    const { from, to } = doc.line(line);
    const ground = Decoration.line({ class: `cm-${kind}` }).range(from);
    if (!note) return [ground];
    return [ground, Decoration.widget({ widget: new LineNote(note), side: 1 }).range(to)];
  });
  const numbers = marks.map(({ line, kind }) => new MarkedNumber(kind).range(doc.line(line).from));
  return { lines: Decoration.set(lines, true), numbers: RangeSet.of(numbers, true) };
}

/** Shows `marks`. With `mayScroll`, it also scrolls to the last mark of the highest priority. */
export function showLineMarks(
  view: EditorView,
  marks: readonly LineMark[],
  mayScroll: boolean,
): void {
  const { doc } = view.state;
  const sorted = marks
    .filter(({ line }) => Number.isInteger(line) && line >= 1 && line <= doc.lines)
    .sort((a, b) => weights[a.kind] - weights[b.kind]);
  const onePerLine = [...new Map(sorted.map((mark) => [mark.line, mark])).values()];
  view.dispatch({ effects: setMarks.of(onePerLine) });
  const weightiest = sorted.at(-1);
  if (weightiest && mayScroll) scrollToLine(view, weightiest.line);
}

/** Scrolls only the editor. CodeMirror's `scrollIntoView` would also scroll the page, away from the run on a phone. */
export function scrollToLine(view: EditorView, line: number): void {
  const { from } = view.state.doc.line(line);
  const { top, bottom } = view.lineBlockAt(from);
  const { scrollTop, clientHeight } = view.scrollDOM;
  const margin = 2 * view.defaultLineHeight;
  const isInSight = top >= scrollTop && bottom + margin <= scrollTop + clientHeight;
  if (isInSight) return;
  const centre = (): void => {
    view.scrollDOM.scrollTop = view.lineBlockAt(from).top - clientHeight / 2;
  };
  centre();
  // The heights of lines out of sight are estimates. CodeMirror measures them in the next frame, which moves the line.
  view.requestMeasure();
  requestAnimationFrame(centre);
}
