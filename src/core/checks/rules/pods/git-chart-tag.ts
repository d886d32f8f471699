import { t } from '../../../../i18n/index.ts'
import type { Path } from '../../../text/json.ts'
import { isSameJson, read } from '../../../text/values/tree.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// A chart from vCluster's Git repository has no usable default for the tag of the control plane's image.

export const controlPlaneTagPath = [...valuePaths.controlPlaneStatefulSet, 'image', 'tag']

export const getGitChart = ({ cluster }: RuleContext) =>
  cluster.gitChart ?? cluster.previous?.installer?.gitChart

/** Returns the fix that selects the image that belongs to the chart, if that image is known. */
export function offerTagOfChart(
  context: RuleContext,
  buildRemoval: typeof fix.safe,
  tagPath: Path = controlPlaneTagPath,
): Pick<RawFinding, 'fix'> {
  const gitChart = getGitChart(context)
  if (!gitChart || !isSameJson(tagPath, controlPlaneTagPath))
    return { fix: buildRemoval(t`Use the default tag`, editValue.unset(tagPath)) }
  if (gitChart === 'unknown') return {}
  const { chartVersion } = context.catalog
  return { fix: fix.toConfirm(t`Use ${chartVersion}`, editValue.set(tagPath, chartVersion)) }
}

export const gitChartTagRule: Rule = {
  id: 'image-tag-git-chart',
  severity: 'warning',
  title: 'A chart from Git needs an image tag',
  why: 'The chart uses its version as the image tag, and only a published chart has the version of its release.',
  docs: ['loft-sh/vcluster chart/Chart.yaml@v0.36.1'],
  check(context) {
    const gitChart = getGitChart(context)
    if (!gitChart || read.string(context.values, controlPlaneTagPath) !== '') return []
    // Without a release tag, the folder name `chart` may be the only evidence.
    const message =
      gitChart === 'release'
        ? t`In vCluster's Git repository, the chart has the version 0.0.1, which becomes the image tag. Set the tag.`
        : t`If this chart comes from vCluster's Git repository or a fork of it, its version 0.0.1 becomes the image tag. In that case, set the tag.`
    return [{ paths: [controlPlaneTagPath], message, ...offerTagOfChart(context, fix.toConfirm) }]
  },
  examples: {
    bad: [
      { cluster: { tool: 'argo-cd', gitChart: 'release' } },
      { cluster: { tool: 'argo-cd', gitChart: 'unknown' } },
    ],
    good: [{}],
  },
}
