import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for the Kubernetes components in the control plane, in the distributions k8s, k3s and k0s.
// The keys are dotted paths below `controlPlane`. The last entry is about who may reach the API server's load
// balancer.

export const kubernetesComponentsHelp: HelpTable = nestHelp('controlPlane', {
  'distro.k8s.version': {
    help: 'Overrides the tag above if it is set. Kept for values from older charts; use the tag instead.',
  },
  'distro.k8s.image.registry': {
    help: 'Registry host of the Kubernetes image. The registry for all images overrides it.',
  },
  'distro.k8s.image.repository': {
    help: 'Path of the Kubernetes image, without the registry host. Change it if your mirror uses a different path.',
  },
  'distro.k8s.image.tag': {
    help: 'Kubernetes version of the virtual cluster, with a leading v and a patch version. Leave it unset to follow the chart. Upgrade a running cluster one minor version at a time.',
  },
  'distro.k8s.imagePullPolicy': {
    help: 'When a node pulls the Kubernetes image. Empty means the Kubernetes default: Always for the tag latest, otherwise IfNotPresent.',
  },
  'distro.k8s.apiServer.enabled': {
    help: 'Starts the API server of the virtual cluster. If off, the control plane waits for the API server and exits after 5 minutes.',
  },
  'distro.k8s.apiServer.extraArgs': {
    help: 'Flags appended to the generated command, one per entry in the form --name=value. They override flags that vCluster already sets.',
  },
  'distro.k8s.apiServer.command': {
    help: 'Replaces the whole generated command, including certificate, storage and network flags. For debugging only; extra arguments are safer.',
  },
  'distro.k8s.apiServer.image.registry': {
    help: 'Registry host of the API server image. The registry for all images overrides it.',
  },
  'distro.k8s.apiServer.image.repository': {
    help: 'Path of the API server image, without the registry host.',
  },
  'distro.k8s.apiServer.image.tag': {
    help: 'Version of the API server only. Any tag other than the default overrides the Kubernetes version. Keep all components on the same version.',
  },
  'distro.k8s.apiServer.imagePullPolicy': {
    help: 'When a node pulls the API server image. Empty means the Kubernetes default.',
  },
  'distro.k8s.controllerManager.enabled': {
    help: 'Starts the controller manager of the virtual cluster. If off, Deployments create no pods, new namespaces get no default service account and nothing is garbage collected.',
  },
  'distro.k8s.controllerManager.extraArgs': {
    help: 'Flags appended to the generated command, one per entry in the form --name=value.',
  },
  'distro.k8s.controllerManager.command': {
    help: 'Replaces the whole generated command. For debugging only; extra arguments are safer.',
  },
  'distro.k8s.controllerManager.image.registry': {
    help: 'Registry host of the controller manager image. The registry for all images overrides it.',
  },
  'distro.k8s.controllerManager.image.repository': {
    help: 'Path of the controller manager image, without the registry host.',
  },
  'distro.k8s.controllerManager.image.tag': {
    help: 'Version of the controller manager only. Any tag other than the default overrides the Kubernetes version. Keep all components on the same version.',
  },
  'distro.k8s.controllerManager.imagePullPolicy': {
    help: 'When a node pulls the controller manager image. Empty means the Kubernetes default.',
  },
  'distro.k8s.scheduler.enabled': {
    help: 'Schedules pods inside the virtual cluster, so that its taints and scheduler settings apply. Needs nodes synced from the host cluster.',
  },
  'advanced.virtualScheduler.enabled': {
    help: 'Runs a scheduler in the virtual cluster. Needs nodes synced from the host cluster. This is the only key for it up to 0.25, and the older key since.',
  },
  'distro.k8s.scheduler.extraArgs': {
    help: 'Flags appended to the generated command, one per entry in the form --name=value. Only used with a scheduler in the virtual cluster.',
  },
  'distro.k8s.scheduler.command': {
    help: 'Replaces the whole generated command. Only used with a scheduler in the virtual cluster.',
  },
  'distro.k8s.scheduler.image.registry': {
    help: 'Registry host of the scheduler image. The registry for all images overrides it.',
  },
  'distro.k8s.scheduler.image.repository': {
    help: 'Path of the scheduler image, without the registry host.',
  },
  'distro.k8s.scheduler.image.tag': {
    help: 'Version of the scheduler only. Any tag other than the default overrides the Kubernetes version. Keep all components on the same version.',
  },
  'distro.k8s.scheduler.imagePullPolicy': {
    help: 'When a node pulls the scheduler image. Empty means the Kubernetes default.',
  },
  'distro.k8s.env': {
    help: 'Added to the control-plane container after its own variables, and passed to the Kubernetes components.',
  },
  'distro.k8s.resources': {
    help: 'Requests and limits of the init containers. They also decide the quality-of-service class: a Guaranteed pod needs equal requests and limits here too.',
  },
  'distro.k8s.securityContext': {
    help: 'Security context of the init containers, which inherit nothing from the main container. Needed if the namespace enforces the restricted Pod Security Standard.',
  },
  'distro.k3s.image.registry': {
    help: 'Registry host of the k3s image. Empty means the default of the container runtime, normally Docker Hub.',
  },
  'distro.k3s.image.repository': {
    help: 'Path of the k3s image, without the registry host.',
  },
  'distro.k3s.image.tag': {
    help: 'The k3s release, which determines the Kubernetes version. Upgrade one minor version at a time.',
  },
  'distro.k3s.imagePullPolicy': {
    help: 'When a node pulls the k3s image. Empty means the Kubernetes default.',
  },
  'distro.k3s.extraArgs': {
    help: 'Flags appended to the generated k3s command, one per entry.',
  },
  'distro.k3s.command': {
    help: 'Replaces the generated k3s command. For debugging only; extra arguments are safer.',
  },
  'distro.k3s.env': {
    help: 'Added to the control-plane container after its own variables.',
  },
  'distro.k3s.resources': {
    help: 'Requests and limits of the init container that copies the k3s binary.',
  },
  'distro.k3s.securityContext': {
    help: 'Security context of that init container, which inherits nothing from the main container.',
  },
  'distro.k3s.token': {
    help: 'Secret shared by the k3s servers. If empty, vCluster generates and stores one. A value here is stored in plain text in the values file.',
  },
  'distro.k0s.image.registry': {
    help: 'Registry host of the k0s image. Empty means the default of the container runtime, normally Docker Hub.',
  },
  'distro.k0s.image.repository': {
    help: 'Path of the k0s image, without the registry host.',
  },
  'distro.k0s.image.tag': {
    help: 'The k0s release, which determines the Kubernetes version. Upgrade one minor version at a time.',
  },
  'distro.k0s.imagePullPolicy': {
    help: 'When a node pulls the k0s image. Empty means the Kubernetes default.',
  },
  'distro.k0s.extraArgs': {
    help: 'Flags appended to the generated k0s command, one per entry.',
  },
  'distro.k0s.command': {
    help: 'Replaces the generated k0s command. For debugging only; extra arguments are safer.',
  },
  'distro.k0s.env': {
    help: 'Added to the control-plane container after its own variables.',
  },
  'distro.k0s.resources': {
    help: 'Requests and limits of the init container that copies the k0s binary.',
  },
  'distro.k0s.securityContext': {
    help: 'Security context of that init container, which inherits nothing from the main container.',
  },
  'distro.k0s.config': {
    help: 'Complete k0s configuration. It replaces the generated one, so it must include network ranges and storage settings.',
  },
  'service.spec.loadBalancerSourceRanges': {
    help: 'CIDRs that can reach the load balancer of the API server. If empty, access is not restricted.',
  },
})
