import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for the features of vCluster Platform, the product that manages virtual clusters: the
// connection to it, sleep and deletion. Each table maps the dotted path of a setting to its title and help.
// The key `''` stands for the section itself. `nestHelp(path, table)` puts a table below a path.

const connectionHelp: HelpTable = {
  apiKey: { title: 'Access key', help: 'The Secret with the access key for the platform.' },
  'apiKey.secretName': {
    title: 'Secret',
    help: 'Name of the Secret. Empty means vcluster-platform-api-key.',
  },
  'apiKey.namespace': {
    title: 'Namespace',
    help: 'Namespace of the Secret. Empty means that of the control plane.',
  },
  'apiKey.createRBAC': {
    title: 'Create the Role',
    help: 'Lets the control plane read the Secret in another namespace.',
  },
  project: { title: 'Project', help: 'Platform project that the virtual cluster belongs to.' },
}

const sleepExclusionsHelp: HelpTable = {
  '': { title: 'Exclusions', help: 'Workloads that never sleep.' },
  selector: { title: 'Selector', help: 'Which workloads never sleep.' },
  'selector.labels': { help: 'Labels that exclude a workload from sleep.' },
}

const sleepHelp: HelpTable = {
  '': { title: 'Sleep', help: 'Stops workloads while nobody uses the virtual cluster.' },
  auto: { title: 'Automatic sleep', help: 'When workloads are put to sleep and woken.' },
  'auto.afterInactivity': {
    help: 'Idle time after which workloads are scaled down, such as 3h. The largest unit is h. Needs vCluster Platform.',
  },
  'auto.schedule': { help: 'When workloads are put to sleep, as a cron expression.' },
  'auto.timezone': {
    help: 'Time zone of the schedules, such as Europe/London. Empty means UTC.',
  },
  'auto.wakeup': { title: 'Wake-up', help: 'Wakes workloads on a schedule, without waiting for activity.' },
  'auto.wakeup.schedule': {
    help: 'When workloads are woken, as a cron expression.',
  },
  ...nestHelp('auto.exclude', sleepExclusionsHelp),
}

/** The older form of `sleep`, at `sleepMode` or `experimental.sleepMode`. */
const legacySleepModeHelp: HelpTable = {
  '': { title: 'Sleep mode', help: 'Stops workloads while nobody uses the virtual cluster.' },
  enabled: {
    title: 'Use sleep mode',
    help: 'Enables sleep mode. If off, the other settings have no effect.',
  },
  timeZone: {
    help: 'Time zone of the schedules, such as Europe/London. Empty means UTC.',
  },
  autoSleep: { title: 'Automatic sleep', help: 'When workloads are put to sleep.' },
  'autoSleep.afterInactivity': {
    help: 'Idle time after which workloads are scaled down, such as 3h. The largest unit is h. Needs vCluster Platform.',
  },
  'autoSleep.schedule': { help: 'When workloads are put to sleep, as a cron expression.' },
  ...nestHelp('autoSleep.exclude', sleepExclusionsHelp),
}

const legacyWakeupHelp: HelpTable = {
  '': { title: 'Wake-up', help: 'Wakes workloads on a schedule, without waiting for activity.' },
  schedule: { help: 'When workloads are woken, as a cron expression.' },
}

/** The connection to vCluster Platform, sleep and deletion, each also under its older keys. */
export const vclusterPlatformHelp: HelpTable = {
  ...nestHelp('platform', {
    '': { title: 'Platform', help: 'The connection to vCluster Platform.' },
    ...connectionHelp,
  }),
  external: { title: 'External (older key)', help: 'Settings for products outside the chart, up to 0.31.' },
  ...nestHelp('external.platform', {
    '': { title: 'Platform (older key)', help: 'The connection to vCluster Platform, up to 0.31.' },
    ...connectionHelp,
  }),
  ...nestHelp('sleep', sleepHelp),
  ...nestHelp('sleepMode', { ...legacySleepModeHelp, ...nestHelp('autoWakeup', legacyWakeupHelp) }),
  ...nestHelp('experimental.sleepMode', {
    ...legacySleepModeHelp,
    ...nestHelp('autoSleep.wakeup', legacyWakeupHelp),
  }),
  ...nestHelp('deletion', {
    '': { title: 'Deletion', help: 'Protection from deletion, and automatic deletion when idle.' },
    prevent: { title: 'Prevent deletion', help: 'Protects the virtual cluster from being deleted.' },
    auto: { title: 'Automatic deletion', help: 'When the virtual cluster is deleted automatically.' },
    'auto.afterInactivity': {
      title: 'After inactivity',
      help: 'Idle time after which the virtual cluster is deleted, such as 720h.',
    },
  }),
}
