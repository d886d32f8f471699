import { type Finding, type Path, storeSwitch } from '../../../core/index.ts'
import type { ChoiceInput } from '../../../wizard/form/step.ts'
import { fieldPlacesOf, fieldsOf, pages } from '../../../wizard/steps/pages.ts'

/**
 * The step where a finding can be fixed: that of its field, the first step for release and cluster, or the installation if no step has the field.
 */
export function stepOfFinding(finding: Finding, input: ChoiceInput): string {
  const [paths, { field }] = [pathsOnPage(finding), finding]
  if (paths.length === 0) return field === 'chart' ? 'distro' : 'start'
  for (const path of paths) {
    const places = fieldPlacesOf(path)
    // A switch that is on has written the value, as "FIPS images" does with the repository.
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

/** The default store has no line in the values, but a place in the form. */
export const pathsOnPage = ({ paths, field, needs }: Finding): readonly Path[] =>
  paths.length === 0 && !field && needs === 'store' ? [storeSwitch.sqlite] : paths
