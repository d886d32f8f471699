import {
  alertChecks,
  alertRulesManifest,
  alertSettingsOf,
  areAlertLabels,
  backupPeriodOf,
  deploymentModeOf,
  isAlertRules,
  isSizeMonitor,
  sizeMonitorManifest,
  usualAlertLabels,
  withAlertLabels,
  withBackupPeriod,
  withChangedManifests,
  manifestTexts,
  areAlertLabelsLocked,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { valueAt, withValue } from '../../form/conditions.ts'
import type { FieldEntry, FoldSet } from '../../form/step.ts'
import { editsTo, switchEntry } from '../../form/switch.ts'
import { withManifests, withoutOwned } from '../../set-ups/items.ts'
import type { Item, Ownership, SetUp } from '../../set-ups/set-up.ts'

const manifests = 'experimental.deploy.host.manifestsTemplate'

const isForAlerts = (text: string): boolean => isAlertRules(text) || isSizeMonitor(text)
const isOwned = ({ entries: [text] }: Item): boolean => typeof text === 'string' && isForAlerts(text)
const owned: Ownership = { items: { [manifests]: isOwned } }

const alertSwitch = switchEntry(
  {
    choice: 'alerts',
    summary: { isAlwaysStated: true },
    paths: [manifests],
    title: 'Prometheus alerts',
    help: 'For the control plane, DNS, etcd, volumes and backups.',
    needs:
      'The host cluster needs the Prometheus Operator. The quorum alerts count ready pods, so they miss an etcd member that runs but is cut off.',
  },
  (_, { effective }) => alertSettingsOf(effective) !== null,
  (input, isOn) => {
    const rest = withoutOwned(input.config.overrides, owned)
    const backupPeriod = backupPeriodOf(rest)
    const fresh = [
      alertRulesManifest({ labels: usualAlertLabels, backupPeriod }),
      sizeMonitorManifest(usualAlertLabels),
    ]
    const added = fresh.reduce((values, text) => withManifests(values, manifests, text), rest)
    return editsTo(input, isOn ? added : rest)
  },
)

const labelsField: FieldEntry = {
  path: manifests,
  title: 'Rule labels',
  help: 'Prometheus must select rules and ServiceMonitors by them.',
  example: 'release=monitoring',
  when: alertSwitch.isActive,
  lens: {
    name: 'ruleSelector',
    type: 'string',
    usual: usualAlertLabels,
    read: (whole) => {
      const labels = alertSettingsOf(withValue({}, manifests, whole))?.labels
      return labels === usualAlertLabels ? undefined : labels
    },
    write: (whole, part) =>
      withChangedManifests(whole, isForAlerts, (text) =>
        withAlertLabels(text, typeof part === 'string' && part !== '' ? part : usualAlertLabels),
      ),
    isLocked: (whole) =>
      typeof whole !== 'string' || manifestTexts(whole).filter(isForAlerts).some(areAlertLabelsLocked),
    rejection: (text) =>
      areAlertLabels(text) ? null : t`Enter labels such as release=monitoring, separated by commas.`,
  },
}

export const alertsFold: FoldSet = {
  title: 'Alerts',
  when: (config) => !deploymentModeOf(config),
  summarise: (config, view) => (alertSwitch.isActive(config, view) ? 'Prometheus' : t`none`),
  entries: [alertSwitch, labelsField],
}

export const prometheusAlerts: SetUp = {
  question: alertSwitch,
  ...owned,
  needs: (before, { config: { overrides } }) => {
    const whole = valueAt(overrides, manifests)
    const [old, { labels = '' } = {}] = [before.config.overrides, overrides].map(
      (values) => alertSettingsOf(values) ?? undefined,
    )
    // Alert rules that were saved without a ServiceMonitor are restored with their own labels, so an unedited monitor gets the same labels.
    const followsRules = (text: string): boolean =>
      old !== undefined && areAlertLabels(labels) && text === sizeMonitorManifest(old.labels)
    const next = withChangedManifests(whole, isForAlerts, (text) =>
      followsRules(text) ? sizeMonitorManifest(labels) : withBackupPeriod(text, backupPeriodOf(overrides)),
    )
    return next === whole ? overrides : withValue(overrides, manifests, next)
  },
  carryOver: (manifest, _, present) => {
    const settings = alertSettingsOf(withValue({}, manifests, present))
    return settings ? withBackupPeriod(manifest, settings.backupPeriod) : manifest
  },
  host: alertChecks,
}
