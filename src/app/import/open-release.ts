import { incompletePreviousValuesMarker, buildPreviousRelease } from '../../core/cluster/changes/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  convertPrivateSettingsToTodos,
  defaultConfig,
  renameToMatchSelectors,
  renameRelease,
  readPrivateSettingPaths,
  type InstallerId,
} from '../../core/index.ts'
import type { NamedFile } from '../../repositories/index.ts'
import type { Action } from '../../wizard/actions/action.ts'
import { openFile } from '../../wizard/steps/start/open-file.ts'
import { openOutputTab } from '../base/state/output-view.ts'
import { setReceivedLink } from '../base/routing/received-link.ts'
import { navigate } from '../base/routing/route.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { setUserFiles } from '../base/state/own-files.ts'
import { getWizardState } from '../base/state/store.ts'
import { beginDraft } from '../drafts/keep-drafts.ts'
import type { Release, ConfigPatch, AssumedFactId } from '../../core/config.ts'

// Replaces the configuration on the page with imported values: either as a running release that the user
// wants to change, or as a new virtual cluster.

/** Facts about a release that the user entered because the imported text lacks them. */
export interface StatedRelease {
  readonly name?: string | undefined
  readonly namespace?: string | undefined
  /** With its patch number: `0.36.1`. */
  readonly version?: string | undefined
  readonly tool?: InstallerId | undefined
}

/**
 * Opens another configuration at the first step, and then runs the follow-up actions. The current one is kept
 * as a draft.
 */
export function openConfiguration(patch: ConfigPatch, ...followUpActions: readonly Action[]): void {
  beginDraft()
  setReceivedLink(null)
  setUserFiles([])
  openOutputTab('values')
  dispatch([{ type: 'edit-without-follow-ups', patch: { notSecret: [], ...patch } }, ...followUpActions], {
    onDone: () => navigate('start'),
  })
}

/** An imported text, parsed for one chart version. */
export interface ParsedSource {
  readonly imported: ImportedRelease
  readonly minor: string
  /** The source files, unless the text was pasted. */
  readonly files?: readonly NamedFile[]
  /** The release's label in the table of virtual clusters. */
  readonly label?: string
}

/**
 * Opens a running release with its own chart minor version. Only facts from the text or from the user are
 * marked as confirmed.
 */
export function openRunningRelease(
  { imported, minor, files = [], label }: ParsedSource,
  stated: StatedRelease = {},
): void {
  // Facts from the text take priority over those that the user stated.
  const { name = stated.name, namespace = stated.namespace } = imported.release
  const release = { ...buildRelease(imported, name, namespace), isUpgrade: true }
  const version = stated.version ?? imported.exactChartVersion
  const confirmed: readonly AssumedFactId[] = [
    ...(name && namespace ? (['name'] as const) : []),
    ...(imported.installer || stated.tool ? (['installer'] as const) : []),
    'chart',
  ]
  // `previous` records what runs now. A release from the table has its label instead of a file.
  const file = label === undefined ? imported.file : null
  const previous = {
    ...buildPreviousRelease({ ...imported, exactChartVersion: version, file }, minor, release, stated.tool),
    ...(label !== undefined && { label }),
  }
  // The text says that some settings, such as secrets, are in a second file. An upgrade with this file alone
  // would drop them.
  const isPartial = readPrivateSettingPaths(imported.valuesFileText ?? '', imported.values).length > 0
  openValues(imported, {
    chart: minor,
    release,
    cluster: { previous, confirmed },
    confirmedChecks: isPartial ? [incompletePreviousValuesMarker] : [],
  })
  setUserFiles(files)
}

/**
 * Opens imported values as a new virtual cluster. A release name in the text is not reused, because that
 * release already exists.
 */
export function openAsNew(imported: ImportedRelease, minor: string, stated: StatedRelease): void {
  const { installer } = imported
  const release =
    imported.release.name === undefined
      ? buildRelease(imported, stated.name, stated.namespace)
      : defaultConfig.release
  const tool = installer?.tool ?? stated.tool
  openValues(imported, {
    chart: minor,
    text: convertPrivateSettingsToTodos(imported.valuesFileText ?? '', imported.values),
    release,
    cluster: { previous: null, tool, confirmed: tool ? ['installer'] : [] },
  })
}

/**
 * Copies the current values to a new virtual cluster. Name and namespace get a suffix, so that its commands
 * cannot affect the running one.
 */
export function openReplacementCluster(): void {
  const { release, cluster } = getWizardState().config
  openConfiguration(
    { release: { isUpgrade: false }, cluster: { previous: null, tool: cluster.previous?.installer?.tool } },
    { type: 'edit', patch: { release: { name: `${release.name}-2`, namespace: `${release.namespace}-2` } } },
  )
}

/**
 * Replaces the current configuration with imported values. Only the facts about the host cluster are kept.
 */
function openValues({ values, valuesFileText }: ImportedRelease, patch: ConfigPatch): void {
  const file = {
    overrides: values,
    text: valuesFileText ?? '',
    invalidText: null,
    mutes: {},
    confirmedChecks: [],
  }
  const cluster = { intent: defaultConfig.cluster.intent, fleet: undefined, ...patch.cluster }
  openConfiguration(openFile(getWizardState().config, { ...file, ...patch, cluster }))
}

/**
 * The release for imported values. Rendering needs a name, so a missing one comes from the label selectors in
 * the values, or is the default.
 */
function buildRelease({ values }: ImportedRelease, name?: string, namespace?: string): Release {
  const guessedRelease = renameToMatchSelectors(values, defaultConfig.release)
  return {
    ...guessedRelease,
    ...(name && renameRelease(guessedRelease, name)),
    ...(namespace && { namespace }),
  }
}
