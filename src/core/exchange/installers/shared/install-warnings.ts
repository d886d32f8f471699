import { t } from '../../../../i18n/index.ts'
import type { Release } from '../../../config.ts'
import { readValues } from '../../../text/values/yaml.ts'
import { findNewEtcdMembers } from './first-member.ts'
import type { DownloadInput } from './target.ts'

// The warnings that accompany the downloaded files of a virtual cluster, whichever installer they are for.

/** RFC 1123 names as in Kubernetes: labels, or several separated by dots. */
const dnsLabel = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/
const dnsSubdomain = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
/** Maximum length of a release name (helm pkg/chartutil/validate_name.go). */
const maxNameLength = 53
const maxNamespaceLength = 63

/**
 * Warns of invalid names, the user's own chart, the start with 1 etcd member, and values that the chart
 * rejects.
 */
export function listInstallWarnings({ config, catalog, view }: DownloadInput): readonly string[] {
  const warnings = listNameWarnings(config.release)
  const { userChart: usersChart } = catalog
  if (usersChart)
    warnings.push(
      t`The chart is ${usersChart.name} ${usersChart.version}, from your package: set the location where your tools find it.`,
    )
  const members = findNewEtcdMembers(view.manifests, config.release)
  if (members)
    warnings.push(
      t`Install with 1 replica first, and with ${members.count} when it is ready: etcd members that start at the same time may form separate clusters.`,
    )
  const [rejection] = view.helmRejections
  if (rejection)
    warnings.push(t`The chart rejects these values, so nothing will be installed: ${rejection.message}`)
  return warnings
}

function listNameWarnings({ name, namespace }: Release): string[] {
  const warnings: string[] = []
  if (name.length > maxNameLength || !dnsSubdomain.test(name))
    warnings.push(
      t`Helm and Kubernetes reject this name: use 1 to ${maxNameLength} lowercase letters, digits, hyphens and dots, with a letter or digit at both ends.`,
    )
  if (namespace.length > maxNamespaceLength || !dnsLabel.test(namespace))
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
  const parsed = dnsLabel.test(name) ? readValues(`name: ${name}`) : null
  return parsed?.ok === true && typeof parsed.values['name'] !== 'string'
}
