import type { InstallerDetails } from '../../../../core/config.ts'
import {
  buildHelmUpgradeWithOptions,
  buildValuesFileOptions,
} from '../../../../core/exchange/installers/shared/commands.ts'
import type { PrintedCommand, ShellOption } from '../../../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildShellAssertion,
  defineShellFunction,
  shellCode,
} from '../../../../core/text/shell/compose.ts'
import { buildReleaseHelmCommand } from '../../write.ts'
import { dryRunOption } from '../dry-run/dry-run.ts'
import { buildCheckApplicationCommands, buildCheckFileCommands } from './argo-cd.ts'
import { assertFound, type EtcdContext, testHashInManifests } from './checks.ts'
import { readFields } from './lock.ts'

// The few parts of a rebuild of etcd that depend on the installer. None of them needs the installer while the
// API is stopped.

export interface Rebuild {
  readonly from: EtcdContext
  readonly to: EtcdContext
  readonly installer: InstallerDetails
  /** The file with the new values, which only Helm gets from the script. */
  readonly valuesFile: string
}

export interface InstallerParts {
  readonly functions: readonly PrintedCommand[]
  /** Verbs by resource. */
  readonly rights: Readonly<Record<string, string>>
  readonly checksBeforeLock: readonly PrintedCommand[]
  /** Set if the script deploys the new values itself. */
  readonly deployment?: { readonly command: PrintedCommand; readonly isDoneTest: PrintedCommand }
}

export function buildInstallerParts(rebuild: Rebuild): InstallerParts {
  const { from, installer } = rebuild
  const ownerChecks = [
    readFields(from, 'found', '{.metadata.labels}{.metadata.annotations}'),
    shellCode`found="$found $managers"`,
    ...listForeignOwners(installer).map(({ title, pattern }) =>
      assertFound('!', pattern, `${title} manages this release, but these steps are for another installer.`),
    ),
  ]
  if (installer.tool === 'helm') {
    const parts = buildHelmParts(rebuild)
    return { ...parts, checksBeforeLock: [...ownerChecks, ...parts.checksBeforeLock] }
  }
  const argoChecks =
    installer.tool === 'argo-cd'
      ? [...buildCheckApplicationCommands(from, installer), ...buildCheckFileCommands(installer)]
      : []
  return { functions: [], rights: {}, checksBeforeLock: [...ownerChecks, ...argoChecks] }
}

/** Another installer would bring the old values back. The patterns match its marks and field managers. */
const listForeignOwners = ({ tool }: InstallerDetails) =>
  [
    { id: 'flux', title: 'Flux', pattern: '[.]fluxcd[.]io/name"' },
    {
      id: 'argo-cd',
      title: 'Argo CD',
      pattern: 'argocd[.]argoproj[.]io/(instance|tracking-id)"|(Apply|Update),argocd-controller$',
    },
    // Under Argo CD, its own marks prove more than a manager, which may be that of a former installer.
    ...(tool === 'helm'
      ? [{ id: 'terraform', title: 'Terraform', pattern: '(Apply|Update),terraform-provider' }]
      : []),
  ].filter(({ id }) => id !== tool)

function buildHelmParts({ to, valuesFile }: Rebuild): InstallerParts {
  const upgrade = (...options: readonly ShellOption[]) =>
    shellCode`${buildHelmUpgradeWithOptions(to.config.release, to.catalog, [...buildValuesFileOptions(valuesFile), ...options])} $conflicts`
  const readRelease = assignShellVariable(
    'release',
    buildReleaseHelmCommand(to, 'get metadata', ['--output', 'json']),
  )
  const checkFile = defineShellFunction(
    'check_file',
    readRelease,
    // The unlock takes over the replicas. Only Helm 4 has the option, and only for server-side apply.
    shellCode`case "$release" in *'"applyMethod":"ssa"'*) conflicts=--force-conflicts ;; *) conflicts= ;; esac`,
    assignShellVariable('found', upgrade(dryRunOption)),
    buildShellAssertion(
      testHashInManifests(to),
      `${valuesFile} has other values than this plan was made for.`,
    ),
  )
  const deploy = defineShellFunction(
    'deploy',
    readRelease,
    buildShellAssertion(
      shellCode`case "$release" in *'"status":"pending-'*) false ;; esac`,
      `an upgrade is still pending. If it no longer runs, delete the newest Secret sh.helm.release.v1.${to.config.release.name}.v*, and run the block again. Do not roll back: that may break etcd.`,
    ),
    shellCode`check_file`,
    // A closed terminal would leave the release pending, and Helm would refuse every further upgrade.
    buildShellAssertion(
      shellCode`(trap '' HUP; ${upgrade()})`,
      'etcd is rebuilt, but the new values are not deployed. Run the block again. Do not roll back: that may break etcd.',
    ),
  )
  const isDeployed = defineShellFunction(
    'is_deployed',
    shellCode`${readRelease} || exit 1`,
    shellCode`case "$values $release" in new*'"status":"deployed"'*) ;; *) false ;; esac`,
  )
  return {
    functions: [checkFile, deploy, isDeployed],
    rights: { secrets: 'create update' },
    checksBeforeLock: [
      shellCode`check_file`,
      // A failed deployment may have changed other objects than the hash shows.
      shellCode`found=$release`,
      assertFound(
        '',
        '"status":"deployed"',
        'the last deployment has not succeeded. Finish it, or roll it back.',
      ),
    ],
    deployment: { command: shellCode`deploy`, isDoneTest: shellCode`is_deployed` },
  }
}
