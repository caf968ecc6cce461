// A figure is an interactive run in a lesson: a picture of the cluster, a caption, and Next. A
// reader can step through the scripted run (the "story"), take it over with moves such as a crash,
// open its details, and present it at full size. This component assembles the figure. Read on in
// this order:
//
// - marker.ts defines the data of a figure, and start.tsx puts the figures into a page.
// - position.ts computes where each control leads, and player.ts keeps that position as state.
// - saved-position.ts writes it as an address, for a link and for a reload.
// - experiment.ts and rule-switch.ts follow the two things that a lesson invites a reader to try.
// - prompt.ts, invitation.tsx, caption.tsx, and controls.tsx are the text and the buttons.

import { useMemo, useRef, useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import { buildSceneAtStep } from '../../../../lib/presentation/picture/recorded.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../../lib/chapter/assignment.ts';
import type { Figure } from './marker.ts';
import type { RunPosition } from '../run/address.ts';
import { describeChangesSinceLink, hasAddress } from '../run/address.ts';
import { DetailsPanel } from '../panels/details.tsx';
import { FigureCaption } from './caption.tsx';
import { FigureControls } from './controls.tsx';
import { InvitationPanel } from './invitation.tsx';
import type { FigurePlayer } from './player.ts';
import { useFigurePlayer } from './player.ts';
import { findTakeoverPosition } from './position.ts';
import { useFitInViewport } from './fit-in-viewport.ts';
import { isSwitchedOff } from './rule-switch.ts';
import {
  formatFigureAddress,
  formatSavedPositions,
  parseSavedPositions,
  withLinkedQuestion,
} from './saved-position.ts';
import { useRealClusterWatch } from './watch-real-cluster.ts';
import { useClicker, usePresentationMode } from '../lecture/presentation.ts';
import { LectureTools } from '../lecture/tools.tsx';
import type { LiveRun } from '../run/live-run.ts';
import { listMovesAt } from '../run/moves.ts';
import { formatRulePart } from '../panels/part-picker.tsx';
import { isAboutNodes } from '../panels/question.tsx';
import { openRecording } from '../recording/open.ts';
import { ClusterView } from '../stage/cluster-view.tsx';
import { alertError, loadOnDemand } from '../platform/on-demand.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { useSavedState } from '../platform/reader-state.ts';
import { siteUrl } from '../platform/site-url.ts';

interface Props extends Figure {
  /** The moment that somebody shared, if any. */
  readonly shared?: RunPosition | undefined;
  /** Says what is wrong with the link that the reader has followed. */
  readonly warning?: string | undefined;
  /** True in the lesson of another chapter, where a link has to name the figure's chapter. */
  readonly isBorrowed?: boolean;
  /** Keeps the reader's position under `name`, which no other figure of the page has. */
  readonly keptIn?: { readonly state: ReaderState; readonly name: string };
}

export function LiveFigure({ shared, warning, isBorrowed, keptIn, ...figure }: Props) {
  const { original, marker } = figure;
  const player = useKeptPlayer(figure, shared, keptIn);
  const watching = useRealClusterWatch(player, alertError);
  const presentation = usePresentationMode();
  const { isFullSize } = presentation;

  // The figure's switch shows its own state. Any other missing rule must be pointed out.
  const lacksOtherRules = (run: LiveRun) => run.without.length > 0 && !isSwitchedOff(figure, run);
  const [wantsDetails, setDetails] = useState(
    () => player.live !== original.live && lacksOtherRules(player.live),
  );
  const hasDetails = wantsDetails && !isFullSize;
  // A lesson skips the steps that set a run up, so their numbers would only puzzle its reader.
  // Only a figure in a lesson has a `marker`.
  const countsSteps = !marker || hasDetails || shared !== undefined;
  const box = useRef<HTMLElement>(null);
  useFitInViewport(box);

  // `live` describes the run, and `played` is its replay. A moment is the cluster after one step,
  // and a scene is what the picture draws. The `points` are turning points: the steps that matter.
  const { live, played, step, choices, go, change, pause } = player;
  const { chapter, scenario } = live;
  const { setting, moments, points } = played;
  const { steps } = played.trace;
  const scene = {
    ...buildSceneAtStep(setting, moments, points, step),
    isAsking: isQuestionAhead(player),
  };
  const turningPointScenes = useMemo(
    () => points.map((each) => buildSceneAtStep(setting, moments, points, each.step)),
    [played],
  );
  const { moment } = scene;

  // At full size, a lecturer's remote control moves by turning points, or with Shift by steps.
  useClicker(isFullSize, (direction, isSingleStep) => {
    if (!isSingleStep) return direction > 0 ? player.next() : player.previous();
    pause();
    return direction > 0 ? player.forward() : go(step - 1);
  });

  const focusNext = () =>
    box.current?.querySelector<HTMLElement>('.main')?.focus({ preventScroll: true });
  const answer = (choice: string) => {
    if (!choices.includes(choice)) return;
    player.answer(choice);
    // The reader may have answered in the picture, and goes on with Next.
    focusNext();
  };

  const takeoverPosition = findTakeoverPosition(figure, live);
  const returnTo = (position: RunPosition) => {
    pause();
    change(position);
  };

  const openFile = async (file: File | undefined) => {
    if (!file || isFullSize) return;
    pause();

    // A stress recording or a cluster's log has its own view. Any other file must be a trace.
    if (box.current && (await openRecording(file, box.current))) return;
    const { readLiveRunFromFile } = await loadOnDemand(import('../run/open-trace.ts'));
    change({ live: await readLiveRunFromFile(file, chapters), step: 0 });
  };

  const handleKey = (event: KeyboardEvent) => {
    const { target, key } = event;
    if (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) return;
    if (event.altKey || event.ctrlKey || event.metaKey) return;

    if (key === 'ArrowRight') player.forward();
    else if (key === 'ArrowLeft') go(step - 1);
    else if (key === 'w') setDetails(!hasDetails);
    else return;
    event.preventDefault();
  };

  const renderTitle = () => (
    <span class="name">
      {takeoverPosition && (
        <button type="button" class="link to-story" onClick={() => returnTo(takeoverPosition)}>
          Back to the story
        </button>
      )}
      <strong>{scenario.title}</strong>{' '}
      {isBorrowed && <span>with chapter {parseChapterNumber(chapter.name)}’s rules </span>}
      {lacksOtherRules(live) && (
        <span class="wrong">without {live.without.map(formatRulePart).join(' and ')} </span>
      )}
      {countsSteps && (
        <span class="quiet">
          step {step} of {steps.length}
        </span>
      )}
    </span>
  );

  const canAnswerByClickingNode =
    player.asking === 'asked' && isAboutNodes(choices, moment.world.nodes);
  return (
    <article
      class={`live figure ${hasDetails ? 'detailed' : ''} ${isFullSize ? 'full-size' : ''}`}
      ref={box}
      aria-label={scenario.title}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        openFile(event.dataTransfer?.files[0]).catch(alertError);
      }}
      onKeyDown={handleKey}
    >
      <header>
        {renderTitle()}
        <LectureTools
          {...{ presentation, scene, pause }}
          title={scenario.title}
          name={`${scenario.name}.step-${step}`}
          hash={
            hasAddress(live)
              ? () => formatFigureAddress({ ...player.position, step }, isBorrowed)
              : undefined
          }
        />
        {warning && (
          <p class="warning" role="alert">
            {warning}
          </p>
        )}
        {marker && (marker.rule || !isFullSize) && (
          <InvitationPanel {...{ player, figure, isFullSize, focusNext }} />
        )}
      </header>
      <ClusterView
        scene={scene}
        others={turningPointScenes}
        mustFit={isFullSize}
        moves={listMovesAt(player)}
        point={canAnswerByClickingNode ? answer : undefined}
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
          protocol={buildProtocolUrl(original.live.chapter)}
          open={(file) => void openFile(file).catch(alertError)}
        />
      )}
    </article>
  );
}

