import { useMemo, useState } from 'react'
import { formatPath, getAtPath, isObject, type Json, type JsonObject } from '../../core/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Breakable, EmptyState, Kbd } from '../../ui/Text.tsx'
import { findQuestionByPath, lensFieldsByElementId } from '../../wizard/steps/field-index.ts'
import { describeSettingVersions } from '../../wizard/help/setting-words.ts'
import type { SearchEntry } from '../../wizard/search/search-entries.ts'
import { splitQueryWords } from '../../wizard/search/query.ts'
import {
  type FoundSetting,
  buildSearchIndex,
  buildUserPathIndex,
  type SearchIndex,
  searchSettings,
} from '../../wizard/search/search.ts'
import { openFieldPlace } from '../base/routing/open-field.ts'
import { endSearch, useSearchQuery } from '../base/routing/setting-address.ts'
import { getWizardState, useWizard, type WizardState } from '../base/state/store.ts'
import { SettingMarks } from './Entries.tsx'
import { listSearchGuides } from './guides.ts'
import { splitBySearchMatches } from './highlight.ts'
import { findSearchResultTarget } from './landing.ts'
import { resultMessages as messages } from './messages.ts'
import styles from './Results.module.css'
import { useLifetimes } from './use-lifetimes.ts'
import type { FilterName } from './tree.ts'

// The results of the settings search, grouped by where they lead. A `doc` is an entry of the search index: a
// setting, or a "guide", which leads to a feature, a view or a chapter of the runbook. Its `step` is the
// title of the step that has its field, and `elsewhere` is set if only other chart versions have the setting.

interface HighlightedProps {
  readonly text: string
  readonly words: readonly string[]
}

/** Marks the words of the query. Paths may break at dots. */
function Highlighted({ text, words }: HighlightedProps): React.JSX.Element {
  return (
    <>
      {splitBySearchMatches(text, words).map((part, index) =>
        part.hit ? (
          // Parts have no other identity than their position.
          // eslint-disable-next-line react/no-array-index-key
          <mark key={index} className={styles['hit']}>
            <Breakable text={part.text} />
          </mark>
        ) : (
          // eslint-disable-next-line react/no-array-index-key
          <Breakable key={index} text={part.text} />
        ),
      )}
    </>
  )
}

/*
 * The listbox pattern of the ARIA Authoring Practices: no native element supports options with title, path
 * and value.
 */
/* eslint-disable jsx-a11y/prefer-tag-over-role */

/** About one screen; the rest is shown on demand. */
const initialResultCount = 12
const maxResultCount = 100

/** Search indexes for the chart's settings, those of other versions, and the user's own keys and items. */
function useIndexes(): readonly SearchIndex[] {
  const catalog = useWizard((state) => state.catalog)
  const minimal = useWizard((state) => state.view.minimalOverrides)
  const chartIndex = buildSearchIndex(catalog, useLifetimes().all, listSearchGuides)
  return useMemo(
    () => [chartIndex, buildUserPathIndex(catalog, minimal, chartIndex)],
    [catalog, minimal, chartIndex],
  )
}

function passesFilter(
  { path, needsLicence, isDeprecated }: SearchEntry,
  filter: FilterName,
  minimal: JsonObject,
): boolean {
  if (filter === 'changed') return getAtPath(minimal, path) !== undefined
  return filter === 'all' || (filter === 'pro' ? needsLicence : isDeprecated)
}

/** A result is in the first group that it fits. */
const groups = [
  { id: 'answers', has: ({ isAnswer }: FoundSetting) => isAnswer === true },
  { id: 'steps', has: ({ stepTitle, guide }: SearchEntry) => stepTitle !== null && !guide },
  { id: 'guides', has: ({ guide }: SearchEntry) => guide !== undefined },
  {
    id: 'others',
    has: ({ stepTitle, onlyInOtherVersions }: SearchEntry) => stepTitle === null && !onlyInOtherVersions,
  },
  { id: 'elsewhere', has: ({ onlyInOtherVersions }: SearchEntry) => onlyInOtherVersions !== null },
] as const

const filterByGroup = (docs: readonly FoundSetting[], id: string): readonly FoundSetting[] =>
  docs.filter((doc) => groups.find(({ has }) => has(doc))?.id === id)

interface ResultsProps {
  readonly filter: FilterName
  /** The filter control. */
  readonly children: React.ReactNode
}

/**
 * Search results in place of the form: answers first, then settings of the steps, each with its current
 * value.
 */
