import { t } from '../../../../i18n/index.ts'
import type { Manifest } from '../../../chart/render/chart.ts'
import type { HostCheck } from '../../../checks/host-checks.ts'
import type { Config } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { buildShellScript, type Shell } from '../../../text/shell/script.ts'
import { buildHostOverview, isCoveredByOverview, buildChecklistRow } from './check-host.ts'
import { type InstallStep, createInstallStep } from './install-step.ts'

// The first two steps of an installation: checking the host cluster, and creating the objects that must exist
// before the first pod starts. A host check is one thing that the host cluster must have, such as a storage
// class or a Secret. In a check, `needs` is the required object, and `help` says how to create it. Help of
// the kind `preparation` is a command that the user runs before the installation.

/** The requirements of an installation for the host cluster. */
interface HostRequirements {
  readonly config: Pick<Config, 'cluster' | 'release' | 'confirmedChecks'>
  readonly manifests: readonly Manifest[]
  readonly manualHostChecks: readonly HostCheck[]
  /** Whether the virtual cluster is one of a group that is installed together. */
  readonly isOneOfSeveral?: boolean
}

/**
 * Checks whether the user must create the namespace, because an object in it, such as a Secret, must exist
 * before the installation.
 */
export const needsNamespace = ({ config, manualHostChecks }: HostRequirements): boolean =>
  manualHostChecks.some(({ id }) => id === `namespace/${config.release.namespace}`)

/** Returns true if a check can only pass after the step that prepares the installation. */
const needsPreparation = ({ help, requiredObject }: HostCheck, requirements: HostRequirements): boolean =>
  help?.kind === 'preparation' ||
  (needsNamespace(requirements) && requiredObject.namespace === requirements.config.release.namespace)

/**
 * Returns the read-only step that checks the host cluster: one block of commands if all checks are simple,
 * else a checklist.
 * @param mustBeFree whether to check also that nothing is installed under the name yet
 */
export function buildHostCheckInstallStep(
  mustBeFree: boolean,
  requirements: HostRequirements,
  shell: Shell,
): InstallStep {
  const { cluster, release } = requirements.config
  const checks = requirements.manualHostChecks.filter((check) => !needsPreparation(check, requirements))
  const nameChecks = mustBeFree && !release.isUpgrade ? [buildFreeNameCheck(requirements)] : []
  // Simple checks are storage classes that the overview of the cluster lists anyway. Other checks get a row
  // each.
  const isSimple = checks.every(isCoveredByOverview)
  const { commands, expected } = buildHostOverview(
    cluster.platform,
    requirements.manifests,
    isSimple ? checks : [],
  )
  const step = { id: 'check', title: t`Check the host cluster` }
  const rows = [...(isSimple ? [] : checks), ...nameChecks]
  const allCommands = [...commands, ...new Set(rows.map(({ command }) => command))]
  if (isSimple) {
    const note = [expected, ...nameChecks.map((check) => check.expectedOutput)].join(' ')
    return createInstallStep({ ...step, note }, allCommands, shell)
  }
  const contextRow = {
    id: 'context',
    title: t`kubectl uses the right cluster, with enough nodes`,
    script: buildShellScript(commands.join('\n'), shell),
    expected,
    remedies: [],
  }
  return createInstallStep(
    { ...step, checklist: [contextRow, ...rows.map((check) => buildChecklistRow(check, shell))] },
    allCommands,
    shell,
  )
}

/** Returns the check that nothing is installed in the namespace of the release yet. */
function buildFreeNameCheck(requirements: HostRequirements): HostCheck {
  const { namespace } = requirements.config.release
  const [command, expectedOutput] = needsNamespace(requirements)
    ? [
        formatCommandText('kubectl get', 'statefulsets,deployments', ['--namespace', namespace]),
        'No resources found',
      ]
    : [formatCommandText('kubectl get', 'namespace', namespace), 'not found']
  return {
    id: 'free-name',
    requiredObject: { kind: 'Namespace', namespace: null, name: namespace },
    title: t`Nothing is installed in ${namespace} yet`,
    command,
    expectedOutput: requirements.isOneOfSeveral
      ? t`For each name, the last command should print “${expectedOutput}”. If it does not, this tool would change the existing installation.`
      : t`The last command should print “${expectedOutput}”. If it does not, choose another name: this tool would change the existing installation.`,
  }
}

/**
 * Returns the step that creates what must exist before the first pod starts, in the order of the checks;
 * empty if nothing is needed.
 */
export function buildPrepareSteps(requirements: HostRequirements, shell: Shell): readonly InstallStep[] {
  const checks = requirements.manualHostChecks.filter(
    (check) =>
      needsPreparation(check, requirements) && !requirements.config.confirmedChecks.includes(check.id),
  )
  if (checks.length === 0) return []
  const preparationCommands = checks.flatMap(({ help }) => (help?.kind === 'preparation' ? [help.text] : []))
  const manualChecks = checks.filter(({ help }) => help?.kind !== 'preparation')
  const commands = preparationCommands.join('\n')
  const notes = [
    ...(commands.includes('docker buildx')
      ? [
          t`Run this on a machine that can reach both the internet and your registry, after “docker login” and “helm registry login”.`,
        ]
      : []),
    ...explainPlaceholders(commands),
    ...(manualChecks.length > 0 ? [t`Create your own objects in the namespace before you install.`] : []),
  ]
  // A checklist is needed only if the user must create objects for which we have no command.
  const step = {
    id: 'prepare',
    title: t`Prepare`,
    note: notes.join(' '),
    ...(manualChecks.length > 0 && { checklist: checks.map((check) => buildChecklistRow(check, shell)) }),
  }
  return [
    createInstallStep(step, [...preparationCommands, ...manualChecks.map((check) => check.command)], shell),
  ]
}

/** Says how to replace the words in capitals that stand for secret values in the commands. */
function explainPlaceholders(commands: string): readonly string[] {
  const passwordNote = /\bUSER\b/.test(commands)
    ? t`Replace USER and PASSWORD.`
    : t`Replace each PASSWORD with the value of its key.`
  return [
    ...(/\bPASSWORD\b/.test(commands) ? [passwordNote] : []),
    ...(commands.includes('=WHOLE_')
      ? [
          t`Replace each word that starts with WHOLE_ with the whole value of the variable, not only its password.`,
        ]
      : []),
    ...(commands.includes('PERCENT_ENCODED_')
      ? [t`Fill in each PERCENT_ENCODED_ login as it would be written in a URL: @ becomes %40.`]
      : []),
  ]
}