/** The figure opens where the reader has left it, or else where their link leads. */
function useKeptPlayer(
  figure: Figure,
  shared: Props['shared'],
  keptIn: Props['keptIn'],
): FigurePlayer {
  const { state, name = '' } = keptIn ?? {};
  const openingPositions = useMemo(() => {
    // An old link may lead to a run of another chapter.
    const runChapters = [figure.original, shared ?? figure.original].map(
      ({ live }) => live.chapter,
    );
    const saved = parseSavedPositions(state?.read(name) ?? [], runChapters);
    if (saved.length > 0) return saved;
    return [shared ? withLinkedQuestion(shared, state?.link ?? '') : figure.original];
  }, []);
  const player = useFigurePlayer(figure, openingPositions);

  const { undoStack, position } = player;
  useSavedState(state, name, formatSavedPositions([...undoStack, position]));
  return player;
}

/**
 * Whether the next step has a question, or the figure is at its first turning point and a question
 * follows. The picture's counts then don't say what is enough, which could give the answer away.
 */
function isQuestionAhead({ played, step }: FigurePlayer): boolean {
  const { steps } = played.trace;
  if (steps[step]?.question !== undefined) return true;
  return step === played.points[0]?.step && steps.slice(step).some(({ question }) => question);
}

/**
 * Links to the page with the code of a chapter's rules. Chapter 14 and the capstone's milestones
 * have no such page, so they use another chapter's.
 */
const buildProtocolUrl = (chapter: Assignment): string =>
  siteUrl(`traces/${(chapter.rulesFrom ?? chapterOf(chapter)).name}/protocol.html`);
