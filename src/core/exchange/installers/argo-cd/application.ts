import type { Config, Installer } from '../../../config.ts'
import { type Command, command } from '../../../text/shell/command.ts'
import { type OwningObject, owningObject } from '../../targets/owner.ts'

/** The CLI looks for Applications outside `argocd` only in the namespace that it is told. */
export const argoCommand = (
  { name, namespace }: Pick<Installer, 'name' | 'namespace'>,
  verb: string,
  ...options: readonly (readonly [string] | readonly [string, string])[]
): Command =>
  command(
    `argocd app ${verb}`,
    name,
    ...options,
    ...(namespace === 'argocd' ? [] : [['--app-namespace', namespace] as const]),
  )

/** The Argo CD Application that installs the release. */
export const applicationOf = (config: Pick<Config, 'cluster' | 'release'>): OwningObject =>
  owningObject(config, 'argo-cd', { name: config.release.name, namespace: 'argocd' })
