import { useEffect, useId, useRef, useState } from 'react'
import { adviseVersion, isOnlyForNewClusters, chartMinorsNewestFirst } from '../../core/index.ts'
import {
  formatFileCounts,
  writeReadyUpgrades,
  type AssessedCluster,
  type ImportProblem,
} from '../../repositories/index.ts'
import { Button } from '../../ui/Button.tsx'
import { SegmentedControl } from '../../ui/SegmentedControl.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import { Kbd } from '../../ui/Text.tsx'
import { useClusters } from '../base/state/clusters.ts'
import { notify } from '../base/state/notices.ts'
import { formatRecommendedMinor, getTodayIsoDate } from '../base/state/version-advice.ts'
import { isSlashShortcut } from '../base/components/shortcut-keys.ts'
import { saveZip } from '../export/save-zip.ts'
import styles from './Clusters.module.css'
import { ClusterRow, FaultRow } from './ClusterRow.tsx'
import { messages } from './messages.ts'
import { ClusterSources } from './ClusterSources.tsx'
import { useComparedClusters } from './use-compared.ts'

// The page with a table of virtual clusters, found in the user's files or on the host cluster. It shows what
// blocks each upgrade, and the next safe step. A `Fault` is a file that cannot be read. A cluster's `next` is
// its next upgrade, if it has one.

type Filter = 'all' | AssessedCluster['upgradeState']

const filters = ['all', 'blocked', 'ready', 'latest'] as const satisfies readonly Filter[]

const matchesSearch = (searchText: string, ...texts: readonly string[]): boolean =>
  texts.some((text) => text.toLowerCase().includes(searchText.trim().toLowerCase()))

export default function Clusters(): React.JSX.Element {
  const { files, read: readCount, fleet: survey } = useClusters()
  const clusters = useComparedClusters(files.length > 0 ? survey.clusters : null)
  const { importProblems, unrelatedFileCount: otherFileCount } = survey
  const fileCountsText = formatFileCounts(survey)
  const [searchText, setSearchText] = useState('')
  const hasRows = clusters.length + importProblems.length > 0
  const isReading = readCount < files.length
  const title = isReading
    ? messages.reading(readCount, files.length)
    : formatHeading(clusters, importProblems)
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  useEffect(() => {
    document.title = messages.pageTitle(title)
  }, [title])
  return (
    <div className={styles['main']}>
      <div className={styles['head']}>
        <h1 ref={heading} tabIndex={-1} aria-busy={isReading}>
          {title}
        </h1>
        {hasRows && <Search words={searchText} onChange={setSearchText} />}
        <DownloadButton clusters={clusters} isReading={isReading} />
      </div>
      {clusters.length > 0 && <VersionAdvice />}
      {hasRows && <Table clusters={clusters} faults={importProblems} words={searchText} />}
      {fileCountsText !== null && <p className={styles['others']}>{fileCountsText}</p>}
      {otherFileCount > 0 && <p className={styles['others']}>{messages.others(otherFileCount)}</p>}
      <ClusterSources />
    </div>
  )
}

function formatHeading(clusters: readonly AssessedCluster[], faults: readonly ImportProblem[]): string {
  const down = clusters.filter(({ runningHealth }) => runningHealth?.state === 'down')
  if (down.length > 0) return messages.down(down.length, down[0]?.uniqueLabel ?? '')
  const upgradableCount = clusters.filter(({ nextUpgrade }) => nextUpgrade).length
  if (upgradableCount > 0) return messages.upgrade(upgradableCount, clusters.length)
  const blocked = clusters.filter(({ upgradeState }) => upgradeState === 'blocked').length
  if (blocked > 0) return messages.blockedOnly(blocked)
  // The recommended version can itself be near or past the end of its support.
  if (clusters.some(({ support }) => support && support.state !== 'supported')) return messages.noUpgradeYet()
  if (clusters.length > 0) return messages.upToDate(clusters.length)
  return faults.length > 0 ? messages.unreadable(faults.length) : messages.nothing()
}

/** Names the version at which upgrades end, and says why if there is a newer one. */
function VersionAdvice(): React.JSX.Element {
  const isNewCluster = false
  const { minor } = adviseVersion({ today: getTodayIsoDate() }, { isNewCluster })
  const newOnlyMinor = chartMinorsNewestFirst.find(isOnlyForNewClusters)
  return (
    <p className={styles['advice']}>
      {formatRecommendedMinor(minor)} {newOnlyMinor !== undefined && messages.forNewOnly(newOnlyMinor)}
    </p>
  )
}

interface SearchProps {
  readonly words: string
  readonly onChange: (searchText: string) => void
}

