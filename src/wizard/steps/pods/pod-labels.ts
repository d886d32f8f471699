import {
  asMap,
  isBackupJob,
  isSameJson,
  type Json,
  type JsonObject,
  listHostManifestTexts,
  type Parsed,
  parsersByFormat,
  setBackupLabels,
  hasBackupLabels,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { ConfigWithView, FieldEntry, FormRow, FormState } from '../../form/step.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { manifestsPath } from '../persistence/backup-job-fields.ts'
import { listPods } from './pod-policy.ts'
import { toRow } from '../../form/field.ts'
import { updateJob } from '../persistence/etcd-backups.ts'

// The field for the labels that all of vCluster's pods and workloads have in common. A label that only some
// of them have is neither shown nor changed here.

/** The keys by which the chart, vCluster and the controllers of Kubernetes select pods. */
const selectorKeyPatterns = [
  /^(?:app|release|k8s-app|pod-template-hash|controller-revision-hash|controller-uid|job-name)$/,
  /^(?:vcluster\.loft\.sh|(?:apps|batch|statefulset)\.kubernetes\.io)\//,
]
const chartKeys = ['chart', 'heritage']

function parseKey(text: string): Parsed<string> {
  const key = text.trim()
  if (selectorKeyPatterns.some((pattern) => pattern.test(key)))
    return { ok: false, reason: t`Selectors use ${key}. Choose another key.` }
  if (chartKeys.includes(key)) return { ok: false, reason: t`The chart sets ${key}. Choose another key.` }
  const result = parsersByFormat['label-key'](key)
  return result.ok ? { ok: true, value: key } : result
}

const listLabelPaths = (state: ConfigWithView): readonly string[] =>
  listPods(state).flatMap(({ labelPaths }) => labelPaths.map((path) => path.join('.')))

const toMapIfAny = (entries: readonly [string, Json][]): JsonObject | undefined =>
  entries.length > 0 ? Object.fromEntries(entries) : undefined

const intersectLabels = (maps: readonly (Json | undefined)[]): JsonObject | undefined =>
  toMapIfAny(
    Object.entries(asMap(maps[0])).filter(([key, value]) => maps.every((map) => asMap(map)[key] === value)),
  )

function replaceLabels(map: Json | undefined, newLabels: Json | undefined, oldLabels?: Json) {
  const ownEntries = Object.entries(asMap(map)).filter(([key]) => !Object.hasOwn(asMap(oldLabels), key))
  return toMapIfAny([...ownEntries, ...Object.entries(asMap(newLabels))])
}

const readCommonLabels = (values: JsonObject, paths: readonly string[]): JsonObject | undefined =>
  intersectLabels(paths.map((path) => getDottedValue(values, path)))

const labelsField: FieldEntry = {
  path: 'controlPlane.statefulSet.pods.labels',
  title: 'Labels on vCluster’s own pods',
  help: 'Also on their StatefulSets, Deployments and the backup job.',
  example: yamlExamples.labels,
  listMirroredPaths: (config, view) => listLabelPaths({ config, view }).slice(1),
  lens: {
    partName: 'common-labels',
    type: 'string',
    rowShape: {
      type: 'object',
      rowNoun: () => t`label`,
      columns: [
        { title: () => t`key`, parse: parseKey },
        // Otherwise, typing the key `environment` would overwrite one pod's label `env` on the way.
        { title: () => t`value`, separator: '=', format: 'label-value', isRequired: true },
      ],
    },
    read: (map, mirrors = []) => intersectLabels([map, ...mirrors]),
    write: replaceLabels,
  },
}

export const podLabelsRow: FormRow = {
  ...toRow(labelsField),
  note: (config, view) => {
    const sentences = []
    if (listPods({ config, view }).some(({ labelPaths }) => labelPaths.length === 0))
      sentences.push(t`vCluster 0.20 cannot label CoreDNS on the host.`)
    const job = listHostManifestTexts(config.overrides).find(isBackupJob)
    if (job && !hasBackupLabels(job) && readCommonLabels(config.overrides, listLabelPaths({ config, view })))
      sentences.push(t`The backup job in your file does not follow these labels: check its manifest.`)
    return sentences.join(' ') || null
  },
}

export const podLabelsSetUp: SetUp = { updateAfterChange: followChange }

function followChange(before: FormState, after: FormState): JsonObject {
  const [oldPaths, newPaths] = [listLabelPaths(before), listLabelPaths(after)]
  const oldValues = before.config.overrides
  const oldLabels = readCommonLabels(oldValues, oldPaths)
  let values = after.config.overrides
  if (oldLabels) {
    for (const path of oldPaths.filter((oldPath) => !newPaths.includes(oldPath)))
      values = withDottedValue(values, path, replaceLabels(getDottedValue(values, path), {}, oldLabels))
    const keptLabels = intersectLabels([oldLabels, getDottedValue(values, labelsField.path)])
    for (const path of newPaths.filter((newPath) => !oldPaths.includes(newPath)))
      values = withDottedValue(values, path, replaceLabels(keptLabels, getDottedValue(values, path)))
  }

  const labels = readCommonLabels(values, newPaths)
  const manifests = getDottedValue(values, manifestsPath)
  if (isSameJson(labels, oldLabels) && manifests === getDottedValue(oldValues, manifestsPath)) return values
  return updateJob(values, (job) => setBackupLabels(job, { shouldInherit: labels !== undefined }))
}
