import {
  adviseVersion,
  type Cluster,
  type Config,
  defaultConfig,
  defaultToolId,
  get,
  isToolId,
  toolIds,
  toolNames,
} from '../../../core/index.ts'
import { parseStoredObject, readLocalStorage } from './storage.ts'
import { getToday } from './version-advice.ts'

// The config with which the page starts if there is no draft or link. Unlike the constant `defaultConfig`, it
// has the chart version that is recommended today, and the installer of the user's last visit.

export const exportOptionsKey = 'vcluster-wizard.export'

/**
 * Converts an installer ID to the spelling that saved export options and the names of downloads use:
 * `argo-cd` becomes `argocd`. Other export formats keep their ID.
 */
export const toStoredTargetId = (id: string): string => (isToolId(id) ? (toolNames[id].storedId ?? id) : id)

export let newConfig: Config = {
  ...defaultConfig,
  chart: adviseVersion({ today: getToday() }).minor,
  cluster: { ...defaultConfig.cluster, ...readLastUsedInstaller() },
}

/** Replaces the initial config, to add the initial values or a team's cluster facts. */
export function setNewConfig(config: Config): void {
  newConfig = config
}

/**
 * The installer that was chosen on the last visit; empty for first-time visitors and for Helm, the default.
 */
function readLastUsedInstaller(): Pick<Cluster, 'tool'> {
  const exportOptions = parseStoredObject(readLocalStorage(exportOptionsKey))
  const storedId = get(exportOptions, ['state', 'target'])
  const installerId = toolIds.find((id) => toStoredTargetId(id) === storedId)
  if (installerId === undefined || installerId === defaultToolId) return {}
  return { tool: installerId }
}
