import { t } from '../../../../i18n/index.ts'
import { type JsonObject } from '../../../text/json.ts'
import { listRequiredKubeOvnSettings } from '../../startup-validation/index.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext, RawFinding } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// With private nodes, a virtual cluster has its own worker machines, and so its own network. These rules
// check the IP ranges of that network, and the settings of the network plugin Kube-OVN.

const podCidrPath = splitDottedPath('networking.podCIDR')
const serviceCidrPath = splitDottedPath('networking.serviceCIDR')
const privateNodesEnabledPath = splitDottedPath('privateNodes.enabled')
const kubeOvnPath = splitDottedPath('controlPlane.advanced.cloudControllerManager.kubeOvn')

/** Matches a range such as `10.96.0.0/12`. */
const ipv4RangePattern = /^\d{1,3}(?:\.\d{1,3}){3}\/\d{1,2}$/

// Data for the examples of the rules.
const requiredKubeOvnSettings = { vpc: 'team', loadBalancers: { externalSubnet: 'out' } }

export const privateNodeCidrRule: Rule = {
  id: 'private-nodes-cidr',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { from: '0.26' },
  title: 'Pod and Service IP ranges overlap',
  why: 'Pods and Services of private nodes need separate ranges. Otherwise traffic may go to the wrong destination.',
  docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
  check: checkRangeOverlap,
  examples: {
    bad: [
      networkingExample({ podCIDR: '10.96.0.0/11', serviceCIDR: '10.100.0.0/16' }),
      networkingExample({ podCIDR: '10.99.0.0/32', serviceCIDR: '10.99.0.0/16' }),
      networkingExample({ podCIDR: '10.99.255.255/32', serviceCIDR: '10.99.0.0/16' }),
    ],
    good: [
      networkingExample({ podCIDR: '10.64.0.0/16', serviceCIDR: '10.100.0.0/16' }),
      {},
      networkingExample({ podCIDR: '10.99.0.0/16', serviceCIDR: '10.100.0.0/16' }),
      // This rule does not report invalid ranges.
      networkingExample({ podCIDR: '10.99.0.0/33', serviceCIDR: '10.99.0.0/16' }),
      networkingExample({ podCIDR: '10.99.0.256/32', serviceCIDR: '10.99.0.0/16' }),
    ],
  },
}

export const kubeOvnSetupRule: Rule = {
  id: 'kube-ovn-setup',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  versions: { from: '0.37' },
  stops: 'api',
  title: 'Incomplete Kube-OVN settings',
  why: 'Kube-OVN needs private nodes, a VPC and subnets. Otherwise the control plane exits at startup.',
  docs: ['loft-sh/vcluster pkg/config/validation.go@v0.37.0-rc.1'],
  check: checkKubeOvn,
  examples: {
    bad: [
      kubeOvnExample({}),
      kubeOvnExample(requiredKubeOvnSettings, { isPrivate: false }),
      kubeOvnExample({ ...requiredKubeOvnSettings, podRoutes: { enabled: true } }),
    ],
    good: [kubeOvnExample(requiredKubeOvnSettings), {}],
  },
}

function checkRangeOverlap({ values }: RuleContext): readonly RawFinding[] {
  if (!hasPrivateNodes(values)) return []
  const podRange = read.string(values, podCidrPath)
  const serviceRange = read.string(values, serviceCidrPath)
  if (!ipv4RangePattern.test(podRange) || !ipv4RangePattern.test(serviceRange)) return []
  // Two CIDR ranges never overlap partly: if they overlap, one contains the other.
  const hasOverlap = containsIpRange(podRange, serviceRange) || containsIpRange(serviceRange, podRange)
  if (!hasOverlap) return []
  return [
    {
      paths: [podCidrPath, serviceCidrPath],
      message: t`Pods (${podRange}) and Services (${serviceRange}) may get the same address: use separate ranges.`,
      fix: fix.toConfirm(
        t`Use the default ranges`,
        editValue.unset(podCidrPath),
        editValue.unset(serviceCidrPath),
      ),
    },
  ]
}

function checkKubeOvn({ values }: RuleContext): readonly RawFinding[] {
  const kubeOvnEnabledPath = [...kubeOvnPath, 'enabled']
  if (!read.isTrue(values, kubeOvnEnabledPath)) return []
  if (!hasPrivateNodes(values)) {
    const message = t`Kube-OVN works with private nodes only.`
    return [{ paths: [kubeOvnEnabledPath, privateNodesEnabledPath], message }]
  }
  return listRequiredKubeOvnSettings(values)
    .filter((dottedPath) => read.string(values, splitDottedPath(dottedPath)) === '')
    .map((dottedPath) => ({
      paths: [splitDottedPath(dottedPath)],
      message: t`Kube-OVN needs ${dottedPath}.`,
    }))
}

// Builders for the examples of the rules.

function networkingExample(networking: JsonObject): RuleExample {
  return { overrides: { privateNodes: { enabled: true }, networking } }
}

function kubeOvnExample(settings: JsonObject, { isPrivate = true } = {}): RuleExample {
  const controlPlane = { advanced: { cloudControllerManager: { kubeOvn: { enabled: true, ...settings } } } }
  const otherSections: JsonObject = isPrivate ? { privateNodes: { enabled: true } } : {}
  return { chart: '0.37', ...ruleExample.controlPlane(controlPlane, otherSections) }
}
