import { type Finding, type Path, storeSwitch } from '../../../core/index.ts'
import type { ChoiceInput } from '../../../wizard/form/step.ts'
import { fieldPlacesOf, fieldsOf, pages } from '../../../wizard/steps/pages.ts'

/**
 * The ID of the step where a finding can be fixed, usually the step with its field. A finding without paths belongs to `distro` if it is
 * about the chart version, otherwise to `start`. The fallback is `install`.
 */
export function stepOfFinding(finding: Finding, input: ChoiceInput): string {
  const [paths, { field }] = [pathsOnPage(finding), finding]
  if (paths.length === 0) return field === 'chart' ? 'distro' : 'start'
  for (const path of paths) {
    const places = fieldPlacesOf(path)
    // Prefer a switch that is on and has written the value: for example, "FIPS images" writes the image repository.
    const place =
      places.find(
        ({ entry }) =>
          entry && 'choice' in entry && entry.paths[0] === path.join('.') && entry.read(input) === 'on',
      ) ?? places[0]
    if (place) return place.step
  }
  return stepOfSection(finding) ?? 'install'
}

/** For an error at a key without a field, such as a typo: the step that has the fields around it; null if several steps have them. */
export function stepOfSection({ severity, paths: [path = []] }: Finding): string | null {
  if (severity !== 'error') return null
  for (let length = path.length - 1; length > 0; length--) {
    const section = `${path.slice(0, length).join('.')}.`
    const [first, other] = pages.filter((page) => fieldsOf(page).some((one) => one.path.startsWith(section)))
    if (first) return other ? null : first.id
  }
  return null
}

/** The paths that locate a finding in the form. A finding about the default store has none, so it gets the path of SQLite's switch. */
export const pathsOnPage = ({ paths, field, needs }: Finding): readonly Path[] =>
  paths.length === 0 && !field && needs === 'store' ? [storeSwitch.sqlite] : paths
