import { t } from '../../i18n/index.ts'
import { type DefectId, defects, listNewerFixedVersions, hasDefect } from '../../core/chart/facts/defects.ts'
import { appendFixedInVersions } from '../../core/checks/engine/wording.ts'
import { getReleaseDistro } from '../../core/cluster/changes/effects/distro-effects.ts'
import type { RenderedRelease } from '../../core/cluster/changes/rendered-release.ts'
import { usesVclusterCertificates } from '../../core/cluster/topology/certificates.ts'
import { parseMinorNumber } from '../../core/text/formats/minor.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import type { PlanInput } from './input.ts'

// Some vCluster versions have defects that do not depend on the values, so no lint rule reports them. An
// upgrade plan warns of these itself.

interface DescribedDefect {
  readonly id: DefectId
  readonly description: string
}

/**
 * Returns a warning for each defect of the new vCluster version that a later version fixes. A defect that the
 * running version has too is reported only if a patch release fixes it.
 */
export function buildKnownDefectWarnings({ runningRelease, newRelease }: PlanInput): readonly RunbookBlock[] {
  const runningVersion = runningRelease.catalog.chartVersion
  const newVersion = newRelease.catalog.chartVersion
  if (runningVersion === newVersion) return []
  const warnings: RunbookBlock[] = []
  for (const { id, description } of listDescribedDefects()) {
    const [fixedVersion] = listNewerFixedVersions(newVersion, defects[id])
    if (fixedVersion === undefined || !isAffected(newRelease, id)) continue
    const isFixedByPatchRelease = parseMinorNumber(fixedVersion) === parseMinorNumber(newVersion)
    if (isAffected(runningRelease, id) && !isFixedByPatchRelease) continue
    const text = t`vCluster ${newVersion} has a known defect. ${description}`
    warnings.push(runbookBlock.warning(appendFixedInVersions(text, fixedVersion)))
  }
  return warnings
}

function isAffected(release: RenderedRelease, id: DefectId): boolean {
  if (!hasDefect(release.catalog.chartVersion, id)) return false
  return (
    id !== 'certificates-not-renewed' ||
    usesVclusterCertificates(getReleaseDistro(release), release.topology.store)
  )
}

function listDescribedDefects(): readonly DescribedDefect[] {
  return [
    {
      id: 'single-ip-family',
      description: t`It detects only one IP family of the host cluster, so dual-stack Services fail.`,
    },
    {
      id: 'service-range-fallback',
      description: t`It cannot detect the Service range of a host cluster with Kubernetes 1.33 or later.`,
    },
    {
      id: 'pods-never-ready',
      description: t`Pods may not become ready if the host cluster has a newer Kubernetes.`,
    },
    { id: 'certificates-not-renewed', description: t`A restart does not renew its certificates.` },
  ]
}
