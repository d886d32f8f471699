import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { resolveInstaller } from '../../../cluster/assumptions/assume.ts'
import type { Path } from '../../../text/json.ts'
import { read, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Rule, RuleContext } from '../../engine/rule.ts'
import { hasOldBehaviour } from '../../../chart/facts/old-behaviours.ts'

// For some values, the chart prints a key twice. Helm and kubectl use the last one, as our manifests do.

const podLabels = ['app', 'release']
const objectLabels = [...podLabels, 'chart', 'heritage']
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'

type AppendedMap = readonly [template: string, dottedPath: string, chartKeys?: readonly string[]]

/** The maps that the chart appends to keys of its own, instead of merging them. */
function listAppendedMaps({ catalog, chartMinor }: RuleContext): readonly AppendedMap[] {
  const hasBasicMonitor = hasOldBehaviour({ templatesVersion: catalog.chartVersion }, 'basic-service-monitor')
  return [
    ['statefulset', 'controlPlane.statefulSet.labels'],
    ['statefulset', 'controlPlane.statefulSet.pods.labels', podLabels],
    ['statefulset', 'controlPlane.statefulSet.pods.annotations', ['vClusterConfigHash']],
    ['etcd-statefulset', `${etcd}.labels`],
    ['etcd-statefulset', `${etcd}.pods.labels`, podLabels],
    [
      'service',
      'controlPlane.service.labels',
      hasBasicMonitor ? objectLabels : [...objectLabels, 'vcluster.loft.sh/service'],
    ],
    ['headless-service', 'controlPlane.advanced.headlessService.labels'],
    ['ingress', 'controlPlane.ingress.labels'],
    ['tlsroute', 'controlPlane.tlsRoute.labels'],
    [
      'service-monitor',
      'controlPlane.serviceMonitor.labels',
      hasBasicMonitor ? objectLabels : ['app', 'chart', 'heritage'],
    ],
    ['serviceaccount', 'controlPlane.advanced.serviceAccount.labels'],
    ['workload-serviceaccount', 'controlPlane.advanced.workloadServiceAccount.labels'],
    ['limitrange', 'policies.limitRange.labels'],
    ['resourcequota', 'policies.resourceQuota.labels'],
    ['networkpolicy', 'policies.networkPolicy.labels', chartMinor < 31 ? objectLabels : []],
  ]
}

const withClass = ruleExample.statefulSet({ scheduling: { priorityClassName: 'high' } })
const withLabel = ruleExample.statefulSet({ labels: { app: 'shop' } })
const byFlux = { cluster: { tool: 'flux' } } as const

export const fluxKeyTwiceRule: Rule = {
  id: 'flux-key-twice',
  severity: 'warning',
  title: 'Flux rejects a repeated key',
  why: 'Flux passes the manifests of every release through Kustomize, which rejects a key that appears twice. A patch in postRenderers can set the value instead.',
  docs: [
    'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1',
    'https://fluxcd.io/flux/components/helm/helmreleases/#post-renderers',
  ],
  check(context) {
    if (resolveInstaller(context).tool !== 'flux') return []
    return [...listClassPaths(context), ...listRepeatedKeyPaths(context)].map((path) => ({
      paths: [path],
      message: t`The chart prints ${path.at(-1) ?? ''} twice, so Flux cannot install or upgrade the release. Set it with a patch in postRenderers instead.`,
      fix: fix.toConfirm(t`Remove the setting`, editValue.unset(path)),
    }))
  },
  examples: {
    bad: [
      { ...withClass, ...byFlux, release: { isUpgrade: true } },
      { ...withLabel, ...byFlux },
    ],
    good: [
      withLabel,
      {
        chart: '0.36',
        ...ruleExample.controlPlane({ serviceMonitor: { enabled: true, labels: { release: 'prometheus' } } }),
        ...byFlux,
      },
      { ...withClass, ...byFlux },
      { ...ruleExample.statefulSet({ labels: { team: 'shop' } }), ...byFlux },
      { ...ruleExample.controlPlane({ ingress: { labels: { app: 'shop' } } }), ...byFlux },
    ],
  },
}

/** The HelmRelease that Install writes has a patch instead of the value. */
function listClassPaths({
  values,
  overridesAsWritten,
  cluster,
  release,
  isInWebPage,
}: RuleContext): readonly Path[] {
  const isUsersHelmRelease = cluster.previous !== null || (release.isUpgrade && !isInWebPage)
  const path = valuePaths.controlPlanePriorityClass
  return isUsersHelmRelease && read.string(overridesAsWritten ?? values, path) !== '' ? [path] : []
}

function listRepeatedKeyPaths(context: RuleContext): readonly Path[] {
  const { values, overridesAsWritten, renderedChart } = context
  const isRendered = (name: string): boolean =>
    renderedChart?.manifests?.some(
      ({ source, object }) => object && `/${source}`.endsWith(`/${name}.yaml`),
    ) === true
  return listAppendedMaps(context).flatMap(([template, dottedPath, chartKeys = objectLabels]) =>
    chartKeys
      .map((key) => [...splitDottedPath(dottedPath), key])
      .filter(
        (path) => read.scalarAsString(overridesAsWritten ?? values, path) !== '' && isRendered(template),
      ),
  )
}