/** Filters the virtual clusters by name and file. Pressing `/` focuses the field. */
function Search({ words: searchText, onChange }: SearchProps): React.JSX.Element {
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (!isSlashShortcut(event)) return
      event.preventDefault()
      field.current?.focus()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [])
  return (
    <search className={styles['search']}>
      <Icon name="search" />
      <input
        ref={field}
        type="text"
        aria-label={messages.find()}
        aria-keyshortcuts="/"
        placeholder={messages.find()}
        autoComplete="off"
        spellCheck={false}
        value={searchText}
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={(event) => event.key === 'Escape' && onChange('')}
      />
      <Kbd>/</Kbd>
    </search>
  )
}

interface DownloadProps {
  readonly clusters: readonly AssessedCluster[]
  readonly isReading: boolean
}

/** Saves the files with the next step of each cluster that needs no decision. */
function DownloadButton({ clusters, isReading }: DownloadProps): React.JSX.Element | null {
  const clustersWithFile = clusters.filter(({ file }) => file.name !== '')
  const count = clustersWithFile.filter(
    ({ nextUpgrade, needsDecision }) => nextUpgrade && !needsDecision,
  ).length
  if (count === 0 || isReading) return null
  const save = async (): Promise<void> => {
    const { files, leftOut } = await writeReadyUpgrades(useClusters.getState().files, clustersWithFile)
    await saveZip(
      'upgrades.zip',
      files.map(({ name, after }) => ({ name: sanitisePath(name), text: after })),
    )
    if (leftOut.length > 0) notify({ tone: 'info', text: messages.leftOut(leftOut.join(', ')) })
  }
  return (
    <Button variant="primary" icon="download" onClick={() => void save()}>
      {messages.download(count)}
    </Button>
  )
}

/**
 * Removes empty, `.` and `..` segments. The path may come from an opened zip, and must not escape the folder
 * where ours is unpacked.
 */
const sanitisePath = (path: string): string =>
  path
    .split(/[/\\]/)
    .filter((part) => !/^\.{0,2}$/.test(part))
    .join('/')

interface TableProps {
  readonly clusters: readonly AssessedCluster[]
  readonly faults: readonly ImportProblem[]
  readonly words: string
}

function Table({ clusters, faults, words: searchText }: TableProps): React.JSX.Element {
  const [filter, setFilter] = useState<Filter>('all')
  const [expandedId, setExpandedId] = useState<string | null>(null)
  const name = useId()
  const counts = { blocked: 0, ready: 0, latest: 0 }
  for (const { upgradeState } of clusters) counts[upgradeState]++
  const shownClusters = clusters.filter(
    (cluster) =>
      (filter === 'all' || cluster.upgradeState === filter) &&
      matchesSearch(searchText, cluster.uniqueLabel, cluster.file.name),
  )
  const shownFaults = faults.filter(({ file }) => filter === 'all' && matchesSearch(searchText, file.name))
  const { columns } = messages
  const options = filters
    .filter((value) => value === 'all' || counts[value] > 0)
    .map((value) => ({
      value,
      label: value === 'all' ? messages.states.all() : messages.states[value](counts[value]),
    }))
  return (
    <>
      <div className={styles['head']}>
        <UrgentProblems clusters={clusters} faults={faults} />
        <SegmentedControl
          name={name}
          label={messages.show()}
          options={options}
          value={filter}
          onChange={(value) => setFilter(filters.find((option) => option === value) ?? 'all')}
        />
      </div>
      <table className={styles['table']}>
        <thead>
          <tr>
            {Object.values(columns).map((column) => (
              <th key={column()} scope="col">
                {column()}
              </th>
            ))}
          </tr>
        </thead>
        {shownFaults.map((fault) => (
          <FaultRow key={`${fault.file.name} ${fault.message}`} fault={fault} />
        ))}
        {shownClusters.map((cluster) => {
          const id = `${cluster.file.name} ${cluster.namespace}/${cluster.uniqueLabel}`
          return (
            <ClusterRow
              key={id}
              cluster={cluster}
              isOpen={expandedId === id}
              onToggle={() => setExpandedId(expandedId === id ? null : id)}
            />
          )
        })}
      </table>
      {shownClusters.length + shownFaults.length === 0 && <p>{messages.noMatch()}</p>}
    </>
  )
}

/**
 * One line that counts the urgent problems: versions past end of life, blocked upgrades and unreadable files.
 */
function UrgentProblems({ clusters, faults }: Omit<TableProps, 'words'>): React.JSX.Element {
  const ended = clusters.filter(({ support }) => support?.state === 'ended').length
  const blocked = clusters.filter(({ upgradeState }) => upgradeState === 'blocked').length
  const unreadableCount = faults.filter(({ hidesNoCluster }) => !hidesNoCluster).length
  const parts = [
    ended > 0 && messages.ended(ended),
    blocked > 0 && messages.needChange(blocked),
    unreadableCount > 0 && messages.unreadable(unreadableCount),
  ].filter((part) => part !== false)
  return <p>{parts.length > 0 && <VerdictLine tone="error">{parts.join(', ')}</VerdictLine>}</p>
}
