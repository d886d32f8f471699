import { useId } from 'react'
import {
  chooseBackupMethod,
  findChartSetting,
  parseMinorNumber,
  findProFeatureOfSetting,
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
  storeColumn: () => t`Store`,
  otherColumns: () => [
    { id: 'survival', title: t`Survives a failed node` },
    { id: 'backup', title: t`Backup` },
    { id: 'requirement', title: t`Needs` },
  ],
  onlyWithThreePods: () => t`only with 3 pods`,
  onlyWithThreeControlPlanes: () => t`only with 3 control planes`,
  extraPods: (count: number) => (count === 1 ? t`1 more pod` : t`${count} more pods`),
  minChartVersion: (minor: string) => t`vCluster ${minor}`,
  unchangeableExceptEtcd: () => t`The store cannot be changed later, except from deployed to embedded etcd.`,
  unchangeable: () => t`Cannot be changed later.`,
}

const labelsByBackupMethod = {
  snapshot: () => t`snapshot`,
  volume: () => t`volume snapshot`,
  etcdctl: () => 'etcdctl',
  own: () => t`your own`,
}

type StoreId = StoreInfo['id']

/** The `data-path` of this table. Links and findings about the stores find the table by it. */
const tableAnchor = 'stores'

/** The stores that certainly work without a host cluster, with Standalone or Docker. */
const hostlessStoreIds: readonly StoreId[] = ['sqlite', 'embedded-etcd']

/** How many replicas the virtual cluster would have if the user selected a certain store. */
interface ReplicaCounts {
  readonly controlPlaneReplicas: number
  readonly etcdMembers: number
}

const singleReplicas: ReplicaCounts = { controlPlaneReplicas: 1, etcdMembers: 1 }

export function StoreTable(): React.JSX.Element {
  const helpId = useId()
  // The radio buttons need a common name, and any unique text will do.
  const radioGroupName = helpId
  const storeIdInValues = useWizard(
    ({ view, catalog }) => deriveTopology(view.effectiveValues, catalog.minor).store,
  )
  // A click shows at once, even while its answer still waits to be applied to the values.
  const selectedStoreId = useQueuedAnswer('store') ?? storeIdInValues
  const storeInValues = backingStores.find((store) => store.id === storeIdInValues)
  const enabledPath = (storeInValues?.enabledPath ?? '').split('.')
  const licenceTier = useWizard(({ catalog }) => findProFeatureOfSetting(enabledPath, catalog.minor)?.tier)
  const hasHost = useDeploymentMode() === null
  const findings = useFieldFindings([tableAnchor])
  const offeredStores = backingStores.filter(
    (store) => hasHost || store.id === storeIdInValues || hostlessStoreIds.includes(store.id),
  )
  return (
    <div data-path={tableAnchor} className={styles['stores']}>
      <PartsTable
        caption={messages.caption()}
        firstColumnTitle={messages.storeColumn()}
        columns={messages.otherColumns()}
      >
        {offeredStores.map((store) => (
          <StoreRow
            key={store.id}
            store={store}
            radioGroupName={radioGroupName}
            helpId={helpId}
            isSelected={store.id === selectedStoreId}
          />
        ))}
      </PartsTable>
      <div className={styles['below']}>
        <FindingCards findings={findings} />
        <AlsoChangedSettingsNote controlId="store" stepId="backing-store" />
        <p id={helpId}>
          {findings.length === 0 && translate(storeInValues?.help ?? '')}{' '}
          {licenceTier && describeTier(licenceTier)}{' '}
          {hasHost ? messages.unchangeableExceptEtcd() : messages.unchangeable()}
        </p>
      </div>
    </div>
  )
}

interface StoreRowProps {
  readonly store: StoreInfo
  readonly radioGroupName: string
  /** The ID of the paragraph that describes the selected store. */
  readonly helpId: string
  readonly isSelected: boolean
}

/** What selecting a store would mean with the current chart and values. */
interface StoreOutlook extends ReplicaCounts {
  readonly hasHost: boolean
  readonly isUnsupportedByChart: boolean
}

