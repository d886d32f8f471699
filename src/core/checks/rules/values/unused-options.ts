import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, getAtPath, isPathPrefix, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { type SwitchedSection, getSwitchPath } from '../../engine/switched-sections.ts'
import { listDisabledSections } from './disabled-sections.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// Many sections of the values have a switch (`enabled`), and their other settings do nothing while it is off.
// These rules report settings that the user changed in such a section without turning it on.
//
// Each section is assigned to one rule. The second rule gets the sections of the distributions, and the first
// rule gets the ordinary sections. `listDisabledSections` takes the ID of a rule, and returns only the
// sections of that rule.

// Data for the examples of the rules.
const threeMembers = { statefulSet: { highAvailability: { replicas: 3 } } }
const largerClaim = { persistence: { volumeClaim: { size: '20Gi' } } }
const quota = { 'requests.cpu': 4 }
const resources = { limits: { memory: '640Mi' } }
const extraArgs = ['--service-cidr=10.48.0.0/16']

export const disabledSectionSettingsRule: Rule = {
  id: 'options-without-switch',
  severity: 'warning',
  title: 'Settings for a disabled feature',
  why: 'Setting the options of a feature does not enable it. To keep them for later, set enabled to false.',
  docs: [
    'loft-sh/vcluster pkg/controllers/resources/register.go@v0.36.1',
    'loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1',
  ],
  check: checkDisabledSections,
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
      // Enabling the LimitRange also enables the quota.
      ruleExample.policies({ resourceQuota: { quota }, limitRange: { enabled: true } }),
      ruleExample.policies({ resourceQuota: { enabled: false, quota } }),
      // This value is the chart default, so the user has changed nothing.
      ruleExample.policies({ resourceQuota: { quota: { 'count/pods': 20 } } }),
      // `selector.labels` works even while its section is off.
      syncFromHostExample({ nodes: { selector: { labels: { pool: 'a' } } } }),
      ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true, ...threeMembers } } }),
      // With the default store, the control plane has a volume claim.
      ruleExample.statefulSet(largerClaim),
      // Even without an Ingress, `host` is added to the certificate.
      ruleExample.controlPlane({ ingress: { host: 'a.example.com' } }),
      // An empty map configures nothing.
      syncFromHostExample({ storageClasses: { selector: { matchLabels: {} } } }),
    ],
  },
}

export const otherDistroSettingsRule: Rule = {
  id: 'distro-settings-unused',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { to: '0.32' },
  // If the values enable several distributions, we cannot tell which one runs.
  hiddenIfSeveralEnabled: 'distributions',
  // Both rules would report the same fault, so only this one is shown.
  hidesAllFindingsOf: ['distro-none-enabled'],
  title: 'Settings for a distribution that does not run',
  why: 'Only the section of the enabled distribution is read, or that of k8s if none is enabled. To keep the settings for later, set enabled to false.',
  docs: ['loft-sh/vcluster chart/templates/_distro.tpl@v0.24.2'],
  check: checkOtherDistros,
  examples: {
    bad: [
      ruleExample.distro({ k3s: { extraArgs } }),
      ruleExample.distro({ k3s: { enabled: true }, k8s: { apiServer: { extraArgs: ['--v=2'] } } }),
      ruleExample.distro({ k3s: { resources } }),
    ],
    good: [
      ruleExample.distro({ k3s: { enabled: true, extraArgs } }),
      ruleExample.distro({ k3s: { enabled: false, extraArgs } }),
      // The distribution that runs, k8s, has resources of its own.
      ruleExample.distro({ k3s: { resources }, k8s: { resources } }),
      // A registry is often set for all distributions alike, so it is no sign of a mistake.
      ruleExample.distro({ k3s: { image: { registry: 'registry.example.com' } } }),
    ],
  },
}

/** Matches the sections that private nodes ignore anyway, such as `sync.toHost.pods`. */
const ignoredByPrivateNodesPattern = /^(?:sync|policies|sleepMode)\b/

