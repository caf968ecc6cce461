// A live figure: the cluster, one sentence, and Next. A reader can take the run over, open its details, and present it.

import { useMemo, useRef, useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import { sceneAt } from '../../../../lib/story/picture/recorded.ts';
import { chapterNumber } from '../../../../lib/chapter/files.ts';
import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../../lib/chapter/assignment.ts';
import type { Figure } from './marker.ts';
import type { RunMoment } from '../run/address.ts';
import { addressOf, correctionIn, hasAddress } from '../run/address.ts';
import { Details } from '../panels/details.tsx';
import { Caption } from './caption.tsx';
import { Controls } from './controls.tsx';
import { Invitation } from './invitation.tsx';
import { usePlayer } from './player.ts';
import { placeInStory } from './position.ts';
import { useRoom } from './room.ts';
import { isSwitchedOff } from './rule-switch.ts';
import { useWatch } from './watch.ts';
import { useClicker, usePresentation } from '../lecture/presentation.ts';
import { Tools } from '../lecture/tools.tsx';
import type { LiveRun } from '../run/live-run.ts';
import { movesAt } from '../run/moves.ts';
import { sayPart } from '../panels/part-picker.tsx';
import { isAboutNodes } from '../panels/question.tsx';
import { openRecording } from '../recording/open.ts';
import { ClusterStage } from '../stage/stage.tsx';
import { inSite } from '../platform/in-site.ts';

interface Props extends Figure {
  /** The moment that somebody shared, if any. */
  readonly shared?: RunMoment | undefined;
  /** What is wrong with the link that has led here. */
  readonly warning?: string | undefined;
  /** True in the lesson of another chapter, where a link has to name the figure's own. */
  readonly isBorrowed?: boolean;
}

const report = (error: unknown) => alert(error instanceof Error ? error.message : String(error));

export function Live({ shared, warning, isBorrowed, ...figure }: Props) {
  const { original, marker } = figure;
  const player = usePlayer(figure, shared ?? original);
  const watching = useWatch(player, report);
  const presentation = usePresentation();
  const { isFullSize } = presentation;
  const lacksOthers = (run: LiveRun) => run.without.length > 0 && !isSwitchedOff(figure, run);
  const [wantsDetails, setDetails] = useState(shared !== undefined && lacksOthers(shared.live));
  const hasDetails = wantsDetails && !isFullSize;
  // A lesson skips the steps that set a run up, so their numbers would only puzzle its reader.
  const countsSteps = !marker || hasDetails || shared !== undefined;
  const box = useRef<HTMLElement>(null);
  useRoom(box);
  const { live, played, step, choices, go, change, pause } = player;
  const { chapter, scenario } = live;
  const { setting, moments, points } = played;
  const { steps } = played.trace;
  // A count that says what is enough would often give the answer away.
  const isAsking =
    steps[step]?.question !== undefined ||
    (step === points[0]?.step && steps.slice(step).some(({ question }) => question));
  const scene = { ...sceneAt(setting, moments, points, step), isAsking };
  const scenes = useMemo(
    () => points.map((each) => sceneAt(setting, moments, points, each.step)),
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
  const story = placeInStory(figure, live);
  const returnTo = (place: RunMoment) => {
    pause();
    change(place);
    focusNext();
  };
  const open = async (file: File | undefined) => {
    if (!file || isFullSize) return;
    pause();
    if (box.current && (await openRecording(file, box.current))) return;
    const { runInFile } = await import('../run/open-trace.ts');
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
          {isBorrowed && <span>with chapter {chapterNumber(chapter.name)}’s rules </span>}
          {lacksOthers(live) && (
            <span class="wrong">without {live.without.map(sayPart).join(' and ')} </span>
          )}
          {countsSteps && (
            <span class="quiet">
              step {step} of {steps.length}
            </span>
          )}
        </span>
        <Tools
          {...{ presentation, scene, pause }}
          title={scenario.title}
          name={`${scenario.name}.step-${step}`}
          hash={hasAddress(live) ? () => addressOf({ live, step }, isBorrowed) : undefined}
        />
        {warning && (
          <p class="warning" role="alert">
            {warning}
          </p>
        )}
        {marker && (marker.rule || !isFullSize) && (
          <Invitation {...{ player, figure, focusNext }} />
        )}
      </header>
      <ClusterStage
        scene={scene}
        others={scenes}
        mustFit={isFullSize}
        moves={movesAt(player)}
        point={isPointedAt ? answer : undefined}
        make={({ act }) => player.move(act)}
        onMenu={(isOpen) => isOpen && pause()}
      />
      <Caption
        {...{ player, answer }}
        correction={shared?.live === live ? correctionIn(shared) : undefined}
      />
      <footer>
        <Controls {...{ player, countsSteps }}>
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
        </Controls>
      </footer>
      {hasDetails && (
        <Details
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
  inSite(`traces/${(chapter.rulesFrom ?? chapterOf(chapter)).name}/protocol.html`);
