import { useMemo } from 'react'
import { isSameJson, type ChartSetting, getAtPath, findSimilarName, type Path } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/ExportButtons.tsx'
import { PathCode, RichText } from '../../ui/Text.tsx'
import { findHelpText } from '../../wizard/help/index.ts'
import { findTranslatedSettingTitle } from '../../wizard/help/setting-title.ts'
import { steps } from '../../wizard/steps/index.ts'
import { findFirstFormLocation } from '../../wizard/steps/field-index.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import { buildCatalogTree } from '../../wizard/search/catalog-tree.ts'
import {
  describeAllowedValues,
  describeDefaultValue,
  buildGenericField,
  describeSettingType,
  describeSettingVersions,
  findWizardField,
} from '../../wizard/help/setting-words.ts'
import { FindingCard, buildFindingKey } from '../base/components/FindingCard.tsx'
import { formatSettingsAddress } from '../base/routing/setting-address.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { lookUpSetting } from '../base/text/setting-facts.ts'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import { FieldFindings } from '../form/FieldFindings.tsx'
import { SettingEntries, SectionChildren, SettingMarks, SettingRow } from './Entries.tsx'
import { absentMessages as messages, factMessages, messages as settingsMessages } from './messages.ts'
import { findMissingSegment } from './edit-entries.ts'
import { useLifetimes } from './use-lifetimes.ts'
import styles from './SettingDetail.module.css'
import { findTreeNode, findEntryPattern } from './tree.ts'

// The detail pane of "All settings". It shows the description, the control and the subsections of one setting
// or section. `facts` is what the chart's schema says about it.

const buildLinkMark = (path: Path) => ({
  link: (words: string) => <a href={`#${formatSettingsAddress(path)}`}>{words}</a>,
})

/**
 * For a path that the selected chart lacks, lists the versions that have it, or suggests a similar setting.
 * Its value can only be removed.
 */
function AbsentSetting({ path }: { readonly path: Path }): React.JSX.Element {
  const catalog = useWizard((state) => state.catalog)
  const isSet = useWizard(({ config }) => getAtPath(config.overrides, path) !== undefined)
  // The chart versions that have the setting; null if none has it.
  const lifetime = useLifetimes().of(path)
  const help = findHelpText(path)
  const parentNode = findTreeNode(buildCatalogTree(catalog), path.slice(0, -1))
  const similarKey = lifetime
    ? null
    : findSimilarName(path.at(-1) ?? '', [...(parentNode?.children.keys() ?? [])])
  return (
    <div className={styles['absent']}>
      {help && (
        <p className={styles['summary']}>
          <b>{findTranslatedSettingTitle(path)}.</b> {help}
        </p>
      )}
      <p className={styles['notice']}>
        {lifetime ? messages.elsewhere(catalog.minor, describeSettingVersions(lifetime)) : messages.nowhere()}
      </p>
      {similarKey !== null && (
        <p>
          <RichText
            text={messages.near(similarKey)}
            marks={buildLinkMark([...path.slice(0, -1), similarKey])}
          />
        </p>
      )}
      <FieldFindings anchors={[path.join('.')]} />
      {isSet && (
        <Button icon="remove" onClick={() => dispatchEdit({ edits: [{ op: 'unset', path }] })}>
          {messages.remove()}
        </Button>
      )}
    </div>
  )
}

const formatKey = (key: string): string => (/^\d+$/.test(key) ? `[${key}]` : key)

/** Breadcrumbs that link to each parent section. */
function Breadcrumbs({ path }: { readonly path: Path }): React.JSX.Element {
  const ancestors = path.slice(0, -1).map((key, index) => ({ key, path: path.slice(0, index + 1) }))
  return (
    <nav aria-label={settingsMessages.sectionsAbove()} className={styles['crumbs']}>
      <ol>
        <li>
          <a href={`#${formatSettingsAddress([])}`}>{settingsMessages.allSettings()}</a>
        </li>
        {ancestors.map((ancestor) => (
          <li key={formatFullPath(ancestor.path)}>
            <a href={`#${formatSettingsAddress(ancestor.path)}`}>{formatKey(ancestor.key)}</a>
          </li>
        ))}
      </ol>
    </nav>
  )
}

/** Findings about the section itself. Those of its settings are shown there. */
function SectionFindings({ path }: { readonly path: Path }): React.JSX.Element | null {
  const findings = useDeepEqualSelector(({ view }) =>
    view.findings.filter(({ paths }) => paths.some((findingPath) => isSameJson([...findingPath], [...path]))),
  )
  if (findings.length === 0) return null
  return (
    <div className={styles['findings']}>
      {findings.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} />
      ))}
    </div>
  )
}

interface SettingFactsProps {
  readonly facts: ChartSetting
  /** Plain sections have no type or default. */
  readonly isField: boolean
}

