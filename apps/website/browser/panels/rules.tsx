// Says what the rules did in the last step and why, and lets the reader switch off a rule or one of its conditions.

import type { Part } from '../../../../lib/rules/node.ts';
import type { RuleInfo } from '../../../../lib/rules/rule.ts';
import type { RuleDescription } from '../../../../lib/trace/describe.ts';
import { describeStep, formatFieldChange } from '../../../../lib/trace/describe.ts';
import { countPrologueSteps, computeStatesByStep } from '../../../../lib/trace/trace.ts';
import type { PlayedRun } from '../run/live-run.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { PaperLinks } from './paper.tsx';
import { isSamePart } from './part-picker.tsx';

interface Props {
  readonly played: PlayedRun;
  /** The rules of the chapter, with those that are switched off. */
  readonly rules: readonly RuleInfo[];
  readonly moment: Moment;
  readonly without: readonly Part[];
  /** Undefined if the rules did not run, and only explain what another node did. */
  readonly toggle: ((part: Part) => void) | undefined;
  readonly protocol: string;
  /** Whether to show the conditions of every rule that did something. */
  readonly saysWhy: boolean;
  readonly askWhy: () => void;
}

export function RulesPanel(props: Props) {
  const { played, rules, moment, without, toggle, protocol, saysWhy, askWhy } = props;
  const before = computeStatesByStep(played.trace)[moment.step - 1] ?? {};
  // Where a run gets interesting, nobody asks what happened just before.
  const record =
    moment.step === countPrologueSteps(played.trace)
      ? undefined
      : played.trace.steps[moment.step - 1];
  const step = record && describeStep(record, before[record.node ?? ''], played.node);
  const described = step?.rules ?? [];
  const shown = described.filter(({ outcome }) => outcome === 'fired' || outcome === 'refused');
  // A rule that the reader has changed stays in sight, so that it is easy to change it back.
  const isVisible = ({ name }: RuleInfo) =>
    shown.some((each) => each.name === name) || without.some(({ rule }) => rule === name);
  const others = rules.filter((rule) => !isVisible(rule));
  const isOff = (part: Part) => without.some((each) => isSamePart(each, part));
  const row = (rule: RuleInfo, isShown: boolean) => (
    <Rule
      key={rule.name}
      rule={rule}
      description={described.find(({ name }) => name === rule.name)}
      isShown={isShown}
      saysWhy={saysWhy}
      isOff={isOff}
      toggle={toggle}
      href={`${protocol}#code-${rule.name}`}
    />
  );
  return (
    <section class="rules" aria-label="Rules">
      <div class="heading">
        <p class="title">{toggle ? 'What the rules did' : "What the chapter's rules say"}</p>
        <button type="button" aria-pressed={saysWhy} onClick={askWhy}>
          Why?
        </button>
      </div>
      {shown.length === 0 && (
        <p class="quiet">
          {record === undefined
            ? 'Take a step to see which rules fire.'
            : record.event
              ? 'No rule reacts to this event.'
              : 'No node handled an event in this step.'}
        </p>
      )}
      {step?.other.changes.map((change) => (
        <p key={change.field}>{formatFieldChange(change)}</p>
      ))}
      {rules.filter(isVisible).map((rule) =>
        row(
          rule,
          shown.some(({ name }) => name === rule.name),
        ),
      )}
      <details>
        <summary>{others.length === rules.length ? 'All rules' : 'Other rules'}</summary>
        {others.map((rule) => row(rule, false))}
      </details>
    </section>
  );
}

interface RuleProps {
  readonly rule: RuleInfo;
  readonly description: RuleDescription | undefined;
  /** Whether the rule did something, or came closest to it. */
  readonly isShown: boolean;
  readonly saysWhy: boolean;
  readonly isOff: (part: Part) => boolean;
  readonly toggle: ((part: Part) => void) | undefined;
  readonly href: string;
}

function Rule({ rule, description, isShown, saysWhy, isOff, toggle, href }: RuleProps) {
  const { name, paper, says, conditions } = rule;
  const fired = description?.outcome === 'fired';
  const isPartlyOff = conditions.some((each) => isOff({ rule: name, condition: each.name }));
  const work = [
    ...(description?.changes.map(formatFieldChange) ?? []),
    ...(description?.effects ?? []),
  ];
  return (
    <div class={`rule ${fired ? 'fired' : ''} ${isOff({ rule: name }) ? 'off' : ''}`}>
      {toggle && (
        <Switch
          label={`Rule ${name}`}
          isOn={!isOff({ rule: name })}
          flip={() => toggle({ rule: name })}
        />
      )}
      <details open={(isShown && (saysWhy || !fired)) || isPartlyOff}>
        <summary>
          <b>{name}</b> {isShown && !fired && <small>did not fire</small>}
          {work.length > 0 && <span>{work.join('; ')}</span>}
        </summary>
        {conditions.map((condition) => {
          const part = { rule: name, condition: condition.name };
          const checked = description?.conditions.find((each) => each.name === condition.name);
          return (
            <div class="condition" key={condition.name}>
              <span>
                {checked && (checked.held ? '✓ ' : '✗ ')}
                {condition.name}
                {checked && checked.values.length > 0 && (
                  <small> {checked.values.join(', ')}</small>
                )}
              </span>
              {toggle && (
                <Switch
                  label={`Condition ${condition.name}`}
                  isOn={!isOff(part)}
                  flip={() => toggle(part)}
                />
              )}
            </div>
          );
        })}
        <p class="quiet">
          {says} <PaperLinks paper={paper} /> · <a href={href}>Code</a>
        </p>
      </details>
    </div>
  );
}

function Switch(props: {
  readonly label: string;
  readonly isOn: boolean;
  readonly flip: () => void;
}) {
  return (
    <input
      type="checkbox"
      role="switch"
      aria-label={props.label}
      checked={props.isOn}
      onChange={props.flip}
    />
  );
}
