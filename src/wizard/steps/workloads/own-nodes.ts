import { resolveDeploymentMode } from '../../../core/index.ts'
import { allOf, whenSettingIsTrue } from '../../form/conditions.ts'
import { defineField } from '../../form/field.ts'
import type { ConfigCondition, FormRow } from '../../form/step.ts'

// The collapsible sections ("folds") of the Workloads step for nodes that belong to the virtual cluster
// itself: Docker containers and private nodes.
//
// `defineField` takes the path, the title, the help, an example, and the condition under which the field is
// shown.

const dockerPath = 'experimental.docker'
const hasHost: ConfigCondition = (config) => resolveDeploymentMode(config) === null
const usesPrivateNodes = whenSettingIsTrue('privateNodes.enabled')

export const ownNodeFolds: readonly FormRow[] = [
  {
    title: 'Docker nodes, ports and volumes',
    when: (config) => resolveDeploymentMode(config) === 'docker',
    entries: [
      defineField(
        `${dockerPath}.nodes`,
        'Worker nodes',
        'Each is a container that joins the cluster.',
        '- name: worker-1',
      ),
      defineField(
        `${dockerPath}.ports`,
        'Published ports',
        'For the control-plane container.',
        "- '8080:80'",
      ),
      defineField(
        `${dockerPath}.volumes`,
        'Mounted volumes',
        'For the control-plane container.',
        '- /srv/data:/data',
      ),
      defineField(
        `${dockerPath}.env`,
        'Environment variables',
        'For the control-plane container.',
        '- TZ=UTC',
      ),
    ],
  },
  {
    title: 'Private nodes',
    entries: [
      defineField(
        'privateNodes.enabled',
        'Use private nodes',
        'Runs workloads on dedicated nodes. Cannot be changed later.',
        undefined,
        hasHost,
      ),
      defineField(
        'privateNodes.vpn.enabled',
        'Connect by VPN',
        'For nodes that cannot reach the API directly.',
        undefined,
        usesPrivateNodes,
      ),
      defineField(
        'privateNodes.vpn.nodeToNode.enabled',
        'Connect nodes to each other',
        'For nodes in different networks.',
        undefined,
        allOf(usesPrivateNodes, whenSettingIsTrue('privateNodes.vpn.enabled')),
      ),
    ],
  },
]
