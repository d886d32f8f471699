import { t } from '../../../../i18n/index.ts'
import { chooseCoreDnsImage } from '../../../cluster/topology/images/images.ts'
import { corednsCapability } from '../../../cluster/topology/pods/coredns-pod.ts'
import { getContextPaths } from '../../../cluster/topology/pods/host-pods.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editList, fix } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { usesDefaultDeployment } from './coredns.ts'

/** Matches CoreDNS's own images, also in a mirror. */
const officialImagePattern = /(?:^|\/)coredns\/coredns:v?1\.(?<minor>\d+)\.\d+(?:@|$)/
const firstMinorWithCapability = 11

const capabilitiesExample = (capabilities: JsonObject, image = ''): RuleExample =>
  ruleExample.controlPlane({
    coredns: { security: { containerSecurityContext: { capabilities } }, deployment: { image } },
  })

export const corednsCapabilityRule: Rule = {
  id: 'coredns-capability',
  severity: 'error',
  stops: 'dns',
  versions: { from: '0.26' },
  title: 'CoreDNS lacks a capability',
  why: 'Since CoreDNS 1.11, its program is marked as needing NET_BIND_SERVICE. Linux refuses to start it without that capability, on any port.',
  docs: ['coredns/coredns Dockerfile@v1.11.3', 'loft-sh/vcluster pkg/coredns/template.go@v0.36.1'],
  check: checkCapability,
  examples: {
    bad: [
      capabilitiesExample({ drop: ['ALL'] }),
      capabilitiesExample({ drop: ['NET_RAW', corednsCapability] }, 'coredns/coredns:1.11.1'),
      capabilitiesExample({ drop: ['all'] }, 'example/dns:1'),
    ],
    good: [
      {},
      capabilitiesExample({ drop: ['ALL'], add: [corednsCapability] }),
      capabilitiesExample({ drop: ['NET_RAW'] }),
      capabilitiesExample({ drop: ['ALL'] }, 'coredns/coredns:1.10.1'),
    ],
  },
}

function checkCapability(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const contextPath = getContextPaths('coredns').container
  const addPath = [...contextPath, 'capabilities', 'add']
  const dropPath = [...contextPath, 'capabilities', 'drop']
  const [added = [], dropped = []] = [addPath, dropPath].map((path) =>
    read.list(values, path).map((name) => read.string(name, []).toUpperCase()),
  )
  const edits = []
  const dropIndex = dropped.indexOf(corednsCapability)
  if (dropIndex >= 0) edits.push(editList.remove(context, [...dropPath, String(dropIndex)]))
  // CRI-O also accepts the name with the prefix `CAP_`.
  if (dropped.includes('ALL') && !added.some((name) => name.endsWith(corednsCapability)))
    edits.push(editList.append(context, addPath, corednsCapability))
  const isPrivileged = read.isTrue(values, [...contextPath, 'privileged'])
  if (edits.length === 0 || isPrivileged || !usesDefaultDeployment(values)) return []

  const finding = { paths: [dropPath], fix: fix.toConfirm(t`Allow NET_BIND_SERVICE`, ...edits) }
  const minor = officialImagePattern.exec(chooseCoreDnsImage(context))?.groups?.['minor']
  if (minor === undefined) {
    const message = t`Your security context drops NET_BIND_SERVICE, without which CoreDNS usually cannot start. Your image is not checked.`
    return [{ ...finding, severity: 'warning', message }]
  }
  const message = t`Your security context drops NET_BIND_SERVICE, so CoreDNS will not start.`
  return Number(minor) < firstMinorWithCapability ? [] : [{ ...finding, message }]
}