function checkDisabledSections(context: RuleContext): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const { section, unusedPaths } of listDisabledSections(context, 'options-without-switch')) {
    // Another rule reports the settings that private nodes ignore.
    if (hasPrivateNodes(context.values) && ignoredByPrivateNodesPattern.test(section.dottedPath)) continue
    const removablePaths = unusedPaths.map((path) => chooseRemovablePath(section, path))
    const [firstPath] = removablePaths
    if (!firstPath) continue
    findings.push({
      paths: [firstPath, getSwitchPath(section)],
      message: t`${formatPath(firstPath)} has no effect until you enable ${section.dottedPath}.`,
      fix: buildEnableOrRemoveFix(section, removablePaths),
    })
  }
  return findings
}

function buildEnableOrRemoveFix(section: SwitchedSection, removablePaths: readonly Path[]): Fix {
  if (section.hasNoEnablingFix) {
    // Enabling this section would change the kind of virtual cluster, or has prerequisites. So the fix
    // removes the settings instead. Several of them can have the same removable path, and the map keeps one
    // edit for each path.
    const removeEditsByPath = new Map(removablePaths.map((path) => [formatPath(path), editValue.unset(path)]))
    return fix.toConfirm(t`Remove the settings`, ...removeEditsByPath.values())
  }
  return fix.toConfirm(t`Enable ${section.dottedPath}`, editValue.set(getSwitchPath(section), true))
}

/**
 * Chooses what to remove to get rid of an unused setting. That is usually the whole key directly below the
 * section, such as `quota` for the unused setting `quota.pods`.
 */
function chooseRemovablePath(section: SwitchedSection, unusedPath: Path): Path {
  // A few settings work even while their section is off, such as `selector.labels` in `sync.fromHost.nodes`.
  // A key that contains such a setting must stay, so the search goes one level deeper.
  const workingPaths = (section.alwaysActiveKeys ?? []).map((key) =>
    splitDottedPath(`${section.dottedPath}.${key}`),
  )
  const sectionDepth = splitDottedPath(section.dottedPath).length
  for (let depth = sectionDepth + 1; depth <= unusedPath.length; depth++) {
    const candidatePath = unusedPath.slice(0, depth)
    const containsWorkingSetting = workingPaths.some((workingPath) =>
      isPathPrefix(candidatePath, workingPath),
    )
    if (!containsWorkingSetting) return candidatePath
  }
  return unusedPath
}

/**
 * These settings of a distribution decide how Kubernetes behaves. Other settings, such as registries and
 * security contexts, are often set for all distributions alike, so they are no sign of a mistake.
 */
const behaviourSettingKeys = [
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

/** Reports one unused setting for each distribution that does not run. */
function checkOtherDistros(context: RuleContext): readonly RawFinding[] {
  const activeDistro = resolveDistro(context.values, context.chartMinor)
  const activeDistroPath = splitDottedPath(`controlPlane.distro.${activeDistro}`)
  const reportedKeys = [...behaviourSettingKeys]
  // If the active distribution has no `resources`, those of another distribution were probably meant for it.
  const activeDistroLacksResources =
    getAtPath(context.overrides, [...activeDistroPath, 'resources']) === undefined
  if (activeDistroLacksResources) reportedKeys.push('resources')

  const findings: RawFinding[] = []
  for (const { section, unusedPaths } of listDisabledSections(context, 'distro-settings-unused')) {
    const unusedSetting = reportedKeys
      .map((key) => `${section.dottedPath}.${key}`)
      .find((dottedPath) => containsAnyPath(splitDottedPath(dottedPath), unusedPaths))
    if (unusedSetting === undefined) continue
    const path = splitDottedPath(unusedSetting)
    findings.push({
      paths: [path, [...activeDistroPath, 'enabled']],
      message: t`${unusedSetting} has no effect, because the control plane runs ${activeDistro}.`,
      fix: fix.toConfirm(t`Remove the setting`, editValue.unset(path)),
    })
  }
  return findings
}

/** For example, `resources` contains `resources.limits.memory`. A path also contains itself. */
function containsAnyPath(outerPath: Path, innerPaths: readonly Path[]): boolean {
  return innerPaths.some((innerPath) => isPathPrefix(outerPath, innerPath))
}

function syncFromHostExample(fromHost: JsonObject): RuleExample {
  return { chart: '0.36', overrides: { sync: { fromHost } } }
}
