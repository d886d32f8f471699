import { t } from '../../../../i18n/index.ts'
import type { Release } from '../../../config.ts'
import { readValues } from '../../../text/values/yaml.ts'
import { findNewEtcdMembers } from './first-member.ts'
import type { DownloadInput } from './target.ts'
import { describeEngineLimit } from '../../../text/go/helm-error.ts'

// The warnings that accompany the downloaded files of a virtual cluster, whichever installer they are for.

/** Matches an RFC 1123 label, such as `team-a`. */
const dnsLabelPattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/
/** Matches one or more such labels, separated by dots, such as `team-a.dev`. */
const dnsSubdomainPattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
/** Maximum length of a release name (helm pkg/chartutil/validate_name.go). */
const maxReleaseNameLength = 53
const maxNamespaceLength = 63

/**
 * Lists warnings about invalid names, a chart that the user supplied, new etcd members that must not all
 * start at once, and values that the chart rejects.
 */
export function listInstallWarnings({ config, catalog, view }: DownloadInput): readonly string[] {
  const warnings = listNameWarnings(config.release)
  const { userChart } = catalog
  if (userChart)
    warnings.push(
      t`The chart is ${userChart.name} ${userChart.version}, from your package: set the location where your tools find it.`,
    )
  const newEtcdMembers = findNewEtcdMembers(view.manifests, config.release)
  if (newEtcdMembers)
    warnings.push(
      t`Install with 1 replica first, and with ${newEtcdMembers.count} when it is ready: etcd members that start at the same time may form separate clusters.`,
    )
  const [rejection] = view.helmRejections
  if (rejection)
    warnings.push(
      describeEngineLimit(rejection) ??
        t`The chart rejects these values, so nothing will be installed: ${rejection.message}`,
    )
  return warnings
}

function listNameWarnings({ name, namespace }: Release): string[] {
  const warnings: string[] = []
  if (name.length > maxReleaseNameLength || !dnsSubdomainPattern.test(name))
    warnings.push(
      t`Helm and Kubernetes reject this name: use 1 to ${maxReleaseNameLength} lowercase letters, digits, hyphens and dots, with a letter or digit at both ends.`,
    )
  if (namespace.length > maxNamespaceLength || !dnsLabelPattern.test(namespace))
    warnings.push(
      t`Kubernetes rejects the namespace: use 1 to ${maxNamespaceLength} lowercase letters, digits and hyphens, with a letter or digit at both ends.`,
    )
  for (const text of new Set([name, namespace]))
    if (isReadAsNonString(text))
      warnings.push(t`YAML does not read "${text}" as a string, and the chart writes it without quotes.`)
  return warnings
}

/** Checks whether YAML reads a name without quotes as a number, a boolean or null: `2024`, `1e3`, `true`. */
function isReadAsNonString(name: string): boolean {
  if (!dnsLabelPattern.test(name)) return false
  const parseResult = readValues(`name: ${name}`)
  return parseResult.ok && typeof parseResult.values['name'] !== 'string'
}
