import { useMemo, useState } from 'react'
import {
  defaultKubeVersion,
  hasSeenChart,
  isAtLeast,
  dumpManifests,
  type DerivedView,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button, IconButton } from '../../../ui/Button.tsx'
import { SegmentedControl } from '../../../ui/SegmentedControl.tsx'
import { Combobox } from '../../../ui/Combobox.tsx'
import { RichText } from '../../../ui/Text.tsx'
import { runKeepingFocus } from '../../base/components/keep-focus.ts'
import { openDialog } from '../../base/state/open-dialog.ts'
import { useWizard } from '../../base/state/store.ts'
import { useCopyableText } from '../FileActions.tsx'
import { ManifestLines } from './ManifestLines.tsx'
import { Outline } from './Outline.tsx'
import { placeFindingsAtLines } from './explain-lines.ts'
import { findManifestChanges, type ManifestChange } from './manifest-changes.ts'
import { findKindLine, type ListedObject, listObjects } from './manifest-objects.ts'
import styles from './ManifestsPane.module.css'
import { messages } from '../messages.ts'
import { useShownMemberState } from '../../base/state/shown-cluster.ts'
import { ClusterChoice } from '../../base/components/ClusterChoice.tsx'
import { groupObjects } from './object-words.ts'
import { useExplanation } from './use-explanation.ts'
import { findVisitLines, type ManifestVisit, useManifestVisit } from './use-visit.ts'

// The output tab "Manifests": the Kubernetes objects that Helm would create, and the settings that their
// lines come from. It opens at the control plane, and follows the form. A `visit` is the current position in
// the text.

const marks = {
  link: (words: string) => (
    <Button variant="link" size="small" onClick={() => openDialog({ name: 'host' })}>
      {words}
    </Button>
  ),
}

export default function ManifestsPane(): React.JSX.Element {
  // If the config describes several virtual clusters, the `first` is shown until the user selects one.
  const { manifests, helmRejections, findings } = useShownMemberState('first-member', (state) => state.view)
  const previousManifests = useShownMemberState('first-member', (state) => state.viewBeforeEdit?.manifests)
  const objects = useMemo(() => listObjects(manifests), [manifests])
  const previousObjects = useMemo(() => listObjects(previousManifests ?? []), [previousManifests])
  const changes = useMemo(
    () => (previousObjects.length > 0 ? findManifestChanges(previousObjects, objects) : []),
    [previousObjects, objects],
  )
  // The explanation maps lines to settings. It is computed in the background, so the latest may be for
  // earlier objects.
  const latest = useExplanation(objects)
  const explanation = latest !== 'too-large' && latest?.objects === objects ? latest : null
  const findingsAtLine = useMemo(
    () => (explanation?.areDefaultsTraced ? placeFindingsAtLines(explanation, findings) : []),
    [explanation, findings],
  )
  const [visit, setVisit] = useManifestVisit(objects, changes)
  const { marked, line } = useMemo(
    () => findVisitLines(visit, changes, explanation),
    [visit, changes, explanation],
  )
  // `objects` shows the outline, `all` every line, and `yours` only the lines from the user's values.
  const [mode, setMode] = useState('all')
  const goToLine = (target: number): void => {
    if (mode === 'objects') runKeepingFocus(() => setMode('all'))
    setVisit({ kind: 'line', line: target })
  }
  useCopyableText(
    useMemo(() => (manifests.length === 0 ? null : () => dumpManifests(manifests)), [manifests]),
  )
  if (helmRejections.length > 0) return <RejectionNotice helmRejections={helmRejections} />
  return (
    <>
      <div className={styles['bar']}>
        <ClusterChoice until="first-member" />
        <ObjectList
          objects={objects}
          shown={mode === 'objects' ? undefined : objects.findLast((object) => object.line <= (line ?? 0))}
          changes={changes}
          onSelect={(object) => object && goToLine(findKindLine(object))}
        />
        <SegmentedControl
          name="manifest-view"
          label={t`Show`}
          options={[
            { value: 'objects', label: t`Objects` },
            { value: 'all', label: t`All lines` },
            { value: 'yours', label: t`From your values` },
          ]}
          value={mode}
          onChange={(next) => {
            setMode(next)
            if (visit.kind === 'cursor') setVisit({ ...visit, kind: 'line' })
          }}
        />
        <UnseenChartNote />
      </div>
      {mode === 'objects' ? (
        <Outline
          objects={objects}
          before={previousObjects}
          explanation={explanation}
          findings={findingsAtLine}
          onLine={goToLine}
        />
      ) : (
        <div className={styles['body']}>
          <LastChanges changes={changes} visit={visit} onVisit={setVisit} />
          <ManifestLines
            objects={objects}
            latest={latest}
            findings={findingsAtLine}
            isFolded={mode === 'yours'}
            visit={visit}
            marked={marked}
            line={line}
            onVisit={setVisit}
          />
          <KubeVersionNote />
        </div>
      )}
    </>
  )
}

