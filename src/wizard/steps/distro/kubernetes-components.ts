import { allOf, beforeVersion, sinceVersion, isK8sDistroSelected } from '../../form/conditions.ts'
import { buildImageFields } from '../../form/images.ts'
import type { FieldEntry, FormRow } from '../../form/step.ts'
import { createKubernetesTagSuggester } from '../../form/suggest.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'

// The form fields for the Kubernetes components that run inside the control plane: API server, controller
// manager and scheduler.

const k8sPath = 'controlPlane.distro.k8s'
const apiServerPath = `${k8sPath}.apiServer`
const controllerManagerPath = `${k8sPath}.controllerManager`
const schedulerPath = `${k8sPath}.scheduler`
const olderSchedulerSwitchPath = 'controlPlane.advanced.virtualScheduler.enabled'

const virtualSchedulerHelp = 'Replaces the host scheduler. Needs synced host nodes.'

/** The switch, flags and command of each component. */
export const kubernetesComponentFields: readonly FieldEntry[] = [
  {
    path: `${apiServerPath}.enabled`,
    title: 'API server',
    help: 'Serves the API. The control plane exits without it.',
    isHiddenUnlessSet: true,
  },
  {
    path: `${apiServerPath}.extraArgs`,
    title: 'API server flags',
    help: 'Your flags override the built-in ones.',
    example: yamlExamples.apiServerArgs,
  },
  {
    path: `${apiServerPath}.command`,
    title: 'API server command',
    help: 'Replaces all flags. For debugging only.',
  },
  {
    path: `${controllerManagerPath}.enabled`,
    title: 'Controller manager',
    help: 'A new control plane is never ready without it.',
    isHiddenUnlessSet: true,
  },
  {
    path: `${controllerManagerPath}.extraArgs`,
    title: 'Controller manager flags',
    help: 'Appended to the command of kube-controller-manager.',
    example: yamlExamples.controllerManagerArgs,
  },
  {
    path: `${controllerManagerPath}.command`,
    title: 'Controller manager command',
    help: 'Runs in place of kube-controller-manager and its flags.',
  },
  // The virtual scheduler has a newer and an older switch. The newer switch needs no `when`, because the form
  // hides a field whose path the chart lacks. From 0.26 on, the older switch appears only if the values still
  // set it.
  { path: `${schedulerPath}.enabled`, title: 'Virtual scheduler', help: virtualSchedulerHelp },
  {
    path: olderSchedulerSwitchPath,
    title: 'Virtual scheduler',
    help: virtualSchedulerHelp,
    when: beforeVersion('0.26'),
  },
  {
    path: olderSchedulerSwitchPath,
    title: 'Virtual scheduler (older key)',
    help: 'Enables the virtual scheduler, like the switch above.',
    when: sinceVersion('0.26'),
    isHiddenUnlessSet: true,
  },
  {
    path: `${schedulerPath}.extraArgs`,
    title: 'Scheduler flags',
    help: 'Only used with the virtual scheduler.',
    example: yamlExamples.schedulerArgs,
  },
  {
    path: `${schedulerPath}.command`,
    title: 'Scheduler command',
    help: 'Runs in place of kube-scheduler and its flags.',
  },
]

/** `imageTableKey` is the key under which the chart lists the image tags of the component. */
const componentImages = [
  {
    path: apiServerPath,
    title: 'API server image',
    programName: 'kube-apiserver',
    imageTableKey: 'k8sApiServer',
  },
  {
    path: controllerManagerPath,
    title: 'Controller manager image',
    programName: 'kube-controller-manager',
    imageTableKey: 'k8sControllerManager',
  },
  {
    path: schedulerPath,
    title: 'Scheduler image',
    programName: 'kube-scheduler',
    imageTableKey: 'k8sScheduler',
  },
] as const

/** Up to chart 0.24, each component has an image of its own. */
export const kubernetesComponentImageSections: readonly FormRow[] = componentImages.map(
  ({ path, title, programName, imageTableKey }) => ({
    title,
    when: allOf(isK8sDistroSelected, beforeVersion('0.25')),
    entries: buildImageFields(path, programName, {
      tag: {
        help: `Keep ${programName} on the version of the others.`,
        suggestions: createKubernetesTagSuggester(imageTableKey),
      },
    }),
  }),
)
