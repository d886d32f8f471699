import type { ChangeAnalysis, RenderedRelease } from '../../core/cluster/changes/index.ts'
import { isInSecretsFolder } from '../../core/exchange/installers/index.ts'
import type { Plan } from '../../core/operate/plan/plan.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { emptyInstallerReport } from '../../repositories/fields/installer-report.ts'
import { downloadFile } from '../../ui/ExportButtons.tsx'
import { getWizardState, waitUntilReady } from '../base/state/store.ts'
import { buildDownloadBaseName } from '../base/text/describe-config.ts'
import { warnIfExportOmitsInputs } from '../export/warn-after-export.ts'
import { downloadZip } from '../export/download-zip.ts'
import { getUserFileChangePlan } from './use-file-change.ts'
import { buildCurrentInstallerReport } from './use-installer-report.ts'

// Builds the downloads and texts with which the user changes a running virtual cluster: a values file for
// each upgrade, patches for the user's own files, and a description for a pull request.

type Patch = FileChangePlan['patches'][number]

interface TextFile {
  readonly name: string
  readonly text: string
}

/** Matches the extension of a name such as `a.patch`. */
const patchExtensionPattern = /\.patch$/

/** Downloads a ZIP archive with a values file for each version whose values change. */
export async function downloadUpgradeValues(plan: Plan): Promise<void> {
  const files = await Promise.all(
    plan.files.map(async (file) => ({ name: file.name, text: await buildValuesFile(file.state) })),
  )
  await downloadZip(`${buildDownloadBaseName()}-upgrade.zip`, files)
  // Invalid text in a form field is missing from the download, so the user is warned.
  warnIfExportOmitsInputs()
}

/** Downloads the patches that make the change in the user's files. */
export async function downloadUserFilePatches(): Promise<void> {
  await downloadFileOrZip(await waitForPatches(), 'patches')
  warnIfExportOmitsInputs()
}

/**
 * Downloads the user's files as they are after the change. If it takes several patches, the files of
 * `a.patch` go into the folder `a/`.
 */
export async function downloadChangedUserFiles(): Promise<void> {
  const patches = await waitForPatches()
  const files = patches.flatMap((patch) => {
    const folder = patches.length > 1 ? patch.name.replace(patchExtensionPattern, '/') : ''
    return patch.files.map(({ name, after }) => ({ name: folder + name, text: after }))
  })
  await downloadFileOrZip(files, 'files')
  warnIfExportOmitsInputs()
}

/**
 * Describes the change in Markdown: its effects, the changed lines and the plan, without secrets.
 * @param fileChangePlan the edit of the user's files; if it is null, generated values files are compared
 *   instead
 */
export async function buildPullRequestText(
  analysis: ChangeAnalysis,
  plan: Plan,
  fileChangePlan: FileChangePlan | null,
): Promise<string> {
  const { formatPullRequestComment } = await import('../../repositories/upgrades/markdown.ts')
  const changedFiles = fileChangePlan
    ? listPublishableFiles(fileChangePlan)
    : [await compareValuesFiles(analysis)]
  const releaseNames = fileChangePlan
    ? fileChangePlan.clusterPlans.map(({ planInput }) => planInput.config.release.name)
    : [getWizardState().config.release.name]
  const installerReport = (await buildCurrentInstallerReport()) ?? emptyInstallerReport
  return formatPullRequestComment(
    {
      name: releaseNames.join(', '),
      from: analysis.runningRelease,
      to: analysis.newRelease,
      effects: analysis.effects,
      plan,
      unreadableValuesNotes: [],
      installerReport,
    },
    changedFiles,
  )
}

/**
 * Lists the changed files, without those that exist to hold secrets. If any values come from a Secret, the
 * files are marked, so that the Markdown leaves out their lines.
 */
function listPublishableFiles({ files, clusterPlans }: FileChangePlan) {
  const publicFiles = files.filter(({ name }) => !isInSecretsFolder(name))
  const isSecretInvolved = clusterPlans.some(({ cluster }) => cluster.importedRelease.hasValuesFromSecret)
  // The Markdown formatter takes this mark as true or undefined, but not as false.
  return publicFiles.map((file) => ({ ...file, hasValuesFromSecret: isSecretInvolved || undefined }))
}

async function compareValuesFiles({ runningRelease, newRelease }: ChangeAnalysis) {
  return {
    name: 'values.yaml',
    before: await buildValuesFile(runningRelease),
    after: await buildValuesFile(newRelease),
  }
}

/** Returns the text of the values file for one version of the release, with the user's comments. */
async function buildValuesFile({ catalog, overrides }: RenderedRelease): Promise<string> {
  const { config } = getWizardState()
  const { createUpgradedFile } = await import('../../repositories/upgrades/step-file.ts')
  // If a wrapper chart installs vCluster as a subchart, the values must be nested below a key such as
  // `vcluster`. `createUpgradedFile` adds that key only when it gets no text to start from, so the user's
  // text is not reused then.
  const wrapperChartKey = config.cluster.previous?.installer?.wrapper
  const canReuseUserText = wrapperChartKey === undefined && config.text !== ''
  const file = await createUpgradedFile(canReuseUserText ? config.text : null, {
    releaseName: config.release.name,
    catalog,
    values: overrides,
    wrapperChartKey,
  })
  return file.text
}

/** Waits until the page has caught up with the user's edits, and returns the patches for them. */
async function waitForPatches(): Promise<readonly Patch[]> {
  try {
    await waitUntilReady()
  } catch {
    // The page has already reported what failed to load.
    return []
  }
  const fileChangePlan = await getUserFileChangePlan()
  return fileChangePlan?.patches ?? []
}

/** Downloads a single file directly. Several files, or one within a folder, go into a ZIP archive. */
async function downloadFileOrZip(files: readonly TextFile[], zipNameSuffix: string): Promise<void> {
  const [firstFile] = files
  if (!firstFile) return
  const needsZip = files.length > 1 || firstFile.name.includes('/')
  if (needsZip) {
    await downloadZip(`${buildDownloadBaseName()}-${zipNameSuffix}.zip`, files)
  } else {
    downloadFile(firstFile.name, firstFile.text, 'application/octet-stream')
  }
}
