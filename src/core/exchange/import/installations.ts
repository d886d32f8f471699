import { splitDocuments } from '../../text/values/documents.ts'
import { inputLimits } from '../../text/values/limits.ts'
import type { FoundRelease, ReleaseInputs } from './found-release.ts'
import { readDocuments } from './read-documents.ts'
import { applyDefaultChartVersion } from './release-defaults.ts'
import { applyArchiveVersion, isVclusterChart, findReleasesInDocument } from './releases.ts'
import { findCommandReleases } from './script.ts'
import { unrollLoops } from './shell-loops.ts'
import { readTerraform, type TerraformOptions } from './terraform.ts'

/** A release of vCluster, with the files that it takes values from. */
export type Installation = FoundRelease & { readonly unmergedInputs: ReleaseInputs }

const hasSources = (release: FoundRelease): release is Installation => release.unmergedInputs !== undefined

const isVclusterRelease = ({ chart, kind }: FoundRelease): boolean =>
  kind === 'command' || isVclusterChart(chart.name ?? '')

/**
 * Finds the vCluster releases that a script, Makefile, workflow, Helmfile, or Terraform or Terragrunt file
 * installs.
 */
export function findInstallationsInFile(
  text: string,
  options: TerraformOptions & { readonly path: string },
): readonly Installation[] {
  if (text.length > inputLimits.textCharacters) return []
  return findAllReleases(text, options)
    .filter(isVclusterRelease)
    .map(applyDefaultChartVersion)
    .map(applyArchiveVersion)
    .filter(hasSources)
}

function findAllReleases(
  text: string,
  options: TerraformOptions & { readonly path: string },
): readonly FoundRelease[] {
  if (/\.(?:tf|hcl)$/.test(options.path)) return findTerraformInstallations(text, options)
  if (/^releases:/m.test(text)) return findHelmfileInstallations(text)
  const isYaml = /\.ya?ml$/.test(options.path)
  return unrollLoops(text).flatMap((script) => findCommandReleases(script, isYaml))
}

function findTerraformInstallations(text: string, options: TerraformOptions): readonly FoundRelease[] {
  const result = readTerraform(text, { ...options, expandsLoops: true })
  return result.ok ? result.releases : []
}

function findHelmfileInstallations(text: string): readonly FoundRelease[] {
  const { parsedDocuments } = readDocuments(splitDocuments(text).slice(0, inputLimits.documents))
  const results = parsedDocuments.flatMap((document) => findReleasesInDocument(document, []))
  // A failure is reported when the file is imported by itself.
  return results.every((result) => result.ok) ? results : []
}
