import type { ImportedRelease, ImportFailure, ImportResult } from '../../../import/index.ts'
import { isObject, type JsonObject } from '../../../core/text/json.ts'
import { hasVclusterWord, textDefinesVcluster } from '../about-vcluster.ts'
import {
  areCurrentVclusterValues,
  areLegacyVclusterValues,
  embeddedLegacySectionPattern,
  type FileNameHint,
} from './recognise-values.ts'

// Decides whether an imported file is about vCluster. The result of the import does not settle that question.
// The importer accepts the values of almost any chart, and it fails on a vCluster file that is broken.
//
// "Legacy" values are those of the vCluster charts before 0.20. "Current" values are those of later charts.

/** The facts about a file from which we judge whether it is about vCluster. */
export interface FileEvidence {
  readonly text: string
  /** The parsed text. It is empty if the text is not a YAML map. */
  readonly content: JsonObject
  /**
   * `usual-name` for a name such as vcluster.yaml, `in-path` if "vcluster" is elsewhere in the path, or else
   * `none`.
   */
  readonly nameHint: FileNameHint
  /** Whether the file seems to be a values file with a section such as `controlPlane` or `sync`. */
  readonly hasTypicalSection: boolean
  /** Whether the user said that this file is about vCluster. */
  readonly isNamedByUser: boolean
}

export function isImportAboutVcluster(importResult: ImportResult, evidence: FileEvidence): Promise<boolean> {
  return importResult.ok
    ? isReleaseAboutVcluster(importResult, evidence)
    : isFailureAboutVcluster(importResult, evidence)
}

async function isReleaseAboutVcluster(
  release: ImportedRelease,
  { text, content, nameHint, isNamedByUser }: FileEvidence,
): Promise<boolean> {
  if (isNamedByUser) return true
  // The authors of a vCluster plugin publish the values that add the plugin as a separate file.
  if (hasPluginWithImage(content) && hasVclusterWord(text)) return true

  // A plain values file does not name its chart, so its keys and its name must decide.
  if (release.kind === 'legacy-values') return areLegacyVclusterValues(content, nameHint)
  if (release.kind === 'values') return areCurrentVclusterValues(release.values, nameHint)

  // A ConfigMap or Secret can embed the values of any chart, which the importer may mistake for legacy
  // values. So we require a section that is typical of legacy values, such as `syncer`.
  if (hasEmbeddedLegacyValues(release, text)) return embeddedLegacySectionPattern.test(text)

  // We trust the importer with all other files, such as a HelmRelease.
  return true
}

function hasPluginWithImage({ plugin: pluginsByName }: JsonObject): boolean {
  if (!isObject(pluginsByName)) return false
  return Object.values(pluginsByName).some((plugin) => isObject(plugin) && 'image' in plugin)
}

/** Checks whether the importer took the values from a ConfigMap or Secret, and read them as legacy values. */
function hasEmbeddedLegacyValues(release: ImportedRelease, text: string): boolean {
  // The title of a release names its source, such as `ConfigMap team-a`.
  const isFromConfigMapOrSecret = /^(?:ConfigMap|Secret)\b/.test(release.title)
  // An embedded file is written as a multi-line text, which starts like `values.yaml: |`.
  const hasEmbeddedFile = text.includes(': |')
  // The importer converts legacy values, and then records their Kubernetes distribution, such as k3s.
  const wasConverted = release.convertedFromDistro !== null
  return isFromConfigMapOrSecret && hasEmbeddedFile && wasConverted
}

async function isFailureAboutVcluster(
  { reason }: ImportFailure,
  { text, content, nameHint, hasTypicalSection, isNamedByUser }: FileEvidence,
): Promise<boolean> {
  const hasUsualName = nameHint === 'usual-name'
  // A text "defines vCluster" if it installs the chart, or has settings that only vCluster has.
  switch (reason) {
    // The file has several releases of vCluster.
    case 'several':
      return true
    // The values look like legacy values, but fit the charts of several Kubernetes distributions.
    case 'ambiguous':
      return textDefinesVcluster(text) || isNamedByUser || areLegacyVclusterValues(content, nameHint)
    // The file cannot be parsed, so only its name and text can be judged.
    case 'unreadable':
      if (textDefinesVcluster(text) || hasUsualName) return true
      return nameHint === 'in-path' && hasTypicalSection
    // The file is valid YAML in a format that the importer does not know.
    case 'unrecognised': {
      const isKubernetesObject = 'kind' in content
      if (hasUsualName && !isKubernetesObject && textDefinesVcluster(text)) return true
      return areCurrentVclusterValues(content, nameHint)
    }
  }
}
