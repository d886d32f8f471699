import { formatPath, getAtPath } from '../../core/index.ts'
import { joinClassNames } from '../../ui/Button.tsx'
import { BreakAfterDots } from '../../ui/Text.tsx'
import type { SearchEntry } from '../../wizard/search/search-entries.ts'
import { goToFormLocation } from '../base/routing/open-field.ts'
import { clearSearch } from '../base/routing/setting-address.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import { splitBySearchMatches } from './highlight.ts'
import { findSearchResultTarget } from './search-result-target.ts'
import { formatValueColumn, readResultValue } from './search-result-value.ts'
import styles from './Results.module.css'
import { SettingTags } from './SettingTags.tsx'
import { addComponentName } from '../base/text/setting-title.ts'

// One result of the settings search, with its title, help, path and current value. A result is one of these:
// - a setting
// - a part of a setting, such as the flag `--v` in the list `extraArgs`
// - a "guide" that leads to a feature, a view or a chapter of the runbook

// A native `<option>` cannot show a title, a path and a value.
/* eslint-disable jsx-a11y/prefer-tag-over-role */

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
  const value = useWizard((state) => readResultValue(result, state))
  const isChanged = useWizard(({ view }) => {
    // The minimal overrides contain only the values that differ from the chart defaults.
    return getAtPath(view.minimalOverrides, path) !== undefined
  })
  const title = addComponentName(result.title || formatPath(path.slice(-1)), result.pathText)
  // A part of a setting, such as `extraArgs/--v`, is shown as `extraArgs --v`.
  const pathText = result.pathText.replace('/', ' ')
  // In a sentence, a word such as "CA" would match inside many others.
  const longWords = highlightedWords.filter((word) => word.length > 3)
  const changedValueClass = styles['own']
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
      <span className={styles['help']}>
        <HighlightedText text={result.help} words={longWords} />
      </span>
      {!guide && (
        <span className={styles['path']} translate="no">
          <HighlightedText text={pathText} words={highlightedWords} />
        </span>
      )}
      <span className={joinClassNames(styles['value'], isChanged && changedValueClass)} translate="no">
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
