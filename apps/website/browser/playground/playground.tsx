// The playground: a cluster of any size that runs the rules of any chapter, with or without some of them.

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

const usual: PlaygroundOptions = { chapter: persistence, size: 5, without: [] };

export function Playground() {
  const [{ shared, warning }, setOpened] = useState(() =>
    openPlaygroundLink(location.hash.slice(1)),
  );
  const [options, setOptions] = useState(shared?.options ?? usual);
  const { chapter, size, without } = options;
  const setup = useMemo(() => buildSimulationSetup(options), [options]);
  const choose = (changed: Partial<PlaygroundOptions>) => {
    setOpened({});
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
            choose({ chapter: chapters[currentTarget.selectedIndex] ?? chapter, without: [] })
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
          onChange={({ currentTarget }) => choose({ size: Number(currentTarget.value) })}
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
          toggle={(part) => choose({ without: togglePart(without, part) })}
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
