// The playground: a running cluster that a reader can disturb, rewind, and share. The reader picks
// the number of nodes and a chapter whose rules they follow, and can switch off rules or single
// conditions of them ("parts").
//
// Read this folder in this order:
// 1. simulation.ts runs the cluster, and patient-client.ts is its client on the front page.
// 2. simulation-view.tsx animates a simulation, also on the front page and in the exercise editor.
// 3. rewind.tsx has the controls for going back in time.
// 4. address.ts turns a run into a link or saved state, and back.

import { useMemo, useRef, useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import { chapter as persistence } from '../../../../chapters/08-persistence/teaching/chapter.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import { freshClusterSizes } from '../run/fresh-cluster.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { useSavedState } from '../platform/reader-state.ts';
import type { Simulation } from './simulation.ts';
import type { SimulationPlayer } from './simulation-view.tsx';
import { SimulationView } from './simulation-view.tsx';
import { PartPicker, togglePart } from '../panels/part-picker.tsx';
import type { PlaygroundOptions } from './address.ts';
import {
  formatPlaygroundAddress,
  formatSavedRun,
  openSavedRun,
  openPlaygroundLink,
  buildSimulationSetup,
} from './address.ts';
import { RewindControls } from './rewind.tsx';

const defaultOptions: PlaygroundOptions = { chapter: persistence, size: 5, without: [] };

/** Undo can bring back this many runs. */
const maxDiscardedRuns = 20;

export function Playground({ state }: { readonly state: ReaderState }) {
  // `shared` is the run that the reader returns to, or that their link names, if any.
  const [{ shared, warning }, setOpenedLink] = useState(() => {
    const [saved] = state.read('run');
    return saved === undefined ? openPlaygroundLink(state.link) : openSavedRun(saved);
  });
  const [options, setOptions] = useState(shared?.options ?? defaultOptions);
  const { chapter, size, without } = options;
  const setup = useMemo(() => buildSimulationSetup(options), [options]);

  const [discarded, setDiscarded] = useState(() => state.read('discarded'));
  useSavedState(state, 'discarded', discarded);
  const shownSimulation = useRef<Simulation>(undefined);

  /** A run without moves has nothing of the reader's, and is not worth keeping. */
  const listRunToKeep = (simulation = shownSimulation.current) =>
    simulation && simulation.readerMoves.length > 0 ? [formatSavedRun(options, simulation)] : [];
  const discard = (simulation?: Simulation) =>
    setDiscarded([...discarded, ...listRunToKeep(simulation)].slice(-maxDiscardedRuns));
  const undo = () => {
    const opened = openSavedRun(discarded.at(-1) ?? '');
    // Undo discards a run too. That run goes to the far end, where further presses reach it.
    setDiscarded([...listRunToKeep(), ...discarded.slice(0, -1)]);
    setOpenedLink(opened);
    setOptions(opened.shared?.options ?? options);
  };

  const changeOptions = (changed: Partial<PlaygroundOptions>) => {
    discard();
    // Other options start a new run, so the link's run and warning don't apply to them.
    setOpenedLink({});
    setOptions({ ...options, ...changed });
  };

  return (
    <div class="playground">
      {warning && (
        <p class="warning" role="alert">
          {warning}
        </p>
      )}
      <div class="live options">
        <select
          aria-label="Rules"
          value={chapter.name}
          onChange={({ currentTarget }) =>
            changeOptions({
              chapter: chapters[currentTarget.selectedIndex] ?? chapter,
              without: [],
            })
          }
        >
          {chapters.map((each) => (
            <option key={each.name} value={each.name}>
              Chapter {parseChapterNumber(each.name)}: {each.title}
            </option>
          ))}
        </select>
        <select
          aria-label="Nodes"
          value={size}
          onChange={({ currentTarget }) => changeOptions({ size: Number(currentTarget.value) })}
        >
          {freshClusterSizes.map((each) => (
            <option key={each} value={each}>
              {each} nodes
            </option>
          ))}
        </select>
        <PartPicker
          node={chapter.node}
          without={without}
          toggle={(part) => changeOptions({ without: togglePart(without, part) })}
        />
      </div>
      <SimulationView
        {...setup}
        shared={shared?.simulation}
        onDiscard={discard}
        controls={(player) => {
          shownSimulation.current = player.simulation;
          return (
            <>
              <RunSaver {...player} {...{ state, options }} />
              <RewindControls
                {...player}
                hash={() => formatPlaygroundAddress(options, player.simulation)}
                undo={discarded.length > 0 ? undo : undefined}
              />
            </>
          );
        }}
      />
    </div>
  );
}

interface RunSaverProps extends SimulationPlayer {
  readonly state: ReaderState;
  readonly options: PlaygroundOptions;
}

/** Saves the run at each step and pause. Between those, each frame only moves the clock. */
function RunSaver({ state, options, simulation, isRunning }: RunSaverProps) {
  const run = useMemo(
    () => formatSavedRun(options, simulation),
    [simulation, simulation.steps, isRunning],
  );
  useSavedState(state, 'run', [run]);
  return null;
}
