import { t } from '../../../i18n/index.ts'
import {
  buildShellCommand,
  type CommandPart,
  concatShellWords,
  type PrintedCommand,
  redirectFromFile,
  redirectToFile,
  type ShellWord,
  wordWithShellVariables,
} from '../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildShellAssertion,
  declarePlaceholderVariable,
  indentCommands,
  prependShellCheck,
  shellCode,
} from '../../../core/text/shell/compose.ts'
import { buildRemainsExistGuard, buildReleaseSelector } from '../host-guard.ts'
import { getSecretAndLeaseNames, type RunbookContext } from '../runbook-context.ts'
import {
  kubectl,
  kubectlWithoutNamespace,
  type RunbookBlock,
  runbookBlock,
  buildGetIfExistsCommand,
} from '../write.ts'
import { getWorkFilePath, runWithWorkFolder } from '../../../core/text/shell/backup-files.ts'
import {
  buildSaveCertificatesCommands,
  describeSavedCertificates,
} from '../../../core/cluster/needs/save-certificates.ts'

// The commands that save the Secret with the certificates of a virtual cluster, and put it back after its
// namespace was deleted or its release uninstalled. Kubeconfigs and tokens are only valid with its keys.

const savedFile = wordWithShellVariables('$CERTIFICATES')
const authorityOutput = String.raw`jsonpath={.data.ca\.crt}`

/** The saved Secret names the old Service as its owner, so Kubernetes would delete it within seconds. */
const detachPatch = JSON.stringify({ metadata: { ownerReferences: null, uid: null, resourceVersion: null } })

export function buildSaveCertificatesBlock(context: RunbookContext): RunbookBlock {
  return runbookBlock.titledCommand(
    t`Save the certificates`,
    runWithWorkFolder(
      ...buildSaveCertificatesCommands(context.config.release, { kubeContext: context.context }),
    ),
    describeSavedCertificates(),
  )
}

export function buildPutCertificatesBackBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const { name, namespace } = context.config.release
  const findNamespaceCommand = kubectlWithoutNamespace(context, 'get', 'namespace', namespace, [
    '--ignore-not-found',
  ])
  const script = runWithWorkFolder(
    ...buildFileChecks(context),
    assignShellVariable('saved', buildReadFileCommand(authorityOutput)),
    assignShellVariable('current', buildReadSecretCommand(context, authorityOutput, ['--ignore-not-found'])),
    shellCode`test "$saved" != "$current" || { echo 'The certificates are already in place.'; exit 0; }`,
    ...buildNewInstallationCheck(context),
    ...buildNotInUseCheck(context),
    ...buildWriteSecretCommands(context),
  )
  return [
    runbookBlock.command(
      declarePlaceholderVariable('CERTIFICATES', 'FILE'),
      t`Replace FILE with the file of the saved certificates. If you have none, skip "Put the certificates back".`,
    ),
    runbookBlock.titledCommand(
      t`Put the certificates back`,
      prependShellCheck(buildRemainsExistGuard(findNamespaceCommand, 'namespace'), script),
      t`Certificates that the block replaces are saved in a file.`,
    ),
    runbookBlock.introduction(
      t`Only if it printed "Replaced:", because a new installation was running already:`,
    ),
    runbookBlock.titledCommand(
      t`Restart with the old certificates`,
      kubectl(context, 'delete', 'pod', buildReleaseSelector(name)),
      t`If you scaled the control plane to 0, and it still has its data, scale it up again.`,
    ),
  ]
}

