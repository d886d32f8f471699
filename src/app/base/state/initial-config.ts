import {
  type StatedClusterFacts,
  type Config,
  defaultConfig,
  defaultInstallerId,
  getAtPath,
  isInstallerId,
  installerIds,
  installerTraitsById,
} from '../../../core/index.ts'
import { parseStoredObject, readLocalStorage } from './storage.ts'

// The config with which the page starts if there is no draft or link. Unlike the constant `defaultConfig`, it
// gets the installer of the user's last visit, and today's chart (`apply-chart-list.ts`).

export const exportOptionsStorageKey = 'vcluster-wizard.export'

/**
 * Converts an installer ID to the spelling that saved export options and the names of downloads use:
 * `argo-cd` becomes `argocd`. An ID that names no installer is returned unchanged.
 */
export const toLegacyInstallerId = (id: string): string =>
  isInstallerId(id) ? (installerTraitsById[id].storedId ?? id) : id

export let initialConfig: Config = {
  ...defaultConfig,
  cluster: { ...defaultConfig.cluster, ...readLastUsedInstaller() },
}

/** Replaces the initial config once more is known, such as the cluster facts in a team file. */
export function setInitialConfig(config: Config): void {
  initialConfig = config
}

/**
 * The installer that was chosen on the last visit; empty for first-time visitors and for Helm, the default.
 */
function readLastUsedInstaller(): Pick<StatedClusterFacts, 'tool'> {
  const exportOptions = parseStoredObject(readLocalStorage(exportOptionsStorageKey))
  const storedId = getAtPath(exportOptions, ['state', 'target'])
  const installerId = installerIds.find((id) => toLegacyInstallerId(id) === storedId)
  if (installerId === undefined || installerId === defaultInstallerId) return {}
  return { tool: installerId }
}
