import type { JsonObject } from '../../text/json.ts'
import { argoCdReader } from './argo.ts'
import { fluxReader } from './flux.ts'
import type { FoundRelease } from './found-release.ts'
import { k3sHelmChartReader, k3sHelmChartConfigReader } from './k3s-chart.ts'
import { platformResourceReader } from './platform.ts'
import type { ObjectInDocument } from './read-documents.ts'
import type { ImportFailure } from './result.ts'
import { configSecretReader, helmReleaseSecretReader } from './stored-release.ts'
import type { ReleaseReader } from './value-layers.ts'

/** One reader for each tool. Each checks apiVersion and kind, so their order does not matter. */
const readers: readonly ReleaseReader[] = [
  fluxReader,
  argoCdReader,
  configSecretReader,
  helmReleaseSecretReader,
  k3sHelmChartReader,
  k3sHelmChartConfigReader,
  platformResourceReader,
]

/**
 * Finds the Helm releases that Kubernetes objects describe. An object either installs a chart, like a
 * HelmRelease, or stores an installed one, like Helm's Secret. An object whose values cannot be read yields a
 * failure.
 * @param otherObjects objects of other files, to which the releases may refer
 */
export function findReleasesInObjects(
  objects: readonly ObjectInDocument[],
  otherObjects: readonly JsonObject[] = [],
): readonly (FoundRelease | ImportFailure)[] {
  const allObjects = [...objects.map(({ object }) => object), ...otherObjects]
  return objects.flatMap((objectInDocument) => {
    for (const reader of readers) {
      const result = reader(objectInDocument, allObjects)
      if (result) return [result]
    }
    return []
  })
}