function buildFileChecks(context: RunbookContext): readonly PrintedCommand[] {
  const secret = `${context.config.release.namespace}/${getSecretAndLeaseNames(context).certificatesSecret}`
  const readIdentity = buildReadFileCommand('jsonpath={.kind}/{.metadata.namespace}/{.metadata.name}')
  const readKey = buildReadFileCommand(
    concatShellWords('jsonpath={.data.', wordWithShellVariables('$key'), '}'),
  )
  const keyCheck = buildShellAssertion(shellCode`test -n "$(${readKey})"`, 'the file lacks a key.')
  return [
    buildShellAssertion(
      shellCode`test "$(${readIdentity})" = ${`Secret/${secret}`}`,
      `the file is not a copy of the Secret ${secret}.`,
    ),
    shellCode`for key in 'ca\.crt' 'ca\.key' 'sa\.key'; do${indentCommands([keyCheck])}done`,
  ]
}

/** The Secret is deleted with the Service, so the Service must be gone, or newer than the saved Secret. */
function buildNewInstallationCheck(context: RunbookContext): readonly PrintedCommand[] {
  const timeOutput = 'jsonpath={.metadata.creationTimestamp}'
  const service = `service/${context.config.release.name}`
  return [
    assignShellVariable('secret_time', buildReadFileCommand(timeOutput)),
    assignShellVariable('service_time', buildGetIfExistsCommand(context, service, timeOutput)),
    buildShellAssertion(
      shellCode`test -z "$service_time" || { test -n "$secret_time" && expr "$service_time" '>' "$secret_time" >/dev/null; }`,
      'this virtual cluster was not installed again after these certificates were issued. Check the file and the context.',
    ),
  ]
}

/**
 * The file may come from an older virtual cluster with the same name on another host cluster. A new
 * installation has no workloads outside kube-system, unless a GitOps tool has already deployed some.
 */
function buildNotInUseCheck(context: RunbookContext): readonly PrintedCommand[] {
  const { kindAndName } = context.controlPlane
  const selector = `vcluster.loft.sh/managed-by=${context.config.release.name},vcluster.loft.sh/namespace!=kube-system`
  const readReplicas = buildGetIfExistsCommand(context, kindAndName, 'jsonpath={.spec.replicas}')
  return [
    assignShellVariable(
      'workloads',
      kubectl(context, 'get', 'pod,pvc', ['--selector', selector], ['--output', 'name']),
    ),
    assignShellVariable('replicas', readReplicas),
    buildShellAssertion(
      shellCode`test -z "$workloads" || test -z "$replicas" || test "$replicas" = 0`,
      `this virtual cluster has workloads. To go on, pause Flux or Argo CD, and scale ${kindAndName} to 0.`,
    ),
  ]
}

/** `replace --force` would delete the current Secret before the API server has accepted the saved one. */
function buildWriteSecretCommands(context: RunbookContext): readonly PrintedCommand[] {
  const file = getWorkFilePath('saved.yaml')
  const input = [['--filename', '-'], redirectFromFile(file)] as const
  const create = indentCommands([kubectl(context, 'create', ...input)])
  const replace = indentCommands([
    ...buildSaveCertificatesCommands(context.config.release, {
      extension: '.replaced-certs.yaml',
      label: 'Replaced',
      kubeContext: context.context,
    }),
    kubectl(context, 'replace', ...input),
  ])
  return [
    buildReadFileCommand('yaml', redirectToFile(file)),
    shellCode`if test -z "$current"; then${create}else${replace}fi`,
  ]
}

function buildReadSecretCommand(
  context: RunbookContext,
  output: string,
  ...parts: readonly CommandPart[]
): PrintedCommand {
  const { certificatesSecret } = getSecretAndLeaseNames(context)
  return kubectl(context, 'get', `secret/${certificatesSecret}`, ['--output', output], ...parts)
}

/** With `--local`, kubectl only reads the file. */
function buildReadFileCommand(output: ShellWord, ...parts: readonly CommandPart[]): PrintedCommand {
  return buildShellCommand(
    'kubectl patch',
    ['--local'],
    ['--filename', '-'],
    redirectFromFile(savedFile),
    ['--type', 'merge'],
    ['--patch', output === 'yaml' ? detachPatch : '{}'],
    ['--output', output],
    ...parts,
  )
}
