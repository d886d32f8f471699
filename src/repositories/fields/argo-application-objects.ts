import { isVclusterChart } from '../../import/vcluster-chart-name.ts'
import type { Path } from '../../core/text/json.ts'
import { getTracedItems, getTracedMap, getStringOrEmpty, type TracedMap } from '../trace/traced.ts'
import type { InstallerObject } from './installer-object.ts'
import { argoFieldRoles } from './tables/argo-cd.ts'
import { isVclusterGitRepository } from '../../import/git-chart.ts'

// Splits an Argo CD Application into `InstallerObject`s, which are compared field by field before and after a
// change. The Application becomes one object, and each of its sources another. A source is the part of an
// Application that says where a chart or files come from.
//
// The `fieldRoles` of an object say what a change of each field means. The `pairingKey` of an object finds
// its counterpart after the change.

/** The fields that say which object an `InstallerObject` stands for. */
export type ObjectIdentity = Pick<InstallerObject, 'kind' | 'name' | 'pairingKey' | 'directOwnerKeys'>

/** An Argo CD Application, or the template for one in an ApplicationSet. */
interface ApplicationOrTemplate {
  readonly identity: ObjectIdentity
  readonly content: TracedMap
  /** The path of `content` in its object. It is empty except for a template. */
  readonly contentPath: Path
  /** True if the Application does not install the release itself, but applies another object that does. */
  readonly isOwner: boolean
}

/**
 * Returns an Application, followed by its sources. If the Application has the pairing key `Application`, a
 * source gets `Application chart` or `Application files`. Several sources can get the same key. Their fields
 * are then compared together, so the order of the sources does not matter.
 */
export function listApplicationAndSources({
  identity,
  content,
  contentPath,
  isOwner,
}: ApplicationOrTemplate): readonly InstallerObject[] {
  const objects: InstallerObject[] = [
    { ...identity, fieldRoles: argoFieldRoles.Application, content, contentPath, isOwner },
  ]
  const sourcePaths = listArgoSourcePaths(content)
  for (const sourcePath of sourcePaths) {
    const source = getTracedMap(content, sourcePath)
    if (!source) continue
    const chart = findChartOfSource(source)
    // A single source is always kept, whatever its name. Among several, the charts of other programs are left
    // out.
    const isUnrelatedChart = chart !== null && sourcePaths.length > 1 && !isVclusterChart(chart)
    if (isUnrelatedChart) continue
    const isGitSource = chart === null
    const isChart = !isGitSource || isVclusterGitRepository(getStringOrEmpty(source, ['repoURL']))
    objects.push({
      ...identity,
      pairingKey: `${identity.pairingKey} ${isChart ? 'chart' : 'files'}`,
      fieldRoles: isGitSource ? argoFieldRoles.gitSource : argoFieldRoles.chartSource,
      content: source,
      contentPath: [...contentPath, ...sourcePath],
    })
  }
  return objects
}

/** An Application has either a list `spec.sources` or a single `spec.source`. */
function listArgoSourcePaths(application: TracedMap): readonly Path[] {
  const sources = getTracedItems(application, ['spec', 'sources'])
  if (sources.length === 0) return [['spec', 'source']]
  return sources.map((_, index) => ['spec', 'sources', String(index)])
}

/** Returns the name or OCI URL of the chart, or null for a source with files from Git. */
function findChartOfSource(source: TracedMap): string | null {
  const chartName = getStringOrEmpty(source, ['chart'])
  if (chartName !== '') return chartName
  const repositoryUrl = getStringOrEmpty(source, ['repoURL'])
  return repositoryUrl.startsWith('oci://') ? repositoryUrl : null
}
