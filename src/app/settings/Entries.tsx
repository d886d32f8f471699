import { useId, useMemo } from 'react'
import { useForm, useWatch } from 'react-hook-form'
import * as z from 'zod/mini'
import { type ChartSetting, getAtPath, type Path } from '../../core/index.ts'
import { Button, IconButton } from '../../ui/Button.tsx'
import { TextInput } from '../../ui/Field.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { Count, Tag, VisuallyHidden } from '../../ui/Text.tsx'
import { findHelpText } from '../../wizard/help/index.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import type { TreeNode } from '../../wizard/search/catalog-tree.ts'
import { buildGenericField, findWizardField } from '../../wizard/help/setting-words.ts'
import { countFindings } from '../base/components/FindingCard.tsx'
import { createSchemaResolver } from '../base/form/schema-resolver.ts'
import { openSetting, formatSettingsAddress } from '../base/routing/setting-address.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { lookUpSetting } from '../base/text/setting-facts.ts'
import { getWizardState, useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import { translateEntry } from '../form/FieldFindings.tsx'
import { FieldRow } from '../form/FieldRow.tsx'
import { buildAddItemPatch, buildAddKeyPatch, listEntryKeys, buildRemoveEntryPatch } from './edit-entries.ts'
import styles from './Entries.module.css'
import { entryMessages, markMessages as messages, messages as settingsMessages } from './messages.ts'
import { listRowFindings, isWildcardKey, formatRowLabel } from './tree.ts'

// Building blocks of the view "All settings": tags, links to sections, the entries of lists and maps, and the
// settings of a section. `facts` is what the chart's schema says about a setting.

/** Tags for licensed, deprecated and rejected settings. */
export function SettingMarks({
  needsLicence,
  isDeprecated,
  isRejectedByChart,
}: Partial<Pick<ChartSetting, 'needsLicence' | 'isDeprecated' | 'isRejectedByChart'>>): React.JSX.Element {
  return (
    <>
      {needsLicence && (
        <Tag tone="pro" title={messages.proHint()}>
          {messages.pro()}
        </Tag>
      )}
      {isRejectedByChart ? (
        <Tag tone="error" title={messages.rejectedHint()}>
          {messages.rejected()}
        </Tag>
      ) : (
        isDeprecated && <Tag tone="deprecated">{messages.deprecated()}</Tag>
      )}
    </>
  )
}

/** The longest name that Kubernetes allows for most objects. */
const maxKeyLength = 253

interface AddKeyProps {
  readonly taken: readonly string[]
  readonly onAdd: (key: string) => void
}

/** Adds an entry to a map. Any key is valid, including those with dots, unless it already exists. */
function AddKey({ taken, onAdd }: AddKeyProps): React.JSX.Element {
  const id = useId()
  const schema = z.object({ key: z.string().check(z.refine((key) => key !== '' && !taken.includes(key))) })
  const { control, register, handleSubmit, reset } = useForm({
    resolver: createSchemaResolver(schema),
    defaultValues: { key: '' },
  })
  const key = useWatch({ control, name: 'key' })
  // Not from the form's errors: removing an entry frees its key without any typing.
  const isTaken = taken.includes(key)
  const add = handleSubmit((entry) => {
    onAdd(entry.key)
    reset()
  })
  return (
    <form className={styles['form']} onSubmit={(event) => void add(event)}>
      <label htmlFor={id}>{entryMessages.newKey()}</label>
      <TextInput
        id={id}
        mono
        maxLength={maxKeyLength}
        invalid={isTaken}
        aria-describedby={isTaken ? `${id}-error` : undefined}
        {...register('key')}
      />
      <Button type="submit" icon="plus" disabled={key === '' || isTaken}>
        {entryMessages.add()}
      </Button>
      {isTaken && (
        <p id={`${id}-error`} role="alert" className={styles['error']}>
          {entryMessages.taken()}
        </p>
      )}
    </form>
  )
}

/** Links to a section or entry and summarises it. */
function SettingLink({ path }: { readonly path: Path }): React.JSX.Element {
  const facts = useWizard(({ catalog }) => lookUpSetting(catalog, path))
  const isChanged = useWizard(({ view }) => getAtPath(view.minimalOverrides, path) !== undefined)
  const value = useWizard(({ view }) => getAtPath(view.effective, path))
  const findings = useWizard(({ view }) => view.findings)
  const isExpanded = false
  const { error, warning } = countFindings(listRowFindings(findings, path, isExpanded))
  const { name, title } = formatRowLabel({ path, value })
  return (
    <a href={`#${formatSettingsAddress(path)}`} className={styles['link']}>
      <span className={styles['name']}>{name}</span>
      <span className={styles['title']}>{title}</span>
      {isChanged && (
        <span className={styles['changed']}>
          <VisuallyHidden>, </VisuallyHidden>
          {settingsMessages.changed()}
        </span>
      )}
      <SettingMarks {...facts} />
      <Count severity="error" count={error} />
      <Count severity="warning" count={warning} />
      <Icon name="chevron-right" size={14} />
    </a>
  )
}

interface EntriesProps {
  /** Path of the list or map. */
  readonly path: Path
  /** Path below each entry that the link opens; empty for the entry itself. */
  readonly inside: Path
  readonly isList: boolean
}

/** Entries of a list or map of objects, each with its own page, and controls to add and remove them. */
export function SettingEntries({ path, inside, isList }: EntriesProps): React.JSX.Element {
  const keys = useDeepEqualSelector(({ view }) => listEntryKeys(view.effective, path))
  const defaults = useWizard(({ catalog }) => catalog.defaults)
  const name = path.at(-1) ?? ''
  const add = (key: string): void => {
    dispatchEdit(
      isList ? buildAddItemPatch(getWizardState().view.effective, path) : buildAddKeyPatch(path, key),
    )
    openSetting([...path, key, ...inside], 'control')
  }
  return (
    <section className={styles['entries']} aria-label={entryMessages.label(name)}>
      <h3>{isList ? entryMessages.items() : entryMessages.entries()}</h3>
      {keys.length === 0 && <p className={styles['none']}>{entryMessages.none()}</p>}
      {keys.length > 0 && (
        <ul>
          {keys.map((key) => (
            <li key={formatFullPath([key])}>
              <SettingLink path={[...path, key, ...inside]} />
              <IconButton
                icon="remove"
                label={isList ? entryMessages.removeItem(key) : entryMessages.removeKey(key)}
                onClick={() => dispatchEdit(buildRemoveEntryPatch(defaults, [...path, key]))}
              />
            </li>
          ))}
        </ul>
      )}
      {isList ? (
        <Button size="small" icon="plus" onClick={() => add(String(keys.length))}>
          {entryMessages.addItem()}
        </Button>
      ) : (
        <AddKey taken={keys} onAdd={add} />
      )}
    </section>
  )
}

/** A setting at any path, including keys with dots and list items, displayed as in the steps. */
export function SettingRow({ facts }: { readonly facts: ChartSetting }): React.JSX.Element {
  const stepEntry = useWizard((state) => findWizardField(facts.path, state))
  const entry = useMemo(
    // Outside its step, a field has room for the long help.
    () =>
      stepEntry
        ? { ...translateEntry(stepEntry), help: findHelpText(facts.path) ?? '' }
        : buildGenericField(facts),
    [stepEntry, facts],
  )
  return <FieldRow entry={entry} facts={facts} />
}

interface SectionChildrenProps {
  readonly path: Path
  readonly node: TreeNode
  /** False if the section describes entries that do not exist yet: nothing can be set then. */
  readonly editable: boolean
}

/** The settings of a section with their controls, and links to its subsections. */
export function SectionChildren({ path, node, editable }: SectionChildrenProps): React.JSX.Element {
  const catalog = useWizard((state) => state.catalog)
  const namedChildren = [...node.children].filter(([key]) => !isWildcardKey(key))
  const children = namedChildren.map(([key, childNode]) => ({
    path: [...path, key],
    facts: lookUpSetting(catalog, [...path, key]),
    isPlain: childNode.children.size === 0,
  }))
  // A setting without children gets its control here. Subsections and rejected settings get a link.
  const rows = editable
    ? children.filter(({ facts, isPlain }) => isPlain && facts && !facts.isRejectedByChart)
    : []
  const links = children.filter((child) => !rows.includes(child))
  return (
    <>
      {rows.length > 0 && (
        <div className={styles['rows']}>
          {rows.map(
            ({ path: childPath, facts }) =>
              facts && <SettingRow key={formatFullPath(childPath)} facts={facts} />,
          )}
        </div>
      )}
      {links.length > 0 && (
        <ul className={styles['links']} aria-label={settingsMessages.below(path.at(-1))}>
          {links.map(({ path: childPath }) => (
            <li key={formatFullPath(childPath)}>
              <SettingLink path={childPath} />
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
