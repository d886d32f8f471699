import { t } from '../../../../i18n/index.ts'
import { parseDnsLabel, parseDnsSubdomain } from '../../../text/formats/names.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from './skip-with-private-nodes.ts'
import { toShortText } from '../../engine/wording.ts'

// The keys in `sync.toHost.customResources` and `sync.fromHost.customResources` name the resources to sync,
// such as `servicemonitors.monitoring.coreos.com`. This rule reports keys that the chart misreads.

/** From this chart on, a slash in a key starts the version. Before, it starts a subresource. */
const firstMinorWithVersionInKey = 27
/** Matches the start of a key with a subresource, such as `virtualmachines/status.kubevirt.io`. */
const subresourcePattern = /^(?<plural>[a-z\d-]+)\/(?:status|scale)\./

export const customResourceKeyRule = skipWithPrivateNodes({
  id: 'custom-resource-key',
  severity: 'error',
  versions: { from: '0.21' },
  title: 'Invalid custom resource name',
  why: 'The chart splits the key at its first dot into resource and API group. With any other form, it grants the wrong permissions and nothing is synced.',
  docs: ['loft-sh/vcluster chart/templates/_rbac.tpl@v0.36.1'],
  check: (context) =>
    ['toHost', 'fromHost'].flatMap((direction) => checkKeys(context, ['sync', direction, 'customResources'])),
  examples: {
    bad: [
      customResourceExample('ServiceMonitor.monitoring.coreos.com'),
      customResourceExample('servicemonitors'),
      { chart: '0.27', ...customResourceExample('virtualmachines/status.kubevirt.io') },
      customResourceExample('monitoring.coreos.com/v1/servicemonitors'),
      { chart: '0.26', ...customResourceExample('servicemonitors.monitoring.coreos.com/v1') },
      { chart: '0.27', ...customResourceExample('servicemonitors.monitoring.coreos.com/V1') },
    ],
    good: [
      customResourceExample('servicemonitors.monitoring.coreos.com'),
      { chart: '0.26', ...customResourceExample('virtualmachines/status.kubevirt.io') },
      { chart: '0.27', ...customResourceExample('servicemonitors.monitoring.coreos.com/v1') },
      ruleExample.syncToHost({ customResources: { ServiceMonitor: { enabled: false } } }),
    ],
  },
})

function checkKeys(context: RuleContext, sectionPath: Path): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const [key, settings] of Object.entries(read.object(context.values, sectionPath))) {
    if (!read.isTrue(settings, ['enabled']) || isValidKey(key, context.chartMinor)) continue
    findings.push(reportInvalidKey(context, sectionPath, key))
  }
  return findings
}

/**
 * Checks whether a key has the form `plural.group`. Newer charts also understand `plural.group/version`, and
 * older ones `plural/subresource.group`.
 */
function isValidKey(key: string, chartMinor: number): boolean {
  const supportsVersion = chartMinor >= firstMinorWithVersionInKey
  // An old chart accepts a subresource, so it is removed before the rest of the key is checked.
  const keyToCheck = supportsVersion ? key : key.replace(subresourcePattern, '$<plural>.')
  const [resourceName = '', version, ...extraParts] = keyToCheck.split('/')
  const hasValidName = resourceName.includes('.') && parseDnsSubdomain(resourceName).ok
  if (!hasValidName || extraParts.length > 0) return false
  return version === undefined || (supportsVersion && parseDnsLabel(version).ok)
}

function reportInvalidKey({ values, chartMinor }: RuleContext, sectionPath: Path, key: string): RawFinding {
  const path = [...sectionPath, key]
  const supportsVersion = chartMinor >= firstMinorWithVersionInKey
  if (supportsVersion && subresourcePattern.test(key)) {
    const message = t`From 0.27, the chart reads everything after the slash in "${toShortText(key)}" as a version, and grants nothing in this API group. Grant the subresource in rbac.role.extraRules.`
    return { paths: [path], message }
  }

  const [keyWithoutVersion = ''] = key.split('/')
  const hasUnsupportedVersion = !supportsVersion && isValidKey(keyWithoutVersion, chartMinor)
  if (hasUnsupportedVersion) return reportUnsupportedVersion(values, sectionPath, key, keyWithoutVersion)

  const message = t`"${toShortText(key)}" is not a resource name. Use plural.group in lower case, as kubectl get crd shows it.`
  return { paths: [path], message }
}

/** Reports a key such as `widgets.example.com/v1` in an old chart. The fix removes the version. */
function reportUnsupportedVersion(
  values: JsonObject,
  sectionPath: Path,
  key: string,
  keyWithoutVersion: string,
): RawFinding {
  const path = [...sectionPath, key]
  const message = t`Charts before 0.27 take the version in "${toShortText(key)}" as part of the API group.`
  const correctedPath = [...sectionPath, keyWithoutVersion]
  const isCorrectedKeyTaken = getAtPath(values, correctedPath) !== undefined
  if (isCorrectedKeyTaken) return { paths: [path], message }
  const edits = [editValue.unset(path), editValue.set(correctedPath, read.object(values, path))]
  return { paths: [path], message, fix: fix.toConfirm(t`Use ${keyWithoutVersion}`, ...edits) }
}

function customResourceExample(key: string): RuleExample {
  return ruleExample.syncToHost({ customResources: { [key]: { enabled: true } } })
}
