// What a figure and a challenge offer in their header: Present, and Share. An embed leads to the notebook instead.

import { isEmbedded, buildPageLink } from './embed.ts';
import type { PresentationMode } from './presentation.ts';
import type { ShareMenuProps } from './share.tsx';
import { ShareMenu } from './share.tsx';

export function LectureTools({
  presentation,
  ...shared
}: ShareMenuProps & { presentation: PresentationMode }) {
  const { isPresenting, isFullSize, present } = presentation;
  return (
    <div class="tools">
      <button
        type="button"
        title={isPresenting ? 'Or press Escape' : 'Fill the screen, and go on with the arrow keys'}
        onClick={() => present(!isPresenting)}
      >
        {isPresenting ? 'Exit' : 'Present'}
      </button>
      {!isFullSize && <ShareMenu {...shared} canEmbed />}
      {isEmbedded() && !isPresenting && (
        <a href={buildPageLink(shared.hash?.() ?? '')}>Raft notebook ↗</a>
      )}
    </div>
  );
}
