import { t } from '../../../../i18n/index.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { formatInlineCommand } from '../../../text/shell/command.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { dumpYaml, formatSourceComment } from '../../../text/values/write-yaml.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { buildKubectlApplyCommands, buildKustomizeCommands, inspectNamespaces } from './apply.ts'
import {
  manualTargetDefaults,
  singleFileInstallCommands,
  folderInstallCommands,
  kustomizeInstallCommands,
} from './by-hand.ts'
import { type DownloadFormat, type TargetFile, type DownloadInput, type DownloadResult } from './target.ts'
import { listInstallWarnings } from './install-warnings.ts'

// The three downloads ("targets") that contain the rendered objects instead of a Helm release: one file, one
// file per object, and a kustomization.

/** An object that Helm would create, and its chart template. */
interface RenderedObject {
  readonly source: string
  readonly object: JsonObject
}

/** Tells the user how to apply the files with kubectl. */
function explainApply(
  { config: { release } }: DownloadInput,
  rendered: readonly RenderedObject[],
  path: string,
): readonly string[] {
  const objects = rendered.map(({ object }) => object)
  const { kindsWithoutNamespace, hasOtherNamespaces } = inspectNamespaces(objects, release.namespace)
  const commands = buildKubectlApplyCommands(release, objects, [['--filename', path]], formatInlineCommand)
  return [
    t`Apply with: ${commands.join('; ')}`,
    ...(hasOtherNamespaces && kindsWithoutNamespace.length > 0
      ? [
          t`${kindsWithoutNamespace.join(', ')} have no namespace. They get that of your context, because --namespace would reject the objects in other namespaces.`,
        ]
      : []),
  ]
}

const hasHook = ({ object }: RenderedObject): boolean =>
  getAtPath(object, ['metadata', 'annotations', 'helm.sh/hook']) !== undefined

/** Lists what the user must consider if objects are applied without Helm. */
function listManifestNotes(input: DownloadInput, objects: readonly RenderedObject[]): readonly string[] {
  const { kubeVersion } = input.config.cluster
  const hookCount = objects.filter(hasHook).length
  return [
    ...listInstallWarnings(input),
    kubeVersion === null
      ? t`No host version is set, so the objects are rendered for the version that the wizard assumes.`
      : t`Rendered for Kubernetes ${kubeVersion}; render again after an upgrade of the host cluster.`,
    t`The Secret with config.yaml contains all values, including passwords: base64 is not encryption.`,
    t`Helm does not manage objects that other tools apply: there is no helm upgrade, rollback or uninstall, and objects that a later change removes must be deleted manually or by pruning.`,
    ...(hookCount > 0
      ? [
          t`${hookCount} of the objects are Helm hooks. Without Helm they are ordinary objects: no order, no waiting, no cleanup.`,
        ]
      : []),
  ]
}

/** Maximum length of each part of an object in a file name. */
const maxNamePartLength = 80

/**
 * Reduces a value to lowercase letters, digits and hyphens, which are safe in any file system and archive.
 */
function toFileNamePart(value: Json | undefined, fallback: string): string {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : ''
  const safe = text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, maxNamePartLength)
    .replaceAll(/^-+|-+$/g, '')
  return safe === '' ? fallback : safe
}

/**
 * Writes one file per object, such as `manifests/01-serviceaccount-vc-my-vcluster.yaml`. The number makes
 * them unique and keeps Helm's order.
 */
function buildObjectFiles(objects: readonly RenderedObject[]): readonly TargetFile[] {
  const digits = Math.max(2, String(objects.length).length)
  return objects.map(({ source, object }, index) => {
    const number = String(index + 1).padStart(digits, '0')
    const name = `${toFileNamePart(object['kind'], 'object')}-${toFileNamePart(getAtPath(object, ['metadata', 'name']), 'unnamed')}`
    const text = `${formatSourceComment(source)}${dumpYaml(object)}`
    return { name: `manifests/${number}-${name}.yaml`, text, language: 'yaml' }
  })
}

