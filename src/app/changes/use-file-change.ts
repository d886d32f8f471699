import { useEffect, useState } from 'react'
import type { ChangeAnalysis } from '../../core/cluster/changes/index.ts'
import { resolveInstaller } from '../../core/index.ts'
import { type PlanInput, commandTakesValuesFile } from '../../core/operate/plan/plan.ts'
import { trackLoad } from '../../ui/pending-loads.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { mayEditFiles, type UserFiles, useUserFiles } from '../base/state/own-files.ts'
import { useWizard } from '../base/state/store.ts'
import { getWizardState } from '../base/state/store.ts'
import { messages } from './messages.ts'
import { shallow } from 'zustand/shallow'
import type { FileChangePlan } from '../../repositories/edit/file-change.ts'
import type { Config } from '../../core/config.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'

// Turns the edits that the user made to a running virtual cluster into a "file change": patches for the
// user's own files, with the upgrade plan.

/**
 * Builds the input of the upgrade planner. Until the user confirms name and namespace, commands have
 * placeholders for them.
 */
export const buildPagePlanInput = (
  { runningRelease, newRelease, chart }: ChangeAnalysis,
  config: Config,
): PlanInput => ({
  config,
  runningRelease,
  newRelease,
  chart,
  buildSaveFilesBlocks: (files) => [
    { kind: 'text', text: messages.unpackFilesInstruction(files.map(({ name }) => name).join(', ')) },
  ],
  installer: resolveInstaller(config),
  assumedReleaseFields: config.cluster.confirmed?.includes('name') ? [] : ['name', 'namespace'],
})

interface FileChangeRequest extends UserFiles {
  readonly config: Config
  readonly changes: ChangeAnalysis | null
}

/**
 * Caches the last result, which the Apply step, its footer, the Changes step and the tab "Your files" share.
 */
let latest: { readonly request: FileChangeRequest; readonly result: Promise<FileChangePlan | null> } | null =
  null

/** Ends a computation that a newer request has replaced. */
class OutdatedError extends Error {}

async function computeFileChange(request: FileChangeRequest): Promise<FileChangePlan | null> {
  const { config, changes, files, isForAll } = request
  if (!changes || changes.hasMissingValues || !mayEditFiles(config, files)) return null
  const { findFilesToEdit, planFileChange } = await import('../../repositories/edit/file-change.ts')
  const pause = async (): Promise<void> => {
    await yieldToEventLoop()
    if (latest?.request !== request) throw new OutdatedError()
  }
  const source = await findFilesToEdit(files, config)
  return (
    source &&
    planFileChange({
      ...source,
      includesRelatives: isForAll,
      yieldToPage: pause,
      planInput: buildPagePlanInput(changes, config),
    })
  )
}

/**
 * The current change as an edit of the user's files; null if they are not loaded. Copy and Download await
 * this promise.
 */
export function getCurrentFileChange(): Promise<FileChangePlan | null> {
  const { config, view } = getWizardState()
  const request = { config, changes: view.runningChanges, ...useUserFiles.getState() }
  if (latest && shallow(latest.request, request)) return latest.result
  const result = computeFileChange(request).catch((error: unknown) => {
    if (error instanceof OutdatedError) return getCurrentFileChange()
    reportLoadFailure(error)
    return null
  })
  latest = { request, result: trackLoad(result) }
  return latest.result
}

/**
 * `getCurrentFileChange` as a hook; undefined until the first result. Returns the previous result while the
 * next is computed.
 */
export function useFileChange(): FileChangePlan | null | undefined {
  const config = useWizard((state) => state.config)
  const changes = useWizard(({ view }) => view.runningChanges)
  const userFiles = useUserFiles()
  const [change, setChange] = useState<FileChangePlan | null>()
  useEffect(() => {
    let isCurrent = true
    if (changes && mayEditFiles(config, userFiles.files))
      void getCurrentFileChange().then((next) => {
        if (isCurrent) setChange(next)
      })
    return () => {
      isCurrent = false
    }
  }, [config, changes, userFiles])
  return mayEditFiles(config, userFiles.files) ? change : null
}

/**
 * Whether the upgrade commands read the values file that the page generates, so that the user's own files are
 * not needed.
 */
export function readsValuesFile(config: Config): boolean {
  // Only a release that was opened from the user's folder has a label.
  const isFromFolder = config.cluster.previous?.label !== undefined
  return !isFromFolder && commandTakesValuesFile({ installer: resolveInstaller(config) })
}
