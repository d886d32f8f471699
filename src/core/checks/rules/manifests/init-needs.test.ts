import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { buildRuleInput } from '../../rule-input.ts'
import { buildInitManifestExample } from './parse-init-manifests.ts'
import { buildExampleConfig } from '../../engine/example-config.ts'
import { runRules } from '../../engine/findings.ts'
import { initManifestDependencyRules } from './init-needs.ts'
import { initObjectRejectedRule } from './init-objects.ts'
import type { RuleExample } from '../../engine/rule.ts'

const version = await loadChartOfMinor('0.36')

function found(example: RuleExample): string {
  if (!version) throw new Error('no chart')
  const input = buildRuleInput(buildExampleConfig({ versions: { to: '0.36' } }, example), version, {})
  return runRules(input, [...initManifestDependencyRules, initObjectRejectedRule])
    .map(({ severity, rule }) => `${severity} ${rule}`)
    .join(', ')
}

const object = (apiVersion: string, kind: string, rest = ''): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: a\n${rest}`
const secret = object('v1', 'Secret', '  namespace: shop\n')
const issuer = object('cert-manager.io/v1', 'ClusterIssuer')
const helmChart = object('helm.cattle.io/v1', 'HelmChart')
const number = object('v1', 'ConfigMap', 'data:\n  a: 5\n')
const helm = [{ chart: { name: 'shop', repo: 'https://charts.example.com' } }]

test.each([
  ['error manifest-namespace-missing', 'nothing creates the namespace', { manifests: secret }],
  ['warning manifest-namespace-missing', 'a chart may have created it', { manifests: secret, helm }],
  [
    'warning manifest-namespace-missing',
    'a template may name it',
    {
      manifestsTemplate: `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: {{ .Release.Name }}\n---\n${secret}`,
    },
  ],
  ['error manifest-kind-undefined', 'nothing defines the kind', { manifests: issuer }],
  [
    'warning manifest-kind-undefined',
    'inserted text may define it',
    { manifests: `\${CRDS}\n---\n${issuer}` },
  ],
  ['warning manifest-kind-undefined', 'k3s may have left the definition', { manifests: helmChart }],
  [
    'error manifest-kind-undefined',
    'a kind of k3s hides no other',
    { manifests: `${helmChart}---\n${issuer}` },
  ],
  ['error manifest-rejected', 'a value has the wrong type', { manifests: number }],
  [
    'warning manifest-rejected',
    'a condition may leave the object out',
    { manifestsTemplate: `{{ if .Values.a }}\n---\n${number}---\n{{ end }}\n` },
  ],
  [
    'warning manifest-rejected',
    'an incomplete object may be a patch',
    { manifests: object('apps/v1', 'Deployment', '  namespace: kube-system\nspec:\n  replicas: 2\n') },
  ],
])('%s if %s', (expected, _, vcluster) => expect(found(buildInitManifestExample(vcluster))).toBe(expected))
