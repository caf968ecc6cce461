// The playground: a running cluster that a reader can disturb, rewind, and share. The reader picks
// the number of nodes and a chapter whose rules they follow, and can switch off rules or single
// conditions of them ("parts").
//
// Read this folder in this order:
// 1. simulation.ts runs the cluster, and patient-client.ts is its client on the front page.
// 2. simulation-view.tsx animates a simulation, also on the front page and in the exercise editor.
// 3. rewind.tsx has the controls for going back in time.
// 4. address.ts turns a run into a link, and back.

import { useMemo, useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import { chapter as persistence } from '../../../../chapters/08-persistence/teaching/chapter.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';
import { freshClusterSizes } from '../run/fresh-cluster.ts';
import { SimulationView } from './simulation-view.tsx';
import { PartPicker, togglePart } from '../panels/part-picker.tsx';
import type { PlaygroundOptions } from './address.ts';
import { formatPlaygroundAddress, openPlaygroundLink, buildSimulationSetup } from './address.ts';
import { RewindControls } from './rewind.tsx';

const defaultOptions: PlaygroundOptions = { chapter: persistence, size: 5, without: [] };

export function Playground() {
  // `shared` is the run that the page's address names, if any.
  const [{ shared, warning }, setOpenedLink] = useState(() =>
    openPlaygroundLink(location.hash.slice(1)),
  );
  const [options, setOptions] = useState(shared?.options ?? defaultOptions);
  const { chapter, size, without } = options;
  const setup = useMemo(() => buildSimulationSetup(options), [options]);

  const changeOptions = (changed: Partial<PlaygroundOptions>) => {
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
        controls={(player) => (
          <RewindControls
            {...player}
            hash={() => formatPlaygroundAddress(options, player.simulation)}
          />
        )}
      />
    </div>
  );
}
