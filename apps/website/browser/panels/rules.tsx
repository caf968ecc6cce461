// Shows what the rules did in the current step and why. A node is a list of named rules, and a rule
// fires if all of its conditions hold. The reader can switch off a part, which is a whole rule or
// one of its conditions, to see what goes wrong without it.

import type { Part } from '../../../../lib/rules/node.ts';
import type { RuleInfo } from '../../../../lib/rules/rule.ts';
import type { RuleDescription } from '../../../../lib/trace/describe.ts';
import { describeStep, formatFieldChange } from '../../../../lib/trace/describe.ts';
import type { TraceStep } from '../../../../lib/trace/trace.ts';
import { computeStatesByStep } from '../../../../lib/trace/trace.ts';
import type { PlayedRun } from '../run/live-run.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { PaperLinks } from './paper.tsx';
import { isSamePart } from './part-picker.tsx';
import { findExplainedStep } from './run-rules.ts';

interface Props {
  readonly played: PlayedRun;
  /** The rules of the run, including those that are switched off. */
  readonly rules: readonly RuleInfo[];
  /** The rules whose code is on the page at `codePageUrl`. */
  readonly taughtRules: readonly RuleInfo[];
  /** Says how `rules` differ from `taughtRules`. It is empty if they don't. */
  readonly differences: string;
  readonly moment: Moment;
  /** The parts that are switched off. */
  readonly without: readonly Part[];
  /** Undefined if these rules did not run, and only explain what a student's node did. */
  readonly toggle: ((part: Part) => void) | undefined;
  readonly codePageUrl: string;
  /** Whether to expand the rules that fired, so that their conditions are visible. */
  readonly showsConditions: boolean;
  readonly toggleConditions: () => void;
}

export function RulesPanel(props: Props) {
  const { played, rules, taughtRules, differences, moment, without, toggle } = props;
  const { codePageUrl, showsConditions, toggleConditions } = props;
  const { trace } = played;
  const previousStates = computeStatesByStep(trace)[moment.step - 1] ?? {};

  const { record, heading } = findExplainedStep(played, moment.step) ?? {};
  // A step in which no node acts, such as a partition, has no earlier state of a node.
  const stateBefore = previousStates[record?.node ?? ''];
  const explained = record && describeStep(record, stateBefore, played.node);
  const descriptions = explained?.rules ?? [];
  const changesOutsideRules = explained?.other.changes;

  // A rule has `refused` if it did not fire, but came closest to handling the event, or did
  // something else instead.
  const involvedNames = descriptions
    .filter(({ outcome }) => outcome === 'fired' || outcome === 'refused')
    .map(({ name }) => name);
  // A rule that the reader has changed stays in sight, so that it is easy to change it back.
  const isVisible = ({ name }: RuleInfo) =>
    involvedNames.includes(name) || without.some(({ rule }) => rule === name);
  const otherRules = rules.filter((rule) => !isVisible(rule));

  const isOff = (part: Part) => without.some((each) => isSamePart(each, part));
  const renderRule = (rule: RuleInfo) => (
    <Rule
      key={rule.name}
      rule={rule}
      description={descriptions.find(({ name }) => name === rule.name)}
      isInvolved={involvedNames.includes(rule.name)}
      showsConditions={showsConditions}
      isOff={isOff}
      toggle={toggle}
      href={taughtRules.includes(rule) ? `${codePageUrl}#code-${rule.name}` : undefined}
    />
  );
  return (
    <section class="rules" aria-label="Rules">
      <div class="heading">
        <p class="title">{toggle ? 'What the rules did' : "What the chapter's rules say"}</p>
        <button type="button" aria-pressed={showsConditions} onClick={toggleConditions}>
          Why?
        </button>
      </div>
      {heading && <p class="event">{heading}</p>}
      {involvedNames.length === 0 && <p class="quiet">{explainWhyNoRuleRan(record, moment)}</p>}
      {changesOutsideRules?.map((change) => (
        <p key={change.field}>{formatFieldChange(change)}</p>
      ))}
      {rules.filter(isVisible).map(renderRule)}
      {differences && <p class="quiet">{differences}</p>}
      <details>
        <summary>{otherRules.length === rules.length ? 'All rules' : 'Other rules'}</summary>
        {otherRules.map((rule) => renderRule(rule))}
      </details>
    </section>
  );
}

function explainWhyNoRuleRan(record: TraceStep | undefined, { lastStep }: Moment): string {
  if (record === undefined) return 'Take a step to see which rules fire.';
  if (lastStep?.error !== undefined) return 'This step ended in an error.';
  return record.event ? 'No rule reacts to this event.' : 'No node handled an event in this step.';
}

interface RuleProps {
  readonly rule: RuleInfo;
  /** What the rule did in this step, and which of its conditions held. */
  readonly description: RuleDescription | undefined;
  /** Whether the rule fired or refused. */
  readonly isInvolved: boolean;
  readonly showsConditions: boolean;
  readonly isOff: (part: Part) => boolean;
  readonly toggle: ((part: Part) => void) | undefined;
  /** The address of the rule's code, if a page has it. */
  readonly href: string | undefined;
}

function Rule({ rule, description, isInvolved, showsConditions, isOff, toggle, href }: RuleProps) {
  const { name, paper, says, conditions } = rule;
  const hasFired = description?.outcome === 'fired';
  const isPartlyOff = conditions.some((each) => isOff({ rule: name, condition: each.name }));
  const hasRefused = isInvolved && !hasFired;
  // The conditions explain a refusal, and hold the switch of a condition that is off. For a rule
  // that simply fired, they are shown on request.
  const isExpanded = hasRefused || isPartlyOff || (isInvolved && showsConditions);
  const actions = [
    ...(description?.changes.map(formatFieldChange) ?? []),
    ...(description?.effects ?? []),
  ];
  return (
    <div class={`rule ${hasFired ? 'fired' : ''} ${isOff({ rule: name }) ? 'off' : ''}`}>
      {toggle && (
        <Switch
          label={`Rule ${name}`}
          isOn={!isOff({ rule: name })}
          flip={() => toggle({ rule: name })}
        />
      )}
      <details open={isExpanded}>
        <summary>
          <b>{name}</b> {hasRefused && <small>did not fire</small>}
          {actions.length > 0 && <span>{actions.join('; ')}</span>}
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
          {says} <PaperLinks paper={paper} />
          {href && (
            <>
              {' '}
              · <a href={href}>Code</a>
            </>
          )}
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
