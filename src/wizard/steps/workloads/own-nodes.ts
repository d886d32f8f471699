import { resolveDeploymentMode } from '../../../core/index.ts'
import { allOf, whenSettingIsTrue } from '../../form/conditions.ts'
import type { ConfigCondition, FormRow } from '../../form/step.ts'

// The collapsible sections of the Workloads step for nodes that belong to the virtual cluster itself: Docker
// containers and private nodes.

const dockerPath = 'experimental.docker'
const hasHostCluster: ConfigCondition = (config) => resolveDeploymentMode(config) === null
const usesPrivateNodes = whenSettingIsTrue('privateNodes.enabled')

export const dockerAndPrivateNodeSections: readonly FormRow[] = [
  {
    title: 'Docker nodes, ports and volumes',
    when: (config) => resolveDeploymentMode(config) === 'docker',
    entries: [
      {
        path: `${dockerPath}.nodes`,
        title: 'Worker nodes',
        help: 'Each is a container that joins the cluster.',
        example: '- name: worker-1',
      },
      {
        path: `${dockerPath}.ports`,
        title: 'Published ports',
        help: 'For the control-plane container.',
        example: "- '8080:80'",
      },
      {
        path: `${dockerPath}.volumes`,
        title: 'Mounted volumes',
        help: 'For the control-plane container.',
        example: '- /srv/data:/data',
      },
      {
        path: `${dockerPath}.env`,
        title: 'Environment variables',
        help: 'For the control-plane container.',
        example: '- TZ=UTC',
      },
    ],
  },
  {
    title: 'Private nodes',
    entries: [
      {
        path: 'privateNodes.enabled',
        title: 'Use private nodes',
        help: 'Runs workloads on dedicated nodes. Cannot be changed later.',
        when: hasHostCluster,
      },
      {
        path: 'privateNodes.vpn.enabled',
        title: 'Connect by VPN',
        help: 'For nodes that cannot reach the API directly.',
        when: usesPrivateNodes,
      },
      {
        path: 'privateNodes.vpn.nodeToNode.enabled',
        title: 'Connect nodes to each other',
        help: 'For nodes in different networks.',
        when: allOf(usesPrivateNodes, whenSettingIsTrue('privateNodes.vpn.enabled')),
      },
    ],
  },
]
