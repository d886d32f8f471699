import { t } from '../../i18n/index.ts'
import { textDefinesVcluster } from '../trace/about-vcluster.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { isScriptOrTerraformFile } from '../trace/installers/installer-files.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// Recognises files with a virtual cluster that we cannot evaluate, so that reports can name them. Such a file
// can be a template, a program (for example for Pulumi), a script or a manifest of an unknown tool.

/** Matches `values.yaml.j2`. */
const templateFilePattern = /\.(?:j2|jinja2?|tmpl)$/i
/** Matches the name of a program's source file, such as `index.ts` or `Tiltfile`. */
const programFilePattern = /\.(?:jsonnet|libsonnet|cue|nix|ts|js|py|go|cs)$|(?:^|[/\\])Tiltfile$/

/**
 * Returns the message and the line (from 1) for a template, program or command that installs vCluster.
 * Returns null for all other files.
 * @param hasFile checks whether a path, relative to the file's folder, exists
 */
export function findUnevaluatedInstaller(
  { name, text }: NamedFile,
  hasFile: (relativePath: string) => boolean,
): { readonly message: string; readonly line: number } | null {
  if (templateFilePattern.test(name) && textDefinesVcluster(text))
    return { message: t`The virtual cluster in this template is not evaluated.`, line: 1 }
  if (programFilePattern.test(name)) {
    if (!isProgramAboutVcluster(text)) return null
    return { message: t`This program installs vCluster, and is not evaluated.`, line: 1 }
  }
  // Commands can occur in a script, a CI workflow, a Helmfile or a Terraform module.
  if (!isScriptOrTerraformFile(name, text)) return null
  const line = findCreateCommandLine(text, hasFile)
  if (line === null) return null
  return { message: t`This command creates a virtual cluster, and is not evaluated.`, line }
}

/**
 * Matches an assignment such as `chart: "vcluster"` or `chartName = "loft/vcluster"`. Up to four characters
 * may follow `chart`, such as `Name`.
 */
const chartAssignmentPattern =
  /\bchart\w{0,4}["']?\s*[:=]\s*(?:pulumi\.String\()?["'](?:[\w./:-]{1,200}\/)?vcluster(?:-(?:k8s|k0s|eks))?["']/i
/** Matches an image such as `loft-sh/vcluster-pro:0.34.1`. */
const imagePattern = /\b(?:loftsh|loft-sh)\/(?:vcluster(?:-pro|-oss)?|virtual-cluster):(?:v?\d|latest)/

