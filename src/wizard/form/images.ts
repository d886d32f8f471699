import { allOf, hasEtcdPods, sinceVersion, isK8sDistroSelected, getDottedValue } from './conditions.ts'
import type { FieldEntry, FormRow, Summariser } from './step.ts'
import { suggestEtcdTags, suggestVclusterBuilds } from './suggest.ts'
import { toTextOrFallback } from './words.ts'

// The form fields for container images: registry, repository, tag and pull policy of vCluster, Kubernetes and
// etcd.

const controlPlanePath = 'controlPlane.statefulSet'
const etcdPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const k8sPath = 'controlPlane.distro.k8s'

/** Dotted path of the registry for all images. */
export const defaultImageRegistryPath = 'controlPlane.advanced.defaultImageRegistry'

interface ImageFieldOverrides {
  readonly registry?: Partial<FieldEntry>
  readonly repository?: Partial<FieldEntry>
  /** Unset if the tag has its field elsewhere. */
  readonly tag?: Pick<FieldEntry, 'help' | 'suggestions'>
}

/**
 * Builds the fields of a component's image. `path` leads to the object with `image` and `imagePullPolicy`.
 */
export function buildImageFields(
  path: string,
  name: string,
  overrides: ImageFieldOverrides = {},
): readonly FieldEntry[] {
  const registry = { path: `${path}.image.registry`, title: 'Registry', format: 'image-registry' } as const
  const repository = {
    path: `${path}.image.repository`,
    title: 'Repository',
    format: 'image-repository',
  } as const
  const tag = { path: `${path}.image.tag`, title: 'Tag', format: 'image-tag' } as const
  return [
    { ...registry, help: `Host that serves the ${name} image.`, ...overrides.registry },
    { ...repository, help: `Path of the ${name} image in the registry.`, ...overrides.repository },
    ...(overrides.tag ? [{ ...tag, ...overrides.tag }] : []),
    {
      path: `${path}.imagePullPolicy`,
      title: 'Pull policy',
      help: `When a node pulls the ${name} image.`,
      // If empty, Kubernetes always pulls the tag `latest`, and other tags only if they are missing.
      options: ['', 'IfNotPresent', 'Always', 'Never'],
      optionLabels: { '': 'Default' },
    },
  ]
}

/** Returns a function that formats the image at `path` as `registry/repository:tag`. */
const summariseImage =
  (path: string): Summariser =>
  (_, { effective }) => {
    const [registry = '', repository, tag] = ['registry', 'repository', 'tag'].map((key) =>
      toTextOrFallback(getDottedValue(effective, `${path}.image.${key}`), ''),
    )
    const host = toTextOrFallback(getDottedValue(effective, defaultImageRegistryPath), registry)
    return [[host, repository].filter(Boolean).join('/'), tag].filter(Boolean).join(':')
  }

export const vclusterImageFields = buildImageFields(controlPlanePath, 'vCluster', {
  repository: {
    help: 'The open-source build has no Platform features.',
    suggestions: suggestVclusterBuilds,
  },
  tag: { help: 'Leave empty to use the version tested with the chart.' },
})

export const componentImageRows: readonly FormRow[] = [
  {
    title: 'Kubernetes image',
    when: allOf(isK8sDistroSelected, sinceVersion('0.25')),
    summarise: summariseImage(k8sPath),
    entries: buildImageFields(k8sPath, 'Kubernetes'),
  },
  {
    title: 'etcd image',
    when: hasEtcdPods,
    summarise: summariseImage(etcdPath),
    entries: buildImageFields(etcdPath, 'etcd', {
      tag: { help: 'Do not downgrade to an earlier minor version.', suggestions: suggestEtcdTags },
    }),
  },
]
