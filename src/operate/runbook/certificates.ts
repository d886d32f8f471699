import { t } from '../../i18n/index.ts'
import { hasDefect } from '../../core/chart/facts/defects.ts'
import { usesVclusterCertificates } from '../../core/cluster/topology/certificates.ts'
import { findVolumeStorage } from '../../core/cluster/topology/workloads.ts'
import { buildShellCommand, type PrintedCommand } from '../../core/text/shell/command.ts'
import type { RunbookContext } from './runbook-context.ts'
import { type RunbookBlock, kubectl, type RunbookSection, runbookBlock } from './write.ts'

// The runbook's section "Certificates": how long the certificates of the control plane are valid, and how to
// check and renew them. Sources: loft-sh/vcluster cmd/vclusterctl/cmd/certs since 0.27, pkg/certs/watcher.go.

/** Before vCluster 0.26, the distribution k8s creates certificates that are valid for ten years. */
const firstMinorWithOneYearValidity = 26
const firstMinorWithCertsCommand = 27
/** Live renewal means that the control plane renews its certificates without a restart. */
const firstMinorWithLiveRenewal = 34
/** Older minor versions got live renewal in a patch release, such as 0.31.3. */
const liveRenewalPatchByMinor: Readonly<Record<number, number>> = { 31: 3, 32: 2, 33: 2 }

export function buildCertificatesSection(context: RunbookContext): RunbookSection {
  const blocks = [runbookBlock.text(describeValidity(context))]
  if (canUseCertsCommand(context)) {
    blocks.push(
      runbookBlock.command(
        buildCertsCommand(context, 'check'),
        t`You should see each certificate with its expiry date.`,
      ),
    )
  }
  if (!isValidForTenYears(context)) blocks.push(buildManualRenewalBlock(context))
  return { id: 'certificates', title: t`Certificates`, blocks }
}

function describeValidity(context: RunbookContext): string {
  if (isValidForTenYears(context))
    return t`The certificates that this version creates are valid for ten years.`
  if (hasLiveRenewal(context)) {
    return t`The certificates of the control plane are valid for one year. It renews them automatically while it runs.`
  }
  return isRenewedAtStart(context)
    ? t`The certificates of the control plane are valid for one year and renewed only when its pod starts. Restart it before they expire, or the API rejects all clients.`
    : t`The certificates of the control plane are valid for one year, and a restart of this version does not renew them. Rotate them before they expire, or the API rejects all clients.`
}

/**
 * Returns the command that renews the certificates, or a warning if there is no safe one. The effects of
 * `vcluster certs rotate` were measured with 0.36.1.
 */
function buildManualRenewalBlock(context: RunbookContext): RunbookBlock {
  if (isStoreInEmptyDir(context)) {
    return runbookBlock.warning(
      t`The data is in an emptyDir: a restart or a rotation of the certificates deletes all workloads and their volume claims.`,
    )
  }
  if (canUseCertsCommand(context)) {
    return runbookBlock.titledCommand(
      t`Renew the certificates`,
      buildCertsCommand(context, 'rotate'),
      t`All pods of the control plane and its etcd restart together, so the API is briefly unavailable. Existing kubeconfigs work until their own certificate expires.`,
    )
  }
  if (isRenewedAtStart(context)) {
    return runbookBlock.titledCommand(
      t`Renew the certificates`,
      kubectl(context, 'rollout restart', context.controlPlane.kindAndName),
      t`Certificates close to expiry are renewed when the control plane starts.`,
    )
  }
  return runbookBlock.warning(t`Upgrade first: rotating certificates needs vCluster 0.27 or later.`)
}

function canUseCertsCommand({ minor, distro, topology }: RunbookContext): boolean {
  return minor >= firstMinorWithCertsCommand && usesVclusterCertificates(distro, topology.store)
}

function buildCertsCommand({ config }: RunbookContext, verb: string): PrintedCommand {
  const { name, namespace } = config.release
  return buildShellCommand(`vcluster certs ${verb}`, name, ['--namespace', namespace])
}

function isStoreInEmptyDir({ dataVolume, deployedEtcd }: RunbookContext): boolean {
  // `dataVolume` is null if the store keeps its data outside the pods of the control plane.
  if (dataVolume) return dataVolume.kind === 'emptyDir'
  if (!deployedEtcd) return false
  const etcdVolume = findVolumeStorage(deployedEtcd, 'data')
  return etcdVolume?.kind === 'emptyDir'
}

function isValidForTenYears({ minor, distro }: RunbookContext): boolean {
  return minor < firstMinorWithOneYearValidity && distro === 'k8s'
}

function hasLiveRenewal({ minor, catalog, distro }: RunbookContext): boolean {
  // The control plane does not watch the certificates of k3s.
  if (distro === 'k3s') return false
  if (minor >= firstMinorWithLiveRenewal) return true
  const firstPatch = liveRenewalPatchByMinor[minor]
  if (firstPatch === undefined) return false
  // `0.33.2-rc.1` has the patch number 2.
  const patchWithSuffix = catalog.chartVersion.split('.')[2]
  const patch = Number(patchWithSuffix?.split('-')[0])
  return patch >= firstPatch
}

function isRenewedAtStart({ catalog, distro, topology }: RunbookContext): boolean {
  if (!usesVclusterCertificates(distro, topology.store)) return true
  return !hasDefect(catalog.chartVersion, 'certificates-not-renewed')
}
