import { t } from '../../../../../i18n/index.ts'
import { findSimilarName } from '../../../../chart/catalog/fields.ts'
import type { OptionAvailability, KubernetesOptionTable } from '../../../../chart/facts/kubernetes-options.ts'

// Looks up whether a Kubernetes version has an option, which is a command-line flag or a feature gate, and
// words the message if it does not. `kubeMinor` is the Kubernetes version of the virtual cluster (34 for
// 1.34), or null if we cannot tell.

/** An option that the user gives to a component, but that its Kubernetes version does not have. */
interface UnsupportedOption {
  /** The name as our table of Kubernetes options spells it. */
  readonly name: string
  readonly nameAsWritten: string
  readonly component: string
  readonly kubeMinor: number | null
  /** Whether the component is certain to exit because of the option. */
  readonly isFatal: boolean
}

/** Checks whether the table lists all options of this Kubernetes version. */
export function isTableCompleteForVersion(table: KubernetesOptionTable, kubeMinor: number | null): boolean {
  return kubeMinor !== null && table.oldest <= kubeMinor && kubeMinor <= table.latest
}

/**
 * Checks whether this Kubernetes version has the option. Without a version, it is enough that any version has
 * it.
 */
export function isOptionSupported(
  table: KubernetesOptionTable,
  name: string,
  kubeMinor: number | null,
): boolean {
  const availability = table.byName.get(name)
  return availability !== undefined && isAvailable(availability, kubeMinor)
}

/**
 * Returns the name that a misspelt option probably means. Returns null if none is similar, or if the name
 * exists in another version.
 */
export function guessIntendedOption(
  table: KubernetesOptionTable,
  name: string,
  kubeMinor: number | null,
): string | null {
  if (table.byName.has(name)) return null
  const availableNames = [...table.byName]
    .filter(([, availability]) => isAvailable(availability, kubeMinor))
    .map(([availableName]) => availableName)
  return findSimilarName(name, availableNames)
}

/** Returns a sentence such as `--port was removed in Kubernetes 1.24, so apiServer will not start.` */
export function describeUnsupportedOption(table: KubernetesOptionTable, option: UnsupportedOption): string {
  const reason = explainLackOfSupport(table, option)
  return option.isFatal
    ? t`${reason}, so ${option.component} will not start.`
    : t`${reason}, so ${option.component} may not start.`
}

function explainLackOfSupport(
  table: KubernetesOptionTable,
  { name, nameAsWritten, kubeMinor, isFatal }: UnsupportedOption,
): string {
  const { first: firstMinor = 0, last: lastMinor } = table.byName.get(name) ?? {}
  const isAddedLater = kubeMinor !== null && kubeMinor < firstMinor
  if (isAddedLater)
    return t`${nameAsWritten} exists since Kubernetes 1.${firstMinor}, but the virtual cluster runs 1.${kubeMinor}`
  if (lastMinor !== undefined) return t`${nameAsWritten} was removed in Kubernetes 1.${lastMinor + 1}`
  // No version in the table has the option. If the failure is not certain, the message names only the
  // versions that the table covers.
  if (isFatal && kubeMinor !== null) return t`Kubernetes 1.${kubeMinor} does not know ${nameAsWritten}`
  return t`Kubernetes 1.${table.oldest} to 1.${table.latest} do not know ${nameAsWritten}`
}

function isAvailable(availability: OptionAvailability, kubeMinor: number | null): boolean {
  if (kubeMinor === null) return true
  const { first: firstMinor = 0, last: lastMinor = Infinity } = availability
  return firstMinor <= kubeMinor && kubeMinor <= lastMinor
}
