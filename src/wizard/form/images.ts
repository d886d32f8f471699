import { allOf, hasEtcdPods, sinceVersion, isK8sDistroSelected, getDottedValue } from './conditions.ts'
import type { FieldEntry, FormRow, Summariser } from './step.ts'
import { suggestEtcdTags, suggestVclusterBuilds } from './suggest.ts'
import { toNonEmptyTextOr } from './format-values.ts'

// The form fields for container images: registry, repository, tag and pull policy of vCluster, Kubernetes and
// etcd.

const controlPlanePath = 'controlPlane.statefulSet'
const etcdPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const k8sPath = 'controlPlane.distro.k8s'

/** Dotted path of the registry for all images. */
export const defaultImageRegistryPath = 'controlPlane.advanced.defaultImageRegistry'

/** Properties that replace or add to the usual ones of the image fields. */
interface ImageFieldOptions {
  readonly registry?: Partial<FieldEntry>
  readonly repository?: Partial<FieldEntry>
  /** Without this option, no field is built for the tag, because the form then asks for the tag elsewhere. */
  readonly tag?: Pick<FieldEntry, 'help' | 'suggestions'>
}

/**
 * Builds the fields of a component's image. `path` leads to the object with `image` and `imagePullPolicy`.
 */
export function buildImageFields(
  path: string,
  componentName: string,
  options: ImageFieldOptions = {},
): readonly FieldEntry[] {
  const registryField: FieldEntry = {
    path: `${path}.image.registry`,
    title: 'Registry',
    format: 'image-registry',
    help: `Host that serves the ${componentName} image.`,
    ...options.registry,
  }
  const repositoryField: FieldEntry = {
    path: `${path}.image.repository`,
    title: 'Repository',
    format: 'image-repository',
    help: `Path of the ${componentName} image in the registry.`,
    ...options.repository,
  }
  const pullPolicyField: FieldEntry = {
    path: `${path}.imagePullPolicy`,
    title: 'Pull policy',
    help: `When a node pulls the ${componentName} image.`,
    // If empty, Kubernetes always pulls the tag `latest`, and other tags only if they are missing.
    options: ['', 'IfNotPresent', 'Always', 'Never'],
    optionLabels: { '': 'Default' },
  }
  if (!options.tag) return [registryField, repositoryField, pullPolicyField]
  const tagField: FieldEntry = {
    path: `${path}.image.tag`,
    title: 'Tag',
    format: 'image-tag',
    ...options.tag,
  }
  return [registryField, repositoryField, tagField, pullPolicyField]
}

/**
 * Returns a function that formats the image at `path` as `registry/repository:tag`, without the parts that
 * are empty.
 */
function createImageSummariser(path: string): Summariser {
  return (_, { effectiveValues }) => {
    const readText = (dottedPath: string): string =>
      toNonEmptyTextOr(getDottedValue(effectiveValues, dottedPath), '')
    const readImagePart = (key: string): string => readText(`${path}.image.${key}`)
    const registry = readText(defaultImageRegistryPath) || readImagePart('registry')
    const imageName = [registry, readImagePart('repository')].filter(Boolean).join('/')
    return [imageName, readImagePart('tag')].filter(Boolean).join(':')
  }
}

export const vclusterImageFields = buildImageFields(controlPlanePath, 'vCluster', {
  registry: { help: 'Only for this image.' },
  repository: {
    help: 'The open-source build has no Platform features.',
    suggestions: suggestVclusterBuilds,
  },
  tag: { help: 'Leave empty to use the version tested with the chart.' },
})

/** One row of the form for each image, with a summary and the fields of that image. */
export const kubernetesAndEtcdImageRows: readonly FormRow[] = [
  {
    title: 'Kubernetes image',
    when: allOf(isK8sDistroSelected, sinceVersion('0.25')),
    summarise: createImageSummariser(k8sPath),
    entries: buildImageFields(k8sPath, 'Kubernetes'),
  },
  {
    title: 'etcd image',
    when: hasEtcdPods,
    summarise: createImageSummariser(etcdPath),
    entries: buildImageFields(etcdPath, 'etcd', {
      tag: { help: 'Do not downgrade to an earlier minor version.', suggestions: suggestEtcdTags },
    }),
  },
]