/** Schema facts of a setting. */
function SettingFacts({ facts, isField }: SettingFactsProps): React.JSX.Element {
  const stepEntry = useWizard((state) => findWizardField(facts.path, state))
  const allowed = useMemo(
    () => describeAllowedValues(facts, stepEntry ?? buildGenericField(facts)),
    [stepEntry, facts],
  )
  const lifetime = useLifetimes().of(facts.path)
  const step = stepEntry && steps.find(({ id }) => id === findFirstFormLocation(facts.path)?.stepId)
  const defaultText = describeDefaultValue(facts.default)
  return (
    <dl className={styles['facts']}>
      {isField && (
        <>
          <dt>{factMessages.type()}</dt>
          <dd>
            {facts.isRequired
              ? factMessages.required(describeSettingType(facts))
              : describeSettingType(facts)}{' '}
            <SettingMarks {...facts} />
          </dd>
          <dt>{factMessages.fallback()}</dt>
          <dd>
            {facts.default === undefined || facts.default === '' ? defaultText : <pre>{defaultText}</pre>}
          </dd>
        </>
      )}
      {isField && allowed !== null && (
        <>
          <dt>{factMessages.allowed()}</dt>
          <dd>{allowed}</dd>
        </>
      )}
      {lifetime && (
        <>
          <dt>{factMessages.charts()}</dt>
          <dd>{describeSettingVersions(lifetime)}</dd>
        </>
      )}
      {step && (
        <>
          <dt>{factMessages.step()}</dt>
          <dd>
            <a href={`#${step.id}`}>{translate(step.title)}</a>
          </dd>
        </>
      )}
    </dl>
  )
}

export function SettingDetail({ path }: { readonly path: Path }): React.JSX.Element {
  const facts = useWizard(({ catalog }) => lookUpSetting(catalog, path))
  const text = formatFullPath(path)
  return (
    <article id="setting" className={styles['detail']} aria-labelledby="setting-name">
      <Breadcrumbs path={path} />
      <header className={styles['head']}>
        <h2 id="setting-name" tabIndex={-1}>
          <PathCode path={formatHeading(path)} />
        </h2>
        <CopyButton contentName={settingsMessages.thePath()} getText={() => text} />
      </header>
      {facts ? <ExistingSetting key={text} facts={facts} /> : <AbsentSetting key={text} path={path} />}
    </article>
  )
}

/** Matches a key that stands for an entry: an index, `[]` (any item) or `*` (any key). */
const entryKeyPattern = /^(\d+|\[\]|\*)$/

/** The last key. For an entry, it is preceded by the name of its list or map. */
function formatHeading(path: Path): string {
  const keyCount = entryKeyPattern.test(path.at(-1) ?? '') ? 2 : 1
  return formatFullPath(path.slice(-keyCount))
}

function ExistingSetting({ facts }: { readonly facts: ChartSetting }): React.JSX.Element {
  const { path } = facts
  const catalog = useWizard((state) => state.catalog)
  // The position in the path of a list item or map entry that does not exist yet; null if the path can be
  // set.
  const missingIndex = useWizard((state) => findMissingSegment(path, state))
  const node = useMemo(() => findTreeNode(buildCatalogTree(catalog), path), [catalog, path])
  // A path inside a free-form map has no node, and counts as a field.
  const isField = node?.isField ?? true
  const hasEntries = node !== null && findEntryPattern(node) !== null
  const editable = missingIndex === null
  return (
    <>
      {(!isField || !editable) && <SectionDescription facts={facts} />}
      {facts.isRejectedByChart && (
        <p className={styles['refused']}>{settingsMessages.rejected(catalog.minor)}</p>
      )}
      {missingIndex !== null && <EntryPatternNote path={path} missing={missingIndex} />}
      {editable && hasEntries && <SettingEntries path={path} inside={[]} isList={facts.type === 'array'} />}
      {editable && isField && <SettingRow facts={facts} />}
      {node && <SectionChildren path={path} node={node} editable={editable} />}
      <SettingFacts facts={facts} isField={isField} />
    </>
  )
}

/** Description of a section. Fields show theirs in their own row. */
function SectionDescription({ facts }: { readonly facts: ChartSetting }): React.JSX.Element {
  const help = findHelpText(facts.path)
  return (
    <>
      <p className={styles['words']}>
        {help && <b>{findTranslatedSettingTitle(facts.path)}</b>} <SettingMarks {...facts} />
      </p>
      {help && <p className={styles['help']}>{help}</p>}
      <SectionFindings path={facts.path} />
    </>
  )
}

const buildPathMark = (path: Path) => ({ path: () => <code>{formatFullPath(path)}</code> })

/**
 * For a path such as `env[].name`, whose list item or map entry does not exist yet, asks the user to choose
 * or add one.
 */
function EntryPatternNote({
  path,
  missing,
}: {
  readonly path: Path
  readonly missing: number
}): React.JSX.Element {
  const parentPath = path.slice(0, missing)
  const type = useWizard(({ catalog }) => lookUpSetting(catalog, parentPath)?.type)
  return (
    <>
      <p className={styles['pattern']}>
        <RichText text={settingsMessages.pattern()} marks={buildPathMark(parentPath)} />
      </p>
      <SettingEntries path={parentPath} inside={path.slice(missing + 1)} isList={type === 'array'} />
    </>
  )
}