function isProgramAboutVcluster(code: string): boolean {
  if (chartAssignmentPattern.test(code) || imagePattern.test(code)) return true
  const hasRepositoryAndChartName = code.includes('charts.loft.sh') && /["']vcluster["']/.test(code)
  if (hasRepositoryAndChartName) return true
  // The CLI is called with a list of arguments, such as `["vcluster", "create", …]`.
  return /[([]["']vcluster["'],/.test(code) && /["']create["'],/.test(code)
}

/** Matches an argument that selects vCluster, such as `--helm-chart vcluster`. */
const vclusterArgumentPattern = /(?:--infrastructure|-i|--helm-chart|--chart)[ =]["']?vcluster(?![\w/-])/
/**
 * Matches a tool that is made for vCluster: `loft create vcluster`, or the GitHub Action
 * `loft-sh/create-vcluster@main`.
 */
const vclusterToolPattern =
  /\b(?:loft|devspace) create (?:vcluster|virtualcluster)\b|\bloft-sh\/create-vcluster@/

const mentionsVcluster = (text: string): boolean =>
  vclusterArgumentPattern.test(text) || vclusterToolPattern.test(text)

/**
 * Matches the words with which a command creates something, as in `clusterctl generate cluster`,
 * `argocd app create` or `flux create helmrelease`. The tools that are made for vCluster match too.
 */
const createWordsPattern =
  /\b(?:generate cluster|app create|create (?:hr|helmrelease|vcluster|virtualcluster))\b|create-vcluster@/
const commentOrEchoPattern = /^\s*(?:#|echo\b)/
/** Matches `> clusters/team.yaml`. */
const outputRedirectionPattern = /> *(?<outputPath>[\w./-]+\.ya?ml)/
/** A command may span several lines, so the lines around a mention of vCluster are searched too. */
const commandSearchRange = { linesAbove: 10, linesBelow: 5 }

/**
 * Finds the line (from 1) on which a script creates a virtual cluster with another tool than Helm or the
 * vCluster CLI.
 *
 * The command must both mention vCluster and create something. For example,
 * `argocd app create dev --helm-chart vcluster` counts, but `argocd app set dev --helm-chart vcluster` does
 * not.
 */
function findCreateCommandLine(script: string, hasFile: (relativePath: string) => boolean): number | null {
  if (!mentionsVcluster(script)) return null
  const lines = splitNumberedLines(script)
  for (const [index, line] of lines.entries()) {
    if (!mentionsVcluster(line) || commentOrEchoPattern.test(line)) continue
    const commandEnd = lines.slice(index, index + commandSearchRange.linesBelow).join(' ')
    const outputPath = outputRedirectionPattern.exec(commandEnd)?.groups?.['outputPath']
    // If the command writes a file that is in the repository, we check that file instead.
    if (outputPath !== undefined && hasFile(outputPath)) continue
    const commandStart = lines.slice(Math.max(0, index - commandSearchRange.linesAbove), index + 1).join(' ')
    if (createWordsPattern.test(commandStart)) return index + 1
  }
  return null
}

const workloadKindPattern = /^kind: (?:StatefulSet|Deployment)\b/m
/**
 * Since 0.20, the chart renders a Secret with the values, whose name starts with this. Manifests that have
 * this Secret can be imported.
 */
const valuesSecretPrefix = 'vc-config-'
/**
 * Matches kinds that can name the chart without being a release, such as the HelmRepository that fetches it.
 */
const nonReleaseKindPattern = /^kind: (?:HelmChart|Kustomization|\w+Repository)\s/m

/**
 * Returns the message for a manifest that installs vCluster in a way that no importer knows, and otherwise
 * null.
 */
export function describeUnknownManifest({ name, text }: NamedFile): string | null {
  const hasVclusterWorkload = workloadKindPattern.test(text) && imagePattern.test(text)
  if (hasVclusterWorkload && !text.includes(valuesSecretPrefix))
    return t`These manifests run vCluster without Helm values, so they are not checked.`
  const mayBeRelease = /\.ya?ml$/.test(name) && !nonReleaseKindPattern.test(text)
  if (mayBeRelease && textDefinesVcluster(text))
    return t`The virtual cluster in this manifest is not evaluated.`
  return null
}

/** Matches a line that consists of a placeholder, such as `<ANNOTATIONS>` or `__NODES__`. */
const placeholderLinePattern = /^(?:<[A-Z][A-Z\d_]*>|__[A-Z][A-Z\d_]*__)$/
/**
 * Matches `name: {TEAM_NAME}-dev`. Text must follow the placeholder, because `{TEAM_NAME}` alone is a valid
 * YAML map.
 */
const placeholderInValuePattern = /: \{[A-Z][A-Z\d_]*\}\S/

/**
 * Returns the lines (from 1) which show that a YAML file is really a template. Such a line has a placeholder
 * that some tool replaces before the YAML is read. For example, vCluster Platform replaces `{{ … }}` in a
 * VirtualClusterTemplate.
 */
export function findTemplatePlaceholderLines(text: string): ReadonlySet<number> {
  const isPlatformTemplate = /^kind: VirtualClusterTemplate\b/m.test(text)
  const lineNumbers = new Set<number>()
  for (const [index, line] of splitNumberedLines(text).entries()) {
    const hasPlatformPlaceholder = isPlatformTemplate && line.includes('{{')
    const hasOtherPlaceholder =
      placeholderLinePattern.test(line.trim()) || placeholderInValuePattern.test(line)
    if (hasPlatformPlaceholder || hasOtherPlaceholder) lineNumbers.add(index + 1)
  }
  return lineNumbers
}
