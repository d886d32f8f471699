import type { HelpTable } from '../form/step.ts'
import { nestHelp, buildPluginRbacHelp } from './help-builders.ts'

// The help texts for the plugins of the control plane. Each table maps the dotted path of a setting to its
// title and help. `*` stands for the name of a plugin, and the key `''` for the section itself.
// `nestHelp(path, table)` puts a table below a path.

const pluginSettingsHelp: HelpTable = {
  '': { title: 'Plugin', help: 'One control-plane plugin.' },
  name: {
    title: 'Container name',
    help: 'Name of the plugin container. Empty means the key of this entry.',
  },
  image: {
    title: 'Image',
    help: 'Full reference of the plugin image. The registry for all images is prepended.',
  },
  imagePullPolicy: {
    title: 'Pull policy',
    help: 'When a node pulls the image: IfNotPresent, Always or Never.',
  },
  config: { title: 'Configuration', help: 'Settings passed to the plugin.' },
  command: {
    title: 'Command',
    help: 'Command of the init container. Without a command and arguments, it copies the plugin.',
  },
  args: {
    title: 'Arguments',
    help: 'Arguments of the init container. Without a command and arguments, it copies the plugin.',
  },
  resources: { title: 'Resources', help: 'Requests and limits of the plugin container.' },
  securityContext: {
    title: 'Security context',
    help: 'User, privileges and capabilities of the plugin container.',
  },
  volumeMounts: {
    title: 'Volume mounts',
    help: 'Mounts of the container, replacing the one that the plugin is copied to.',
  },
  rbac: { title: 'Permissions', help: 'What the plugin allows the control plane to do in the host cluster.' },
  ...nestHelp('rbac.role', buildPluginRbacHelp('Role')),
  ...nestHelp('rbac.clusterRole', buildPluginRbacHelp('ClusterRole')),
}

/** Settings that only older kinds of plugins have. */
const legacyPluginSettingsHelp: HelpTable = {
  version: {
    title: 'Kind',
    help: 'With v2, the plugin is copied into the control plane. Any other kind runs as a sidecar.',
  },
  command: { title: 'Command', help: 'Command of the container.' },
  args: { title: 'Arguments', help: 'Arguments of the container.' },
  volumeMounts: { title: 'Volume mounts', help: 'Mounts of the plugin container.' },
  optional: { title: 'Optional', help: 'Lets the control plane start without waiting for the plugin.' },
  workingDir: { title: 'Working directory', help: 'Directory that the sidecar starts in.' },
  env: { title: 'Environment variables', help: 'Variables added to the sidecar.' },
  envFrom: {
    title: 'Variables from objects',
    help: 'ConfigMaps and Secrets whose entries become environment variables of the sidecar.',
  },
  lifecycle: { title: 'Lifecycle', help: 'Hooks that run after the sidecar starts and before it stops.' },
  livenessProbe: { title: 'Liveness probe', help: 'The sidecar is restarted if this check fails.' },
  readinessProbe: {
    title: 'Readiness probe',
    help: 'The pod receives no requests while this check fails.',
  },
  startupProbe: { title: 'Startup probe', help: 'Delays the other probes until the sidecar has started.' },
}

/** Plugins of the control plane. */
export const pluginsHelp: HelpTable = {
  plugins: { title: 'Plugins', help: 'Plugins that init containers copy into the control plane, by name.' },
  ...nestHelp('plugins.*', pluginSettingsHelp),
  plugin: {
    title: 'Plugins (older key)',
    help: 'Plugins of older kinds, by name. Add new ones under plugins.',
  },
  ...nestHelp('plugin.*', { ...pluginSettingsHelp, ...legacyPluginSettingsHelp }),
}
