import { t } from '../../../i18n/index.ts'
import { isObject } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { toNameAndNamespace, readNonEmptyText } from './found-release.ts'
import {
  describeHelmRecord,
  parseHelmRecord,
  noteHelmStatus,
  explainMissingHelmValues,
} from './helm-facts.ts'
import { createMissingValuesNote } from './result.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'

// Reads releases from the records that Helm prints with `-o json` or `-o yaml`. Each reader returns null for
// any other object.

/** Reads a vCluster release from a record of `helm list`. That has no values, so a note asks for them. */
export const helmListReader: ReleaseReader = (placedObject) => {
  const { object: record } = placedObject
  // A record of `helm get metadata` looks alike, but has a field `version`. In `helm list`, the version is
  // part of the chart's name.
  const isListRecord = readNonEmptyText(record, ['revision']) !== null && !('version' in record)
  if (!isListRecord) return null
  const releaseFacts = parseHelmRecord(record) ?? {}
  const { name: releaseName, namespace = null, chart: chartName, version = null } = releaseFacts
  if (!releaseName || version === null || !chartName?.startsWith('vcluster')) return null
  return buildRelease(placedObject, {
    layers: { mainValuesSource: { decodedValues: {} } },
    kind: 'helm-output',
    title: t`Release ${releaseName} of the chart ${chartName}`,
    chart: { name: chartName, version, versionSource: t`the chart of the release` },
    release: toNameAndNamespace(releaseName, namespace),
    installer: { tool: 'helm' },
    notes: [createMissingValuesNote(explainMissingHelmValues(releaseFacts)), ...noteHelmStatus(releaseFacts)],
  })
}

/** Reads a release from a record of `helm status` or `helm install`, which has the values in `config`. */
export const helmStatusReader: ReleaseReader = (placedObject) => {
  const { object: record } = placedObject
  const isStatusRecord =
    readNonEmptyText(record, ['info', 'status']) !== null && isObject(getAtPath(record, ['config']))
  if (!isStatusRecord) return null
  return buildRelease(placedObject, {
    ...describeHelmRecord(record),
    layers: { mainValuesSource: { path: ['config'] } },
    kind: 'helm-output',
    title: t`Helm release ${readNonEmptyText(record, ['name']) ?? ''}`,
    notes: noteHelmStatus(parseHelmRecord(record) ?? {}),
  })
}
