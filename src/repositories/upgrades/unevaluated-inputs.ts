import { listTerraformDefinitions } from '../../core/exchange/import/index.ts'
import { getBaseName } from '../../core/text/basics.ts'
import { findPlaceholderPaths } from '../../core/text/values/placeholders.ts'
import { stripYamlComments } from '../evaluate/about-vcluster.ts'
import { findInstallations, type InstallationInFile } from './installer-files.ts'
import { describeModuleInputs, indexTerraform } from './unevaluated-terraform.ts'

// We cannot run scripts or fully evaluate Terraform, so a change to them may affect a virtual cluster without
// showing in its values. This module collects the text on which the unevaluated parts depend. If it differs
// between two versions of a repository, the effect is reported as unknown.
//
// An installation has the lines of its command or block (`span`), and those of the `call` of its Terraform
// module, if any. `sources.open` lists the expressions that we could not evaluate.

/** The inputs of one installation that we could not evaluate. */
export interface UnevaluatedInputs {
  readonly filePath: string
  /** The name of the release, or undefined if it is computed. */
  readonly name: string | undefined
  /** The installation is in a loop with unknown items, so it can stand for any number of virtual clusters. */
  readonly isLoop: boolean
  /** A text that is only used for comparison. It is empty if everything was evaluated. */
  readonly text: string
  /** The files that the text may refer to, with their content. */
  readonly files: readonly (readonly [path: string, text: string])[]
}

type Texts = ReadonlyMap<string, string>

/** Lists the unevaluated inputs of all scripts and modules. */
export function listUnevaluatedInputs(texts: Texts): readonly UnevaluatedInputs[] {
  const includeSelfContained = true
  const installations = findInstallations(texts, includeSelfContained)
  const filesWithObjects = [...texts].filter(
    ([path, text]) => path.endsWith('.tf') && hasKubernetesObjects(text),
  )
  const terraform = indexTerraform(installations.length + filesWithObjects.length > 0 ? texts : new Map())
  const createInputs = (
    filePath: string,
    text: string,
    name?: string,
    isLoop = false,
  ): UnevaluatedInputs => ({
    filePath,
    name,
    isLoop,
    text,
    files: listMentionedFiles(text, texts).filter(([path]) => path !== filePath),
  })
  return [
    ...installations.map((installation) => {
      const { unmergedInputs, release } = installation.parsedInstallation
      const text =
        unmergedInputs.tool === 'terraform'
          ? describeModuleInputs(terraform, installation, unmergedInputs)
          : describeScriptInputs(installation, texts)
      return createInputs(
        (installation.moduleCallSpan ?? installation.span).filePath,
        text,
        release.name,
        unmergedInputs.loopState === 'unknown',
      )
    }),
    ...filesWithObjects.map(([filePath, text]) => {
      const unexpandedLoops = listTerraformDefinitions(text)
        .filter(([name]) => /^loop\.(?:kubernetes_manifest|loft_virtual_cluster)/.test(name))
        .flatMap(([name, loop]) => (loop === null ? [] : [name]))
      return createInputs(
        filePath,
        describeModuleInputs(
          terraform,
          // No release has a block here, so the span is empty.
          { span: { filePath, firstLine: 0, lastLine: -1 }, moduleCallSpan: null },
          { unevaluatedExpressions: unexpandedLoops },
        ),
      )
    }),
  ]
}

/** The loops of these resources are never expanded. */
const hasKubernetesObjects = (text: string): boolean =>
  /"(?:kubernetes_manifest|loft_virtual_cluster)/.test(text)

/**
 * Returns the rest of a script if its command has a part that we could not determine, because any line may
 * decide that part.
 */
function describeScriptInputs({ parsedInstallation, span }: InstallationInFile, texts: Texts): string {
  const lines = (texts.get(span.filePath) ?? '').split('\n')
  const command = lines.splice(span.firstLine, span.lastLine - span.firstLine + 1).join('\n')
  const { name, namespace } = parsedInstallation.release
  const chartVersion = parsedInstallation.chart.version ?? ''
  // As in `--namespace "team-$ID"` and `--version "$VERSION"`.
  const hasComputedNamespace = namespace === undefined && /(?:-n|namespace)[ =:"']+[\w-]*[${]/.test(command)
  const hasComputedVersion = !/^v?\d/.test(chartVersion) && /version[ =:"']+[${]/.test(command)
  const hasComputedValues = findPlaceholderPaths(parsedInstallation.values).length > 0
  const hasUnknownParts =
    name === undefined || hasComputedValues || hasComputedNamespace || hasComputedVersion
  if (!hasUnknownParts) return ''
  const loopHead = /\b(?:for|while) .*/.exec(command)?.[0]
  // A known version is compared elsewhere, and comments and spacing do not matter.
  return stripYamlComments([...lines, loopHead].join('\n'))
    .replaceAll(chartVersion, '')
    .replaceAll(/\s+/g, ' ')
    .trim()
}

/** Lists the files that a text names, and those in the folders that it lists or calls. */
function listMentionedFiles(text: string, texts: Texts): UnevaluatedInputs['files'] {
  const words = new Set(text.split(/[^\w.*-]+/))
  // The arguments of `fileset(`, `ls`, `find` and a module's `source`, and folders before a wildcard or
  // variable.
  const listings = text.match(/\b(?:fileset\(|ls |find |source":)[^)\n]{1,100}|[\w.-]{1,100}"?\/[*$]/g) ?? []
  const folders = new Set(listings.flatMap((listing) => listing.split(/[^\w.-]+/)))
  // The ends of patterns without a folder, such as `.yaml` in `for file in *.yaml`.
  const endings = [...text.matchAll(/(?:path\.\w+, ?\\"| in )\*([\w.-]+)/g)].map(([, end = '']) => end)
  return [...texts].filter(
    ([path]) =>
      words.has(getBaseName(path)) ||
      endings.some((end) => path.endsWith(end)) ||
      path
        .split('/')
        .slice(0, -1)
        .some((part) => folders.has(part)),
  )
}
