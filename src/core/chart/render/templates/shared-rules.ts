import type { PolicyRule } from 'kubernetes-types/rbac/v1'
import { printAndParseInQuotes, sortGoKeys, isTruthyInGo } from '../../../text/go/print.ts'
import { isObject, type Json } from '../../../text/json.ts'
import type { PolicyRulesBuilder, TemplateContext } from '../context.ts'
import { renderUserRules } from './rbac.ts'

// The RBAC logic that the vCluster chart's Role and ClusterRole share: collecting the rules of all features,
// and building the rules for custom resources and plugins.

type RoleKey = 'role' | 'clusterRole'

/**
 * Returns the rules of every feature in order. If the user has set rules at `overwriteRulesPath`, it returns
 * only those.
 */
export function collectPolicyRules(
  context: TemplateContext,
  overwriteRulesPath: string,
  rulesByFeature: Readonly<Record<string, PolicyRulesBuilder>>,
): PolicyRule[] {
  const overwriteRules = context.getValue(overwriteRulesPath)
  if (isTruthyInGo(overwriteRules)) return [...renderUserRules(overwriteRules)]
  return Object.values(rulesByFeature).flatMap((buildRules) => buildRules(context))
}

/**
 * Creates a function that builds one rule for each enabled custom resource in the map at a path. A key of
 * that map looks like `certificates.cert-manager.io/v1`, and its suffix `/v1` is removed. If the chart
 * version knows no such suffix, the whole key is used.
 */
export function grantCustomResourceRules(
  customResourcesPath: string,
  verbs: readonly string[],
  { hasVersionSuffix } = { hasVersionSuffix: true },
): PolicyRulesBuilder {
  return (context) => {
    const settingsByKey = context.getValue(customResourcesPath)
    if (!isObject(settingsByKey)) return []
    const enabledKeys = sortGoKeys(settingsByKey).filter((key) =>
      isTruthyInGo(readKey(settingsByKey[key], 'enabled')),
    )
    const crdNames = hasVersionSuffix ? enabledKeys.map(removeVersionSuffix) : enabledKeys
    return crdNames.map((crdName) => buildCustomResourceRule(crdName, verbs))
  }
}

function removeVersionSuffix(key: string): string {
  const [crdName = ''] = key.split('/', 1)
  return crdName
}

/**
 * Builds the rule for a name such as `certificates.cert-manager.io`, which is the resource and its API group.
 * Without a dot, the group is empty.
 */
function buildCustomResourceRule(crdName: string, verbs: readonly string[]): PolicyRule {
  const [resource = '', ...groupSegments] = crdName.split('.')
  // The chart prints both names between double quotes, where YAML resolves any escapes in them.
  return {
    resources: [printAndParseInQuotes(resource)],
    apiGroups: [printAndParseInQuotes(groupSegments.join('.'))],
    verbs: [...verbs],
  }
}

/**
 * Creates a function that returns the rules that plugins ask for: first those of the legacy `plugin` map,
 * then those of `plugins`, each sorted by key.
 */
export function grantPluginRules(roleKey: RoleKey): PolicyRulesBuilder {
  return (context) => [
    ...listPluginRules(context.getValue('plugin'), roleKey),
    ...listPluginRules(context.getValue('plugins'), roleKey),
  ]
}

function listPluginRules(pluginsByKey: Json | undefined, roleKey: RoleKey): PolicyRule[] {
  if (!isObject(pluginsByKey)) return []
  return sortGoKeys(pluginsByKey).flatMap((pluginKey) => {
    const rbacSettings = readKey(pluginsByKey[pluginKey], 'rbac')
    const roleSettings = readKey(rbacSettings, roleKey)
    return renderUserRules(readKey(roleSettings, 'extraRules'))
  })
}

function readKey(settings: Json | undefined, key: string): Json | undefined {
  return isObject(settings) ? settings[key] : undefined
}
