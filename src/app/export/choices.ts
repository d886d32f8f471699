import { create } from 'zustand'
import { resolveDeploymentMode, resolveInstaller, isInstallerId } from '../../core/index.ts'
import {
  type Shell,
  type OperatingSystem,
  type TargetId,
  targetIds,
} from '../../core/exchange/installers/index.ts'
import { readLocalStorage, writeLocalStorage as writeToStorage } from '../base/state/storage.ts'
import { getWizardState, useWizard, type WizardState } from '../base/state/store.ts'
import { exportOptionsStorageKey } from '../base/state/initial-config.ts'

// Holds the export options, such as the target tool and the shell, and saves them in the browser.

/** How to handle secrets is not among these options, because it is never saved. */
interface ExportChoices {
  readonly target: TargetId
  readonly shell: Shell
  /** Whether files contain the share link as a comment. */
  readonly isLinked: boolean
  /** OCI address of the chart for Flux; empty for the public chart repository. */
  readonly ociChart: string
}

/**
 * The options as stored. `target` is spelled as `toLegacyInstallerId` returns it, and is null until the user
 * chooses one.
 */
type StoredChoices = Omit<ExportChoices, 'target'> & { readonly target: string | null }

/**
 * The visitor's operating system. `navigator` may be missing, because the build prerenders the first page
 * without a browser.
 */
export function detectOperatingSystem(agent = globalThis.navigator?.userAgent ?? ''): OperatingSystem {
  if (agent.includes('Windows')) return 'windows'
  return agent.includes('Mac') ? 'macos' : 'linux'
}

const buildDefaultChoices = (): StoredChoices => ({
  target: null,
  shell: detectOperatingSystem() === 'windows' ? 'powershell' : 'posix',
  isLinked: true,
  ociChart: '',
})

/** The JSON in local storage. */
interface StoredEntry {
  readonly state: StoredChoices
}

/** The stored options. They may come from another version, or from another site on the same host. */
function readChoices(): StoredChoices {
  const defaults = buildDefaultChoices()
  try {
    const { state } = JSON.parse(readLocalStorage(exportOptionsStorageKey) ?? '{}') as Partial<StoredEntry>
    const { target, shell, isLinked, ociChart } = { ...defaults, ...state }
    return {
      target: typeof target === 'string' ? target : null,
      shell: shell === 'posix' || shell === 'powershell' ? shell : defaults.shell,
      isLinked: typeof isLinked === 'boolean' ? isLinked : defaults.isLinked,
      ociChart: typeof ociChart === 'string' ? ociChart : defaults.ociChart,
    }
  } catch {
    // Damaged text is treated like a missing one.
    return defaults
  }
}

const store = create<StoredChoices>()(readChoices)

export function setExportChoices(change: Partial<StoredChoices>): void {
  store.setState(change)
  writeToStorage(exportOptionsStorageKey, JSON.stringify({ state: store.getState() } satisfies StoredEntry))
}

/**
 * The target to export for: the config's tool or, if the config has none, a chosen target without a tool,
 * such as plain manifests.
 */
function resolveTarget(state: WizardState, storedTarget: string | null): TargetId {
  const config = state.config
  // The tool is undecided for a new release (no `previous`) in a host cluster (no deployment mode) that names
  // none.
  const { previous, tool } = config.cluster
  const isToolUndecided = previous === null && tool === undefined && resolveDeploymentMode(config) === null
  const targetWithoutTool = isToolUndecided
    ? targetIds.find((id) => id === storedTarget && !isInstallerId(id))
    : undefined
  return targetWithoutTool ?? resolveInstaller(config).tool
}

/** The current options, outside React. */
export function getExportChoices(): ExportChoices {
  const choices = store.getState()
  return { ...choices, target: resolveTarget(getWizardState(), choices.target) }
}

/** The current options, as a hook. */
export function useExportChoices(): ExportChoices {
  const choices = store()
  const target = useWizard((state) => resolveTarget(state, choices.target))
  return { ...choices, target }
}
