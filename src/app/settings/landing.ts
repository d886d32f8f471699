import { resolveDeploymentMode, type Path } from '../../core/index.ts'
import type { FormState } from '../../wizard/form/step.ts'
import type { SearchEntry } from '../../wizard/search/search-entries.ts'
import { steps } from '../../wizard/steps/index.ts'
import {
  listRelatedQuestionLocations,
  type FormLocation,
  findFormLocations,
  lensFieldsByElementId,
} from '../../wizard/steps/field-index.ts'
import { isPlaceShown } from '../form/shown.ts'

/**
 * Where a search result leads: to a control in a step or, if none is shown, to its path under "All settings".
 */
interface SearchResultTarget {
  readonly place: FormLocation | null
  readonly path: Path
}

/**
 * Lists the controls that a result could lead to, best first. A setting of another chart version
 * (`elsewhere`) has none. `path` is the result's own path, and `field` is the path of the setting that shows
 * its value, such as the switch of a section.
 */
function listCandidateControls({
  path,
  editedPath,
  pathText,
  stepTitle,
  onlyInOtherVersions,
}: SearchEntry): readonly FormLocation[] {
  if (onlyInOtherVersions) return []
  const places = findFormLocations(path)
  // A field for part of a value (a lens), such as "Bucket URL", is not a setting of its own. While it is
  // hidden, it leads to the question that reveals it, such as Backups.
  if (lensFieldsByElementId.has(pathText)) return [...places, ...places.flatMap(listRelatedQuestionLocations)]
  // A field for the whole section can do more than its switch.
  return stepTitle === null || places[0]?.anchor === pathText
    ? [...places, ...findFormLocations(editedPath)]
    : findFormLocations(editedPath)
}

/** Chooses the first control that is visible, in a step that applies to this configuration. */
export function findSearchResultTarget(doc: SearchEntry, input: FormState): SearchResultTarget {
  // Without a host cluster (Standalone or Docker), the steps that need one are skipped.
  const isSkipped = ({ stepId }: FormLocation): boolean =>
    resolveDeploymentMode(input.config) !== null &&
    steps.some(({ id, needsHost }) => id === stepId && needsHost)
  return {
    place:
      listCandidateControls(doc).find((place) => !isSkipped(place) && isPlaceShown(place, input)) ?? null,
    path: lensFieldsByElementId.get(doc.pathText)?.entry.path.split('.') ?? doc.path,
  }
}
