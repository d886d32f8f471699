import type { ChangeAnalysis, RenderedRelease } from '../../core/cluster/changes/index.ts'
import { isPrivateFile } from '../../core/exchange/installers/index.ts'
import type { Plan } from '../../core/operate/plan/plan.ts'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import { emptyInstallerReport } from '../../repositories/fields/installer-report.ts'
import { downloadFile } from '../../ui/ExportButtons.tsx'
import { waitUntilReady } from '../base/state/store.ts'
import { getWizardState } from '../base/state/store.ts'
import { buildDownloadBaseName } from '../base/text/describe-config.ts'
import { reportInvalidInputs } from '../export/report-invalid-inputs.ts'
import { saveZip } from '../export/save-zip.ts'
import { getCurrentFileChange } from './use-file-change.ts'
import { checkInstaller } from './use-installer-report.ts'

// Downloads and copies what is needed to change a running virtual cluster: values files for each upgrade
// step, patches, and a description for a pull request.

/** Returns the values file for one state of the release, with the user's comments. */
async function buildValuesFile({ catalog, overrides: values }: RenderedRelease): Promise<string> {
  const { release, text, cluster } = getWizardState().config
  const { createStepFile } = await import('../../repositories/upgrades/step-file.ts')
  // `wrapper` is set if another chart installs vCluster as a subchart. The user's text is then not reused.
  const wrapper = cluster.previous?.installer?.wrapper
  const commentedText = wrapper === undefined && text !== '' ? text : null
  const file = await createStepFile(commentedText, {
    release: release.name,
    catalog,
    values,
    wrapper,
  })
  return file.text
}

/** Saves the values file for each version whose values change. */
export async function downloadUpgradeValues(plan: Plan): Promise<void> {
  const files = await Promise.all(
    plan.files.map(async ({ name, state }) => ({ name, text: await buildValuesFile(state) })),
  )
  await saveZip(`${buildDownloadBaseName()}-upgrade.zip`, files)
  reportInvalidInputs()
}

/**
 * Saves the patches, or the changed files under their own paths: in one folder for each patch, if there are
 * several.
 */
export async function downloadFileChange(format: 'patches' | 'files'): Promise<void> {
  // A load failure is ignored here, because the page has already reported it.
  const change = await waitUntilReady().then(getCurrentFileChange, () => null)
  const patches = change?.patches ?? []
  // The files of the patch `a.patch` go into the folder `a/`.
  const chooseFolder = (patch: string): string => (patches.length > 1 ? patch.replace(/\.patch$/, '/') : '')
  const files =
    format === 'patches'
      ? patches
      : patches.flatMap((patch) =>
          patch.files.map(({ name, after }) => ({ name: chooseFolder(patch.name) + name, text: after })),
        )
  const [firstFile, secondFile] = files
  const needsZip = secondFile !== undefined || firstFile?.name.includes('/')
  if (needsZip) await saveZip(`${buildDownloadBaseName()}-${format}.zip`, files)
  else if (firstFile) downloadFile(firstFile.name, firstFile.text, 'application/octet-stream')
  reportInvalidInputs()
}

/** Describes the change in Markdown: its effects, the changed lines and the plan, without secrets. */
export async function buildPullRequestText(
  { runningRelease, newRelease, effects }: ChangeAnalysis,
  plan: Plan,
  change: FileChangePlan | null,
): Promise<string> {
  const { formatChangeMarkdown } = await import('../../repositories/upgrades/markdown.ts')
  // `members` are the virtual clusters that the change affects. Without the user's files, values files are
  // compared.
  const hasValuesFromSecret =
    change?.clusterPlans.some(({ cluster }) => cluster.importedRelease.hasValuesFromSecret) || undefined
  const files = change
    ? change.files
        .filter(({ name }) => !isPrivateFile(name))
        .map((file) => ({ ...file, hasValuesFromSecret }))
    : [
        {
          name: 'values.yaml',
          before: await buildValuesFile(runningRelease),
          after: await buildValuesFile(newRelease),
        },
      ]
  const name =
    change?.clusterPlans.map(({ input }) => input.config.release.name).join(', ') ??
    getWizardState().config.release.name
  const installer = (await checkInstaller()) ?? emptyInstallerReport
  return formatChangeMarkdown(
    { name, from: runningRelease, to: newRelease, effects, plan, missing: [], installer },
    files,
  )
}
