import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read, unsetAtPath } from '../../../text/values/tree.ts'
import { dumpYamlFragment } from '../../../text/values/write-yaml.ts'

// The chart prints the priority class of the control plane twice. Flux passes every release through
// Kustomize, which rejects that. So the class is set by a patch instead.

interface ValuesAndPatch {
  readonly values: JsonObject
  /** The `postRenderers` for the `spec` of the HelmRelease; null without a class. */
  readonly specFields: JsonObject | null
}

/**
 * @param selector selects the control plane among the objects of the release
 * @param wrapperKeys the keys under which a wrapper chart has the values
 */
export function movePriorityClassToPatch(
  values: JsonObject,
  selector: { readonly name: string } | { readonly labelSelector: string },
  wrapperKeys: Path = [],
): ValuesAndPatch {
  const path = [...wrapperKeys, ...valuePaths.controlPlanePriorityClass]
  const className = read.string(values, path)
  if (className === '') return { values, specFields: null }
  const patch = dumpYamlFragment([
    { op: 'add', path: '/spec/template/spec/priorityClassName', value: className },
  ])
  // The kind depends on other values, which the user may change later.
  const patches = ['StatefulSet', 'Deployment'].map((kind) => ({ target: { kind, ...selector }, patch }))
  return { values: unsetAtPath(values, path), specFields: { postRenderers: [{ kustomize: { patches } }] } }
}

export const explainPriorityClassPatch = (): string =>
  t`A patch in postRenderers sets the priority class of the control plane. Keep it out of the values: the chart would print it twice, which Flux rejects.`
