// A live figure: the cluster, one sentence, and Next. A reader can take the run over, open its details, and present it.

import { useMemo, useRef, useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import { buildSceneAtStep } from '../../../../lib/presentation/picture/recorded.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../../lib/chapter/assignment.ts';
import type { Figure } from './marker.ts';
import type { RunPosition } from '../run/address.ts';
import { formatRunAddress, describeChangesSinceLink, hasAddress } from '../run/address.ts';
import { DetailsPanel } from '../panels/details.tsx';
import { FigureCaption } from './caption.tsx';
import { FigureControls } from './controls.tsx';
import { InvitationPanel } from './invitation.tsx';
import { useFigurePlayer } from './player.ts';
import { findTakeoverPosition } from './position.ts';
import { useFitInViewport } from './fit-in-viewport.ts';
import { isSwitchedOff } from './rule-switch.ts';
import { useRealClusterWatch } from './watch-real-cluster.ts';
import { useClicker, usePresentationMode } from '../lecture/presentation.ts';
import { LectureTools } from '../lecture/tools.tsx';
import type { LiveRun } from '../run/live-run.ts';
import { listMovesAt } from '../run/moves.ts';
import { formatRulePart } from '../panels/part-picker.tsx';
import { isAboutNodes } from '../panels/question.tsx';
import { openRecording } from '../recording/open.ts';
import { ClusterView } from '../stage/cluster-view.tsx';
import { siteUrl } from '../platform/site-url.ts';

interface Props extends Figure {
  /** The moment that somebody shared, if any. */
  readonly shared?: RunPosition | undefined;
  /** What is wrong with the link that has led here. */
  readonly warning?: string | undefined;
  /** True in the lesson of another chapter, where a link has to name the figure's own. */
  readonly isBorrowed?: boolean;
}

const report = (error: unknown) => alert(error instanceof Error ? error.message : String(error));

export function LiveFigure({ shared, warning, isBorrowed, ...figure }: Props) {
  const { original, marker } = figure;
  const player = useFigurePlayer(figure, shared ?? original);
  const watching = useRealClusterWatch(player, report);
  const presentation = usePresentationMode();
  const { isFullSize } = presentation;
  const lacksOthers = (run: LiveRun) => run.without.length > 0 && !isSwitchedOff(figure, run);
  const [wantsDetails, setDetails] = useState(shared !== undefined && lacksOthers(shared.live));
  const hasDetails = wantsDetails && !isFullSize;
  // A lesson skips the steps that set a run up, so their numbers would only puzzle its reader.
  const countsSteps = !marker || hasDetails || shared !== undefined;
  const box = useRef<HTMLElement>(null);
  useFitInViewport(box);
  const { live, played, step, choices, go, change, pause } = player;
  const { chapter, scenario } = live;
  const { setting, moments, points } = played;
  const { steps } = played.trace;
  // A count that says what is enough would often give the answer away.
  const isAsking =
    steps[step]?.question !== undefined ||
    (step === points[0]?.step && steps.slice(step).some(({ question }) => question));
  const scene = { ...buildSceneAtStep(setting, moments, points, step), isAsking };
  const scenes = useMemo(
    () => points.map((each) => buildSceneAtStep(setting, moments, points, each.step)),
    [played],
  );
  const { moment } = scene;

  useClicker(isFullSize, (direction, isSingleStep) => {
    if (!isSingleStep) return direction > 0 ? player.next() : player.previous();
    pause();
    return direction > 0 ? player.forward() : go(step - 1);
  });
  // A button that disappears would take the keyboard's focus with it.
  const focusNext = () =>
    box.current?.querySelector<HTMLElement>('.main')?.focus({ preventScroll: true });
  const answer = (choice: string) => {
    if (!choices.includes(choice)) return;
    player.answer(choice);
    focusNext();
  };
  const story = findTakeoverPosition(figure, live);
  const returnTo = (place: RunPosition) => {
    pause();
    change(place);
    focusNext();
  };
  const open = async (file: File | undefined) => {
    if (!file || isFullSize) return;
    pause();
    if (box.current && (await openRecording(file, box.current))) return;
    const { readLiveRunFromFile: runInFile } = await import('../run/open-trace.ts');
    change({ live: await runInFile(file, chapters), step: 0 });
  };

  const isPointedAt = player.asking === 'asked' && isAboutNodes(choices, moment.world.nodes);
  return (
    <article
      class={`live figure ${hasDetails ? 'detailed' : ''} ${isFullSize ? 'full-size' : ''}`}
      ref={box}
      aria-label={scenario.title}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        open(event.dataTransfer?.files[0]).catch(report);
      }}
      onKeyDown={(event) => {
        const { target: on, key } = event;
        if (on instanceof HTMLInputElement || on instanceof HTMLSelectElement) return;
        if (event.altKey || event.ctrlKey || event.metaKey) return;
        if (key === 'ArrowRight') player.forward();
        else if (key === 'ArrowLeft') go(step - 1);
        else if (key === 'w') setDetails(!hasDetails);
        else return;
        event.preventDefault();
      }}
    >
      <header>
        <span class="name">
          {story && (
            <button type="button" class="link to-story" onClick={() => returnTo(story)}>
              Back to the story
            </button>
          )}
          <strong>{scenario.title}</strong>{' '}
          {isBorrowed && <span>with chapter {parseChapterNumber(chapter.name)}’s rules </span>}
          {lacksOthers(live) && (
            <span class="wrong">without {live.without.map(formatRulePart).join(' and ')} </span>
          )}
          {countsSteps && (
            <span class="quiet">
              step {step} of {steps.length}
            </span>
          )}
        </span>
        <LectureTools
          {...{ presentation, scene, pause }}
          title={scenario.title}
          name={`${scenario.name}.step-${step}`}
          hash={hasAddress(live) ? () => formatRunAddress({ live, step }, isBorrowed) : undefined}
        />
        {warning && (
          <p class="warning" role="alert">
            {warning}
          </p>
        )}
        {marker && (marker.rule || !isFullSize) && (
          <InvitationPanel {...{ player, figure, focusNext }} />
        )}
      </header>
      <ClusterView
        scene={scene}
        others={scenes}
        mustFit={isFullSize}
        moves={listMovesAt(player)}
        point={isPointedAt ? answer : undefined}
        make={({ act }) => player.move(act)}
        onMenu={(isOpen) => isOpen && pause()}
      />
      <FigureCaption
        {...{ player, answer }}
        correction={shared?.live === live ? describeChangesSinceLink(shared) : undefined}
      />
      <footer>
        <FigureControls {...{ player, countsSteps }}>
          {!isFullSize && (
            <button
              type="button"
              class="more"
              aria-expanded={hasDetails}
              onClick={() => setDetails(!hasDetails)}
            >
              Details
            </button>
          )}
        </FigureControls>
      </footer>
      {hasDetails && (
        <DetailsPanel
          {...{ live, played, moment, go, change, ...watching }}
          protocol={protocolOf(original.live.chapter)}
          open={(file) => void open(file).catch(report)}
        />
      )}
    </article>
  );
}

/** The page with the code of a chapter's rules. Chapter 14 and the capstone's milestones have none of their own. */
const protocolOf = (chapter: Assignment): string =>
  siteUrl(`traces/${(chapter.rulesFrom ?? chapterOf(chapter)).name}/protocol.html`);