function StoreRow({ store, radioGroupName, helpId, isSelected }: StoreRowProps): React.JSX.Element {
  const replicaCounts = useDeepEqualSelector(
    (state) => getCountsByStoreId(state).get(store.id) ?? singleReplicas,
  )
  const hasHost = useDeploymentMode() === null
  const enabledPath = store.enabledPath.split('.')
  const isUnsupportedByChart = useWizard(({ catalog }) => findChartSetting(catalog, enabledPath) === null)
  const backupMethod = useWizard(({ view, catalog }) =>
    chooseBackupMethod(store.id, view.effectiveValues, parseMinorNumber(catalog.minor) ?? 0),
  )
  const outlook: StoreOutlook = { ...replicaCounts, hasHost, isUnsupportedByChart }
  const recordFocus = (): void => setLastFocusedField(enabledPath, tableAnchor)
  const selectStore = (): void => {
    recordFocus()
    dispatchAnswer('store', store.id)
  }
  return (
    <PartsRow
      id={store.id}
      columns={messages.otherColumns()}
      title={
        <label className={styles['store']}>
          <input
            type="radio"
            name={radioGroupName}
            value={store.id}
            checked={isSelected}
            disabled={isUnsupportedByChart}
            aria-describedby={isSelected ? helpId : undefined}
            onFocus={recordFocus}
            onChange={selectStore}
          />
          <span>
            {translate(store.title)}
            <small>{translate(store.description)}</small>
          </span>
        </label>
      }
      cells={{
        survival: describeSurvival(store, outlook),
        backup: labelsByBackupMethod[backupMethod](),
        requirement: renderRequirement(store, outlook),
      }}
      isChosen={isSelected}
    />
  )
}

// To survive a failed node, the control plane needs a second replica, and etcd needs three members for its
// quorum. The texts recommend three in both cases.
const minRedundantReplicas = 2
const minRedundantEtcdMembers = 3

/**
 * Says whether the API survives a failed node with this store: "yes", "no", "depends", or only with more
 * replicas.
 */
function describeSurvival(store: StoreInfo, outlook: StoreOutlook): string {
  const survivesNodeFailure = store.survivesNodeFailure
  // The answers 'yes', 'no' and 'depends' are also the English texts that the table shows.
  if (survivesNodeFailure === 'no') return translate(survivesNodeFailure)
  // Without a host cluster, the control planes are not pods, so the replica counts do not apply.
  if (!outlook.hasHost) return messages.onlyWithThreeControlPlanes()
  const hasTooFewReplicas = outlook.controlPlaneReplicas < minRedundantReplicas
  // Only an external store has the answer "depends". We do not know its members, so only the control plane
  // counts.
  const isExternalStore = survivesNodeFailure === 'depends'
  const lacksEtcdQuorum = !isExternalStore && outlook.etcdMembers < minRedundantEtcdMembers
  return hasTooFewReplicas || lacksEtcdQuorum ? messages.onlyWithThreePods() : translate(survivesNodeFailure)
}

/** Shows what a store needs: a newer chart, more pods, a licence, or something that the user provides. */
function renderRequirement(store: StoreInfo, outlook: StoreOutlook): React.ReactNode {
  if (outlook.isUnsupportedByChart && store.minChartMinor)
    return messages.minChartVersion(store.minChartMinor)
  if (store.id === 'deployed-etcd') return messages.extraPods(outlook.etcdMembers)
  // Each remaining store needs either something that the user provides, or a licence.
  const userRequirement = store.needs
  if (userRequirement !== undefined) return translate(userRequirement)
  return <LicenceTag isFree={store.licence === 'free'} />
}

/**
 * The last result of `getCountsByStoreId`. Computing it is slow, because it simulates the selection of each
 * store, and most edits do not change it.
 */
let countsCache:
  | { readonly key: string; readonly countsByStoreId: ReadonlyMap<StoreId, ReplicaCounts> }
  | undefined

/** Returns the replica counts that the virtual cluster would have with each store. */
function getCountsByStoreId({ config, view }: WizardState): ReadonlyMap<StoreId, ReplicaCounts> {
  // The counts depend on the current topology. Selecting a store may also take values from the starting
  // point, or restore the values that were set aside when the user left that store.
  const currentTopology = deriveTopology(view.effectiveValues, config.chart)
  const key = JSON.stringify([currentTopology, config.start.presetId, config.aside])
  if (countsCache?.key !== key) {
    const countsByStoreId = new Map(backingStores.map(({ id }) => [id, computeCountsWithStore(id, config)]))
    countsCache = { key, countsByStoreId }
  }
  return countsCache.countsByStoreId
}

function computeCountsWithStore(storeId: StoreId, config: WizardState['config']): ReplicaCounts {
  const { overrides } = computeConfigAfterAnswer('store', storeId, config)
  const { controlPlaneReplicas, etcdReplicas } = deriveTopology(overrides, config.chart)
  // Embedded etcd has one member in each pod of the control plane.
  const etcdMembers = storeId === 'deployed-etcd' ? etcdReplicas : controlPlaneReplicas
  return { controlPlaneReplicas, etcdMembers }
}
