import { Deployment, StatefulSet } from 'kubernetes-models/apps/v1'
import { Ingress, NetworkPolicy } from 'kubernetes-models/networking.k8s.io/v1'
import { PodDisruptionBudget } from 'kubernetes-models/policy/v1'
import {
  ClusterRole,
  ClusterRoleBinding,
  Role,
  RoleBinding,
} from 'kubernetes-models/rbac.authorization.k8s.io/v1'
import { ConfigMap, LimitRange, ResourceQuota, Secret, Service, ServiceAccount } from 'kubernetes-models/v1'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../catalog/catalog.ts'
import type { Manifest } from '../render/chart.ts'
import type { Json } from '../../text/json.ts'
import { loadChartOfMinor } from '../load-version.ts'
import { renderValues } from '../render-values.ts'
import type { RecordedHelmCase } from './compare-case.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

/** Classes that validate an object with Kubernetes' published schema, by apiVersion and kind. */
const validators: Readonly<Record<string, new (data: never) => { validate: () => void }>> =
  Object.fromEntries(
    [
      Deployment,
      StatefulSet,
      Ingress,
      NetworkPolicy,
      PodDisruptionBudget,
      ClusterRole,
      ClusterRoleBinding,
      Role,
      RoleBinding,
      ConfigMap,
      LimitRange,
      ResourceQuota,
      Secret,
      Service,
      ServiceAccount,
    ].map((model) => [`${model.apiVersion} ${model.kind}`, model]),
  )

/** Custom resources, whose schemas are not part of Kubernetes. */
const customResources = [
  'monitoring.coreos.com/v1 ServiceMonitor',
  'gateway.networking.k8s.io/v1 TLSRoute',
  'gateway.networking.k8s.io/v1alpha2 TLSRoute',
]

/** Contains the user's own objects. */
const userTemplate = 'templates/manifests.yaml'

interface Flaw {
  readonly instancePath: string
  /** The violated schema keyword: `type`, `enum`, ... */
  readonly keyword: string
}

/** An invalid field that the chart itself creates, as `helm template` shows. */
interface Quirk {
  readonly kinds: readonly string[]
  /** Pattern of the field's JSON pointer. */
  readonly path: RegExp
  readonly reason: string
}

const workloads = ['StatefulSet', 'Deployment']
const quirks: readonly Quirk[] = [
  {
    kinds: workloads,
    path: /^\/spec\/template\/spec\/containers\/0\/imagePullPolicy$/,
    reason: 'always printed for the main container, so that the default "" becomes null',
  },
  {
    kinds: [...workloads, 'Service', 'Ingress'],
    path: /^\/metadata\/name$/,
    reason: 'not quoted: a release named 1.5 or yes is no text any more',
  },
  {
    kinds: ['Ingress'],
    path: /^\/spec\/rules\/\d+\/http\/paths\/\d+\/backend\/service\/name$/,
    reason: 'not quoted, as above',
  },
  {
    kinds: [...workloads, 'Service'],
    path: /\/(labels|matchLabels|selector)\/release$/,
    reason: 'not quoted, as above',
  },
  {
    kinds: ['StatefulSet'],
    path: /\/podAntiAffinity\/.*\/matchExpressions\/\d+\/values\/\d+$/,
    reason: "the release's name in etcd's affinity is not quoted either",
  },
  {
    kinds: [
      'ClusterRoleBinding',
      'ConfigMap',
      'Ingress',
      'Role',
      'RoleBinding',
      'Secret',
      'Service',
      'ServiceAccount',
      'StatefulSet',
    ],
    path: /^\/(metadata|subjects\/\d+)\/namespace$/,
    reason: 'not quoted: a namespace named yes or 1e3 is no text any more',
  },
  {
    kinds: ['StatefulSet'],
    path: /^\/spec\/(podManagementPolicy|template\/spec\/containers\/0\/workingDir|volumeClaimTemplates\/0\/spec\/storageClassName)$/,
    reason: 'values printed without quotes: "10" becomes a number',
  },
  {
    kinds: ['StatefulSet'],
    path: /^\/spec\/volumeClaimTemplates\/0\/spec\/accessModes\/0$/,
    reason: "printed in Go's slice format: two modes become one text",
  },
  {
    kinds: ['StatefulSet'],
    path: /^\/spec\/template\/spec\/initContainers\/\d+\/imagePullPolicy$/,
    reason: 'up to 0.24 the pull policies of the k8s distro are printed without quotes',
  },
  {
    kinds: ['StatefulSet'],
    path: /^\/spec\/template\/spec\/initContainers\/0\/resources\/requests\/cpu$/,
    reason:
      "a legacy plugin's resources lack the line end, so that the next container's dash sticks to the last value",
  },
  {
    kinds: ['StatefulSet'],
    path: /^\/spec\/volumeClaimTemplates\/0\/metadata\/labels\/x$/,
    reason: "no fault of the chart's: the case's values say y, which YAML 1.1 reads as true",
  },
]

interface Problem {
  readonly minor: string
  readonly id: string
  readonly kind: string
  readonly path: string
  readonly keyword: string
}

const textOf = (value: Json | undefined): string =>
  typeof value === 'string' ? value : JSON.stringify(value)
const kindsSeen = new Set<string>()

function check(minor: string, id: string, manifest: Manifest): Problem[] {
  if (manifest.source === userTemplate) return []
  const kind = textOf(manifest.object?.['kind'])
  const name = `${textOf(manifest.object?.['apiVersion'])} ${kind}`
  kindsSeen.add(name)
  const Model = validators[name]
  try {
    if (Model) new Model(manifest.object as never).validate()
    return []
  } catch (error) {
    const { errors } = error as { readonly errors: readonly Flaw[] }
    return errors.map(({ instancePath: path, keyword }) => ({ minor, id, kind, path, keyword }))
  }
}

async function checkVersion(minor: string): Promise<Problem[]> {
  const version = await loadChartOfMinor(minor)
  const file = join(import.meta.dirname, `cases/${minor}.jsonl.gz`)
  const lines = gunzipSync(readFileSync(file)).toString('utf8').split('\n').filter(Boolean)
  return lines.flatMap((line) => {
    const { id, values, release, kubeVersion } = JSON.parse(line) as RecordedHelmCase
    const result = version && renderValues(version, { textOrValues: values, release, kubeVersion })
    return result?.ok ? result.manifests.flatMap((manifest) => check(minor, id, manifest)) : []
  })
}

const problems = (await Promise.all(chartMinorsNewestFirst.map(checkVersion))).flat()
const isQuirk = ({ kinds, path }: Quirk, problem: Problem): boolean =>
  kinds.includes(problem.kind) && path.test(problem.path)

describe("rendered objects match Kubernetes' schemas", () => {
  test.each(endsOf(chartMinorsNewestFirst))('%s, except for known quirks of the chart', (minor) => {
    const unknown = problems.filter(
      (problem) => problem.minor === minor && !quirks.some((quirk) => isQuirk(quirk, problem)),
    )
    expect(unknown).toEqual([])
  })

  test.each(quirks.flatMap(({ kinds, ...quirk }) => kinds.map((kind) => ({ ...quirk, kind }))))(
    'still a quirk: $kind $path, $reason',
    ({ kind, ...quirk }) => {
      expect(problems.some((problem) => isQuirk({ ...quirk, kinds: [kind] }, problem))).toBe(true)
    },
  )

  test('every kind that the charts create has a schema, and every schema is used', () => {
    expect([...kindsSeen].toSorted()).toEqual([...Object.keys(validators), ...customResources].toSorted())
  })
})
