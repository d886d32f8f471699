import { t } from '../../../../i18n/index.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { formatInlineCommand } from '../../../text/shell/command.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { dumpYaml, formatSourceComment } from '../../../text/values/write-yaml.ts'
import { toYamlFileName } from '../../../tool-names.ts'
import { buildKubectlApplyCommands, buildKustomizeCommands, inspectNamespaces } from './apply.ts'
import {
  manualInstallFormatDefaults,
  singleFileInstallCommands,
  folderInstallCommands,
  kustomizeInstallCommands,
} from './manual-install.ts'
import { type DownloadFormat, type DownloadFile, type DownloadInput, type DownloadResult } from './target.ts'
import { listInstallWarnings } from './install-warnings.ts'
import { describeRenderFailure } from '../../../text/go/helm-error.ts'

// The three download formats that contain the rendered objects instead of a Helm release: all objects in one
// file, one file per object, and a kustomization. Translated titles are getters, because the language is not
// known yet when this module loads.

/** An object that Helm would create, and the chart template that is its source. */
interface RenderedManifest {
  readonly source: string
  readonly object: JsonObject
}

/** The kind and the name of an object are each cut to this length in a file name. */
const maxKindOrNameLength = 80
const minFileNumberDigits = 2

/** All objects in one file, as `helm template` prints them. */
export const singleManifestFileFormat: DownloadFormat = {
  ...manualInstallFormatDefaults,
  install: singleFileInstallCommands,
  get title() {
    return t`Manifests, one file`
  },
  description: () => t`All objects as helm template prints them, for kubectl apply.`,
  buildFiles: (input) => buildDownloadIfRendered(input, buildSingleFileDownload),
}

export const filePerObjectFormat: DownloadFormat = {
  ...manualInstallFormatDefaults,
  install: folderInstallCommands,
  get title() {
    return t`Manifests, one file per object`
  },
  description: () => t`The same objects in numbered files, for review and version control.`,
  buildFiles: (input) => buildDownloadIfRendered(input, buildFilePerObjectDownload),
}

export const kustomizeFormat: DownloadFormat = {
  ...manualInstallFormatDefaults,
  install: kustomizeInstallCommands,
  folderInZip: 'kustomize/',
  title: 'Kustomize',
  description: () => t`A kustomization with the rendered objects, to patch and extend.`,
  buildFiles: (input) => buildDownloadIfRendered(input, buildKustomizeDownload),
}

/** Calls `buildDownload` with the rendered manifests. If there are none, returns the reason instead. */
function buildDownloadIfRendered(
  input: DownloadInput,
  buildDownload: (input: DownloadInput, manifests: readonly RenderedManifest[]) => DownloadResult,
): DownloadResult {
  const renderResult = input.view
  const [rejection] = renderResult.helmRejections
  if (rejection)
    return {
      ok: false,
      message: describeRenderFailure(rejection),
    }

  const manifests: RenderedManifest[] = []
  for (const { source, object } of renderResult.manifests) {
    // A document that contains only comments has no object.
    if (object) manifests.push({ source, object })
  }
  if (manifests.length === 0) return { ok: false, message: t`No object is rendered yet.` }
  return buildDownload(input, manifests)
}

function buildSingleFileDownload(
  input: DownloadInput,
  manifests: readonly RenderedManifest[],
): DownloadResult {
  const fileName = toYamlFileName(input.config.release)
  const text = manifests.map((manifest) => `---\n${formatManifest(manifest)}`).join('')
  return {
    ok: true,
    files: [{ name: fileName, text, language: 'yaml' }],
    notes: [...listKubectlApplyNotes(input, manifests, fileName), ...listNotesWithoutHelm(input, manifests)],
  }
}

function buildFilePerObjectDownload(
  input: DownloadInput,
  manifests: readonly RenderedManifest[],
): DownloadResult {
  return {
    ok: true,
    files: buildObjectFiles(manifests),
    notes: [
      ...listKubectlApplyNotes(input, manifests, 'manifests/'),
      ...listNotesWithoutHelm(input, manifests),
    ],
  }
}

