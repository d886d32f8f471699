import { t } from '../../../i18n/index.ts'
import { type DefectId, defects, listNewerFixedReleases, hasDefect } from '../../chart/facts/defects.ts'
import { appendFixedReleases } from '../../checks/engine/wording.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import type { PlanInput } from './input.ts'

/**
 * Lists the defects of vCluster releases that cannot be seen in the values. Rules report the others as
 * findings.
 */
const listDefectDescriptions = (): readonly (readonly [DefectId, string])[] => [
  ['single-ip-family', t`It detects only one IP family of the host cluster, so dual-stack Services fail.`],
  [
    'service-range-fallback',
    t`It cannot detect the Service range of a host cluster with Kubernetes 1.33 or later.`,
  ],
  ['pods-never-ready', t`Pods may not become ready if the host cluster has a newer Kubernetes.`],
  ['certificates-not-renewed', t`A restart does not renew its certificates.`],
]

/**
 * Warns of each defect of the new vCluster release that the running one lacks, or that a later patch release
 * avoids.
 */
export function warnOfKnownDefects({ runningRelease, newRelease }: PlanInput): readonly RunbookBlock[] {
  const [runningVersion, newVersion] = [runningRelease.catalog.chartVersion, newRelease.catalog.chartVersion]
  if (runningVersion === newVersion) return []
  return listDefectDescriptions().flatMap(([id, description]) => {
    const [fixedVersion] = listNewerFixedReleases(newVersion, defects[id])
    if (fixedVersion === undefined || !hasDefect(newVersion, id)) return []
    // A defect that is not new is worth a warning only if a patch release of the new minor version fixes it.
    const isFixedInSameMinor = parseMinorNumber(fixedVersion) === parseMinorNumber(newVersion)
    if (hasDefect(runningVersion, id) && !isFixedInSameMinor) return []
    return [
      runbookBlock.warning(
        appendFixedReleases(t`vCluster ${newVersion} has a known defect. ${description}`, fixedVersion),
      ),
    ]
  })
}
