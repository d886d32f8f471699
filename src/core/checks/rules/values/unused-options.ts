import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import {
  isSameJson,
  formatPath,
  getAtPath,
  isPathPrefix,
  splitDottedPath,
  read,
} from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RuleId } from '../../engine/rule-ids.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import {
  listLeafPaths,
  findDisabledSection,
  type SwitchedSection,
  switchedSections,
  getSwitchPath,
} from '../../engine/switched-parts.ts'

// Many features have a switch (`enabled`), and their other settings do nothing while it is off. These rules
// report settings of such a feature, which is called a `SwitchedSection` here. Its `part` is its dotted path,
// such as `policies.resourceQuota`, and `except` lists the settings that work even while it is off.

/**
 * Checks whether the file turns the feature off explicitly, or another tool fills in a switch for it later.
 */
const isDeliberatelyOff = (
  { overridesAsWritten, overrides, placeholderPaths }: RuleContext,
  feature: SwitchedSection,
): boolean =>
  getAtPath(overridesAsWritten ?? overrides, getSwitchPath(feature)) !== undefined ||
  placeholderPaths.some((path) => feature.otherSwitches?.includes(formatPath(path)))

/** Checks whether a setting has a value that is neither its default nor empty. */
function isChanged({ overrides, catalog }: RuleContext, path: Path): boolean {
  const value = getAtPath(overrides, path) ?? null
  return (
    !['[]', '""', 'null'].includes(JSON.stringify(value)) &&
    !isSameJson(value, getAtPath(catalog.defaults, path))
  )
}

/**
 * Finds the features of this rule that are off only by default, each with the paths of its settings that have
 * no effect (`unused`).
 */
const findDisabledFeatures = (context: RuleContext, rule: RuleId) =>
  switchedSections
    .filter(
      (feature) =>
        (feature.rule ?? 'options-without-switch') === rule && !isDeliberatelyOff(context, feature),
    )
    .map((feature) => {
      const section = splitDottedPath(feature.part)
      const unused = listLeafPaths(read.object(context.overrides, section), section).filter(
        (path) => isChanged(context, path) && findDisabledSection(context, path) === feature,
      )
      return { feature, unused }
    })

/**
 * Returns the largest section that contains this setting and nothing that is in use, so that a fix can remove
 * it as a whole.
 */
function findLargestUnusedSection(feature: SwitchedSection, path: Path): Path {
  const pathsInUse = (feature.except ?? []).map((key) => splitDottedPath(`${feature.part}.${key}`))
  const enclosingPaths = path
    .map((_, index) => path.slice(0, index + 1))
    .slice(splitDottedPath(feature.part).length)
  return (
    enclosingPaths.find(
      (sectionPath) => !pathsInUse.some((pathInUse) => isPathPrefix(sectionPath, pathInUse)),
    ) ?? path
  )
}

function checkDisabledFeatures(context: RuleContext): readonly RawFinding[] {
  // Another rule reports the settings that private nodes ignore.
  const ignoredFeaturePattern = read.isTrue(context.values, ['privateNodes', 'enabled'])
    ? /^(?:sync|policies|sleepMode)\b/
    : null
  return findDisabledFeatures(context, 'options-without-switch').flatMap(({ feature, unused }) => {
    const { part, isDecision } = feature
    const unusedSections = unused.map((path) => findLargestUnusedSection(feature, path))
    const [firstSection] = unusedSections
    if (!firstSection || ignoredFeaturePattern?.test(part)) return []
    const removeEdits = new Map(unusedSections.map((path) => [formatPath(path), editValue.unset(path)]))
    return {
      paths: [firstSection, getSwitchPath(feature)],
      message: t`${formatPath(firstSection)} has no effect until you enable ${part}.`,
      // If enabling the feature is a decision for the user to make, the fix removes the settings instead.
      fix: isDecision
        ? fix.toConfirm(t`Remove the settings`, ...removeEdits.values())
        : fix.toConfirm(t`Enable ${part}`, editValue.set(getSwitchPath(feature), true)),
    }
  })
}

const syncFromHostExample = (kinds: JsonObject): RuleExample => ({
  chart: '0.36',
  overrides: { sync: { fromHost: kinds } },
})
const threeMembers = { statefulSet: { highAvailability: { replicas: 3 } } }
const largerClaim = { persistence: { volumeClaim: { size: '20Gi' } } }
const quota = { 'requests.cpu': 4 }

