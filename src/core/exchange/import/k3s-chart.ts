import { t } from '../../../i18n/index.ts'
import { isObject, type JsonObject } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { get, read as readAt } from '../../text/values/tree.ts'
import { reasonOf } from '../../text/values/yaml.ts'
import { type FoundRelease, releaseOf, textAt } from './found-release.ts'
import type { SetOption } from './helm-set.ts'
import { readReferences } from './references.ts'
import { inHelmOrder, setOption } from './set-options.ts'
import { readTemplated } from './templates.ts'
import { buildRelease, type ReleaseReader, unusable, type ValueLayers } from './value-layers.ts'

const isOfController = (object: JsonObject): boolean =>
  textAt(object, ['apiVersion'])?.startsWith('helm.cattle.io/') === true

/**
 * A HelmChart of the controller in K3s and RKE2, and an Addon of Harvester, which creates one. Sources: docs.k3s.io/add-ons/helm;
 * k3s-io/helm-controller, pkg/controllers/chart; harvester/harvester, pkg/apis/harvesterhci.io/v1beta1/addon.go.
 */
export const helmChart: ReleaseReader = (placed, all) => {
  const { object } = placed
  const kind = textAt(object, ['kind']) ?? ''
  const isChart = kind === 'HelmChart' && isOfController(object)
  const isAddon = kind === 'Addon' && textAt(object, ['apiVersion'])?.startsWith('harvesterhci.io/') === true
  if (!isChart && !isAddon) return null
  const name = textAt(object, ['metadata', 'name'])
  const config = isChart ? configOf(object, all) : undefined
  const read = readSpec(object, all)
  const changes = config ? readSpec(config, all) : null
  if ('problem' in read) return unusable(placed, read.problem)
  if (changes && 'problem' in changes) return unusable(placed, changes.problem)
  const above = changes ? mergeValues(read.above, changes.merged) : read.above
  return buildRelease(placed, {
    layers: { ...read, above, sets: setsOf(object) },
    kind: 'helm-chart',
    title: `${isChart ? 'HelmChart' : 'Harvester Addon'} ${name ?? ''}`.trim(),
    chart: {
      name: textAt(object, ['spec', 'chart']),
      version: textAt(object, ['spec', 'version']),
      why: t`spec.version of the ${kind}`,
    },
    release: releaseOf(
      name,
      textAt(object, ['spec', 'targetNamespace']) ?? textAt(object, ['metadata', 'namespace']),
    ),
    notes: [...read.notes, ...(changes?.notes ?? [])],
    used: [...read.used, ...(changes?.used ?? []), ...(config ? [config] : [])],
  })
}

/** Changes to a HelmChart of the same name, on their own if that chart is not in the text. */
export const helmChartConfig: ReleaseReader = (placed, all) => {
  const { object } = placed
  if (object['kind'] !== 'HelmChartConfig' || !isOfController(object)) return null
  if (all.some((one) => one['kind'] === 'HelmChart' && configOf(one, all) === object)) return null
  const read = readSpec(object, all)
  if ('problem' in read) return unusable(placed, read.problem)
  const name = textAt(object, ['metadata', 'name'])
  return buildRelease(placed, {
    layers: read,
    kind: 'helm-chart',
    title: `HelmChartConfig ${name ?? ''}`.trim(),
    chart: { name: null, version: null, why: '' },
    release: releaseOf(name, null),
    notes: read.notes,
    used: read.used,
  })
}

const configOf = (chart: JsonObject, all: readonly JsonObject[]): JsonObject | undefined =>
  all.find(
    (one) =>
      one['kind'] === 'HelmChartConfig' &&
      isOfController(one) &&
      ['name', 'namespace'].every(
        (key) => textAt(one, ['metadata', key]) === textAt(chart, ['metadata', key]),
      ),
  )

interface Spec extends Required<Omit<ValueLayers, 'sets'>>, Required<Pick<FoundRelease, 'notes' | 'used'>> {
  readonly merged: JsonObject
}

/** `values` override `valuesContent`, and `valuesSecrets` override both. */
function readSpec(object: JsonObject, all: readonly JsonObject[]): Spec | { readonly problem: string } {
  const text = textAt(object, ['spec', 'valuesContent'])
  const raw = get(object, ['spec', 'values'])
  const content = text === null ? null : readTemplated(text)
  if (content?.ok === false) return { problem: t`The text in ${'spec.valuesContent'}: ${reasonOf(content)}` }
  const at = ['spec', 'valuesSecrets']
  const namespace = textAt(object, ['metadata', 'namespace'])
  const { values: above, notes, used } = readReferences(readAt.list(object, at), at, namespace, all)
  const below = content?.ok ? content.values : {}
  const isMap = isObject(raw)
  return {
    own: ['spec', isMap || text === null ? 'values' : 'valuesContent'],
    below: isMap ? below : {},
    above,
    merged: mergeValues(isMap ? mergeValues(below, raw) : below, above),
    notes,
    used,
  }
}

/** The controller passes strings with `--set-string`, except for these words. */
function setsOf(object: JsonObject): readonly SetOption[] {
  return inHelmOrder(
    Object.entries(readAt.map(object, ['spec', 'set'])).map(([name, value]) =>
      typeof value === 'string' && !/^(?:true|false|null)$/i.test(value)
        ? setOption(name, value.replaceAll(/(?<!\\)((?:\\\\)*),/g, String.raw`$1\,`), 'string')
        : setOption(name, value),
    ),
  )
}
