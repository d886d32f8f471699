import { confirmFacts, decodeFile } from '../../../core/index.ts'
import { readTeamFile, type Team, buildTeamCheck, type TeamCluster } from '../../../core/checks/team/index.ts'
import { t } from '../../../i18n/index.ts'
import { isSameConfig } from '../text/describe-config.ts'
import { dispatchEdit, loadActionsModule, initialiseState, computeConfigAfterAction } from './dispatch.ts'
import { notify } from './notices.ts'
import { openDialog } from './open-dialog.ts'
import { getWizardState, setTeam } from './store.ts'
import { type SiteTeamFile, formatTeamTitle, useTeamFile } from './team.ts'
import type { ConfigPatch, AssumedFactId, Config } from '../../../core/config.ts'
import { initialConfig, setInitialConfig } from './initial-config.ts'

// Reads and activates a team file, which contains a team's own rules and defaults for facts about its
// clusters, such as the purpose or the installer.

function activateTeamFile(file: SiteTeamFile | null): void {
  useTeamFile.setState(file, true)
  setTeam(buildTeamCheck(file?.read.ok ? file.read.team : null))
}

/** Lets comments in the values file accept findings. */
export const enableAcceptComments = (): void => activateTeamFile(useTeamFile.getState())

/**
 * Uses the rules and defaults in a file until the page is closed. An invalid file is reported, and none of it
 * is used.
 */
export async function applyTeamText(name: string, text: string): Promise<void> {
  const read = readTeamFile(text)
  activateTeamFile({ name, text, read })
  if (read.ok) await applyTeamFacts(read.team)
  else {
    const action = { title: t`Show`, onClick: () => openDialog({ name: 'team' }) }
    notify({ tone: 'error', text: formatTeamTitle({ name, text, read }), action })
  }
}

/** Larger files are rejected by the reader, so only their start is needed. */
const maxBytes = 4 * 1024 * 1024

/** Reads a selected or dropped file. False if it is not text. */
export async function applyTeamFile(file: File): Promise<boolean> {
  const bytes = await file
    .slice(0, maxBytes)
    .arrayBuffer()
    .catch(() => null)
  const decoded = bytes && decodeFile(new Uint8Array(bytes))
  if (decoded) await applyTeamText(file.name, decoded.text)
  return decoded !== null
}

/** Removes the file for this visit. */
export const removeTeamFile = (): void => activateTeamFile(null)

/**
 * Fills in the facts that the user has not stated. A page without work starts with them, so that there is
 * nothing to undo.
 */
async function applyTeamFacts({ cluster = {} }: Team): Promise<void> {
  await loadActionsModule()
  const { config } = getWizardState()
  const isNew = isSameConfig(config, initialConfig)
  setInitialConfig(
    computeConfigAfterAction({ type: 'edit', patch: buildFactsPatch(initialConfig, cluster) }, initialConfig),
  )
  if (isNew) await initialiseState(initialConfig)
  else dispatchEdit((latestConfig) => buildFactsPatch(latestConfig, cluster))
}

/**
 * Returns a patch with the team's facts that the user has not set: host facts that are null, and an
 * unconfirmed purpose or installer. The config calls those two `intent` and `tool`.
 */
function buildFactsPatch(config: Config, { purpose, installer, ...host }: TeamCluster): ConfigPatch {
  const { cluster } = config
  const isUnconfirmed = (fact: AssumedFactId): boolean => cluster.confirmed?.includes(fact) !== true
  const teamFacts = {
    ...Object.fromEntries(
      Object.entries(host).filter(([fact]) => cluster[fact as keyof Config['cluster']] === null),
    ),
    ...(purpose !== undefined && isUnconfirmed('purpose') && { intent: purpose }),
    ...(installer !== undefined && isUnconfirmed('installer') && { tool: installer }),
  }
  const confirmed = [
    ...('intent' in teamFacts ? (['purpose'] as const) : []),
    ...('tool' in teamFacts ? (['installer'] as const) : []),
  ]
  return confirmed.length > 0
    ? confirmFacts(config, confirmed, { cluster: teamFacts })
    : { cluster: teamFacts }
}
