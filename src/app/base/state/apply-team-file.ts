import {
  buildConfirmingPatch,
  decodeFile,
  type ConfigPatch,
  type AssumedFactId,
  type Config,
} from '../../../core/index.ts'
import {
  readTeamFile,
  type TeamConfig,
  buildTeamPolicy,
  type TeamCluster,
} from '../../../core/checks/team/index.ts'
import { t } from '../../../i18n/index.ts'
import { isSameConfig } from '../text/describe-config.ts'
import { dispatchEdit, loadActionsModule, initialiseState, computeConfigAfterAction } from './dispatch.ts'
import { notify } from './notices.ts'
import { openDialog } from './open-dialog.ts'
import { getWizardState, setTeam } from './store.ts'
import { type LoadedTeamFile, formatTeamTitle, useTeamFile } from './team.ts'
import { initialConfig, setInitialConfig } from './initial-config.ts'

// Reads and activates a team file, which contains a team's own rules and defaults for facts about its
// clusters, such as the purpose or the installer.

/** The parser rejects larger files, so only their start needs to be read. */
const maxTeamFileBytes = 4 * 1024 * 1024

/** Applies a selected or dropped team file. Returns false if it cannot be read as text. */
export async function applyTeamFileIfReadable(file: File): Promise<boolean> {
  const bytes = await file
    .slice(0, maxTeamFileBytes)
    .arrayBuffer()
    .catch(() => null)
  if (bytes === null) return false
  const decodedFile = decodeFile(new Uint8Array(bytes))
  if (decodedFile === null) return false
  await applyTeamText(file.name, decodedFile.text)
  return true
}

/**
 * Uses the rules and defaults of a team file until the page is closed. An invalid file is reported, and none
 * of it is used.
 */
export async function applyTeamText(fileName: string, text: string): Promise<void> {
  const parseResult = readTeamFile(text)
  const teamFile: LoadedTeamFile = { name: fileName, text, parseResult }
  activateTeamFile(teamFile)
  if (parseResult.ok) {
    await applyTeamFacts(parseResult.team)
  } else {
    const action = { title: t`Show`, onClick: () => openDialog({ name: 'team' }) }
    notify({ tone: 'error', text: formatTeamTitle(teamFile), action })
  }
}

/** Stops using the team file for this visit. */
export function removeTeamFile(): void {
  activateTeamFile(null)
}

/**
 * Makes the page honour comments in the values file that accept a finding.
 *
 * These comments are evaluated by the team policy, and the page has no policy until a team file is activated.
 * Activating sets a policy even if no team file is loaded. That policy has no rules, but still evaluates the
 * comments.
 */
export function startCheckingAcceptanceComments(): void {
  const loadedTeamFile = useTeamFile.getState()
  activateTeamFile(loadedTeamFile)
}

/** Stores the file, and sets the team policy with its rules. A missing or invalid file has no rules. */
function activateTeamFile(teamFile: LoadedTeamFile | null): void {
  const shouldReplaceState = true
  useTeamFile.setState(teamFile, shouldReplaceState)
  const parseResult = teamFile?.parseResult
  const team = parseResult?.ok ? parseResult.team : null
  setTeam(buildTeamPolicy(team))
}

/**
 * Fills in the facts that the user has not stated, both in the current config and in the one that "Start
 * over" returns to.
 */
async function applyTeamFacts({ cluster: teamFacts = {} }: TeamConfig): Promise<void> {
  await loadActionsModule()
  const hasUserEdits = !isSameConfig(getWizardState().config, initialConfig)
  const patch = buildFactsPatch(initialConfig, teamFacts)
  const initialConfigWithFacts = computeConfigAfterAction({ type: 'edit', patch }, initialConfig)
  setInitialConfig(initialConfigWithFacts)
  if (hasUserEdits) {
    dispatchEdit((latestConfig) => buildFactsPatch(latestConfig, teamFacts))
  } else {
    // The page starts again with the facts, so that they do not become an undo step.
    await initialiseState(initialConfigWithFacts)
  }
}

/** Returns a patch with those of the team's facts that the user has not stated. */
function buildFactsPatch(config: Config, { purpose, installer, ...hostFacts }: TeamCluster): ConfigPatch {
  const isUnset = (factName: string): boolean => config.cluster[factName as keyof Config['cluster']] === null
  const isUnconfirmed = (factId: AssumedFactId): boolean =>
    config.cluster.confirmed?.includes(factId) !== true
  const unsetHostFacts = Object.entries(hostFacts).filter(([factName]) => isUnset(factName))
  let cluster: NonNullable<ConfigPatch['cluster']> = Object.fromEntries(unsetHostFacts)
  const factsToConfirm: AssumedFactId[] = []
  // The config stores the purpose as `intent`, and the installer as `tool`.
  if (purpose !== undefined && isUnconfirmed('purpose')) {
    cluster = { ...cluster, intent: purpose }
    factsToConfirm.push('purpose')
  }
  if (installer !== undefined && isUnconfirmed('installer')) {
    cluster = { ...cluster, tool: installer }
    factsToConfirm.push('installer')
  }
  if (factsToConfirm.length === 0) return { cluster }
  return buildConfirmingPatch(config, factsToConfirm, { cluster })
}