export const optionsWithoutSwitchRule: Rule = {
  id: 'options-without-switch',
  severity: 'warning',
  title: 'Settings for a disabled feature',
  why: 'Setting the options of a feature does not enable it. To keep them for later, set enabled to false.',
  docs: [
    'loft-sh/vcluster pkg/controllers/resources/register.go@v0.36.1',
    'loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1',
  ],
  check: checkDisabledFeatures,
  examples: {
    bad: [
      ruleExample.policies({ resourceQuota: { quota } }),
      ruleExample.policies({ limitRange: { default: { cpu: '2' } } }),
      syncFromHostExample({ storageClasses: { selector: { matchLabels: { team: 'a' } } } }),
      syncFromHostExample({ secrets: { mappings: { byName: { 'shared/login': 'default/login' } } } }),
      syncFromHostExample({ nodes: { selector: { all: true } } }),
      ruleExample.storeAndStatefulSet({ etcd: { deploy: threeMembers } }),
      ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } }, largerClaim),
      ruleExample.controlPlane({ serviceMonitor: { labels: { release: 'prometheus' } } }),
    ],
    good: [
      ruleExample.policies({ resourceQuota: { quota }, limitRange: { enabled: true } }),
      ruleExample.policies({ resourceQuota: { enabled: false, quota } }),
      ruleExample.policies({ resourceQuota: { quota: { 'count/pods': 20 } } }),
      syncFromHostExample({ nodes: { selector: { labels: { pool: 'a' } } } }),
      ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true, ...threeMembers } } }),
      ruleExample.statefulSet(largerClaim),
      ruleExample.controlPlane({ ingress: { host: 'a.example.com' } }),
      syncFromHostExample({ storageClasses: { selector: { matchLabels: {} } } }),
    ],
  },
}

/**
 * These settings decide how Kubernetes behaves. Registries, resources and security contexts are left out,
 * because they are often set for all distributions alike.
 */
const behaviourSettings = [
  'extraArgs',
  'command',
  'env',
  'version',
  'image.tag',
  'config',
  'apiServer.extraArgs',
  'controllerManager.extraArgs',
  'scheduler.extraArgs',
]

const resources = { limits: { memory: '640Mi' } }
const extraArgs = ['--service-cidr=10.48.0.0/16']

export const otherDistroOptionsRule: Rule = {
  id: 'distro-settings-unused',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { to: '0.32' },
  skipIfAmbiguous: 'distro',
  hidesAllFindingsOf: ['distro-none-enabled'],
  title: 'Settings for a distribution that does not run',
  why: 'Only the section of the enabled distribution is read, or that of k8s if none is enabled. To keep the settings for later, set enabled to false.',
  docs: ['loft-sh/vcluster chart/templates/_distro.tpl@v0.24.2'],
  check(context) {
    const activeDistro = resolveDistro(context.values, context.chartMinor)
    const hasResources =
      getAtPath(context.overrides, splitDottedPath(`controlPlane.distro.${activeDistro}.resources`)) !==
      undefined
    return findDisabledFeatures(context, 'distro-settings-unused').flatMap(({ feature, unused }) => {
      const unusedSetting = [...behaviourSettings, ...(hasResources ? [] : ['resources'])]
        .map((key) => `${feature.part}.${key}`)
        .find((option) => unused.some((path) => isPathPrefix(splitDottedPath(option), path)))
      if (unusedSetting === undefined) return []
      const path = splitDottedPath(unusedSetting)
      return [
        {
          paths: [path, splitDottedPath(`controlPlane.distro.${activeDistro}.enabled`)],
          message: t`${unusedSetting} has no effect, because the control plane runs ${activeDistro}.`,
          fix: fix.toConfirm(t`Remove the setting`, editValue.unset(path)),
        },
      ]
    })
  },
  examples: {
    bad: [
      ruleExample.distro({ k3s: { extraArgs } }),
      ruleExample.distro({ k3s: { enabled: true }, k8s: { apiServer: { extraArgs: ['--v=2'] } } }),
      ruleExample.distro({ k3s: { resources } }),
    ],
    good: [
      ruleExample.distro({ k3s: { enabled: true, extraArgs } }),
      ruleExample.distro({ k3s: { enabled: false, extraArgs } }),
      ruleExample.distro({ k3s: { resources }, k8s: { resources } }),
      ruleExample.distro({ k3s: { image: { registry: 'registry.example.com' } } }),
    ],
  },
}
