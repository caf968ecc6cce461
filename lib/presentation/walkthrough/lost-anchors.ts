// A walkthrough is a generated page that tells a run in sections. When we revise the run, the page
// can lose the anchors of former sections, or of steps beyond its new end. This file adds those
// anchors back, so that old links still work.

/** Anchors, separated by spaces, by run and by the position of the section that inherits them. */
// prettier-ignore
const anchorsByRun: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  '01-roles/first-to-time-out': { 3: '2-b-and-c-follow-a b-and-c-follow-a' },
  '03-voting/nothing-is-stored': { 1: '1-a-crashes-without-an-answer a-crashes-without-an-answer' },
  '04-replication/longest-log-leads': { 0: 'a-appends-x1-which-reaches-nobody', 1: '1-b-leads-term-2-and-a-tries-for-term-3 b-leads-term-2-and-a-tries-for-term-3', 2: '2-b-commits-x2-at-the-same-index b-commits-x2-at-the-same-index' },
  '04-replication/never-catches-up': { 3: '2-a-sends-the-same-message-again a-sends-the-same-message-again' },
  '05-conflict-backoff/commit-up-to-the-length-of-the-log': { 2: '2-bs-heartbeat-says-that-index-1-is-committed 3-a-applies-x1-instead-of-x2 bs-heartbeat-says-that-index-1-is-committed' },
  '05-conflict-backoff/figure-7-one-by-one': { 1: '1-repairing-a-b-and-e-took-12-rejections repairing-a-b-and-e-took-12-rejections' },
  '05-conflict-backoff/minority-goes-on-writing': { 0: 'nothing-from-a-reaches-b-and-c-anymore', 2: '1-a-accepts-a-write-on-its-own 2-b-is-elected-without-x1 b-is-elected-without-x1' },
  '06-partitions/figure-8-d': { 1: '1-a-doesnt-commit-x2 2-e-is-elected-without-x2 a-doesnt-commit-x2 e-is-elected-without-x2', 2: '3-e-overwrites-x2-on-b-and-c' },
  '06-partitions/leader-waits-for-all': { 2: '3-the-client-keeps-waiting the-client-keeps-waiting' },
  '07-prevote/behind': { 1: '1-a-says-no a-says-no' },
  '07-prevote/stalled': { 1: '1-b-wont-help-c-replace-the-leader b-wont-help-c-replace-the-leader', 2: '2-a-doesnt-step-down 3-the-cluster-is-stuck a-doesnt-step-down the-cluster-is-stuck' },
};

/** Returns the HTML to put before a section. `position` counts from 0. */
export function lostAnchors(run: { chapter: string; scenario: string }, position: number): string {
  const anchors = anchorsByRun[`${run.chapter}/${run.scenario}`]?.[position]?.split(' ') ?? [];
  return anchors.map((id) => `<a id="${id}"></a>`).join('');
}
