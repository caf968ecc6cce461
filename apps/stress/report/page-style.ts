// The CSS for the excerpt of a stress run, on its standalone page and on the website, in light and
// dark mode. `.moment` is the container, `.known-logs` and `.log-cell` belong to page-logs.ts, and
// `.diagram` belongs to page-diagram.ts. The last block adapts them to narrow screens.

export const excerptCss = `
.moment { --paper: light-dark(#fff, #0f141b); --ink: light-dark(#1f2328, #e6ebf1); --dim: light-dark(#59636e, #a3adb8);
  --rule: light-dark(#aab3bd, #56616d); --shade: light-dark(#f3f5f8, #1a212a); --proof: light-dark(#b81f1f, #ff8a80);
  --lead: light-dark(#0a55b5, #79b8ff); background: var(--paper); color: var(--ink); overflow-wrap: anywhere; }
.moment a { color: var(--lead); }
.moment .quiet, .moment dt { color: var(--dim); }
.moment h1 { margin: 0.2rem 0; font-size: 1.6rem; line-height: 1.2; }
.moment h2 { margin: 1.2rem 0 0.3rem; padding: 0; border: 0; font-size: 1.1rem; }
.moment h1.bad { color: var(--proof); }
.moment p { max-width: 72rem; margin: 0.3rem 0; }
.moment .sentence { font-size: 1.1rem; }
.moment dl { display: grid; grid-template-columns: fit-content(40%) 1fr; gap: 0.1rem 1rem; max-width: 62rem; margin: 0.4rem 0; font-size: 0.9rem; }
.moment dd { margin: 0; }
.moment .key { margin-top: 0.6rem; font-size: 0.8rem; }
.known-logs { overflow-x: auto; }
.moment .known-logs table { display: table; width: auto; margin: 0; border-collapse: collapse; font-size: 0.85rem; line-height: 1.2; }
.moment .known-logs :is(th, td) { padding: 2px 1px; border: 0; background: none; font-weight: normal; text-align: center; white-space: nowrap; }
.moment .known-logs th:first-child { padding-right: 0.5rem; text-align: left; }
.moment .known-logs small { display: block; font-size: 0.7rem; }
.moment .known-logs .source { padding-left: 0.8rem; text-align: left; }
.moment .known-logs .marked { padding-inline: 3px; border-inline: 2px solid var(--proof); }
.moment .known-logs th.marked { border-top: 2px solid var(--proof); color: var(--proof); font-weight: bold; }
.moment .known-logs tr:last-child .marked { border-bottom: 2px solid var(--proof); }
.log-cell { display: inline-block; box-sizing: border-box; min-width: 2.3em; padding: 0 0.15em; border: 1px solid transparent; border-radius: 3px; color: var(--ink); line-height: 1.7; text-align: center; }
.log-cell.is-entry { border-color: var(--dim); font-weight: 600; }
.log-cell.term-0 { background: #a070d44d; }
.log-cell.term-1 { background: #5c9cd44d; }
.log-cell.term-2 { background: #d6b6564d; }
.log-cell.term-3 { background: #56b87a4d; }
.log-cell.is-lacks { border: 1px dashed var(--proof); color: var(--proof); font-weight: 600; }
.log-cell.is-unknown { background: repeating-linear-gradient(135deg, #8883 0 2px, transparent 2px 5px); color: var(--dim); }
.log-key { display: flex; flex-wrap: wrap; gap: 0.2rem 1.2rem; }
.diagram .names .lanes > span { flex-direction: column; justify-content: start; }
.diagram .names small { font-size: 0.85em; line-height: 1.1; white-space: normal; overflow-wrap: normal; }
.diagram { --time: 4.6rem; --lanes: min(var(--count) * 3.6rem, 30vw); margin-top: 0.8rem; font-size: 0.85rem; line-height: 1.3rem; }
.diagram .rows { position: relative; display: grid; grid-template-columns: minmax(0, 1fr); }
.diagram svg { position: absolute; }
.diagram .row { display: grid; grid-template-columns: var(--time) var(--lanes) minmax(0, 6fr) minmax(0, 5fr); color: var(--dim); }
.diagram.silent .row { grid-template-columns: var(--time) var(--lanes) minmax(0, 1fr) 0; }
.diagram .names { position: sticky; top: var(--below, 0); z-index: 1; background: var(--paper); border-bottom: 1px solid var(--rule); color: var(--ink); }
.diagram .time { padding-right: 0.5rem; text-align: right; font-size: 0.75rem; font-variant-numeric: tabular-nums; white-space: nowrap; }
.diagram .lanes { display: flex; text-align: center; white-space: nowrap; }
.diagram .lanes > * { flex: 1; display: flex; justify-content: center; min-width: 0; }
.diagram .lanes i::before { content: ''; border-left: 1px solid var(--rule); }
.diagram .lanes .leads::before { border-left: 5px solid var(--lead); }
.diagram .lanes .paused::before { border-left: 3px dashed var(--dim); }
.diagram .lanes .down::before { border-left: 2px dotted var(--dim); }
.diagram .side-0 { background: #d6b6562b; }
.diagram .side-1 { background: #5c9cd42b; }
.diagram .side-2 { background: #a070d42b; }
.diagram .what, .diagram .stderr { padding: 0 0.6rem; }
.diagram.silent .stderr { padding: 0; }
.diagram .rows .what { padding-bottom: 0.15rem; }
.diagram .what p { margin: 0; font-size: 0.95rem; }
.diagram .proof, .diagram .rows .stderr, .diagram .is-fault, .diagram .is-start { color: var(--ink); }
.diagram .is-send.proof .what { background: light-dark(#fdeeee, #33191a); box-shadow: inset 3px 0 var(--proof); margin-bottom: 2px; }
.diagram .is-fault .what, .diagram .is-start .what { background: light-dark(#f6f1e4, #26210f); }
.diagram .is-fold .what { background: var(--shade); font-size: 0.78rem; font-style: italic; }
.moment .number { display: inline-block; min-width: 1.2rem; border: 1.5px solid var(--proof); border-radius: 1rem; color: var(--proof); font-size: 0.75rem; line-height: 1.05rem; text-align: center; }
.moment .is-send .number { background: var(--proof); color: var(--paper); }
.diagram details { max-width: none; margin: 0; padding: 0; border: 0; }
.diagram summary { padding: 0; color: inherit; cursor: pointer; }
.moment samp, .diagram code, .diagram .stderr summary { font: 0.75rem/1.3rem ui-monospace, Menlo, Consolas, monospace; }
.moment samp, .diagram code { display: block; padding: 0.1rem 0; background: none; color: var(--ink); line-height: 1.1rem; white-space: pre-wrap; }
.diagram .rows .stderr { border-left: 1px solid var(--rule); }
.diagram .stderr summary { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.diagram .arrow { top: 0.65rem; left: var(--time); width: var(--lanes); height: 100%; overflow: visible; pointer-events: none; }
.diagram .context { fill: var(--dim); stroke: var(--dim); }
.diagram :is(svg, marker).proof { fill: var(--proof); stroke: var(--proof); stroke-width: 2.5; }
.diagram marker path { stroke: none; }
.diagram text { stroke: none; font-size: 20px; text-anchor: middle; dominant-baseline: central; }
@media (max-width: 50rem) {
  .moment h1 { font-size: 1.3rem; }
  .log-cell { min-width: 1.8em; }
  .diagram .names small { display: none; }
  .moment .sentence { font-size: 1rem; }
  .diagram { --time: 0rem; --lanes: min(var(--count) * 1.6rem, 45vw); font-size: 0.8rem; }
  .diagram .row, .diagram.silent .row { grid-template-columns: var(--lanes) minmax(0, 1fr); }
  .diagram .lanes { grid-area: 1 / 1 / 4; font-size: 0.65rem; }
  .diagram .what { grid-area: 1 / 2; padding-right: 0; }
  .diagram .time, .diagram .names .stderr { display: none; }
  .diagram :is(.is-send.proof, .is-fault) .time { display: block; grid-area: 2 / 2; line-height: 1rem; color: var(--dim); }
  .diagram .rows .stderr { grid-area: 3 / 2; margin-left: 0.6rem; padding-right: 0; }
}
`;
