import { formatPath, getAtPath, isObject, type Json } from '../../core/index.ts'
import { joinClassNames } from '../../ui/Button.tsx'
import { BreakAfterDots } from '../../ui/Text.tsx'
import { findQuestionByPath } from '../../wizard/steps/field-index.ts'
import { describeSettingVersions } from '../../wizard/help/describe-setting.ts'
import type { SearchEntry } from '../../wizard/search/search-entries.ts'
import { goToFormLocation } from '../base/routing/open-field.ts'
import { clearSearch } from '../base/routing/setting-address.ts'
import { getWizardState, useWizard, type WizardState } from '../base/state/store.ts'
import { splitBySearchMatches } from './highlight.ts'
import { findLensField, findSearchResultTarget } from './search-result-target.ts'
import { searchResultMessages as messages } from './messages.ts'
import styles from './Results.module.css'
import { SettingTags } from './SettingTags.tsx'

// One result of the settings search, with its title, its path and its current value. A result is a setting,
// or a "guide" that leads to a feature, a view or a chapter of the runbook.

// A native `<option>` cannot show a title, a path and a value.
/* eslint-disable jsx-a11y/prefer-tag-over-role */

const maxValueLength = 40

interface SearchResultOptionProps {
  readonly result: SearchEntry
  readonly highlightedWords: readonly string[]
  /** The position among the results of all groups. */
  readonly index: number
  readonly isSelected: boolean
}

export function SearchResultOption({
  result,
  highlightedWords,
  index,
  isSelected,
}: SearchResultOptionProps): React.JSX.Element {
  const { path, guide } = result
  const value = useWizard((state) => findAnswerTitle(result, state) ?? readCurrentValue(result, state))
  const isChanged = useWizard(({ view }) => getAtPath(view.minimalOverrides, path) !== undefined)
  const title = result.title || formatPath(path.slice(-1))
  // The path of a part of a setting has a slash, as in `extraArgs/--v`, which is shown as a space.
  const subtitle = guide?.help ?? result.pathText.replace('/', ' ')
  return (
    // The search field keeps the focus and handles the keyboard.
    // eslint-disable-next-line jsx-a11y/click-events-have-key-events
    <div
      ref={isSelected ? scrollIntoView : undefined}
      id={`search-result-${index}`}
      role="option"
      tabIndex={-1}
      aria-selected={isSelected}
      className={joinClassNames(styles['result'], isSelected && styles['chosen'])}
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => openResult(result)}
    >
      <span className={styles['title']}>
        <b>
          <HighlightedText text={title} words={highlightedWords} />
        </b>{' '}
        {result.stepTitle}{' '}
        <SettingTags needsLicence={result.needsLicence} isDeprecated={result.isDeprecated} />
      </span>
      <span className={joinClassNames(styles['path'], guide && styles['words'])}>
        <HighlightedText text={subtitle} words={highlightedWords} />
      </span>
      <span className={joinClassNames(styles['value'], isChanged && styles['own'])}>
        {formatValueColumn(result, value)}
      </span>
    </div>
  )
}

function scrollIntoView(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: 'nearest' })
}

function openResult(result: SearchEntry): void {
  clearSearch()
  if (result.guide) return result.guide.open()
  const target = findSearchResultTarget(result, getWizardState())
  return goToFormLocation(target.settingPath, target.formLocation)
}

interface HighlightedTextProps {
  readonly text: string
  readonly words: readonly string[]
}

/** Highlights the words in a text. A path in it may wrap at its dots. */
function HighlightedText({ text, words }: HighlightedTextProps): React.JSX.Element {
  return (
    <>
      {splitBySearchMatches(text, words).map((part, index) =>
        part.isMatch ? (
          // Parts have no other identity than their position.
          // eslint-disable-next-line react/no-array-index-key
          <mark key={index} className={styles['hit']}>
            <BreakAfterDots text={part.text} />
          </mark>
        ) : (
          // eslint-disable-next-line react/no-array-index-key
          <BreakAfterDots key={index} text={part.text} />
        ),
      )}
    </>
  )
}

/** If a question of the wizard sets this value, returns the title of its current answer. */
function findAnswerTitle(result: SearchEntry, state: WizardState): string | undefined {
  // `editedPath` is the result's path, or the path of its `enabled` switch if the result is a section with
  // one.
  const question = findQuestionByPath(result.editedPath.join('.'))
  if (!question) return undefined
  const currentAnswer = question.read(state)
  return question.answers(state).find(({ value }) => value === currentAnswer)?.title
}

/**
 * Reads the effective value of a result. If its form field has a lens, which edits one part of a setting such
 * as a flag, only that part is read.
 */
function readCurrentValue(result: SearchEntry, { view }: WizardState): Json | undefined {
  const field = findLensField(result)
  if (!field?.lens) return getAtPath(view.effectiveValues, result.editedPath)
  const wholeValue = getAtPath(view.effectiveValues, field.path.split('.'))
  return field.lens.read(wholeValue) ?? field.lens.defaultValue
}

/** A setting that the selected chart lacks shows the versions that have it. A guide has no value. */
function formatValueColumn(result: SearchEntry, value: Json | undefined): string | null {
  if (result.onlyInOtherVersions) return describeSettingVersions(result.onlyInOtherVersions)
  return result.guide ? null : formatValue(value)
}

/** Formats a value in a few words, such as `on` or `3 entries`. */
function formatValue(value: Json | undefined): string {
  if (value === undefined || value === null || value === '') return messages.valueNotSet()
  if (typeof value === 'boolean') return value ? messages.valueOn() : messages.valueOff()
  if (typeof value !== 'object') return String(value).slice(0, maxValueLength)
  const entryCount = countEntries(value)
  return entryCount === 0 ? messages.valueNotSet() : messages.entryCount(entryCount)
}

/** Counts items and keys, but not the empty sections that a chart has as placeholders. */
function countEntries(value: Json): number {
  if (isObject(value)) return Object.values(value).filter((child) => countEntries(child) > 0).length
  if (Array.isArray(value)) return value.length
  return value === null || value === '' ? 0 : 1
}
