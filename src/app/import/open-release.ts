import { partialRunningTick, previousOf } from '../../core/cluster/changes/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  defaultConfig,
  type FactId,
  type Installer,
  nameBy,
  noStart,
  type Patch,
  type Release,
  renameRelease,
} from '../../core/index.ts'
import { openTab } from '../base/state/output-view.ts'
import { setReceivedLink } from '../base/routing/received-link.ts'
import { go } from '../base/routing/route.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { current } from '../base/state/store.ts'
import { beginDraft } from '../drafts/keep-drafts.ts'

/** What the user says about a release, where its text does not. */
export interface StatedRelease {
  readonly name?: string | undefined
  readonly namespace?: string | undefined
  /** With its patch number: `0.36.1`. */
  readonly version?: string | undefined
  readonly tool?: Installer['tool'] | undefined
}

/** Shows other work in Configure. The current work stays as a draft. */
export function openWork(patch: Patch): void {
  beginDraft()
  setReceivedLink(null)
  openTab('values')
  dispatch({ type: 'verbatim', patch }, { onDone: () => go('start') })
}

/** Opens a running release on its own minor version. Only what the text or the user said is confirmed. */
export function openRunning(imported: ImportedRelease, minor: string, stated: StatedRelease = {}): void {
  const { name = stated.name, namespace = stated.namespace } = imported.release
  const release = { ...releaseOf(imported, name, namespace), isUpgrade: true }
  const version = stated.version ?? imported.version
  const confirmed: readonly FactId[] = [
    ...(name && namespace ? (['name'] as const) : []),
    ...(imported.installer || stated.tool ? (['installer'] as const) : []),
    'chart',
  ]
  const previous = previousOf({ ...imported, version }, minor, release, stated.tool)
  const confirmedChecks = current().config.confirmedChecks.filter((tick) => tick !== partialRunningTick)
  openWork({
    ...valuesOf(imported, minor),
    release,
    cluster: { previous, intent, confirmed },
    confirmedChecks,
  })
}

/** Opens the values for a second cluster, which needs another name than the one in the text. */
export function openAsNew(imported: ImportedRelease, minor: string, stated: StatedRelease): void {
  const { installer } = imported
  const release =
    imported.release.name === undefined
      ? releaseOf(imported, stated.name, stated.namespace)
      : defaultConfig.release
  const tool = installer?.tool ?? stated.tool
  openWork({
    ...valuesOf(imported, minor),
    release,
    cluster: { previous: null, intent, tool, confirmed: tool ? ['installer'] : [] },
  })
}

const { intent } = defaultConfig.cluster

const valuesOf = ({ values, text }: ImportedRelease, chart: string): Patch => ({
  chart,
  overrides: values,
  text: text ?? '',
  invalidText: null,
  start: noStart,
  aside: [],
})

/** Manifests need a name even if nobody gave one: that in the selectors of the values, or the default. */
function releaseOf({ values }: ImportedRelease, name?: string, namespace?: string): Release {
  const usual = nameBy(values, defaultConfig.release)
  return { ...usual, ...(name && renameRelease(usual, name)), ...(namespace && { namespace }) }
}
