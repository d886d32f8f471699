import { incompletePreviousValuesMarker, buildPreviousRelease } from '../../core/cluster/changes/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  convertSecretsCommentToTodos,
  defaultConfig,
  inferReleaseNameFromSelectors,
  buildReleaseRenamePatch,
  listPathsLeftInSecretsFile,
  type InstallerId,
  type Release,
  type ConfigPatch,
  type AssumedFactId,
} from '../../core/index.ts'
import type { NamedFile } from '../../repositories/index.ts'
import type { Action } from '../../wizard/actions/action.ts'
import { completeOpenFilePatch } from '../../wizard/steps/start/open-file.ts'
import { openOutputTab } from '../base/state/output-view.ts'
import { setReceivedLink } from '../base/routing/received-link.ts'
import { navigate } from '../base/routing/route.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { setUserFiles } from '../base/state/user-files.ts'
import { getWizardState } from '../base/state/store.ts'
import { saveDraftAndStartNew } from '../drafts/save-drafts.ts'

// Replaces the configuration on the page with imported values: either as a running release that the user
// wants to change, or as a new virtual cluster.

/** An imported text, parsed for one chart minor. */
export interface ParsedImport {
  readonly imported: ImportedRelease
  readonly chartMinor: string
  /** The source files, unless the text was pasted. */
  readonly files?: readonly NamedFile[]
  /**
   * Identifies the release in a table of all virtual clusters that the source files install. It is missing if
   * the user did not choose the release from that table.
   */
  readonly label?: string
}

/** What the user has entered about a release, because the imported text lacks it. */
export interface EnteredReleaseDetails {
  readonly name?: string | undefined
  readonly namespace?: string | undefined
  /** A version with its patch number, such as `0.36.1`. */
  readonly exactChartVersion?: string | undefined
  readonly installerId?: InstallerId | undefined
}

/** Opens a running release with its own chart minor, so that the user can change or upgrade it. */
export function openRunningRelease(
  parsedImport: ParsedImport,
  enteredDetails: EnteredReleaseDetails = {},
): void {
  const { imported } = parsedImport
  const name = imported.release.name ?? enteredDetails.name
  const namespace = imported.release.namespace ?? enteredDetails.namespace
  const release = { ...buildRelease(imported, name, namespace), isUpgrade: true }

  // Facts that are not listed here count as assumptions. The chart is always listed, because the text was
  // parsed for that chart minor.
  const confirmedFactIds: AssumedFactId[] = []
  if (name && namespace) confirmedFactIds.push('name')
  if (imported.installer || enteredDetails.installerId) confirmedFactIds.push('installer')
  confirmedFactIds.push('chart')

  const runningRelease = buildRunningRelease(parsedImport, release, enteredDetails)
  const markers = hasSettingsInSecondFile(imported) ? [incompletePreviousValuesMarker] : []
  loadImportedValues(imported, {
    chart: parsedImport.chartMinor,
    release,
    cluster: { previous: runningRelease, confirmed: confirmedFactIds },
    // The marker is not a check. It is kept in this list because editing the values does not reset the list.
    confirmedChecks: markers,
  })
  setUserFiles(parsedImport.files ?? [])
}

/** Opens imported values as a virtual cluster that is not installed yet. */
export function openAsNewCluster(
  imported: ImportedRelease,
  chartMinor: string,
  enteredDetails: EnteredReleaseDetails,
): void {
  // If the imported text names a release, the new virtual cluster must not reuse that name, and gets the
  // default name. The user can enter a name only for a text that has none.
  const isExistingRelease = imported.release.name !== undefined
  const release = isExistingRelease
    ? defaultConfig.release
    : buildRelease(imported, enteredDetails.name, enteredDetails.namespace)
  const installerId = imported.installer?.tool ?? enteredDetails.installerId
  loadImportedValues(imported, {
    chart: chartMinor,
    text: convertSecretsCommentToTodos(imported.valuesFileText ?? '', imported.values),
    release,
    cluster: { previous: null, tool: installerId, confirmed: installerId ? ['installer'] : [] },
  })
}

/**
 * Copies the current values to a new virtual cluster. Its name and namespace get a suffix, so that its
 * commands cannot affect the running one.
 */
export function openReplacementCluster(): void {
  const { release, cluster } = getWizardState().config
  const installerId = cluster.previous?.installer?.tool
  const newNames = { name: `${release.name}-2`, namespace: `${release.namespace}-2` }
  // The renaming is an ordinary edit, so that settings that depend on the names are adapted.
  const renameAction: Action = { type: 'edit', patch: { release: newNames } }
  openConfiguration(
    { release: { isUpgrade: false }, cluster: { previous: null, tool: installerId } },
    renameAction,
  )
}

/**
 * Applies a patch exactly as given, runs the further actions, and shows the first step. The configuration
 * before the patch stays available as a draft.
 */
export function openConfiguration(patch: ConfigPatch, ...furtherActions: readonly Action[]): void {
  saveDraftAndStartNew()
  setReceivedLink(null)
  setUserFiles([])
  openOutputTab('values')
  // The user's "Not a secret" marks belong to the earlier values.
  const patchAction: Action = { type: 'edit-without-follow-ups', patch: { notSecret: [], ...patch } }
  dispatch([patchAction, ...furtherActions], { onDone: () => navigate('start') })
}

/**
 * Checks whether the text says that some settings, such as secrets, are in a second file. An upgrade with the
 * imported values alone would drop these settings.
 */
export function hasSettingsInSecondFile(imported: ImportedRelease): boolean {
  return listPathsLeftInSecretsFile(imported.valuesFileText ?? '', imported.values).length > 0
}

/**
 * Replaces the current configuration with imported values. Only the facts about the host cluster are kept.
 */
function loadImportedValues(imported: ImportedRelease, releasePatch: ConfigPatch): void {
  const patch: ConfigPatch = {
    overrides: imported.values,
    text: imported.valuesFileText ?? '',
    invalidText: null,
    mutes: {},
    confirmedChecks: [],
    ...releasePatch,
    cluster: { intent: defaultConfig.cluster.intent, fleet: undefined, ...releasePatch.cluster },
  }
  const completedPatch = completeOpenFilePatch(getWizardState().config, patch)
  openConfiguration(completedPatch)
}

/** Builds the record of what runs now, with which later changes are compared. */
function buildRunningRelease(
  parsedImport: ParsedImport,
  release: Release,
  enteredDetails: EnteredReleaseDetails,
) {
  const { imported, chartMinor, label } = parsedImport
  const { installerId } = enteredDetails
  const exactChartVersion = enteredDetails.exactChartVersion ?? imported.exactChartVersion
  const completedImport = { ...imported, exactChartVersion }
  if (label === undefined) return buildPreviousRelease(completedImport, chartMinor, release, installerId)

  // A release from the table can come from many files, so the record does not keep the text of one (`file`).
  // It keeps the label, with which the page asks for the files again after a reload.
  const importWithoutFileText = { ...completedImport, file: null }
  return { ...buildPreviousRelease(importWithoutFileText, chartMinor, release, installerId), label }
}

/**
 * Rendering needs a name and a namespace. A missing one is guessed from the label selectors in the values, or
 * else is the default.
 */
function buildRelease({ values }: ImportedRelease, name?: string, namespace?: string): Release {
  let release = inferReleaseNameFromSelectors(values, defaultConfig.release)
  if (name) release = { ...release, ...buildReleaseRenamePatch(release, name) }
  if (namespace) release = { ...release, namespace }
  return release
}
