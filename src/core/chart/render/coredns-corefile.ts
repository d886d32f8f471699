import { isTruthyInGo, toGoStringOrEmpty } from '../../text/go/print.ts'
import { indentEveryLine } from './block-scalars.ts'
import type { TemplateContext } from './context.ts'

// Reproduces the Corefile, the configuration of CoreDNS, as charts up to 0.25 write it. The white space is
// exactly that of the chart's template `vcluster.corefile` in templates/_coredns.tpl.

/** Writes the DNS zones that CoreDNS serves besides `cluster.local`, each with a leading space. */
export type ExtraDnsZonesFormatter = (context: TemplateContext) => string

/** Checks whether CoreDNS runs inside the control plane, instead of in pods of its own. */
export function isCoreDnsEmbedded(context: TemplateContext): boolean {
  return isTruthyInGo(context.getValue('controlPlane.coredns.embedded'))
}

/** Writes the Corefile, already indented to stand below `Corefile: |-`. */
export function formatIndentedCorefile(
  context: TemplateContext,
  formatExtraDnsZones: ExtraDnsZonesFormatter,
): string {
  const customCorefile = context.getValue('controlPlane.coredns.overwriteConfig')
  if (isTruthyInGo(customCorefile)) return indentEveryLine(8, toGoStringOrEmpty(customCorefile))

  const isEmbedded = isCoreDnsEmbedded(context)
  const needsVclusterPlugin = isEmbedded && isTruthyInGo(context.getValue('networking.resolveDNS'))
  const rewritesNodeNames = isTruthyInGo(context.getValue('networking.advanced.proxyKubelets.byHostname'))
  const hostFallbackZone = fallsBackToHostDns(context) ? 'cluster.local ' : ''
  return joinLines([
    '  .:1053 {',
    '      errors',
    '      health',
    '      ready',
    needsVclusterPlugin ? '      vcluster' : null,
    rewritesNodeNames
      ? '      rewrite name regex .*\\.nodes\\.vcluster\\.com kubernetes.default.svc.cluster.local'
      : null,
    `      kubernetes${formatExtraDnsZones(context)} cluster.local in-addr.arpa ip6.arpa {`,
    isEmbedded ? '          kubeconfig /data/vcluster/admin.conf' : null,
    '          pods insecure',
    `          fallthrough ${hostFallbackZone}in-addr.arpa ip6.arpa`,
    '      }',
    '      hosts /etc/NodeHosts {',
    '          ttl 60',
    '          reload 15s',
    '          fallthrough',
    '      }',
    '      prometheus :9153',
    `      ${formatForwardRule(context)}`,
    '      cache 30',
    '      loop',
    '      loadbalance',
    '  }',
    '',
    '  import /etc/coredns/custom/*.server',
  ])
}

/** Joins lines and blocks of lines. A null stands for an optional part that is left out. */
export function joinLines(parts: readonly (string | null)[]): string {
  return parts.filter((part) => part !== null).join('\n')
}

function fallsBackToHostDns(context: TemplateContext): boolean {
  return isTruthyInGo(context.getValue('networking.advanced.fallbackHostCluster'))
}

/**
 * Chooses the resolvers for names outside the cluster. Network policies may block the host's own resolver, so
 * `fallbackDns` is added if they are enabled.
 */
function formatForwardRule(context: TemplateContext): string {
  // The control plane replaces the placeholder in double braces.
  if (fallsBackToHostDns(context)) return 'forward . {{.HOST_CLUSTER_DNS}}'
  if (!isTruthyInGo(context.getValue('policies.networkPolicy.enabled'))) return 'forward . /etc/resolv.conf'
  return `forward . /etc/resolv.conf ${toGoStringOrEmpty(context.getValue('policies.networkPolicy.fallbackDns'))} {
          policy sequential
      }`
}
