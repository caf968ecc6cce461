// Checks an exercise after each pause in the typing, and at once on Ctrl+S. A new check cancels the
// check before it. The hook lives as long as the page, so it never removes its listeners.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { ExplainedCompilerError } from '../../../../lib/type-check/advice/mistakes.ts';
import { onStorageChange, readStorage } from '../platform/storage.ts';
import type { WorkshopVerdict } from './workshop-verdict.ts';
import { buildErrorVerdict } from './workshop-verdict.ts';
import { EditorChecker } from './checker.ts';
import { listEarlierChapters } from './chapters-to-build-on.ts';
import type { ExerciseData } from './exercise-data.ts';
import { exerciseStorageKey } from '../platform/exercise-results.ts';

export const typingPauseMs = 400;

interface Options {
  /** One chapter, or the capstone's milestones. */
  readonly assignments: readonly [Assignment, ...Assignment[]];
  readonly file: string;
  readonly getText: () => string;
  /** The type errors are known before any verdict. */
  readonly onCompiled: (compilerErrors: readonly ExplainedCompilerError[]) => void;
  /** Receives each preliminary verdict, and then the final one. */
  readonly onVerdict: (verdict: WorkshopVerdict, isFinal: boolean) => void;
}

export function useExerciseCheck(options: Options) {
  const { assignments, file } = options;
  // The callbacks below are created once, but must call the options of the latest render.
  const latestOptions = useRef(options);
  latestOptions.current = options;

  const [data, setData] = useState<ExerciseData>();
  // Whether every stage of the check has ended. Tests wait for that, whatever the verdict says.
  const [isFinal, setFinal] = useState(false);

  const { checker, checkAfter } = useMemo(() => {
    const checker = new EditorChecker(assignments, file);
    let controller = new AbortController();
    let timer: number | undefined;

    const runCheck = async (text: string, { signal }: AbortController) => {
      const report = (next: WorkshopVerdict, isLast = false) => {
        if (!signal.aborted) latestOptions.current.onVerdict(next, isLast);
      };

      let compilerErrors: readonly ExplainedCompilerError[] = [];
      try {
        const compiled = await checker.compile(text);
        if (signal.aborted) return;
        compilerErrors = compiled.compilerErrors;
        latestOptions.current.onCompiled(compilerErrors);
        report(await checker.judge({ text, compiled, signal, report }), true);
      } catch (error) {
        report(buildErrorVerdict(error, compilerErrors), true);
      }
      if (!signal.aborted) setFinal(true);
    };

    const checkAfter = (delayMs: number) => {
      setFinal(false);
      controller.abort();
      controller = new AbortController();
      clearTimeout(timer);
      timer = window.setTimeout(
        () => void runCheck(latestOptions.current.getText(), controller),
        delayMs,
      );
    };
    return { checker, checkAfter };
  }, []);

  useEffect(() => {
    // If the download fails, the check fails too, and its verdict says so.
    checker.data.then(setData, () => undefined);
    checkAfter(0);

    // A check also uses the student's earlier exercises, which another tab may change.
    const earlierKeys = listEarlierChapters(assignments[0]).map(({ name }) =>
      exerciseStorageKey(name),
    );
    let earlierTexts = earlierKeys.map((key) => readStorage(key));
    onStorageChange(() => {
      const texts = earlierKeys.map((key) => readStorage(key));
      if (texts.some((text, index) => text !== earlierTexts[index])) checkAfter(typingPauseMs);
      earlierTexts = texts;
    });

    document.addEventListener('keydown', (event) => {
      if (!isSaveShortcut(event)) return;
      event.preventDefault();
      checkAfter(0);
    });
  }, []);

  return { checker, checkAfter, data, isFinal };
}

const isSaveShortcut = ({ ctrlKey, metaKey, altKey, shiftKey, key }: KeyboardEvent): boolean =>
  (ctrlKey || metaKey) && !altKey && !shiftKey && key.toLowerCase() === 's';
