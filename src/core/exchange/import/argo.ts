import { t } from '../../../i18n/index.ts'
import { type Json, isObject, type JsonObject, type Path } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { get, read } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { type ArgoSource, argoParameters, argoRelease, fillVariables } from './argo-rules.ts'
import { notIncluded, releaseOf, textAt, versionAt } from './found-release.ts'
import { jsonFields } from './object-fields.ts'
import { fileAt } from './references.ts'
import { isVclusterChart } from './releases.ts'
import { fail, type ImportNote, type InstalledBy, noteOpen, noteSkipped } from './result.ts'
import { referredOption } from './set-options.ts'
import { noteStrayValues } from './stray-values.ts'
import { buildRelease, type ReleaseReader, unusable } from './value-layers.ts'

/**
 * An Argo CD Application, or the template of an ApplicationSet. Parameters override `valuesObject`, which replaces `values`, which
 * overrides values files. Source: argo-cd.readthedocs.io, user-guide/helm.
 */
export const argoCd: ReleaseReader = (placed, all) => {
  const { object } = placed
  const kind = object['kind']
  if (!textAt(object, ['apiVersion'])?.startsWith('argoproj.io/')) return null
  if (kind !== 'Application' && kind !== 'ApplicationSet') return null
  const head = kind === 'ApplicationSet' ? ['spec', 'template'] : []
  const at = sourcePath(object, [...head, 'spec'])
  const source = get(object, at)
  if (!isObject(source)) return unusable(placed, t`This ${kind} has no source.`)
  const hasObject = isObject(get(source, ['helm', 'valuesObject']))
  const folder = textAt(source, ['path'])
  const chart = textAt(source, ['chart']) ?? chartInAddress(source)
  if (folder !== null && chart === null && !isObject(source['helm']))
    return fail(
      'unrecognised',
      t`This ${kind} installs the folder ${folder.slice(0, 120)} of a Git repository. Its files show whether that is vCluster.`,
      placed.source.line + 1,
    )
  const hasText = textAt(source, ['helm', 'values']) !== null
  const application = jsonFields(get(object, head) ?? null)
  const given: ArgoSource = { application, source: jsonFields(source), mayBeTemplate: true }
  const { name, namespace } = argoRelease(given)
  const files = valueFiles(given, at, all)
  const fileParameters = given.source
    .items('helm', 'fileParameters')
    .map(({ text }) => referredOption(text('name')?.value ?? '', text('path')?.value ?? '?'))
  const automated = get(object, [...head, 'spec', 'syncPolicy', 'automated'])
  const own = [...at, 'helm', hasText && !hasObject ? 'values' : 'valuesObject']
  return buildRelease(placed, {
    layers: { below: files.values, own, sets: [...argoParameters(given), ...fileParameters] },
    kind: 'argo-cd',
    title: `Argo CD ${kind} ${textAt(object, ['metadata', 'name']) ?? ''}`.trim(),
    chart: {
      // A chart in a Git repository has a path; a chart in a registry may be part of the address.
      name: chart ?? folder?.replace(/\/+$/, '') ?? null,
      repository: textAt(source, ['repoURL']),
      // Without a chart, this is a Git revision.
      version: chart === null ? null : versionAt(source, ['targetRevision']),
      why: t`targetRevision of the ${kind}`,
    },
    installer: {
      tool: 'argo-cd',
      ...setAbove(object),
      // A generated name is not known, and may differ from that of the release.
      ...(kind === 'ApplicationSet' &&
        application.text('metadata', 'name')?.value !== name?.value && { name: 'APPLICATION' }),
      ...(isObject(automated) && automated['enabled'] !== false && { isAutomatic: true }),
      ...releaseOf(
        textAt(object, [...head, 'metadata', 'name']),
        textAt(object, ['metadata', 'namespace']) ?? 'argocd',
      ),
    },
    release: releaseOf(name?.value ?? null, namespace?.value ?? null),
    used: files.used,
    notes: [
      ...(hasObject ? ignored(source, at) : []),
      ...files.notes,
      ...changedElsewhere(object, at),
      ...noteStrayValues(
        object,
        [
          [[...head, 'spec'], []],
          [at, ['helm']],
          [
            [...at, 'helm'],
            ['values', 'valuesObject', 'valueFiles', 'parameters'],
          ],
        ],
        [...at, 'helm', 'valuesObject'],
      ),
    ],
  })
}

