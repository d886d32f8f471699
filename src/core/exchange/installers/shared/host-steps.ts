import { t } from '../../../../i18n/index.ts'
import type { HostCheck } from '../../../checks/host-checks.ts'
import type { Config } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import type { Shell } from '../../../text/shell/script.ts'
import {
  buildBasicClusterCheck,
  isPlainStorageClassCheck,
  buildChecklistRow,
  buildContextRow,
} from './check-host.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'
import { describePlaceholders } from '../../../text/shell/placeholder-note.ts'
import { isCheckConfirmed } from '../../../cluster/assumptions/confirm.ts'

// The first two steps of an installation: checking the host cluster, and creating the objects that must exist
// before the first pod starts. A host check is one thing that the host cluster must have, such as a storage
// class or a Secret.

/** The requirements of an installation for the host cluster. */
interface HostRequirements {
  readonly config: Pick<Config, 'cluster' | 'release' | 'confirmedChecks'>
  /** The host checks that the user must run by hand, because the known host facts do not confirm them. */
  readonly manualHostChecks: readonly HostCheck[]
  /**
   * Only a fleet sets this field. This file uses it only to recognise a fleet, whose members each have their
   * own name.
   */
  readonly mayOverwriteFleetMember?: boolean
}

/**
 * Returns the read-only step that checks the host cluster. The page shows its checklist. Its script and note
 * are for downloaded instructions, whose reader cannot paste any output.
 * @param canOverwriteRelease whether the install commands would overwrite an existing release of the same
 *   name. A new installation then also checks that its namespace is unused.
 */
export function buildHostCheckInstallStep(
  requirements: HostRequirements,
  shell: Shell,
  { canOverwriteRelease }: { readonly canOverwriteRelease: boolean },
): InstallStep {
  const hostChecks = requirements.manualHostChecks.filter(
    (check) => !passesOnlyAfterPreparation(check, requirements),
  )
  const mustNamespaceBeUnused = canOverwriteRelease && !requirements.config.release.isUpgrade
  const namespaceChecks = mustNamespaceBeUnused ? [buildUnusedNamespaceCheck(requirements)] : []
  const checks = [...hostChecks, ...namespaceChecks]
  const { platform } = requirements.config.cluster
  const checklist = [
    buildContextRow(platform, shell),
    ...checks.map((check) => buildChecklistRow(check, shell)),
  ]
  const basicCheck = buildBasicClusterCheck(platform, checks.filter(isPlainStorageClassCheck))
  const otherCommands = checks
    .filter((check) => !isPlainStorageClassCheck(check))
    .map(({ command }) => command)
  const note = hostChecks.every(isPlainStorageClassCheck)
    ? [basicCheck.expected, ...namespaceChecks.map((check) => check.expectedOutput)].join(' ')
    : ''
  const commands = [...basicCheck.commands, ...new Set(otherCommands)]
  return createInstallStep(
    { id: 'check', title: t`Check the host cluster`, note, checklist },
    commands,
    shell,
  )
}

/** Returns the check that nothing is installed in the namespace of the release yet. */
function buildUnusedNamespaceCheck(requirements: HostRequirements): HostCheck {
  const { namespace } = requirements.config.release
  // The trial or the step "Prepare" may have created the namespace, so only its contents count. A claim may
  // contain the data of an earlier installation, unless the user has to provide one.
  const mayHaveClaims =
    mustCreateNamespaceFirst(requirements) ||
    requirements.manualHostChecks.some(
      ({ requiredObject }) => requiredObject.kind === 'PersistentVolumeClaim',
    )
  const kinds = mayHaveClaims ? 'statefulsets,deployments' : 'statefulsets,deployments,pvc'
  const command = formatCommandText('kubectl get', kinds, ['--namespace', namespace])
  const kubectlMessage = 'No resources found'
  const isFleet = requirements.mayOverwriteFleetMember === true
  return {
    id: 'free-name',
    requiredObject: { kind: 'Namespace', namespace: null, name: namespace },
    title: t`Nothing is installed in ${namespace} yet`,
    command,
    expectedOutput: isFleet
      ? t`For each name, the last command should print “${kubectlMessage}”. If it does not, this tool would change the existing installation.`
      : t`The last command should print “${kubectlMessage}”. If it does not, choose another name: this tool would change the existing installation.`,
  }
}

/**
 * Checks whether the user must create the namespace, because an object in it, such as a Secret, must exist
 * before the installation.
 */
export function mustCreateNamespaceFirst({ config, manualHostChecks }: HostRequirements): boolean {
  const namespaceCheckId = `namespace/${config.release.namespace}`
  return manualHostChecks.some(({ id }) => id === namespaceCheckId)
}

/** Returns the command that creates the object of a host check, or null if we have no such command. */
function findCreateCommand({ help }: HostCheck): string | null {
  return help?.kind === 'preparation' ? help.text : null
}

/**
 * Checks whether a host check can pass only after the step "Prepare", because that step creates its object or
 * the namespace of its object.
 */
function passesOnlyAfterPreparation(check: HostCheck, requirements: HostRequirements): boolean {
  if (findCreateCommand(check) !== null) return true
  const isInReleaseNamespace = check.requiredObject.namespace === requirements.config.release.namespace
  return isInReleaseNamespace && mustCreateNamespaceFirst(requirements)
}

/**
 * Returns a list with the one step that creates what must exist before the first pod starts, or an empty list
 * if nothing is needed.
 */
export function buildPrepareSteps(requirements: HostRequirements, shell: Shell): readonly InstallStep[] {
  const { manualHostChecks, config } = requirements
  const openChecks = manualHostChecks.filter(
    (check) => passesOnlyAfterPreparation(check, requirements) && !isCheckConfirmed(config, check.id),
  )
  if (openChecks.length === 0) return []

  const createCommands: string[] = []
  // The user must create the objects for which we have no command, so we can only verify that they exist.
  const verifyCommands: string[] = []
  for (const check of openChecks) {
    const createCommand = findCreateCommand(check)
    if (createCommand === null) verifyCommands.push(check.command)
    else createCommands.push(createCommand)
  }
  const mustUserCreateObjects = verifyCommands.length > 0
  const notes = explainPreparations(openChecks)
  if (mustUserCreateObjects) notes.push(t`Create your own objects in the namespace before you install.`)

  const step = { id: 'prepare', title: t`Prepare`, note: notes.join(' ') }
  if (!mustUserCreateObjects) return [createInstallStep(step, createCommands, shell)]
  const checklist = openChecks.map((check) => buildChecklistRow(check, shell))
  return [createInstallStep({ ...step, checklist }, [...createCommands, ...verifyCommands], shell)]
}

/** Says where to run the commands, and which of their words to replace. */
function explainPreparations(checks: readonly HostCheck[]): string[] {
  const placeholders = checks.flatMap(({ help }) => help?.placeholders ?? [])
  const notes = placeholders.length > 0 ? [describePlaceholders(placeholders)] : []
  const copiesImages = checks.some(({ requiredObject }) => requiredObject.kind === 'Registry')
  if (copiesImages) {
    notes.unshift(
      t`Run this on a machine that can reach both the internet and your registry, after “docker login” and “helm registry login”.`,
    )
  }
  return notes
}