interface LastChangesProps {
  readonly changes: readonly ManifestChange[]
  readonly visit: ManifestVisit
  readonly onVisit: (visit: ManifestVisit) => void
}

/**
 * Describes a change that the last edit made to the manifests, with buttons for the previous and the next
 * change.
 */
function LastChanges({ changes, visit, onVisit }: LastChangesProps): React.JSX.Element {
  const index = visit.kind === 'change' ? visit.index : 0
  const change = changes[index]
  const move = (step: number): void =>
    onVisit({
      kind: 'change',
      index: visit.kind === 'change' ? (index + step + changes.length) % changes.length : 0,
    })
  return (
    <div className={styles['changes']}>
      <output className={styles['change']} title={change && `${change.place}\n${change.words}`}>
        {change ? (
          <>
            <b>{change.place}</b> <span>{change.words}</span>
          </>
        ) : (
          t`Select a line to see where it comes from.`
        )}
      </output>
      {changes.length > 1 && (
        <>
          <IconButton icon="arrow-left" label={messages.previousChange()} onClick={() => move(-1)} />
          <small>{`${index + 1}/${changes.length}`}</small>
          <IconButton icon="arrow-right" label={messages.nextChange()} onClick={() => move(1)} />
        </>
      )}
    </div>
  )
}

interface ObjectListProps {
  readonly objects: readonly ListedObject[]
  readonly shown: ListedObject | undefined
  readonly changes: readonly ManifestChange[]
  readonly onSelect: (object: ListedObject | undefined) => void
}

const formatObjectTitle = ({ kind, name }: ListedObject): string => `${kind} ${name}`

/** A combobox that shows the current object and jumps to another. */
function ObjectList({ objects, shown, changes, onSelect }: ObjectListProps): React.JSX.Element {
  const [searchText, setSearchText] = useState('')
  const words = searchText.toLowerCase().split(' ')
  const changedIds = new Set(changes.map(({ object }) => object))
  const options = groupObjects(objects)
    .filter((object) => words.every((word) => formatObjectTitle(object).toLowerCase().includes(word)))
    .map(({ id, kind, name, group }) => ({
      id,
      group,
      isSelected: id === shown?.id,
      content: (
        <>
          <span>{kind}</span> <span className={styles['name']}>{name}</span>{' '}
          {changedIds.has(id) && <mark className={styles['changed']}>{messages.changed()}</mark>}
        </>
      ),
    }))
  return (
    <div className={styles['chooser']}>
      <Combobox
        aria-label={messages.goToObject()}
        listLabel={messages.objects(objects.length)}
        placeholder={shown ? formatObjectTitle(shown) : messages.objects(objects.length)}
        value={searchText}
        options={options}
        isClosed
        onChange={setSearchText}
        onBlur={() => setSearchText('')}
        onSelect={(id) => {
          setSearchText('')
          onSelect(objects.find((object) => object.id === id))
        }}
      />
    </div>
  )
}

/**
 * Whether the chart derives image tags from the host version, which Helm 4 no longer completes (`1.35` to
 * `1.35.0`).
 */
const differsInHelm4 = (chart: string, version: string): boolean =>
  isAtLeast(chart, '0.21') && !isAtLeast(chart, '0.25') && /^v?\d+\.\d+$/.test(version)

/**
 * Shows for which host version the objects were rendered. Renders nothing if the user specified an exact one.
 */
function KubeVersionNote(): React.JSX.Element | null {
  const statedVersion = useWizard((state) => state.config.cluster.kubeVersion)
  const hasHelmDifference = useWizard(({ catalog }) =>
    differsInHelm4(catalog.minor, statedVersion ?? defaultKubeVersion),
  )
  if (statedVersion && !hasHelmDifference) return null
  return (
    <p className={styles['assumed']}>
      {!statedVersion && <RichText text={messages.assumedKubeVersion(defaultKubeVersion)} marks={marks} />}{' '}
      {hasHelmDifference && messages.twoParts(statedVersion ?? defaultKubeVersion)}
    </p>
  )
}

/** Says that the manifests are not exact, if we have not seen the chart of this release. */
function UnseenChartNote(): React.JSX.Element | null {
  const catalog = useWizard((state) => state.catalog)
  if (hasSeenChart(catalog)) return null
  return (
    <p className={styles['unseen']}>
      {t`We have not seen chart ${catalog.chartVersion}, so its manifests may differ from ours.`}
    </p>
  )
}

function RejectionNotice({ helmRejections }: Pick<DerivedView, 'helmRejections'>): React.JSX.Element {
  return (
    <section className={styles['refused']} aria-label={messages.whyNoManifests()}>
      <h2>{messages.helmRejects()}</h2>
      <p>{messages.nothingToShow()}</p>
      <ul>
        {helmRejections.map(({ kind, message, path }) => (
          <li key={`${kind} ${path?.join('.')} ${message}`}>
            {path && path.length > 0 && <code>{path.join('.')}</code>} {message}
          </li>
        ))}
      </ul>
    </section>
  )
}
