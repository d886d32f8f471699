import { t } from '../../../i18n/index.ts'
import { getInstallerOfDownload } from '../../exchange/installers/tools.ts'
import { type PrintedCommand, commandAfterDoubleDash } from '../../text/shell/command.ts'
import { buildConnectCommand } from '../../exchange/installers/shared/commands.ts'
import { warnOfSecretFiles } from './install.ts'
import { buildApplyChangeBlocks } from './installers.ts'
import { isEffectiveSettingTrue, type RunbookContext } from './runbook-context.ts'
import { kubectl, type SectionWriter, runbookBlock } from './write.ts'

// Two sections of the runbook: running a first pod, and upgrading the virtual cluster.

/** Runs kubectl in the virtual cluster, without changing the context. */
const kubectlInVirtualCluster = ({ config }: RunbookContext, ...words: readonly string[]): PrintedCommand =>
  buildConnectCommand(config, commandAfterDoubleDash('kubectl', ...words))

/**
 * Meets the Pod Security Standard "restricted", which the virtual cluster or the host cluster may enforce.
 */
const securityContext = {
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
}

const restrictedNginx = [
  '--image=nginxinc/nginx-unprivileged',
  '--override-type=strategic',
  `--overrides=${JSON.stringify({ spec: { containers: [{ name: 'hello', securityContext }] } })}`,
]

/** Explains how to run a pod in the virtual cluster, and where to find it in the host cluster. */
export const writeFirstPodSection: SectionWriter = (facts) => ({
  id: 'first-pod',
  title: t`First pod`,
  blocks: [
    runbookBlock.command(
      [
        kubectlInVirtualCluster(facts, 'run', 'hello', ...restrictedNginx),
        kubectlInVirtualCluster(facts, 'get', 'pods'),
      ],
      t`The pod is Running within a minute. Your own manifests and Helm charts work in the same way.`,
    ),
    // Pods on private nodes are not synced.
    ...(isEffectiveSettingTrue(facts, ['privateNodes', 'enabled'])
      ? []
      : [
          runbookBlock.command(
            kubectl(facts, 'get', 'pods'),
            t`The host cluster runs the same pod under a longer name.`,
          ),
        ]),
    runbookBlock.command(kubectlInVirtualCluster(facts, 'delete', 'pod/hello')),
  ],
})

/** Explains how to change the virtual cluster later. */
export const writeUpgradeSection: SectionWriter = (facts) => {
  const installer = getInstallerOfDownload(facts.config)
  return {
    id: 'upgrade',
    title: t`Upgrade`,
    blocks: [
      runbookBlock.text(
        t`Back up first. Then open the values file in the wizard as a running cluster, and choose another version or change settings: it shows the safe steps, and what cannot be changed.`,
      ),
      ...warnOfSecretFiles(facts),
      ...buildApplyChangeBlocks({ after: facts, installer, isPaused: false, keepsVersions: true }),
    ],
  }
}
