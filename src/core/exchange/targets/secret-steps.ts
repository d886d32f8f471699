import { t } from '../../../i18n/index.ts'
import type { Fleet } from '../../config.ts'
import { commandText, outOf } from '../../text/shell/command.ts'
import type { Shell } from '../../text/shell/script.ts'
import { type InstallStep, plainStep } from './install-step.ts'
import {
  actionsSecret,
  isPrivate,
  privateFolder,
  secretObjectsFile,
  secretValuesFile,
} from './private-files.ts'
import type { TargetFile } from './target.ts'

interface Installation {
  readonly target: string
  readonly kind: Fleet['kind']
  readonly files: readonly TargetFile[]
  readonly shell: Shell
}

interface Instruction {
  readonly title: string
  readonly note: string
  readonly commands?: string
}

/** How the private files reach the tool; no step if there are none. */
export const secretsStep = (installation: Installation): readonly InstallStep[] =>
  installation.files.some(({ name }) => isPrivate(name))
    ? [stepOf('secrets', handOver(installation), installation.shell)]
    : []

/** Names the files in which secrets were left out; no step if there are none. */
export function fillInStep({ files, shell }: Installation, placeholder: string): readonly InstallStep[] {
  // Beside private files, the others have the placeholder only in comments.
  const privateFiles = files.filter(({ name }) => isPrivate(name))
  const names = (privateFiles.length > 0 ? privateFiles : files)
    .filter(({ text }) => text.includes(placeholder))
    .map(({ name }) => name)
  const note = t`Replace every ${placeholder} in ${names.join(', ')}.`
  return names.length > 0 ? [stepOf('fill-in', { title: t`Fill in the secrets`, note }, shell)] : []
}

const stepOf = (id: string, { commands = '', ...step }: Instruction, shell: Shell): InstallStep => ({
  ...plainStep({ ...step, id }, [commands], shell),
  readsFiles: true,
})

function handOver({ target, kind, files }: Installation): Instruction {
  const title = t`Keep the secrets out of Git`
  const keep = t`Git ignores ${privateFolder}. Keep a copy in a safe place: every upgrade needs it.`
  if (target === 'flux')
    return {
      title: t`Create the Secrets`,
      note: t`Flux reads the secret values from a Secret in the namespace of each virtual cluster. To keep that file in Git, encrypt it with SOPS.`,
      commands: commandText('kubectl apply', ['--filename', secretObjectsFile]),
    }
  const commands = files.every(({ name }) => isPrivate(name)) ? commandText('cd', privateFolder) : ''
  if (target === 'argocd')
    return {
      title,
      note: `${t`Argo CD cannot read Helm values from a Secret, so you apply this file yourself, and anyone who can view the Application sees them. For a variable, “From a Secret” avoids both.`} ${keep}`,
      commands,
    }
  if (kind === 'pull-requests')
    return {
      title: t`Save the secret values in GitHub`,
      note: t`The workflow reads them from this Actions secret. Anyone who can push a branch can use it.`,
      commands: commandText('gh secret set', actionsSecret, outOf(secretValuesFile)),
    }
  if (target === 'terraform')
    return {
      title,
      note: `${keep} ${t`The Terraform state contains them too, and plans may print them: never commit or publish either.`}`,
    }
  return { title, note: keep, commands }
}
