import { t } from '../../i18n/index.ts'
import { isObject, type JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { keepLiteralNameAndNamespace, readNonEmptyText } from '../found-release.ts'
import {
  readStoredChartAndName,
  parseHelmFactsFromJson,
  listHelmStatusNotes,
  explainMissingHelmValues,
} from './helm-facts.ts'
import { createMissingValuesNote } from '../result.ts'
import { buildRelease, type ReleaseReader, type ValueLayers } from '../objects/value-layers.ts'

// Reads releases from what `helm list` and `helm status` print with `-o json` or `-o yaml`. Each reader
// returns null for any other object.

/** The "layers" of a release say where its values come from. Here, the values are simply empty. */
const layersWithoutValues: ValueLayers = { mainValues: { decodedValues: {} } }

/**
 * Reads an item of `helm list`, such as `{ name: a, revision: "3", chart: vcluster-0.35.1, … }`. It has no
 * values, so a note asks for them.
 */
export const readHelmListItem: ReleaseReader = (objectInDocument) => {
  if (!isHelmListItem(objectInDocument.object)) return null
  // The facts have the chart's name and its version in separate fields.
  const facts = parseHelmFactsFromJson(objectInDocument.object)
  if (!facts?.name || facts.version === undefined || !facts.chart?.startsWith('vcluster')) return null

  const missingValuesNote = createMissingValuesNote(explainMissingHelmValues(facts))
  return buildRelease(objectInDocument, {
    layers: layersWithoutValues,
    kind: 'helm-output',
    title: t`Release ${facts.name} of the chart ${facts.chart}`,
    chart: { name: facts.chart, version: facts.version, versionSource: t`the chart of the release` },
    release: keepLiteralNameAndNamespace(facts.name, facts.namespace ?? null),
    installer: { tool: 'helm' },
    notes: [missingValuesNote, ...listHelmStatusNotes(facts)],
  })
}

/** An item of `helm list` has a `revision` and no `version`. The output of `helm get metadata` has both. */
function isHelmListItem(object: JsonObject): boolean {
  const hasRevision = readNonEmptyText(object, ['revision']) !== null
  return hasRevision && !('version' in object)
}

/** Reads the output of `helm status` or `helm install`, which has the values in the field `config`. */
export const readHelmStatusOutput: ReleaseReader = (objectInDocument) => {
  const output = objectInDocument.object
  const valuesPath = ['config']
  const hasStatus = readNonEmptyText(output, ['info', 'status']) !== null
  if (!hasStatus || !isObject(getAtPath(output, valuesPath))) return null

  const facts = parseHelmFactsFromJson(output) ?? {}
  return buildRelease(objectInDocument, {
    ...readStoredChartAndName(output),
    layers: { mainValues: { path: valuesPath } },
    kind: 'helm-output',
    title: t`Helm release ${readNonEmptyText(output, ['name']) ?? ''}`,
    notes: listHelmStatusNotes(facts),
  })
}
