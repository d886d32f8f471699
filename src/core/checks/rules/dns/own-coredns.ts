import { t } from '../../../../i18n/index.ts'
import { defects, hasDefect, listNewerFixedVersions } from '../../../chart/facts/defects.ts'
import { toMinor } from '../../../text/formats/minor.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, isPathPrefix, read } from '../../../text/values/tree.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { appendFixedInVersions } from '../../engine/wording.ts'
import {
  buildInitManifestExample,
  containsMaskedPlaceholder,
  initManifestPaths,
  listInitObjects,
  parseYamlWithPlaceholders,
} from '../manifests/parse-init-manifests.ts'
import { isCorednsDisabled } from './coredns.ts'

// Finds a CoreDNS of the user that vCluster takes for its own outdated one. This defect is not part of
// `version-defect`, because the table of defects cannot parse the init manifests.

const defect = defects['own-coredns-deleted']
/** vCluster keeps a Deployment whose selector has this value for `k8s-app`. */
const keptAppLabel = 'vcluster-kube-dns'

export const ownCorednsDeletedRule: Rule = {
  id: 'coredns-own-deleted',
  traits: { isReportedOnTheWay: true, restsOnChartVersion: true },
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { from: '0.22', to: '0.38' },
  title: 'Your own CoreDNS will be deleted',
  why: 'Even with CoreDNS disabled, the control plane takes a Deployment kube-system/coredns for an old one of its own, unless it selects k8s-app: vcluster-kube-dns.',
  docs: [`loft-sh/vcluster ${defect.source}`],
  check: checkOwnCoredns,
  examples: {
    bad: [
      buildDeploymentExample('0.22.1'),
      buildDeploymentExample('0.37.8'),
      buildChartExample('0.38.0', ''),
    ],
    good: [
      buildDeploymentExample('0.22.0'),
      buildDeploymentExample('0.37.9'),
      buildChartExample('0.38.1', ''),
      buildDeploymentExample('0.38.0', { name: 'dns' }),
      buildDeploymentExample('0.38.0', { appLabel: keptAppLabel }),
      buildChartExample('0.38.0', 'fullnameOverride: dns'),
      buildChartExample('0.38.0', 'fullnameOverride: ${NAME}'),
      buildChartExample('0.38.0', `k8sAppLabelOverride: ${keptAppLabel}`),
    ],
  },
}

function checkOwnCoredns({ values, catalog, placeholderPaths }: RuleContext): readonly RawFinding[] {
  const { chartVersion } = catalog
  if (!isCorednsDisabled(values) || !hasDefect(chartVersion, 'own-coredns-deleted')) return []
  const path = findManifestPath(values) ?? findChartPath(values, placeholderPaths)
  if (!path) return []
  const message = appendFixedInVersions(
    t`This release deletes your Deployment kube-system/coredns whenever the control plane starts, so DNS stops. Give it another name.`,
    ...listNewerFixedVersions(chartVersion, defect),
  )
  return [{ paths: [path], message }]
}

function findManifestPath(values: JsonObject): Path | undefined {
  return listInitObjects(values).find(
    ({ kind, name, namespace, object }) =>
      kind === 'Deployment' &&
      name === 'coredns' &&
      namespace === 'kube-system' &&
      !mayBeKeptLabel(read.string(object, ['spec', 'selector', 'matchLabels', 'k8s-app'])),
  )?.path
}

function findChartPath(values: JsonObject, placeholderPaths: readonly Path[]): Path | undefined {
  for (const [index, helmEntry] of read.list(values, initManifestPaths.helm).entries()) {
    const entryPath = [...initManifestPaths.helm, String(index)]
    // A setting with a placeholder is missing from `values`, and may choose another name.
    const isNameUnknown = ['release', 'values'].some((key) =>
      placeholderPaths.some((path) => isPathPrefix([...entryPath, key], path)),
    )
    if (!isNameUnknown && installsDeletedDeployment(helmEntry)) return [...entryPath, 'release']
  }
  return undefined
}

/** Source of the name and the selector: coredns/helm charts/coredns/templates/deployment.yaml. */
function installsDeletedDeployment(helmEntry: Json): boolean {
  const isCorednsChart = read.string(helmEntry, ['chart', 'name']) === 'coredns'
  if (!isCorednsChart || read.string(helmEntry, ['release', 'namespace']) !== 'kube-system') return false
  const chartValues = parseYamlWithPlaceholders(read.string(helmEntry, ['values'])).value
  if (chartValues === undefined || getAtPath(chartValues, ['deployment', 'enabled']) === false) return false

  const releaseName = read.string(helmEntry, ['release', 'name']) || 'coredns'
  const appName = read.string(chartValues, ['nameOverride']) || 'coredns'
  const deploymentName =
    read.string(chartValues, ['deployment', 'name']) ||
    read.string(chartValues, ['fullnameOverride']) ||
    (releaseName.includes(appName) ? releaseName : `${releaseName}-${appName}`)
  const appLabel =
    read.string(chartValues, ['deployment', 'selector', 'matchLabels', 'k8s-app']) ||
    read.string(chartValues, ['k8sAppLabelOverride'])
  return deploymentName === 'coredns' && !mayBeKeptLabel(appLabel)
}

function mayBeKeptLabel(appLabel: string): boolean {
  return appLabel === keptAppLabel || containsMaskedPlaceholder(appLabel)
}

function buildDeploymentExample(
  version: string,
  { name = 'coredns', appLabel = 'kube-dns' } = {},
): RuleExample {
  const manifests = `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: kube-system}
spec: {selector: {matchLabels: {k8s-app: ${appLabel}}}}
`
  return buildExample(version, { manifests })
}

function buildChartExample(version: string, values: string): RuleExample {
  const chart = { name: 'coredns', repo: 'https://coredns.github.io/helm', version: '1.45.0' }
  return buildExample(version, { helm: [{ chart, release: { namespace: 'kube-system' }, values }] })
}

function buildExample(version: string, settings: JsonObject): RuleExample {
  const corednsOff = { controlPlane: { coredns: { enabled: false } } }
  return { chart: toMinor(version), version, ...buildInitManifestExample(settings, corednsOff) }
}
