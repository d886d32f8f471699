import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for telemetry, logging, and single settings at the top level of the values. Each table maps
// the dotted path of a setting to its title and help. The key `''` stands for the section itself.
// `nestHelp(path, table)` puts a table below a path.

export const generalHelp: HelpTable = {
  ...nestHelp('telemetry', {
    '': { title: 'Telemetry', help: 'Usage data that the control plane sends.' },
    enabled: {
      help: 'Lets the control plane send usage data. Turn it off if there is no internet access.',
    },
    instanceCreator: {
      title: 'Creator',
      help: 'Tool that created the virtual cluster, as reported in usage data. The tool sets this itself.',
    },
    machineID: {
      title: 'Machine',
      help: 'Identifier of the machine that created it, as reported in usage data.',
    },
    platformUserID: {
      title: 'Platform user',
      help: 'Identifier of the platform user, as reported in usage data.',
    },
    platformInstanceID: {
      title: 'Platform instance',
      help: 'Identifier of the platform, as reported in usage data.',
    },
  }),
  ...nestHelp('logging', {
    '': { title: 'Logging', help: 'Log format of the control plane.' },
    encoding: {
      help: 'Format of the log lines: console for people, json for log collectors.',
    },
    file: { title: 'Log file', help: 'A log file that sidecars can read.' },
    'file.enabled': {
      title: 'Write a log file',
      help: 'Also writes the log to the volume vcluster-logs, which sidecars can mount. Uses up to 600Mi.',
    },
  }),
  global: {
    title: 'Global values',
    help: 'Values that a parent chart shares with its subcharts. This chart does not read them.',
  },
  pro: {
    title: 'Pro (older key)',
    help: 'Adds permissions for the platform to the ClusterRole. It does not enable any features.',
  },
  serviceCIDR: {
    title: 'Service addresses (older key)',
    help: 'Older key for the Service address range.',
  },
}
