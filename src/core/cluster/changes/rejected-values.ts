import { t } from '../../../i18n/index.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { diffValues, formatPath, getAtPath, setAtPath, unsetAtPath } from '../../text/values/tree.ts'
import type { RenderedRelease } from './rendered-release.ts'
import { describeEngineLimit } from '../../text/go/helm-error.ts'

// After a bad merge, the files have values that Helm has rejected, and an earlier revision still runs.
// Rejected values have no manifests, so a comparison with them would find no damage.

type Render = (overrides: JsonObject) => RenderedRelease

/** These limit the renderings for a file with very many errors. */
const maxRounds = 5
const maxTriedSettings = 50

/**
 * Returns the release that a change is compared with. If the chart rejects the old values, that is the part
 * which it accepts. If we find no such part, the result still has `helmRejections`.
 * @param render renders with the old chart
 */
export function estimateRunningRelease(
  oldRelease: RenderedRelease,
  newValues: JsonObject,
  render: Render,
): RenderedRelease {
  if (oldRelease.helmRejections.length === 0) return oldRelease
  let estimate = oldRelease
  // The templates run only after the schema check, and stop at their first error.
  for (let round = 0; round < maxRounds && estimate.helmRejections.length > 0; round++) {
    const next = dropRejectedSettings(estimate, render) ?? borrowCorrection(estimate, newValues, render)
    if (!next) break
    estimate = next
  }
  const { deploymentMode, firstInstalledMinor = null } = oldRelease
  return { ...estimate, deploymentMode, firstInstalledMinor, rejectedOriginal: oldRelease }
}

function dropRejectedSettings(
  { overrides, helmRejections }: RenderedRelease,
  render: Render,
): RenderedRelease | null {
  const isSet = (path: Path): boolean => path.length > 0 && getAtPath(overrides, path) !== undefined
  const paths = helmRejections.flatMap(({ kind, path = [] }) =>
    kind === 'schema' && isSet(path) ? [path] : [],
  )
  // Going backwards keeps the indexes of list items valid.
  return paths.length > 0 ? render(paths.reduceRight(unsetAtPath, overrides)) : null
}

/** A template may reject a combination, such as two stores. The new values show which setting was wrong. */
function borrowCorrection(
  { overrides, helmRejections }: RenderedRelease,
  newValues: JsonObject,
  render: Render,
): RenderedRelease | null {
  for (const { path, after } of diffValues(overrides, newValues).slice(0, maxTriedSettings)) {
    const release = render(
      after === undefined ? unsetAtPath(overrides, path) : setAtPath(overrides, path, after),
    )
    const [rejection] = release.helmRejections
    if (!rejection || (rejection.kind !== 'schema' && rejection.message !== helmRejections[0]?.message))
      return release
  }
  return null
}

const maxNamedSettings = 3

/** Says that the old values are not what runs; null if the chart accepts them. It quotes no value. */
export function describeRejectedOldValues(runningRelease: RenderedRelease): string | null {
  const { rejectedOriginal, catalog, overrides, helmRejections } = runningRelease
  if (!rejectedOriginal) return null
  const [rejection] = rejectedOriginal.helmRejections
  const fact =
    (rejection && describeEngineLimit(rejection)) ??
    t`The old values are not what runs: chart ${catalog.chartVersion} rejects them.`
  const advice = t`Other settings and the version may differ too. Compare with the output of "helm get values", or with the last revision that was deployed.`
  if (helmRejections.length > 0) return `${fact} ${t`Their manifests cannot be compared.`} ${advice}`
  const names = diffValues(rejectedOriginal.overrides, overrides).map(({ path }) => formatPath(path))
  const shownNames = names.length > maxNamedSettings ? [...names.slice(0, maxNamedSettings), '…'] : names
  return `${fact} ${t`They are compared without ${shownNames.join(', ')}.`} ${advice}`
}
