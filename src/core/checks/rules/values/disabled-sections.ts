import type { Path } from '../../../text/json.ts'
import { isSameJson, formatPath, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import type { RuleId } from '../../engine/rule-ids.ts'
import type { RuleContext } from '../../engine/rule.ts'
import {
  listLeafPaths,
  findDisabledSection,
  type SwitchedSection,
  switchedSections,
  getSwitchPath,
} from '../../engine/switched-sections.ts'

// Many sections of the values have a switch (`enabled`), and their other settings do nothing while it is off.
// This file finds the sections in which the user has changed settings, but has probably forgotten the switch.

interface DisabledSection {
  readonly section: SwitchedSection
  /** The settings in the section that the user has changed, and that have no effect. Never empty. */
  readonly unusedPaths: readonly Path[]
}

/**
 * Lists the disabled sections that one rule has to report. Most sections belong to the general rule
 * `options-without-switch`. A few name a rule of their own in `reportingRuleId`, such as the distributions.
 */
export function listDisabledSections(context: RuleContext, ruleId: RuleId): readonly DisabledSection[] {
  const disabledSections: DisabledSection[] = []
  for (const section of switchedSections) {
    const responsibleRuleId = section.reportingRuleId ?? 'options-without-switch'
    if (responsibleRuleId !== ruleId || isSwitchSetByUser(context, section)) continue
    const sectionPath = splitDottedPath(section.dottedPath)
    const writtenPaths = listLeafPaths(read.object(context.overrides, sectionPath), sectionPath)
    // Sections can be nested. A setting is reported only for the outermost disabled section around it.
    const unusedPaths = writtenPaths
      .filter((path) => hasCustomValue(context, path))
      .filter((path) => findDisabledSection(context, path) === section)
    if (unusedPaths.length > 0) disabledSections.push({ section, unusedPaths })
  }
  return disabledSections
}

/**
 * Checks whether the user has decided if the section is on. Someone who writes `enabled: false` keeps the
 * settings on purpose.
 */
function isSwitchSetByUser(context: RuleContext, section: SwitchedSection): boolean {
  // Unlike `overrides`, this includes an `enabled: false` that only repeats the chart default.
  const writtenValues = context.overridesAsWritten ?? context.overrides
  if (getAtPath(writtenValues, getSwitchPath(section)) !== undefined) return true
  // Some sections can also be enabled by another switch. If that switch is a placeholder such as
  // `${ENABLED}`, the section may be on.
  return context.placeholderPaths.some((path) => section.otherSwitchPaths?.includes(formatPath(path)))
}

/** An empty list, an empty string and null configure nothing. */
const emptyValuesAsJson = ['[]', '""', 'null']

/** Checks whether a setting has a value that is neither its default nor empty. */
function hasCustomValue({ overrides, catalog }: RuleContext, path: Path): boolean {
  const value = getAtPath(overrides, path) ?? null
  const isEmpty = emptyValuesAsJson.includes(JSON.stringify(value))
  return !isEmpty && !isSameJson(value, getAtPath(catalog.defaults, path))
}
