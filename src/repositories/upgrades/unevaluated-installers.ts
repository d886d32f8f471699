import { t } from '../../i18n/index.ts'
import { textDefinesVcluster } from '../evaluate/about-vcluster.ts'
import type { NamedFile } from './identify.ts'
import { isScriptOrModuleFile } from './installer-files.ts'

// Recognises files that install vCluster in a way that we cannot evaluate, such as a Pulumi program or a
// Jinja template, so that reports can name them.

const programFilePattern = /\.(?:jsonnet|libsonnet|cue|nix|ts|js|py|go|cs)$|(?:^|[/\\])Tiltfile$/

/** Matches an assignment such as `chart: "vcluster"` or `chartName = "loft/vcluster"`. */
const chartInCode =
  /\bchart\w{0,4}["']?\s*[:=]\s*(?:pulumi\.String\()?["'](?:[\w./:-]{1,200}\/)?vcluster(?:-(?:k8s|k0s|eks))?["']/i
const imagePattern = /\b(?:loftsh|loft-sh)\/(?:vcluster(?:-pro|-oss)?|virtual-cluster):(?:v?\d|latest)/

const installsInCode = (text: string): boolean =>
  chartInCode.test(text) ||
  imagePattern.test(text) ||
  (text.includes('charts.loft.sh') && /["']vcluster["']/.test(text)) ||
  // A call of the CLI with a list of arguments, such as `["vcluster", "create", …]`.
  (/[([]["']vcluster["'],/.test(text) && /["']create["'],/.test(text))

/** Commands and actions of other tools that create a virtual cluster. */
const otherCommandPattern =
  /(?:--infrastructure|-i|--helm-chart|--chart)[ =]["']?vcluster(?![\w/-])|\b(?:loft|devspace) create (?:vcluster|virtualcluster)\b|\bloft-sh\/create-vcluster@/

/**
 * A command may span lines. We look this far for its start above a match, and for its output file from the
 * match on.
 */
const commandLines = { above: 10, below: 5 }

/**
 * Finds the line of such a command, from 0, or -1. A command whose output is a file of the repository does
 * not count, because that file is checked.
 */
function findCommandLine(text: string, exists: (path: string) => boolean): number {
  const lines = text.split('\n')
  return lines.findIndex((line, index) => {
    if (!otherCommandPattern.test(line) || /^\s*(?:#|echo\b)/.test(line)) return false
    const output = /> *([\w./-]+\.ya?ml)/.exec(lines.slice(index, index + commandLines.below).join(' '))?.[1]
    if (output !== undefined && exists(output)) return false
    const command = lines.slice(Math.max(0, index - commandLines.above), index + 1).join(' ')
    return /\b(?:generate cluster|app create|create (?:hr|helmrelease|vcluster|virtualcluster))\b|create-vcluster@/.test(
      command,
    )
  })
}

/**
 * Returns the message and the line (from 1) for a template, program or command that installs vCluster.
 * Returns null for all other files.
 * @param exists checks whether a path, relative to the file's folder, exists
 */
export function findUnevaluatedInstaller(
  file: NamedFile,
  exists: (path: string) => boolean,
): { readonly message: string; readonly line: number } | null {
  const { name, text } = file
  if (/\.(?:j2|jinja2?|tmpl)$/i.test(name) && textDefinesVcluster(text))
    return { message: t`The virtual cluster in this template is not evaluated.`, line: 1 }
  if (programFilePattern.test(name))
    return installsInCode(text)
      ? { message: t`This program installs vCluster, and is not evaluated.`, line: 1 }
      : null
  if (!isScriptOrModuleFile(name, text) || !otherCommandPattern.test(text)) return null
  const lineIndex = findCommandLine(text, exists)
  if (lineIndex < 0) return null
  return { message: t`This command creates a virtual cluster, and is not evaluated.`, line: lineIndex + 1 }
}

/**
 * Returns the message for a manifest that installs vCluster in a way that no importer knows, and otherwise
 * null.
 */
export function describeUnknownManifest({ name, text }: NamedFile): string | null {
  // Since 0.20, rendered manifests have a Secret with the values.
  if (
    /^kind: (?:StatefulSet|Deployment)\b/m.test(text) &&
    imagePattern.test(text) &&
    !text.includes('vc-config-')
  )
    return t`These manifests run vCluster without Helm values, so they are not checked.`
  // Sources only fetch the chart.
  return /\.ya?ml$/.test(name) &&
    !/^kind: (?:HelmChart|Kustomization|\w+Repository)\s/m.test(text) &&
    textDefinesVcluster(text)
    ? t`The virtual cluster in this manifest is not evaluated.`
    : null
}

/**
 * Matches a token that a project generator replaces: a line `<ANNOTATIONS>` or `__NODES__`, or `{TEAM_NAME}`
 * at the start of a value.
 */
const tokenPattern = /^(?:<[A-Z][A-Z\d_]*>|__[A-Z][A-Z\d_]*__)$|: \{[A-Z][A-Z\d_]*\}\S/

/**
 * Returns the numbers of the lines with a token, or with an action that vCluster Platform fills in before it
 * reads the YAML.
 */
export function findTokenLines(text: string): ReadonlySet<number> {
  const hasActions = /^kind: VirtualClusterTemplate\b/m.test(text)
  return new Set(
    text
      .split('\n')
      .flatMap((line, index) =>
        tokenPattern.test(line.trim()) || (hasActions && line.includes('{{')) ? [index + 1] : [],
      ),
  )
}
