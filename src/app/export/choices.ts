import { create } from 'zustand'
import { deploymentModeOf, installerOf, isToolId } from '../../core/index.ts'
import { type Shell, type System, type TargetId, targetIds } from '../../core/exchange/installers/index.ts'
import { readStored, store as keep } from '../base/state/storage.ts'
import { exportKey } from '../base/state/support.ts'
import { current, useWizard, type WizardState } from '../base/state/store.ts'

/** Export options, saved in the browser. How to handle secrets is never saved. */
interface ExportChoices {
  readonly target: TargetId
  readonly shell: Shell
  /** Whether files contain the share link as a comment. */
  readonly isLinked: boolean
  /** OCI address of the chart for Flux; empty for the public chart repository. */
  readonly ociChart: string
}

/** The options as stored. `target` has the spelling of `storedSpelling`, and is null until the user chooses one. */
type Chosen = Omit<ExportChoices, 'target'> & { readonly target: string | null }

/** The visitor's operating system. `navigator` may be missing, because the build prerenders the first page without a browser. */
export const systemOf = (agent = globalThis.navigator?.userAgent ?? ''): System =>
  agent.includes('Windows') ? 'windows' : agent.includes('Mac') ? 'macos' : 'linux'

const initial = (): Chosen => ({
  target: null,
  shell: systemOf() === 'windows' ? 'powershell' : 'posix',
  isLinked: true,
  ociChart: '',
})

/** What is stored under `exportKey`. */
interface Stored {
  readonly state: Chosen
}

/** The stored options. They may come from another version, or from another site on the same host. */
function readChoices(): Chosen {
  const usual = initial()
  try {
    const { state } = JSON.parse(readStored(exportKey) ?? '{}') as Partial<Stored>
    const { target, shell, isLinked, ociChart } = { ...usual, ...state }
    return {
      target: typeof target === 'string' ? target : null,
      shell: shell === 'posix' || shell === 'powershell' ? shell : usual.shell,
      isLinked: typeof isLinked === 'boolean' ? isLinked : usual.isLinked,
      ociChart: typeof ociChart === 'string' ? ociChart : usual.ociChart,
    }
  } catch {
    // Damaged text is treated like a missing one.
    return usual
  }
}

const store = create<Chosen>()(readChoices)

export function chooseExport(change: Partial<Chosen>): void {
  store.setState(change)
  keep(exportKey, JSON.stringify({ state: store.getState() } satisfies Stored))
}

/** The target to export for: the config's tool or, if the config has none, a chosen target without a tool, such as plain manifests. */
function targetIn(state: WizardState, chosen: string | null): TargetId {
  const config = state.config
  const { previous, tool } = config.cluster
  const isOpen = previous === null && tool === undefined && deploymentModeOf(config) === null
  const byHand = isOpen ? targetIds.find((id) => id === chosen && !isToolId(id)) : undefined
  return byHand ?? installerOf(config).tool
}

/** The current options, outside React. */
export function exportChoices(): ExportChoices {
  const chosen = store.getState()
  return { ...chosen, target: targetIn(current(), chosen.target) }
}

/** The current options, as a hook. */
export function useChoices(): ExportChoices {
  const chosen = store()
  const target = useWizard((state) => targetIn(state, chosen.target))
  return { ...chosen, target }
}
