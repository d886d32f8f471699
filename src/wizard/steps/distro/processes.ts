import { allOf, beforeVersion, sinceVersion, isK8sDistroSelected } from '../../form/conditions.ts'
import { defineField } from '../../form/field.ts'
import { buildImageFields } from '../../form/images.ts'
import type { FieldEntry, FormRow } from '../../form/step.ts'
import { suggestKubernetesTags } from '../../form/suggest.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'

// The form fields for the Kubernetes components that run inside the control plane: API server, controller
// manager and scheduler.

const k8s = 'controlPlane.distro.k8s'
const api = `${k8s}.apiServer`
const manager = `${k8s}.controllerManager`
const scheduler = `${k8s}.scheduler`
const virtualScheduler = 'controlPlane.advanced.virtualScheduler.enabled'

const virtualSchedulerHelp = 'Replaces the host scheduler. Needs synced host nodes.'

/** The switch, flags and command of each component. */
export const kubernetesComponentFields: readonly FieldEntry[] = [
  {
    ...defineField(`${api}.enabled`, 'API server', 'Serves the API. The control plane exits without it.'),
    isHiddenUnlessSet: true,
  },
  defineField(
    `${api}.extraArgs`,
    'API server flags',
    'Your flags override the built-in ones.',
    yamlExamples.apiServerArgs,
  ),
  defineField(
    `${api}.command`,
    'API server command',
    'Replaces all flags. For debugging only.',
    yamlExamples.command,
  ),
  defineField(
    `${manager}.enabled`,
    'Controller manager',
    'Creates the pods of Deployments and other workloads.',
  ),
  defineField(
    `${manager}.extraArgs`,
    'Controller manager flags',
    'Appended to the command of kube-controller-manager.',
    yamlExamples.controllerManagerArgs,
  ),
  defineField(
    `${manager}.command`,
    'Controller manager command',
    'Runs in place of kube-controller-manager and its flags.',
    yamlExamples.controllerManagerCommand,
  ),
  defineField(`${scheduler}.enabled`, 'Virtual scheduler', virtualSchedulerHelp),
  defineField(virtualScheduler, 'Virtual scheduler', virtualSchedulerHelp, undefined, beforeVersion('0.26')),
  {
    ...defineField(
      virtualScheduler,
      'Virtual scheduler (older key)',
      'Enables the virtual scheduler, like the switch above.',
    ),
    when: sinceVersion('0.26'),
    isHiddenUnlessSet: true,
  },
  defineField(
    `${scheduler}.extraArgs`,
    'Scheduler flags',
    'Only used with the virtual scheduler.',
    yamlExamples.schedulerArgs,
  ),
  defineField(
    `${scheduler}.command`,
    'Scheduler command',
    'Runs in place of kube-scheduler and its flags.',
    yamlExamples.schedulerCommand,
  ),
]

/**
 * Up to chart 0.24, each component has an image of its own. Each line below has the path, the title, the name
 * of the program, and its key in the chart's image table.
 */
export const kubernetesComponentImageRows: readonly FormRow[] = (
  [
    [api, 'API server image', 'kube-apiserver', 'k8sApiServer'],
    [manager, 'Controller manager image', 'kube-controller-manager', 'k8sControllerManager'],
    [scheduler, 'Scheduler image', 'kube-scheduler', 'k8sScheduler'],
  ] as const
).map(([path, title, name, imageTableKey]) => ({
  title,
  when: allOf(isK8sDistroSelected, beforeVersion('0.25')),
  entries: buildImageFields(path, name, {
    tag: {
      help: `Keep ${name} on the version of the others.`,
      suggestions: suggestKubernetesTags(imageTableKey),
    },
  }),
}))
