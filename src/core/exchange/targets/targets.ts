import { t } from '../../../i18n/index.ts'
import { deploymentModeOf } from '../../cluster/assumptions/assume.ts'
import { argocd } from '../installers/argo-cd/files.ts'
import { clusterApi } from '../installers/cluster-api/files.ts'
import { fluxTarget } from '../installers/flux/files.ts'
import { helmTarget } from '../installers/helm/index.ts'
import { platformTarget } from '../installers/platform/index.ts'
import { terraform } from '../installers/terraform/files.ts'
import { vclusterCli } from '../installers/vcluster/index.ts'
import { kustomize, manifestFiles, manifestsTarget } from './manifests.ts'
import { isPrivate, privateFile, privateFolder, withIgnoreFile } from './private-files.ts'
import type { TargetFile, TargetInput, Target, TargetResult } from './target.ts'
import { docker, standaloneTarget } from './hostless-install.ts'
import { valuesFile } from './values-files.ts'
export { remediesFor } from './check-host.ts'
export { deployIntoStep } from './deploy-into.ts'
export { isDeploymentMode } from './hostless-install.ts'
export { installSteps } from './install.ts'
export type { ChecklistRow, InstallStep } from './install-step.ts'
export { isPrivate, privateFolder } from './private-files.ts'
export { fillInStep, secretsStep } from './secret-steps.ts'
export { giveValues } from './given-values.ts'
export { scriptOf, scriptText, type Script, type Shell } from '../../text/shell/script.ts'
export { createLocalCluster, getPrograms, programsFor, programTitles, type System } from './get-programs.ts'
export { type Target, type TargetFile, type TargetInput, type TargetResult, targetValues } from './target.ts'

/** A target's section in the README. */
interface Section {
  readonly title: string
  readonly description: string
  /** Names within the bundle. */
  readonly files: readonly TargetFile[]
  readonly notes: readonly string[]
  /** Why the target is not in the bundle; null if it is. */
  readonly missing: string | null
}

/** Longer lists are shortened. */
const listed = 4

/** External text on one line, without Markdown syntax. */
const plain = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_<>[\]#|!]/g, (character) => `\\${character}`)

function fileList(files: readonly TargetFile[]): string {
  const names = files.map(({ name }) => `\`${name}\``)
  const more = names.length - listed
  return more > 0 ? t`${names.slice(0, listed).join(', ')} and ${more} more` : names.join(', ')
}

function sectionText(
  { title, description, files, notes, missing }: Section,
  common: ReadonlySet<string>,
): string {
  if (missing !== null) return `## ${title}\n\n${t`Not included.`} ${plain(missing)}\n`
  const own = notes.filter((note) => !common.has(note))
  const list = own.map((note) => `- ${plain(note)}\n`).join('')
  return `## ${title}\n\n${description}\n\n${t`Files: ${fileList(files)}`}\n${list && `\n${list}`}`
}

/** Notes that all targets in the bundle share are listed once. */
function commonNotes(sections: readonly Section[]): ReadonlySet<string> {
  const [first, ...others] = sections.filter(({ missing }) => missing === null)
  return new Set(first?.notes.filter((note) => others.every(({ notes }) => notes.includes(note))))
}

/** The README of a bundle, in Markdown: what it installs, which folder is for which tool, and notes. */
function readme({ config, catalog }: TargetInput, sections: readonly Section[]): string {
  const { name, namespace, isUpgrade } = config.release
  const common = commonNotes(sections)
  const purpose = isUpgrade
    ? t`These files upgrade one virtual cluster.`
    : t`These files install one virtual cluster.`
  const [choice, place] = deploymentModeOf(config)
    ? ['', '']
    : [
        ` ${t`Use one of the options below: each is complete, and two of them would conflict. Each folder is self-contained.`}`,
        `| ${t`Namespace`} | ${plain(namespace)} |\n`,
      ]
  const head = `# ${t`Virtual cluster`}

${purpose}${choice}

| | |
|---|---|
| ${t`Release`} | ${plain(name)} |
${place}| ${t`Chart`} | vcluster ${catalog.chartVersion} |
`
  const shared = [...common].map((note) => `- ${plain(note)}\n`).join('')
  return [
    head,
    ...(shared ? [`## ${t`Before you start`}\n\n${shared}`] : []),
    ...sections.map((section) => sectionText(section, common)),
  ].join('\n')
}

/**
 * The folders of the bundle. Both commands share a values file. Manifests are included once, below the kustomization, which can only read
 * files below itself.
 */
const parts: readonly { readonly target: Target; readonly folder: string }[] = [
  { target: helmTarget, folder: '' },
  { target: vclusterCli, folder: '' },
  { target: argocd, folder: 'argocd/' },
  { target: fluxTarget, folder: 'flux/' },
  { target: terraform, folder: 'terraform/' },
  { target: kustomize, folder: 'kustomize/' },
  { target: clusterApi, folder: 'cluster-api/' },
]

/**
 * All files of the zip, with unique names and `README.md` first. Each folder is self-contained. Targets that cannot be created, such as
 * manifests for rejected values, are omitted, and the README says why.
 */
export function bundle(input: TargetInput): readonly TargetFile[] {
  const deploymentMode = deploymentModeOf(input.config)
  const fitting = deploymentMode
    ? [{ target: { standalone: standaloneTarget, docker }[deploymentMode], folder: '' }]
    : parts
  const sections: Section[] = fitting.map(({ target, folder }) => {
    const result = targetFiles(target.id, input)
    if (!result.ok) return { ...target, files: [], notes: [], missing: result.message }
    const files = result.files.map((file) => ({ ...file, name: `${folder}${file.name}` }))
    return { ...target, files, notes: result.notes, missing: null }
  })
  const files = new Map(
    sections.flatMap((section) => section.files.map((file) => [file.name, file] as const)),
  )
  return [{ name: 'README.md', text: readme(input, sections), language: 'markdown' }, ...files.values()]
}

/** All ways to install, in display order. */
export const targets: readonly Target[] = [
  helmTarget,
  vclusterCli,
  valuesFile,
  manifestsTarget,
  manifestFiles,
  argocd,
  fluxTarget,
  terraform,
  kustomize,
  clusterApi,
  platformTarget,
  standaloneTarget,
  docker,
]

/** The files of a target. If it cannot read secrets from a file of their own, all its files are private. */
export function targetFiles(id: string, input: TargetInput): TargetResult {
  const result = targets.find((target) => target.id === id)?.files(input)
  if (!result) return { ok: false, message: t`Unknown target.` }
  if (!result.ok || !input.secrets?.omitted.length) return result
  const files = result.files.some(({ name }) => isPrivate(name))
    ? result.files
    : result.files.map(({ name, text }) => privateFile(`${privateFolder}/${name}`, text))
  return { ...result, files: withIgnoreFile(files) }
}

/** Entry point of the targets: files and commands for installation tools. Loaded only for exports. */
export { toolOf } from './tools.ts'
