import { t } from '../../../../i18n/index.ts'
import { listVolumeClaimSettings, type VolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import type { JsonArray, JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// The user can give the control plane and etcd their own `volumeClaimTemplates` ("vct" in the rule IDs).
// These rules check such templates, which replace the claim that the chart builds from the setting
// `volumeClaim`.
//
// The volumes depend on the backing store, so the findings are hidden if several stores are enabled.

const chartSources = [
  'loft-sh/vcluster chart/templates/_persistence.tpl@v0.36.1',
  'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
]
const keysReplacedByTemplates = ['size', 'storageClass', 'accessModes']

export const claimTemplateRules: readonly Rule[] = [
  {
    id: 'vct-no-data',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'No volumeClaimTemplate named "data"',
    why: 'Your templates replace that of the chart, but the container still mounts "data". Without it, no pod is created.',
    docs: chartSources,
    check: (context) =>
      listClaimsWithTemplates(context).flatMap((claim) => checkDataTemplate(context, claim)),
    examples: {
      bad: [buildExampleWithTemplates([buildExampleTemplate('other')])],
      good: [buildExampleWithTemplates([buildExampleTemplate('data')]), {}],
    },
  },
  {
    id: 'vct-overrides-claim',
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Only volumeClaimTemplates take effect',
    why: 'With volumeClaimTemplates, only the retention policy of volumeClaim is used.',
    docs: chartSources,
    check: (context) =>
      listClaimsWithTemplates(context).flatMap((claim) => checkIgnoredSettings(context, claim)),
    examples: {
      bad: [buildExampleWithTemplates([buildExampleTemplate('data')], { size: '10Gi' })],
      good: [
        buildExampleWithTemplates([buildExampleTemplate('data')]),
        ruleExample.volumeClaim({ size: '10Gi' }),
      ],
    },
  },
]

function listClaimsWithTemplates(context: RuleContext): readonly VolumeClaimSettings[] {
  return listVolumeClaimSettings(context).filter(({ hasCustomTemplates }) => hasCustomTemplates)
}

function checkDataTemplate({ values }: RuleContext, claim: VolumeClaimSettings): readonly RawFinding[] {
  const templates = read.list(values, claim.templatesPath)
  const hasDataTemplate = templates.some((template) => read.string(template, ['metadata', 'name']) === 'data')
  if (hasDataTemplate) return []
  const message =
    claim.componentName === 'etcd'
      ? t`No volumeClaimTemplate of etcd is called "data".`
      : t`No volumeClaimTemplate of the control plane is called "data".`
  const removeTemplatesFix = fix.toConfirm(t`Use the default volume`, editValue.unset(claim.templatesPath))
  return [{ paths: [claim.templatesPath], message, fix: removeTemplatesFix }]
}

function checkIgnoredSettings(
  { overrides }: RuleContext,
  { volumeClaimPath }: VolumeClaimSettings,
): readonly RawFinding[] {
  const ignoredKeys = keysReplacedByTemplates.filter(
    (key) => getAtPath(overrides, [...volumeClaimPath, key]) !== undefined,
  )
  if (ignoredKeys.length === 0) return []
  const ignoredPaths = ignoredKeys.map((key) => [...volumeClaimPath, key])
  return [
    {
      paths: ignoredPaths,
      message: t`volumeClaimTemplates override ${ignoredKeys.join(', ')} of volumeClaim.`,
      fix: fix.safe(t`Remove the settings`, ...ignoredPaths.map(editValue.unset)),
    },
  ]
}

function buildExampleWithTemplates(
  volumeClaimTemplates: JsonArray,
  volumeClaim: JsonObject = {},
): RuleExample {
  return ruleExample.statefulSet({ persistence: { volumeClaimTemplates, volumeClaim } })
}

function buildExampleTemplate(name: string): JsonObject {
  return {
    metadata: { name },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '5Gi' } } },
  }
}
