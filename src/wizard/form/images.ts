import { allOf, hasEtcdPods, since, usesK8s, valueAt } from './conditions.ts'
import type { FieldEntry, FieldSet, Summariser } from './step.ts'
import { etcdTags, vclusterBuilds } from './suggest.ts'
import { textWords } from './words.ts'

const statefulSet = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const k8s = 'controlPlane.distro.k8s'

/** Dotted path of the registry for all images. */
export const imageRegistry = 'controlPlane.advanced.defaultImageRegistry'

interface ImageParts {
  readonly registry?: Partial<FieldEntry>
  readonly repository?: Partial<FieldEntry>
  /** Unset if the tag has its field elsewhere. */
  readonly tag?: Pick<FieldEntry, 'help' | 'suggestions'>
}

/** The fields of a component's image. `path` is the object with `image` and `imagePullPolicy`. */
export function imageEntries(path: string, name: string, parts: ImageParts = {}): readonly FieldEntry[] {
  const registry = { path: `${path}.image.registry`, title: 'Registry', format: 'image-registry' } as const
  const repository = {
    path: `${path}.image.repository`,
    title: 'Repository',
    format: 'image-repository',
  } as const
  const tag = { path: `${path}.image.tag`, title: 'Tag', format: 'image-tag' } as const
  return [
    { ...registry, help: `Host that serves the ${name} image.`, ...parts.registry },
    { ...repository, help: `Path of the ${name} image in the registry.`, ...parts.repository },
    ...(parts.tag ? [{ ...tag, ...parts.tag }] : []),
    {
      path: `${path}.imagePullPolicy`,
      title: 'Pull policy',
      help: `When a node pulls the ${name} image.`,
      // If empty, Kubernetes always pulls the tag `latest`, and other tags only if they are missing.
      options: ['', 'IfNotPresent', 'Always', 'Never'],
      names: { '': 'Default' },
    },
  ]
}

/** The image as a pod names it. */
const imageWords =
  (path: string): Summariser =>
  (_, { effective }) => {
    const [registry = '', repository, tag] = ['registry', 'repository', 'tag'].map((key) =>
      textWords(valueAt(effective, `${path}.image.${key}`), ''),
    )
    const host = textWords(valueAt(effective, imageRegistry), registry)
    return [[host, repository].filter(Boolean).join('/'), tag].filter(Boolean).join(':')
  }

export const vclusterImageFields = imageEntries(statefulSet, 'vCluster', {
  repository: {
    help: 'The open-source build has no Platform features.',
    suggestions: vclusterBuilds,
  },
  tag: { help: 'Leave empty to use the version tested with the chart.' },
})

export const otherImages: readonly FieldSet[] = [
  {
    title: 'Kubernetes image',
    when: allOf(usesK8s, since('0.25')),
    summarise: imageWords(k8s),
    entries: imageEntries(k8s, 'Kubernetes'),
  },
  {
    title: 'etcd image',
    when: hasEtcdPods,
    summarise: imageWords(etcd),
    entries: imageEntries(etcd, 'etcd', {
      tag: { help: 'Do not downgrade to an earlier minor version.', suggestions: etcdTags },
    }),
  },
]
