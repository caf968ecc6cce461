// This folder has what a lecturer needs to show an interactive figure or a challenge. This file is
// the toolbar in their header, with Present and Share. An embed (the figure in an iframe of another
// site) has a link to the notebook instead of Share. Read presentation.ts next, and then share.tsx
// and embed.ts.

import { isEmbedded, buildPageLink } from './embed.ts';
import type { PresentationMode } from './presentation.ts';
import type { ShareMenuProps } from './share.tsx';
import { ShareMenu } from './share.tsx';

export function LectureTools({
  presentation,
  ...shareProps
}: ShareMenuProps & { presentation: PresentationMode }) {
  const { isPresenting, isFullSize, present } = presentation;
  return (
    <div class="tools">
      <button
        type="button"
        title={isPresenting ? 'Or press Escape' : 'Fill the screen, and use the arrow keys to step'}
        onClick={() => present(!isPresenting)}
      >
        {isPresenting ? 'Exit' : 'Present'}
      </button>
      {!isFullSize && <ShareMenu {...shareProps} canEmbed />}
      {isEmbedded() && !isPresenting && (
        <a href={buildPageLink(shareProps.hash?.() ?? '')}>Raft notebook ↗</a>
      )}
    </div>
  );
}