/** The ApplicationSet of a template, or of an Application from a cluster. */
function setAbove(object: JsonObject): Pick<InstalledBy, 'owners'> {
  const kind = 'ApplicationSet'
  const set =
    object['kind'] === kind
      ? object['metadata']
      : read.maps(object, ['metadata', 'ownerReferences']).find((one) => one['kind'] === kind)
  if (set === undefined) return {}
  const names = releaseOf(textAt(set, ['name']), textAt(object, ['metadata', 'namespace']) ?? 'argocd')
  return { owners: [{ kind, name: 'APPLICATIONSET', namespace: 'NAMESPACE', ...names }] }
}

/** Since Argo CD 3.1, the address of a registry can name the chart. Source: argo-cd.readthedocs.io, user-guide/oci. */
function chartInAddress(source: Json): string | null {
  const address = textAt(source, ['repoURL']) ?? ''
  return address.startsWith('oci://') && isVclusterChart(address) ? address : null
}

/** Fields that can change the values in ways that only Argo CD knows. */
function changedElsewhere(object: JsonObject, at: Path): readonly ImportNote[] {
  const fields: readonly (readonly [Path, string])[] = [
    [[...at, 'plugin'], t`A plugin of Argo CD renders the chart, and may set other values.`],
    [['spec', 'templatePatch'], t`This field is not read. It may change the values.`],
  ]
  const notes: ImportNote[] = fields
    .filter(([path]) => get(object, path) !== undefined)
    .map(([path, message]) => noteOpen(message, path))
  const list = at.slice(0, -1)
  const index = Number(at.at(-1))
  for (const [other, source] of read.list(object, list).entries()) {
    if (other === index || !isVclusterChart(textAt(source, ['chart']) ?? '')) continue
    const message = t`This source installs another virtual cluster, which is not read.`
    notes.push(noteSkipped(message, [...list, String(other)]))
  }
  return notes
}

/** The source with the chart: of several, the one for vCluster, else the first with Helm settings. */
function sourcePath(object: JsonObject, spec: Path): Path {
  const sources = read.list(object, [...spec, 'sources'])
  if (sources.length === 0) {
    const dry = [...spec, 'sourceHydrator', 'drySource']
    return get(object, dry) === undefined ? [...spec, 'source'] : dry
  }
  const charts = sources.findIndex((source) =>
    isVclusterChart(textAt(source, ['chart']) ?? chartInAddress(source) ?? ''),
  )
  const helm = sources.findIndex((source) => isObject(get(source, ['helm'])))
  return [...spec, 'sources', String(Math.max(charts >= 0 ? charts : helm, 0))]
}

function ignored(source: JsonObject, at: Path): readonly ImportNote[] {
  if (textAt(source, ['helm', 'values']) === null) return []
  const message = t`Argo CD ignores this text, because valuesObject is set.`
  return [noteSkipped(message, [...at, 'helm', 'values'])]
}

/** The values files of an Application: merged if they are among the other files, else reported. */
function valueFiles(given: ArgoSource, at: Path, all: readonly JsonObject[]) {
  const notes: ImportNote[] = []
  const used: JsonObject[] = []
  let values: JsonObject = {}
  const names = given.source.items('helm', 'valueFiles').flatMap(({ text }) => text()?.value ?? [])
  for (const [index, name] of names.slice(0, 20).entries()) {
    const path = pathInRepository(name, given)
    const file = path === null ? null : fileAt(all, path)
    const content = file && readValues(file.text)
    if (file && content?.ok) {
      values = mergeValues(values, content.values)
      used.push(file.object)
    } else notes.push(notIncluded(name, [...at, 'helm', 'valueFiles', String(index)]))
  }
  return { values, notes, used }
}

/** `$values/a.yaml` is in the repository of another source. A plain name is next to the chart, which may be in a registry. */
function pathInRepository(name: string, given: ArgoSource): string | null {
  const [, elsewhere] = /^\$(?!ARGOCD_)[\w-]+\/(.+)$/.exec(name) ?? []
  const folder = given.source.text('path')
  const path = elsewhere ?? (folder && `${folder.value}/${name}`)
  return path && fillVariables(path, given)
}
