import { useMemo, useState } from 'react'
import { formatPath, get, isObject, type Json, type JsonObject } from '../../core/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Breakable, EmptyState, Kbd } from '../../ui/Text.tsx'
import { choiceFor, partFields } from '../../wizard/steps/pages.ts'
import { versionsText } from '../../wizard/help/setting-words.ts'
import type { SettingDoc } from '../../wizard/search/setting-docs.ts'
import { queryWords } from '../../wizard/search/query.ts'
import {
  type FoundSetting,
  indexOf,
  ownIndex,
  type SearchIndex,
  searchSettings,
} from '../../wizard/search/search.ts'
import { openPlace } from '../base/routing/open-field.ts'
import { endSearch, useQuery } from '../base/routing/setting-address.ts'
import { current, useWizard, type WizardState } from '../base/state/store.ts'
import { SettingMarks } from './Entries.tsx'
import { guides } from './guides.ts'
import { highlight } from './highlight.ts'
import { landingOf } from './landing.ts'
import { resultMessages as messages } from './messages.ts'
import styles from './Results.module.css'
import { useLifetimes } from './use-lifetimes.ts'
import type { FilterName } from './tree.ts'

interface HighlightedProps {
  readonly text: string
  readonly words: readonly string[]
}

/** Marks the words of the query. Paths may break at dots. */
function Highlighted({ text, words }: HighlightedProps): React.JSX.Element {
  return (
    <>
      {highlight(text, words).map((part, index) =>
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

/* The listbox pattern of the ARIA Authoring Practices: no native element supports options with title, path and value. */
/* eslint-disable jsx-a11y/prefer-tag-over-role */

/** About one screen; the rest is shown on demand. */
const atFirst = 12
const atMost = 100

/** Search indexes for the chart's settings, those of other versions, and the user's own keys and items. */
function useIndexes(): readonly SearchIndex[] {
  const catalog = useWizard((state) => state.catalog)
  const minimal = useWizard((state) => state.view.minimal)
  const known = indexOf(catalog, useLifetimes().all, guides)
  return useMemo(() => [known, ownIndex(catalog, minimal, known)], [catalog, minimal, known])
}

function passes({ path, pro, deprecated }: SettingDoc, filter: FilterName, minimal: JsonObject): boolean {
  if (filter === 'changed') return get(minimal, path) !== undefined
  return filter === 'all' || (filter === 'pro' ? pro : deprecated)
}

/** A result is in the first group that it fits. */
const groups = [
  { id: 'answers', has: ({ isAnswer }: FoundSetting) => isAnswer === true },
  { id: 'steps', has: ({ step, guide }: SettingDoc) => step !== null && !guide },
  { id: 'guides', has: ({ guide }: SettingDoc) => guide !== undefined },
  { id: 'others', has: ({ step, elsewhere }: SettingDoc) => step === null && !elsewhere },
  { id: 'elsewhere', has: ({ elsewhere }: SettingDoc) => elsewhere !== null },
] as const

const inGroup = (docs: readonly FoundSetting[], id: string): readonly FoundSetting[] =>
  docs.filter((doc) => groups.find(({ has }) => has(doc))?.id === id)

interface ResultsProps {
  readonly filter: FilterName
  /** The filter control. */
  readonly children: React.ReactNode
}

/** Search results in place of the form: answers first, then settings of the steps, each with its current value. */
export function Results({ filter, children }: ResultsProps): React.JSX.Element {
  const { text, at } = useQuery()
  const minimal = useWizard((state) => state.view.minimal)
  const indexes = useIndexes()
  const [longFor, setLongFor] = useState('')
  const isLong = longFor === text
  const config = useWizard((state) => state.config)
  const view = useWizard((state) => state.view)
  const catalog = useWizard((state) => state.catalog)
  // Fields that this configuration does not use are only under "All settings".
  const found = useMemo(
    () =>
      searchSettings(indexes, text, (doc) => passes(doc, filter, minimal)).map((doc) =>
        doc.step !== null && !doc.guide && !landingOf(doc, { config, view, catalog }).place
          ? { ...doc, step: null }
          : doc,
      ),
    [indexes, text, filter, minimal, config, view, catalog],
  )
  const shown = found.slice(0, isLong ? atMost : atFirst)
  const ordered = groups.flatMap(({ id }) => inGroup(shown, id))
  const words = queryWords(text).filter((word) => word.length > 1)
  return (
    <div className={styles['results']}>
      <output className={styles['count']}>{messages.found(found.length, text.trim())}</output>
      {children}
      {found.length === 0 && <EmptyState icon="search" title={messages.none()} />}
      <div id="search-results" role="listbox" aria-label={messages.list()} className={styles['list']}>
        {groups.map(({ id }) => {
          const own = inGroup(ordered, id)
          return (
            own.length > 0 && (
              <div key={id} role="group" aria-label={messages[id]()}>
                <p aria-hidden="true">{messages[id]()}</p>
                {own.map((doc) => (
                  <Result
                    key={doc.text}
                    doc={doc}
                    words={words}
                    index={ordered.indexOf(doc)}
                    isChosen={ordered.indexOf(doc) === Math.min(at, ordered.length - 1)}
                  />
                ))}
              </div>
            )
          )
        })}
      </div>
      {found.length > shown.length && !isLong && (
        <button type="button" className={styles['more']} onClick={() => setLongFor(text)}>
          {messages.more(Math.min(found.length, atMost) - shown.length)}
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
  readonly doc: SettingDoc
  readonly words: readonly string[]
  readonly index: number
  readonly isChosen: boolean
}

function Result({ doc, words, index, isChosen }: ResultProps): React.JSX.Element {
  const { path, field, text, title, step, pro, deprecated, elsewhere, guide } = doc
  const value = useWizard((state) => answerAt(field.join('.'), state) ?? valueOf(doc, state))
  const isOwn = useWizard(({ view }) => get(view.minimal, path) !== undefined)
  const open = (): void => {
    endSearch()
    if (guide) return guide.open()
    const landing = landingOf(doc, current())
    return openPlace(landing.path, landing.place)
  }
  return (
    // The search field keeps the focus and handles the keyboard.
    // eslint-disable-next-line jsx-a11y/click-events-have-key-events
    <div
      ref={isChosen ? intoView : undefined}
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
        {step} <SettingMarks pro={pro} deprecated={deprecated} />
      </span>
      <span className={classNames(styles['path'], guide && styles['words'])}>
        <Highlighted text={guide?.help ?? text.replace('/', ' ')} words={words} />
      </span>
      <span className={classNames(styles['value'], isOwn && styles['own'])}>
        {elsewhere ? versionsText(elsewhere) : !guide && valueText(value)}
      </span>
    </div>
  )
}

const intoView = (option: HTMLElement | null): void => option?.scrollIntoView({ block: 'nearest' })

/** The answer in the steps that sets this value. */
function answerAt(path: string, state: WizardState): string | undefined {
  const choice = choiceFor(path)
  const answer = choice?.read(state)
  return choice?.answers(state).find(({ value }) => value === answer)?.title
}

function valueOf({ field, text }: SettingDoc, { view }: WizardState): Json | undefined {
  const part = partFields.get(text)?.entry
  if (!part?.lens) return get(view.effective, field)
  return part.lens.read(get(view.effective, part.path.split('.'))) ?? part.lens.usual
}

/** Counts items and keys, but not the empty sections that a chart has as placeholders. */
const countEntries = (value: Json): number =>
  isObject(value)
    ? Object.values(value).filter((one) => countEntries(one) > 0).length
    : Array.isArray(value)
      ? value.length
      : Number(value !== null && value !== '')

/** Formats a value in a few words. */
function valueText(value: Json | undefined): string {
  if (value === undefined || value === null || value === '') return messages.notSet()
  if (typeof value === 'boolean') return value ? messages.on() : messages.off()
  if (typeof value !== 'object') return String(value).slice(0, 40)
  const count = countEntries(value)
  return count === 0 ? messages.notSet() : messages.entries(count)
}