/**
 * Calls `write` with the rendered objects, leaving out documents that contain only comments. Without objects,
 * returns the reason instead.
 */
const createFilesWriter =
  (
    write: (input: DownloadInput, objects: readonly RenderedObject[]) => DownloadResult,
  ): DownloadFormat['buildFiles'] =>
  (input) => {
    const [rejection] = input.view.helmRejections
    if (rejection) return { ok: false, message: t`The chart rejects these values: ${rejection.message}` }
    const objects = input.view.manifests.flatMap(({ source, object }) => (object ? [{ source, object }] : []))
    return objects.length > 0 ? write(input, objects) : { ok: false, message: t`No object is rendered yet.` }
  }

const explainRenderedKustomization = (): string =>
  t`Kustomize could also render the chart itself (helmCharts). The rendered objects are included instead: they need no helm at build time and no --enable-helm, and reviews show what changes. Since 5.4, that generator also drops nulls from the values.`

/**
 * A kustomization with the rendered objects. Its `namespace` applies to objects without one, but also moves
 * objects from other namespaces and renames Namespace objects (kustomize api/filters/namespace), so it is set
 * only if there are no such objects.
 */
export const kustomizeTarget: DownloadFormat = {
  ...manualTargetDefaults,
  install: kustomizeInstallCommands,
  folderInZip: 'kustomize/',
  title: 'Kustomize',
  description: () => t`A kustomization with the rendered objects, to patch and extend.`,
  buildFiles: createFilesWriter((input, objects) => {
    const { release } = input.config
    const plainObjects = objects.map(({ object }) => object)
    const { kindsWithoutNamespace, hasOtherNamespaces } = inspectNamespaces(plainObjects, release.namespace)
    const resources = buildObjectFiles(objects)
    const kustomization: JsonObject = {
      apiVersion: 'kustomize.config.k8s.io/v1beta1',
      kind: 'Kustomization',
      ...(hasOtherNamespaces ? {} : { namespace: release.namespace }),
      resources: resources.map(({ name }) => name),
    }
    const namespaceNotes =
      hasOtherNamespaces && kindsWithoutNamespace.length > 0
        ? [
            t`The kustomization sets no namespace, because some objects belong in others. ${kindsWithoutNamespace.join(', ')} have none: add one, or apply with ${release.namespace} as the namespace of your context.`,
          ]
        : []
    return {
      ok: true,
      files: [{ name: 'kustomization.yaml', text: dumpYaml(kustomization), language: 'yaml' }, ...resources],
      notes: [
        t`Apply with: ${buildKustomizeCommands(release, formatInlineCommand).join('; ')}`,
        ...namespaceNotes,
        explainRenderedKustomization(),
        ...listManifestNotes(input, objects),
      ],
    }
  }),
}

/** One file per object. */
export const manifestFilesTarget: DownloadFormat = {
  ...manualTargetDefaults,
  install: folderInstallCommands,
  get title() {
    return t`Manifests, one file per object`
  },
  description: () => t`The same objects in numbered files, for review and version control.`,
  buildFiles: createFilesWriter((input, objects) => ({
    ok: true,
    files: buildObjectFiles(objects),
    notes: [...explainApply(input, objects, 'manifests/'), ...listManifestNotes(input, objects)],
  })),
}

/** All objects in one file, as `helm template` prints them. */
export const manifestsTarget: DownloadFormat = {
  ...manualTargetDefaults,
  install: singleFileInstallCommands,
  get title() {
    return t`Manifests, one file`
  },
  description: () => t`All objects as helm template prints them, for kubectl apply.`,
  buildFiles: createFilesWriter((input, objects) => {
    const text = objects
      .map(({ source, object }) => `---\n${formatSourceComment(source)}${dumpYaml(object)}`)
      .join('')
    return {
      ok: true,
      files: [{ name: toYamlFileName(input.config.release), text, language: 'yaml' }],
      notes: [
        ...explainApply(input, objects, toYamlFileName(input.config.release)),
        ...listManifestNotes(input, objects),
      ],
    }
  }),
}
