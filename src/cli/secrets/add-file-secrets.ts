import type { NamedFile } from '../../repositories/index.ts'
import type { KnownSecrets } from './known-secrets.ts'

// Decides which files of a repository are searched for secrets at once, and which only if needed.

/**
 * Matches a manifest that may install a virtual cluster, or hold values for one. Such a manifest mentions
 * vCluster, Flux, Argo CD or Kustomize, or has a line such as `kind: SealedSecret` or `kind: HelmRelease`.
 */
const installerOrValuesPattern =
  /v(?:irtual)?cluster|fluxcd|argoproj|kustomize|^kind:[ \t]*["']?(?:\w*(?:Secret|List)|ConfigMap|Kustomization|Component|Helm|Application)/im

/**
 * Matches the features of Kustomize that copy a field of any object into another, such as `replacements:`.
 */
const fieldCopyPattern = /^(?:replacements|vars):|\bReplacementTransformer\b/m

const kindLinePattern = /^kind:/m

/**
 * Registers the files of a repository with the collector of secrets. Most files are manifests of other
 * software, and searching them would take as long as the command itself. A report can quote such a manifest
 * only in a message about that file, so the file is searched only if the report names it.
 */
export function addFileSecrets(secrets: KnownSecrets, files: readonly NamedFile[]): void {
  const doesAnyFileCopyFields = files.some(({ text }) => fieldCopyPattern.test(text))
  for (const { name: filePath, text, unreadReason } of files) {
    if (unreadReason) continue
    const isManifest = kindLinePattern.test(text)
    const mayProvideHelmValues = doesAnyFileCopyFields || !isManifest || installerOrValuesPattern.test(text)
    if (mayProvideHelmValues) secrets.addInput(text, filePath)
    else secrets.addDeferredFile(text, filePath)
  }
}
