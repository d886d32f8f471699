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
import type { Fix, RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import {
  listLeafPaths,
  findDisabledSection,
  type SwitchedSection,
  switchedSections,
  getSwitchPath,
} from '../../engine/switched-sections.ts'

// Many sections of the values have a switch (`enabled`), and their other settings do nothing while it is off.
// These rules report settings that the user changed in such a section without turning it on.

/**
 * A section that is off and whose switch the user has not set, with the changed settings that have no effect.
 */
interface UnusedSettings {
  readonly section: SwitchedSection
  readonly unusedPaths: readonly Path[]
}

/**
 * The rule that is responsible for a section, unless the section names a more specific rule in
 * `reportingRuleId`.
 */
const generalRuleId: RuleId = 'options-without-switch'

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

export const otherDistroSettingsRule: Rule = {
  id: 'distro-settings-unused',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { to: '0.32' },
  hiddenIfSeveralEnabled: 'distributions',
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
      ruleExample.distro({ k3s: { resources }, k8s: { resources } }),
      ruleExample.distro({ k3s: { image: { registry: 'registry.example.com' } } }),
    ],
  },
}

/** Matches the sections that private nodes ignore anyway, such as `sync.toHost.pods`. */
const ignoredByPrivateNodesPattern = /^(?:sync|policies|sleepMode)\b/

function checkDisabledSections(context: RuleContext): readonly RawFinding[] {
  const hasPrivateNodes = read.isTrue(context.values, ['privateNodes', 'enabled'])
  const findings: RawFinding[] = []
  for (const { section, unusedPaths } of listUnusedSettings(context, generalRuleId)) {
    // Another rule reports the settings that private nodes ignore.
    if (hasPrivateNodes && ignoredByPrivateNodesPattern.test(section.dottedPath)) continue
    const removablePaths = unusedPaths.map((path) => findLargestRemovableAncestor(section, path))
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
 * Returns the shortest path below the section that can be removed to get rid of an unused setting. For
 * example, the unused setting `quota.pods` gives `quota`.
 *
 * Some settings work even while their section is off, and must not be removed. In `sync.fromHost.nodes`,
 * `selector.labels` always works, so the unused setting `selector.all` gives `selector.all`, not `selector`.
 */
function findLargestRemovableAncestor(section: SwitchedSection, unusedPath: Path): Path {
  const alwaysActivePaths = (section.alwaysActiveKeys ?? []).map((key) =>
    splitDottedPath(`${section.dottedPath}.${key}`),
  )
  const sectionDepth = splitDottedPath(section.dottedPath).length
  for (let depth = sectionDepth + 1; depth <= unusedPath.length; depth++) {
    const ancestorPath = unusedPath.slice(0, depth)
    const hasActiveSetting = alwaysActivePaths.some((activePath) => isPathPrefix(ancestorPath, activePath))
    if (!hasActiveSetting) return ancestorPath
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
  // If the user has set `resources` only for a distribution that does not run, they were probably meant for
  // the active one. In that case, `resources` is reported too.
  const hasActiveResources = getAtPath(context.overrides, [...activeDistroPath, 'resources']) !== undefined
  const reportedKeys = hasActiveResources ? behaviourSettingKeys : [...behaviourSettingKeys, 'resources']

  const findings: RawFinding[] = []
  for (const { section, unusedPaths } of listUnusedSettings(context, 'distro-settings-unused')) {
    const isUnused = (dottedPath: string): boolean =>
      unusedPaths.some((unusedPath) => isPathPrefix(splitDottedPath(dottedPath), unusedPath))
    const unusedSetting = reportedKeys.map((key) => `${section.dottedPath}.${key}`).find(isUnused)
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

/** Lists the unused settings in each section for which the rule `ruleId` is responsible. */
function listUnusedSettings(context: RuleContext, ruleId: RuleId): readonly UnusedSettings[] {
  const unusedSettings: UnusedSettings[] = []
  for (const section of switchedSections) {
    const responsibleRuleId = section.reportingRuleId ?? generalRuleId
    if (responsibleRuleId !== ruleId || isSwitchSetByUser(context, section)) continue
    const sectionPath = splitDottedPath(section.dottedPath)
    const writtenPaths = listLeafPaths(read.object(context.overrides, sectionPath), sectionPath)
    // Sections can be nested. A setting is reported only for the outermost disabled section around it.
    const unusedPaths = writtenPaths
      .filter((path) => hasCustomValue(context, path))
      .filter((path) => findDisabledSection(context, path) === section)
    if (unusedPaths.length > 0) unusedSettings.push({ section, unusedPaths })
  }
  return unusedSettings
}

/**
 * Checks whether the user has decided if the section is on. Someone who writes `enabled: false` keeps the
 * settings on purpose.
 */
function isSwitchSetByUser(context: RuleContext, section: SwitchedSection): boolean {
  // Unlike `overrides`, this includes an `enabled: false` that only repeats the chart default.
  const writtenValues = context.overridesAsWritten ?? context.overrides
  if (getAtPath(writtenValues, getSwitchPath(section)) !== undefined) return true
  // Some sections can also be enabled by another switch. If that switch is a placeholder such as
  // `${ENABLED}`, the section may be on.
  return context.placeholderPaths.some((path) => section.otherSwitchPaths?.includes(formatPath(path)))
}

/** An empty list, an empty string and null configure nothing. */
const emptyValuesAsJson = ['[]', '""', 'null']

/** Checks whether a setting has a value that is neither its default nor empty. */
function hasCustomValue({ overrides, catalog }: RuleContext, path: Path): boolean {
  const value = getAtPath(overrides, path) ?? null
  const isEmpty = emptyValuesAsJson.includes(JSON.stringify(value))
  return !isEmpty && !isSameJson(value, getAtPath(catalog.defaults, path))
}

function syncFromHostExample(fromHost: JsonObject): RuleExample {
  return { chart: '0.36', overrides: { sync: { fromHost } } }
}
