import { t } from '../../../../../i18n/index.ts'
import { findSimilarName } from '../../../../chart/catalog/fields.ts'
import type { Availability, Options } from '../../../../chart/facts/kubernetes-options.ts'

// These helpers look up a flag or a feature gate in a table of the Kubernetes versions that have it. `minor`
// is the Kubernetes version of the virtual cluster (34 for 1.34), or null if it is unknown.

/** Checks whether the table lists all options of this Kubernetes version. */
export const coversKubernetesVersion = ({ oldest, latest }: Options, minor: number | null): minor is number =>
  minor !== null && oldest <= minor && minor <= latest

/** `first` and `last` are the oldest and the newest Kubernetes version that has the option. */
const isAvailable = ({ first = 0, last = Infinity }: Availability, minor: number | null): boolean =>
  minor === null || (first <= minor && minor <= last)

/**
 * Checks whether this version lacks the option. If the version is unknown, only an option that no version has
 * is missing.
 */
export function isOptionMissing({ byName }: Options, name: string, minor: number | null): boolean {
  const availability = byName.get(name)
  return !availability || !isAvailable(availability, minor)
}

/**
 * Returns the name that a misspelt option probably means. Returns null if none is similar, or if the name
 * exists in another version.
 */
export function guessIntendedOption({ byName }: Options, name: string, minor: number | null): string | null {
  if (byName.has(name)) return null
  const availableNames = [...byName]
    .filter(([, availability]) => isAvailable(availability, minor))
    .map(([other]) => other)
  return findSimilarName(name, availableNames)
}

/**
 * Says why this version lacks an option, and what that causes. `shown` is the name as the user wrote it.
 * `isFatal` means that the component is certain to fail.
 */
export function describeMissingOption(
  options: Options,
  { name, shown, component }: { readonly name: string; readonly shown: string; readonly component: string },
  minor: number | null,
  isFatal: boolean,
): string {
  const { first = 0, last } = options.byName.get(name) ?? {}
  const explainAbsence = (): string => {
    if (minor !== null && minor < first)
      return t`${shown} exists since Kubernetes 1.${first}, but the virtual cluster runs 1.${minor}`
    if (last !== undefined) return t`${shown} was removed in Kubernetes 1.${last + 1}`
    if (isFatal && minor !== null) return t`Kubernetes 1.${minor} does not know ${shown}`
    return t`Kubernetes 1.${options.oldest} to 1.${options.latest} do not know ${shown}`
  }
  const reason = explainAbsence()
  return isFatal
    ? t`${reason}, so ${component} will not start.`
    : t`${reason}, so ${component} may not start.`
}
