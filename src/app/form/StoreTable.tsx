import { useId } from 'react'
import {
  chooseBackupMethod,
  findChartSetting,
  parseMinorNumber,
  findEnabledProFeature,
  deriveTopology,
} from '../../core/index.ts'
import { t, translate } from '../../i18n/index.ts'
import { PartsRow, PartsTable } from '../../ui/PartsTable.tsx'
import { backingStores, type StoreInfo } from '../../wizard/steps/backing-store/stores.ts'
import { AlsoChangedSettingsNote } from '../base/components/AlsoChangedSettingsNote.tsx'
import { setLastFocusedField } from '../base/state/last-focused-field.ts'
import { useDeepEqualSelector, useWizard, type WizardState } from '../base/state/store.ts'
import { useDeploymentMode } from '../base/state/deployment-mode.ts'
import { dispatchAnswer, computeConfigAfterAnswer, useQueuedAnswer } from '../base/state/dispatch.ts'
import { FindingCards, useFieldFindings } from './FieldFindings.tsx'
import { LicenceTag, describeTier } from './LicenceTag.tsx'
import styles from './StoreTable.module.css'

// The table in which the user selects the backing store: SQLite, etcd or an external database.

const messages = {
  caption: () => t`Where state is stored`,
  store: () => t`Store`,
  columns: () => [
    { id: 'mayFail', title: t`Survives a failed node` },
    { id: 'backup', title: t`Backup` },
    { id: 'needs', title: t`Needs` },
  ],
  backup: {
    snapshot: () => t`snapshot`,
    volume: () => t`volume snapshot`,
    etcdctl: () => 'etcdctl',
    own: () => t`your own`,
  },
  ifRedundant: (hasHost: boolean) => (hasHost ? t`only with 3 pods` : t`only with 3 control planes`),
  pods: (count: number) => (count === 1 ? t`1 more pod` : t`${count} more pods`),
  from: (minor: string) => t`vCluster ${minor}`,
  immutable: (hasHost: boolean) =>
    hasHost
      ? t`The store cannot be changed later, except from deployed to embedded etcd.`
      : t`Cannot be changed later.`,
}

/** Anchor of the table, used by links and findings about the store switches. */
const anchor = 'stores'
const anchors = [anchor]

/** The stores that Standalone and Docker certainly support. */
const storesWithoutHost: readonly StoreInfo['id'][] = ['sqlite', 'embedded-etcd']

interface StoreSize {
  readonly replicas: number
  readonly members: number
}

let sizeCache: { readonly key: string; readonly sizes: readonly StoreSize[] } | undefined

/**
 * Returns the replicas and etcd members that the cluster would have with each store. The result is cached,
 * because typing in a field seldom changes it.
 */
function computeStoreSizes({ config, view }: WizardState): readonly StoreSize[] {
  const key = JSON.stringify([
    deriveTopology(view.effective, config.chart),
    config.start.presetId,
    config.aside,
  ])
  const computeSize = ({ id }: StoreInfo): StoreSize => {
    const { controlPlaneReplicas, etcdReplicas } = deriveTopology(
      computeConfigAfterAnswer('store', id, config).overrides,
      config.chart,
    )
    return {
      replicas: controlPlaneReplicas,
      members: id === 'deployed-etcd' ? etcdReplicas : controlPlaneReplicas,
    }
  }
  if (sizeCache?.key !== key) sizeCache = { key, sizes: backingStores.map(computeSize) }
  return sizeCache.sizes
}

export function StoreTable(): React.JSX.Element {
  const name = useId()
  const chosenId = useWizard(({ view, catalog }) => deriveTopology(view.effective, catalog.minor).store)
  const pendingId = useQueuedAnswer('store')
  // `enabled` is the dotted path of the switch that selects the store.
  const { help = '', enabled = '' } = backingStores.find(({ id }) => id === chosenId) ?? {}
  const tier = useWizard(({ catalog }) => findEnabledProFeature(enabled.split('.'), catalog.minor)?.tier)
  const hasHost = useDeploymentMode() === null
  const findings = useFieldFindings(anchors)
  const offeredStores = backingStores.filter(
    ({ id }) => hasHost || id === chosenId || storesWithoutHost.includes(id),
  )
  return (
    <div data-path={anchor} className={styles['stores']}>
      <PartsTable caption={messages.caption()} part={messages.store()} columns={messages.columns()}>
        {offeredStores.map((store) => (
          <StoreRow
            key={store.id}
            store={store}
            name={name}
            isChosen={store.id === (pendingId ?? chosenId)}
          />
        ))}
      </PartsTable>
      <div className={styles['below']}>
        <FindingCards findings={findings} />
        <AlsoChangedSettingsNote controlId="store" stepId="backing-store" />
        <p id={name}>
          {findings.length === 0 && translate(help)} {tier && describeTier(tier)}{' '}
          {messages.immutable(hasHost)}
        </p>
      </div>
    </div>
  )
}

interface StoreRowProps {
  readonly store: StoreInfo
  /** Name of the radio group, and ID of the text about the chosen store. */
  readonly name: string
  readonly isChosen: boolean
}

function StoreRow({ store, name, isChosen }: StoreRowProps): React.JSX.Element {
  // `mayFail` says whether the store survives a failed node, `enabled` is the path of its switch, and `from`
  // is the first chart that has it.
  const { title, description, mayFail, needs, licence, enabled, minChartMinor } = store
  const { replicas = 1, members = 1 } =
    useDeepEqualSelector((state) => computeStoreSizes(state)[backingStores.indexOf(store)]) ?? {}
  const hasHost = useDeploymentMode() === null
  // Surviving a failed node takes two control plane replicas, and three members for etcd's quorum.
  const isTooSmall = !hasHost || replicas < 2 || (mayFail === 'yes' && members < 3)
  const path = enabled.split('.')
  const isMissing = useWizard(({ catalog }) => findChartSetting(catalog, path) === null)
  const backup = useWizard(({ view, catalog }) =>
    chooseBackupMethod(store.id, view.effective, parseMinorNumber(catalog.minor) ?? 0),
  )
  function renderNeeds(): React.ReactNode {
    if (isMissing && minChartMinor) return messages.from(minChartMinor)
    if (store.id === 'deployed-etcd') return messages.pods(members)
    if (needs === undefined) return <LicenceTag isFree={licence === 'free'} />
    return translate(needs)
  }
  return (
    <PartsRow
      id={store.id}
      columns={messages.columns()}
      title={
        <label className={styles['store']}>
          <input
            type="radio"
            name={name}
            value={store.id}
            checked={isChosen}
            disabled={isMissing}
            aria-describedby={isChosen ? name : undefined}
            onFocus={() => setLastFocusedField(path, anchor)}
            onChange={() => {
              setLastFocusedField(path, anchor)
              dispatchAnswer('store', store.id)
            }}
          />
          <span>
            {translate(title)}
            <small>{translate(description)}</small>
          </span>
        </label>
      }
      cells={{
        mayFail: isTooSmall && mayFail !== 'no' ? messages.ifRedundant(hasHost) : translate(mayFail),
        backup: messages.backup[backup](),
        needs: renderNeeds(),
      }}
      isChosen={isChosen}
    />
  )
}