function buildKustomizeDownload(
  input: DownloadInput,
  manifests: readonly RenderedManifest[],
): DownloadResult {
  const { release } = input.config
  const objects = manifests.map(({ object }) => object)
  const { kindsWithoutNamespace, hasOtherNamespaces } = inspectNamespaces(objects, release.namespace)
  const objectFiles = buildObjectFiles(manifests)

  const kustomization: JsonObject = {
    apiVersion: 'kustomize.config.k8s.io/v1beta1',
    kind: 'Kustomization',
    // `namespace` gives a namespace to objects that have none. But it would also move objects out of other
    // namespaces, and rename Namespace objects (kustomize api/filters/namespace). `hasOtherNamespaces` covers
    // both cases.
    ...(hasOtherNamespaces ? {} : { namespace: release.namespace }),
    resources: objectFiles.map(({ name }) => name),
  }

  const notes = [t`Apply with: ${buildKustomizeCommands(release, formatInlineCommand).join('; ')}`]
  if (hasOtherNamespaces && kindsWithoutNamespace.length > 0) {
    notes.push(
      t`The kustomization sets no namespace, because some objects belong in others. ${kindsWithoutNamespace.join(', ')} have none: add one, or apply with ${release.namespace} as the namespace of your context.`,
    )
  }
  notes.push(
    t`Kustomize could also render the chart itself (helmCharts). The rendered objects are included instead: they need no helm at build time and no --enable-helm, and reviews show what changes. Since 5.4, that generator also drops nulls from the values.`,
    ...listNotesWithoutHelm(input, manifests),
  )
  return {
    ok: true,
    files: [{ name: 'kustomization.yaml', text: dumpYaml(kustomization), language: 'yaml' }, ...objectFiles],
    notes,
  }
}

/** Tells the user how to apply a file or folder with kubectl. */
function listKubectlApplyNotes(
  { config: { release } }: DownloadInput,
  manifests: readonly RenderedManifest[],
  fileOrFolder: string,
): readonly string[] {
  const objects = manifests.map(({ object }) => object)
  const { kindsWithoutNamespace, hasOtherNamespaces } = inspectNamespaces(objects, release.namespace)
  const filenameOption = ['--filename', fileOrFolder] as const
  const commands = buildKubectlApplyCommands(release, objects, [filenameOption], formatInlineCommand)
  const notes = [t`Apply with: ${commands.join('; ')}`]
  if (hasOtherNamespaces && kindsWithoutNamespace.length > 0) {
    notes.push(
      t`${kindsWithoutNamespace.join(', ')} have no namespace. They get that of your context, because --namespace would reject the objects in other namespaces.`,
    )
  }
  return notes
}

/** Lists what the user must consider if objects are applied without Helm. */
function listNotesWithoutHelm(
  input: DownloadInput,
  manifests: readonly RenderedManifest[],
): readonly string[] {
  const { kubeVersion } = input.config.cluster
  const notes = [
    ...listInstallWarnings(input),
    kubeVersion === null
      ? t`No host version is set, so the objects are rendered for the version that the wizard assumes.`
      : t`Rendered for Kubernetes ${kubeVersion}; render again after an upgrade of the host cluster.`,
    t`The Secret with config.yaml contains all values, including passwords: base64 is not encryption.`,
    t`Helm does not manage objects that other tools apply: there is no helm upgrade, rollback or uninstall, and objects that a later change removes must be deleted manually or by pruning.`,
  ]
  const hookCount = manifests.filter(isHelmHook).length
  if (hookCount > 0) {
    notes.push(
      t`${hookCount} of the objects are Helm hooks. Without Helm they are ordinary objects: no order, no waiting, no cleanup.`,
    )
  }
  return notes
}

function isHelmHook({ object }: RenderedManifest): boolean {
  return getAtPath(object, ['metadata', 'annotations', 'helm.sh/hook']) !== undefined
}

/**
 * Builds one file per object, such as `manifests/01-serviceaccount-vc-my-vcluster.yaml`. The number makes the
 * file names unique and keeps Helm's order.
 */
function buildObjectFiles(manifests: readonly RenderedManifest[]): readonly DownloadFile[] {
  const digitCount = Math.max(minFileNumberDigits, String(manifests.length).length)
  return manifests.map((manifest, index) => {
    const fileNumber = String(index + 1).padStart(digitCount, '0')
    const kind = toFileNamePart(manifest.object['kind'], 'object')
    const name = toFileNamePart(getAtPath(manifest.object, ['metadata', 'name']), 'unnamed')
    return {
      name: `manifests/${fileNumber}-${kind}-${name}.yaml`,
      text: formatManifest(manifest),
      language: 'yaml',
    }
  })
}

function formatManifest({ source, object }: RenderedManifest): string {
  return `${formatSourceComment(source)}${dumpYaml(object)}`
}

/**
 * Reduces a value to lowercase letters, digits and hyphens, which are safe in any file system and archive.
 * For example, `system:Viewer` becomes `system-viewer`.
 */
function toFileNamePart(value: Json | undefined, fallback: string): string {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : ''
  const hyphenatedText = text.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-')
  const safeText = hyphenatedText.slice(0, maxKindOrNameLength).replaceAll(/^-+|-+$/g, '')
  return safeText === '' ? fallback : safeText
}
