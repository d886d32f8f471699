import type { Release } from '../../config.ts'
import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  redirectToFile,
  toInputFileArgument,
  type ShellWord,
} from '../../text/shell/command.ts'
import { getWorkFilePath, buildRenameToBackupCommands } from '../../text/shell/backup-files.ts'
import { buildShellAssertion } from '../../text/shell/compose.ts'

// Install and the runbook both save the Secret without whose keys old kubeconfigs and tokens stop working.

export const getCertificatesSecretName = (releaseName: string): string => `${releaseName}-certs`

export const describeSavedCertificates = (): string =>
  t`Only you can read the file. Its keys give full access to the virtual cluster: store it with the backup.`

interface SaveOptions {
  readonly extension?: string
  readonly label?: string
  readonly kubeContext?: ShellWord | undefined
}

/** The commands need a work folder. */
export function buildSaveCertificatesCommands(
  { name, namespace }: Pick<Release, 'name' | 'namespace'>,
  { extension = '.certs.yaml', label = 'Certificates', kubeContext }: SaveOptions = {},
): readonly PrintedCommand[] {
  const file = getWorkFilePath('current.yaml')
  return [
    buildShellCommand(
      'kubectl get',
      `secret/${getCertificatesSecretName(name)}`,
      ['--output', 'yaml'],
      redirectToFile(file),
      ['--namespace', namespace],
      ...(kubeContext === undefined ? [] : [['--context', kubeContext] as const]),
    ),
    buildShellAssertion(
      buildShellCommand('grep -q', 'ca.key:', toInputFileArgument(file)),
      'the Secret has no keys.',
    ),
    ...buildRenameToBackupCommands(name, file, extension, label),
  ]
}