export function Results({ filter, children }: ResultsProps): React.JSX.Element {
  const { text, selectedIndex } = useSearchQuery()
  const minimal = useWizard((state) => state.view.minimalOverrides)
  const indexes = useIndexes()
  const [expandedQuery, setExpandedQuery] = useState('')
  const isExpanded = expandedQuery === text
  const config = useWizard((state) => state.config)
  const view = useWizard((state) => state.view)
  const catalog = useWizard((state) => state.catalog)
  // Fields that this configuration does not use are only under "All settings".
  const results = useMemo(
    () =>
      searchSettings(indexes, text, (doc) => passesFilter(doc, filter, minimal)).map((doc) => {
        const isStepField = doc.stepTitle !== null && !doc.guide
        const isHidden = isStepField && !findSearchResultTarget(doc, { config, view, catalog }).place
        return isHidden ? { ...doc, stepTitle: null } : doc
      }),
    [indexes, text, filter, minimal, config, view, catalog],
  )
  const shownResults = results.slice(0, isExpanded ? maxResultCount : initialResultCount)
  const orderedResults = groups.flatMap(({ id }) => filterByGroup(shownResults, id))
  // Single letters are not highlighted.
  const words = splitQueryWords(text).filter((word) => word.length > 1)
  return (
    <div className={styles['results']}>
      <output className={styles['count']}>{messages.found(results.length, text.trim())}</output>
      {children}
      {results.length === 0 && <EmptyState icon="search" title={messages.none()} />}
      <div id="search-results" role="listbox" aria-label={messages.list()} className={styles['list']}>
        {groups.map(({ id }) => {
          const groupResults = filterByGroup(orderedResults, id)
          return (
            groupResults.length > 0 && (
              <div key={id} role="group" aria-label={messages[id]()}>
                <p aria-hidden="true">{messages[id]()}</p>
                {groupResults.map((doc) => (
                  <Result
                    key={doc.pathText}
                    doc={doc}
                    words={words}
                    index={orderedResults.indexOf(doc)}
                    isChosen={
                      orderedResults.indexOf(doc) === Math.min(selectedIndex, orderedResults.length - 1)
                    }
                  />
                ))}
              </div>
            )
          )
        })}
      </div>
      {results.length > shownResults.length && !isExpanded && (
        <button type="button" className={styles['more']} onClick={() => setExpandedQuery(text)}>
          {messages.more(Math.min(results.length, maxResultCount) - shownResults.length)}
        </button>
      )}
    </div>
  )
}

/** Keyboard shortcuts while the search field has the focus. */
export function SearchKeys(): React.JSX.Element {
  return (
    <small className={styles['keys']} aria-hidden="true">
      <span>
        <Kbd>↑</Kbd> <Kbd>↓</Kbd> {messages.choose()}
      </span>
      <span>
        <Kbd>{messages.enterKey()}</Kbd> {messages.open()}
      </span>
      <span>
        <Kbd>{messages.escapeKey()}</Kbd> {messages.back()}
      </span>
    </small>
  )
}

interface ResultProps {
  readonly doc: SearchEntry
  readonly words: readonly string[]
  readonly index: number
  readonly isChosen: boolean
}

function Result({ doc, words, index, isChosen }: ResultProps): React.JSX.Element {
  const {
    path,
    editedPath,
    pathText,
    title,
    stepTitle,
    needsLicence,
    isDeprecated,
    onlyInOtherVersions,
    guide,
  } = doc
  const value = useWizard(
    (state) => findAnswerTitle(editedPath.join('.'), state) ?? readSettingValue(doc, state),
  )
  const isChanged = useWizard(({ view }) => getAtPath(view.minimalOverrides, path) !== undefined)
  const open = (): void => {
    endSearch()
    if (guide) return guide.open()
    const landing = findSearchResultTarget(doc, getWizardState())
    return openFieldPlace(landing.path, landing.place)
  }
  return (
    // The search field keeps the focus and handles the keyboard.
    // eslint-disable-next-line jsx-a11y/click-events-have-key-events
    <div
      ref={isChosen ? scrollIntoView : undefined}
      id={`search-result-${index}`}
      role="option"
      tabIndex={-1}
      aria-selected={isChosen}
      className={classNames(styles['result'], isChosen && styles['chosen'])}
      onMouseDown={(event) => event.preventDefault()}
      onClick={open}
    >
      <span className={styles['title']}>
        <b>
          <Highlighted text={title || formatPath(path.slice(-1))} words={words} />
        </b>{' '}
        {stepTitle} <SettingMarks needsLicence={needsLicence} isDeprecated={isDeprecated} />
      </span>
      <span className={classNames(styles['path'], guide && styles['words'])}>
        {/* The text of a field for part of a value is `<path>/<part>`. */}
        <Highlighted text={guide?.help ?? pathText.replace('/', ' ')} words={words} />
      </span>
      <span className={classNames(styles['value'], isChanged && styles['own'])}>
        {onlyInOtherVersions ? describeSettingVersions(onlyInOtherVersions) : !guide && formatValue(value)}
      </span>
    </div>
  )
}

const scrollIntoView = (option: HTMLElement | null): void => option?.scrollIntoView({ block: 'nearest' })

/** If a question in the steps sets this value, returns the title of its current answer. */
function findAnswerTitle(path: string, state: WizardState): string | undefined {
  const choice = findQuestionByPath(path)
  const answer = choice?.read(state)
  return choice?.answers(state).find(({ value }) => value === answer)?.title
}

/** A field with a lens edits a part of a value, such as one flag, and shows only that part. */
function readSettingValue({ editedPath, pathText }: SearchEntry, { view }: WizardState): Json | undefined {
  const part = lensFieldsByElementId.get(pathText)?.entry
  if (!part?.lens) return getAtPath(view.effective, editedPath)
  return part.lens.read(getAtPath(view.effective, part.path.split('.'))) ?? part.lens.defaultValue
}

/** Counts items and keys, but not the empty sections that a chart has as placeholders. */
function countEntries(value: Json): number {
  if (isObject(value)) return Object.values(value).filter((child) => countEntries(child) > 0).length
  if (Array.isArray(value)) return value.length
  return value === null || value === '' ? 0 : 1
}

const maxValueChars = 40

/** Formats a value in a few words. */
function formatValue(value: Json | undefined): string {
  if (value === undefined || value === null || value === '') return messages.notSet()
  if (typeof value === 'boolean') return value ? messages.on() : messages.off()
  if (typeof value !== 'object') return String(value).slice(0, maxValueChars)
  const count = countEntries(value)
  return count === 0 ? messages.notSet() : messages.entries(count)
}
