import { t } from '../../../../i18n/index.ts'
import type { HostCheck } from '../../../checks/host-checks.ts'
import { describePlaceholders } from '../../../text/shell/placeholder-note.ts'
import type { Platform } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { buildScriptWithInput, buildShellScript, type Shell } from '../../../text/shell/script.ts'
import type { ChecklistRow, Remedy } from './install-step.ts'

// The texts and commands of the install step "Check the host cluster". A host check is one thing that the
// host cluster must have, such as a storage class. The step starts with a basic check of the kubectl context,
// the nodes and the storage classes, and can have a checklist row for each host check.

type HostCheckHelp = NonNullable<HostCheck['help']>

const clusterDescriptionsByPlatform: Readonly<Partial<Record<Platform, () => string>>> = {
  eks: () => t`your EKS cluster`,
  gke: () => t`your GKE cluster`,
  aks: () => t`your AKS cluster`,
  openshift: () => t`your OpenShift cluster`,
  kind: () => t`your local cluster (such as kind-kind)`,
}

/**
 * Checks whether a host check asks for a storage class and has no instructions to create it. The basic check
 * lists the storage classes anyway, so such a check needs no command of its own.
 */
export const isPlainStorageClassCheck = ({ requiredObject, help }: HostCheck): boolean =>
  requiredObject.kind === 'StorageClass' && !help

/**
 * Returns two commands that show the kubectl context, the nodes and the storage classes, and what they must
 * print.
 */
export function buildBasicClusterCheck(
  platform: Platform | null,
  storageClassChecks: readonly HostCheck[],
): { readonly commands: readonly string[]; readonly expected: string } {
  const expectations = [
    describeCluster(platform),
    t`nodes that are Ready`,
    ...storageClassChecks.map(describeStorageClass),
  ]
  const lastExpectation = expectations.pop() ?? ''
  const expectationList = t`${expectations.join(', ')} and ${lastExpectation}`
  return {
    commands: [
      formatCommandText('kubectl config current-context'),
      formatCommandText('kubectl get', storageClassChecks.length > 0 ? 'nodes,storageclasses' : 'nodes'),
    ],
    expected: t`You should see ${expectationList}.`,
  }
}

export function buildContextRow(platform: Platform | null, shell: Shell): ChecklistRow {
  return {
    id: 'context',
    title: t`kubectl uses the right cluster`,
    script: buildShellScript(formatCommandText('kubectl config current-context'), shell),
    expectedOutput: t`You should see ${describeCluster(platform)}.`,
    remedies: [],
  }
}

function describeCluster(platform: Platform | null): string {
  const describePlatform = platform ? clusterDescriptionsByPlatform[platform] : undefined
  return describePlatform ? describePlatform() : t`your host cluster`
}

function describeStorageClass({ requiredObject: { name } }: HostCheck): string {
  const isDefaultClass = name === ''
  return isDefaultClass ? t`a storage class marked “(default)”` : t`the storage class ${name}`
}

/** EKS Auto Mode has its own driver, with a different name. */
function describeCsiDriver({ requiredObject: { name }, autoModeDriverName }: HostCheck): string {
  if (autoModeDriverName === undefined) return t`the driver ${name}`
  return t`the driver ${name} (Auto Mode: ${autoModeDriverName})`
}

export function buildChecklistRow(check: HostCheck, shell: Shell): ChecklistRow {
  return {
    id: check.id,
    title: check.title,
    script: buildShellScript(check.command, shell),
    expectedOutput: [describeExpectedOutput(check), check.advice].filter(Boolean).join(' '),
    remedies: listHostRemedies(check, shell),
  }
}

/**
 * Matches the word after a command and its verb: `priorityclass/high` in `kubectl get priorityclass/high`.
 */
const resourceArgumentPattern = /^\S*\s\S*\s(?<resourceArgument>\S*)/

/** Says what the command of a check prints if the host cluster has the required object. */
function describeExpectedOutput(check: HostCheck): string {
  const { kind, name, keys } = check.requiredObject
  if (check.expectedOutput) return check.expectedOutput
  if (kind === 'StorageClass') return t`You should see ${describeStorageClass(check)}.`
  if (kind === 'CSIDriver') return t`You should see ${describeCsiDriver(check)}.`
  if (keys) return t`You should see ${keys.join(', ')}.`
  if (kind === 'Node') return t`You should see nodes with these labels.`
  const resourceArgument = resourceArgumentPattern.exec(check.command)?.groups?.['resourceArgument']
  const isRequestedByName = resourceArgument?.endsWith(`/${name}`)
  if (isRequestedByName) return t`You should see ${name}.`
  return t`The command should succeed, and its output should confirm this.`
}

/** Lists the ways to create the object that a check requires; empty if only the user knows how. */
export function listHostRemedies({ requiredObject, help }: HostCheck, shell: Shell): readonly Remedy[] {
  if (!help) return []
  switch (help.kind) {
    case 'commands':
      return [buildCommandsRemedy(help, requiredObject.name, shell)]
    case 'preparation':
      return [buildPreparationRemedy(help, shell)]
    case 'manifest':
      return [buildManifestRemedy(help, requiredObject.name, shell)]
  }
}

/**
 * Offers commands that are needed only if the check fails. The label of each variant says when it applies.
 */
function buildCommandsRemedy(help: HostCheckHelp, objectName: string, shell: Shell): Remedy {
  const variants = help.otherHostVariant ? [help, help.otherHostVariant] : [help]
  const alternatives = variants.map(({ label, text: commands }) => ({
    note: label,
    script: buildShellScript(commands.trimEnd(), shell),
  }))
  return { title: help.title ?? objectName, alternatives }
}

/** Offers commands that the user must always run before the installation. */
function buildPreparationRemedy(help: HostCheckHelp, shell: Shell): Remedy {
  const script = buildShellScript(help.text, shell)
  return { title: help.label, alternatives: [{ note: describePlaceholders(help.placeholders), script }] }
}

/**
 * Offers to create the object from a manifest. A second variant of a manifest is the one for EKS Auto Mode.
 */
function buildManifestRemedy(help: HostCheckHelp, objectName: string, shell: Shell): Remedy {
  const title = help.title ?? t`Create ${objectName}`
  if (!help.otherHostVariant)
    return { title, alternatives: [{ note: '', ...buildKubectlCreateScript(title, help.text, shell) }] }
  const { text: autoModeManifest } = help.otherHostVariant
  return {
    title,
    alternatives: [
      {
        note: t`Without Auto Mode:`,
        ...buildKubectlCreateScript(t`Create ${objectName} without Auto Mode`, help.text, shell),
      },
      {
        note: t`With Auto Mode:`,
        ...buildKubectlCreateScript(t`Create ${objectName} with Auto Mode`, autoModeManifest, shell),
      },
    ],
  }
}

/**
 * Passes a manifest to `kubectl create`, which, unlike `kubectl apply`, never changes an object that exists.
 */
function buildKubectlCreateScript(title: string, manifest: string, shell: Shell) {
  const readingCommand = formatCommandText('kubectl create', ['--filename', '-'])
  return {
    script: buildScriptWithInput({ readingCommand, input: manifest }, shell),
    fold: { title, mutatingCommands: [readingCommand] },
  }
}
