import type { NamedFile } from '../../repositories/index.ts'
import type { KnownSecrets } from './known-secrets.ts'

// Decides which files of a repository are searched for secrets at once, and which only if needed.

/** Objects that install something, or from which an installation takes values. */
const passesValues =
  /v(?:irtual)?cluster|fluxcd|argoproj|kustomize|^kind:[ \t]*["']?(?:\w*(?:Secret|List)|ConfigMap|Kustomization|Component|Helm|Application)/im

/** Kustomize can copy a field of any object into another one. */
const copiesFields = /^(?:replacements|vars):|\bReplacementTransformer\b/m

/**
 * Registers the files of a repository with the collector of secrets. Most are manifests of other software,
 * and searching them would take as long as the command itself. A report can quote such a file only in a
 * message about it, so it is searched only if the report names it.
 */
export function addFileSecrets(secrets: KnownSecrets, files: readonly NamedFile[]): void {
  const isAnyCopied = files.some(({ text }) => copiesFields.test(text))
  for (const { name, text, unreadReason: wasNotRead } of files) {
    if (wasNotRead) continue
    const isManifest = /^kind:/m.test(text)
    const mayReachValues = isAnyCopied || !isManifest || passesValues.test(text)
    if (mayReachValues) secrets.add(text, name)
    else secrets.addWhenNamed(text, name)
  }
}
