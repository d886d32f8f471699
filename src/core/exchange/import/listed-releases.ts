import { t } from '../../../i18n/index.ts'
import { isObject } from '../../text/json.ts'
import { get } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { releaseOf, textAt } from './found-release.ts'
import { describedBy, factsInRecord, noteStatus, valuesMissing } from './helm-facts.ts'
import { contentOf } from './references.ts'
import { noteOpen } from './result.ts'
import { buildRelease, type ReleaseReader } from './value-layers.ts'

/** A values file stored as text in a ConfigMap or Secret. */
export const fileIn: ReleaseReader = (placed) => {
  const { object: entry } = placed
  if (entry['kind'] !== 'ConfigMap' && entry['kind'] !== 'Secret') return null
  const [place] = ['data', 'stringData'].flatMap((holder) =>
    ['values.yaml', 'vcluster.yaml', 'values.yml', 'values']
      .filter((key) => textAt(entry, [holder, key]) !== null)
      .map((key) => [holder, key] as const),
  )
  if (!place) return null
  const isEncoded = entry['kind'] === 'Secret' && place[0] === 'data'
  const decoded = isEncoded ? readValues(contentOf(entry, place[1]) ?? '') : null
  if (decoded && !(decoded.ok && Object.keys(decoded.values).length > 0)) return null
  return buildRelease(placed, {
    layers: { own: decoded?.ok ? { computed: decoded.values } : place },
    ...(isEncoded && { used: [entry] }),
    kind: 'helm-chart',
    title: `${entry['kind']} ${textAt(entry, ['metadata', 'name']) ?? ''}`.trim(),
    chart: { name: null, version: null, why: '' },
    release: {},
    notes: [],
  })
}

/** A release in the output of `helm list -o json`, which has no values. */
export const listedRelease: ReleaseReader = (placed) => {
  const facts = textAt(placed.object, ['revision']) === null ? {} : (factsInRecord(placed.object) ?? {})
  const { name: called, namespace = null, chart: name, version = null } = facts
  if (!called || version === null || !name?.startsWith('vcluster') || 'version' in placed.object) return null
  return buildRelease(placed, {
    layers: { own: { computed: {} } },
    kind: 'helm-output',
    title: t`Release ${called} of the chart ${name}`,
    chart: { name, version, why: t`the chart of the release` },
    release: releaseOf(called, namespace),
    installer: { tool: 'helm' },
    notes: [noteOpen(valuesMissing(facts)), ...noteStatus(facts)],
  })
}

/** A release in the output of `helm status` or `helm install` with `-o json` or `-o yaml`. */
export const printedRelease: ReleaseReader = (placed) => {
  const { object } = placed
  if (textAt(object, ['info', 'status']) === null || !isObject(get(object, ['config']))) return null
  return buildRelease(placed, {
    ...describedBy(object),
    layers: { own: ['config'] },
    kind: 'helm-output',
    title: t`Helm release ${textAt(object, ['name']) ?? ''}`,
    notes: noteStatus(factsInRecord(object) ?? {}),
  })
}
