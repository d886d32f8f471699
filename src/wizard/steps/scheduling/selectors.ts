import {
  affinityListKeys,
  asList,
  asMap,
  buildAppSelector,
  type Config,
  getAtPath,
  isSameJson,
  type Json,
  type JsonObject,
} from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { parseValuesOrEmpty } from '../start/starting-point-diff.ts'

// Our scheduling rules select their pods in one of two forms: under any release name, or by that name. New
// work gets the first. Work with the second keeps it, because a changed rule restarts the pods.

type SelectorForm = 'any-release' | 'named-release'

/** Returns null for a hand-written selector, or one for another app. */
export function readSelectorForm(selector: Json | undefined, app: string): SelectorForm | null {
  const release = getAtPath(selector, ['matchLabels', 'release'])
  const name = typeof release === 'string' ? release : null
  if (!isSameJson(selector, buildAppSelector(app, name))) return null
  return name === null ? 'any-release' : 'named-release'
}

/**
 * Returns the release that the next rule names, or null for any release. If the values have no rule, or rules
 * of both forms, the running values decide, or else the starting point.
 */
export function chooseSelectedRelease({ overrides, cluster, start, release }: Config): string | null {
  const ownForms = collectSelectorForms(overrides)
  const earlierValues = cluster.previous?.values ?? parseValuesOrEmpty(start.text)
  const forms = ownForms.size === 1 ? ownForms : collectSelectorForms(earlierValues)
  return forms.has('named-release') ? release.name : null
}

const podPathByApp = {
  vcluster: 'controlPlane.statefulSet',
  'vcluster-etcd': 'controlPlane.backingStore.etcd.deploy.statefulSet',
}

function collectSelectorForms(values: JsonObject): ReadonlySet<SelectorForm> {
  const forms = Object.entries(podPathByApp).flatMap(([app, podPath]) => {
    const { affinity, topologySpreadConstraints } = asMap(getDottedValue(values, `${podPath}.scheduling`))
    const terms = asMap(asMap(affinity)['podAntiAffinity'])
    const rules = [
      ...asList(terms[affinityListKeys.required]),
      ...asList(terms[affinityListKeys.preferred]).map((item) => asMap(item)['podAffinityTerm']),
      ...asList(topologySpreadConstraints),
    ]
    return rules.flatMap((rule) => readSelectorForm(asMap(rule)['labelSelector'], app) ?? [])
  })
  return new Set(forms)
}
