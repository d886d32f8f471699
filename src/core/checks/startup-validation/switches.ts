import { t } from '../../../i18n/index.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { isToleration } from './grammars.ts'
import {
  isSectionEnabled,
  findSettingEntries,
  readScalarAtDottedPath,
  convertScalarToText,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { notAllowedValueMessage, invalidFormatMessage } from './wording.ts'

// Repeats the checks of switches and their combinations that the vCluster control plane runs at startup. Each
// rejection is a value that would make it exit. `minor` is the chart's minor version: 36 for 0.36.

/** Checks settings that have a fixed set of values or a format of their own. */
export function* checkSingleSettings({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const standard = readScalarAtDottedPath(values, 'policies.podSecurityStandard')
  const standards = ['privileged', 'baseline', 'restricted']
  if (standard !== '' && !standards.includes(standard))
    yield {
      path: splitDottedPath('policies.podSecurityStandard'),
      message: notAllowedValueMessage(standard, standards),
    }
  for (const [path, toleration] of findSettingEntries(values, 'sync.toHost.pods.enforceTolerations.[]'))
    if (!isToleration(convertScalarToText(toleration)))
      yield {
        path,
        message: invalidFormatMessage(convertScalarToText(toleration), 'KEY=VALUE:EFFECT, KEY:EFFECT, *'),
      }
  const grants = readScalarAtDottedPath(values, 'sync.toHost.gatewayApi.referenceGrants.enabled')
  const grantModes = ['auto', 'true', 'false']
  if (chartMinor >= 35 && grants !== '' && !grantModes.includes(grants))
    yield {
      path: splitDottedPath('sync.toHost.gatewayApi.referenceGrants.enabled'),
      message: notAllowedValueMessage(grants, grantModes),
    }
}

const storePath = 'controlPlane.backingStore'

/** Checks settings that exclude or require each other. */
export function* checkSettingCombinations({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const isEnabled = (path: string): boolean => isSectionEnabled(values, path)
  const usesEtcd = ['embedded', 'external', 'deploy'].some((kind) => isEnabled(`${storePath}.etcd.${kind}`))
  const isSqlite =
    !usesEtcd && (isEnabled(`${storePath}.database.embedded`) || !isEnabled(`${storePath}.database.external`))
  const replicasPath = splitDottedPath('controlPlane.statefulSet.highAvailability.replicas')
  if (chartMinor >= 21 && isSqlite && (read.number(values, replicasPath) ?? 0) > 1)
    yield {
      path: replicasPath,
      relatedPaths: [splitDottedPath(storePath)],
      message: t`The embedded database allows one replica: use 1, or another backing store.`,
    }

  const distros = ['k3s', 'k0s', 'k8s'].filter((name) => isEnabled(`controlPlane.distro.${name}`))
  if (chartMinor <= 32 && distros.length > 1)
    yield {
      path: splitDottedPath('controlPlane.distro'),
      message: t`Only one distribution can be enabled: disable ${distros.slice(1).join(', ')}.`,
    }
  const kubeConfig = read.object(values, splitDottedPath('experimental.virtualClusterKubeConfig'))
  if (
    chartMinor <= 25 &&
    distros[0] === 'k0s' &&
    Object.values(kubeConfig).some((value) => convertScalarToText(value) !== '')
  )
    yield {
      path: splitDottedPath('experimental.virtualClusterKubeConfig'),
      message: t`These paths cannot be set with k0s: remove them.`,
    }

  const isHybrid = chartMinor >= 26 && isEnabled('sync.toHost.pods.hybridScheduling')
  const hasK8sScheduler =
    chartMinor >= 26 &&
    distros[0] !== 'k3s' &&
    distros[0] !== 'k0s' &&
    isEnabled('controlPlane.distro.k8s.scheduler')
  const hasScheduler = isEnabled('controlPlane.advanced.virtualScheduler') || isHybrid || hasK8sScheduler
  if (hasScheduler && !isEnabled('sync.fromHost.nodes'))
    yield {
      path: splitDottedPath('sync.fromHost.nodes.enabled'),
      message: t`A scheduler in the virtual cluster needs the nodes of the host cluster: enable this sync.`,
    }

  const budgetPath = splitDottedPath('controlPlane.advanced.podDisruptionBudget')
  const budget = read.object(values, budgetPath)
  const hasBothLimits = isSet(budget['minAvailable']) && isSet(budget['maxUnavailable'])
  if (chartMinor >= 31 && budget['enabled'] === true && hasBothLimits)
    yield {
      path: budgetPath,
      message: t`Set either minAvailable or maxUnavailable, and remove the other; 0 counts as set.`,
    }
}

const isSet = (value: unknown): boolean => value !== undefined && value !== null

/** Checks syncs that work in one direction only, or only together. */
export function* checkSyncDirections({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  const firstCheckedMinorByKind = { storageClasses: 0, priorityClasses: 21 }
  for (const [kind, firstMinor] of Object.entries(firstCheckedMinorByKind))
    if (
      chartMinor >= firstMinor &&
      isSectionEnabled(values, `sync.toHost.${kind}`) &&
      readScalarAtDottedPath(values, `sync.fromHost.${kind}.enabled`) === 'true'
    )
      yield {
        path: splitDottedPath(`sync.fromHost.${kind}.enabled`),
        message: t`${kind} can be synced in one direction only: disable one of them.`,
      }

  const snapshotPaths = ['volumeSnapshots', 'volumeSnapshotContents'].map((kind) => `sync.toHost.${kind}`)
  const disabledPaths = snapshotPaths.filter((path) => !isSectionEnabled(values, path))
  if (chartMinor >= 21 && chartMinor <= 35 && disabledPaths.length === 1)
    yield {
      path: splitDottedPath(`${disabledPaths[0] ?? ''}.enabled`),
      relatedPaths: snapshotPaths.map(splitDottedPath),
      message: t`volumeSnapshots and volumeSnapshotContents can only be synced together: enable both or neither.`,
    }
}
