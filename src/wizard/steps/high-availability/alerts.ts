import {
  listAlertChecks,
  buildAlertRulesManifest,
  findAlertSettings,
  areValidAlertLabels,
  getBackupPeriodSeconds,
  resolveDeploymentMode,
  isAlertRules,
  isSizeMonitor,
  buildSizeMonitorManifest,
  defaultAlertLabels,
  setAlertLabels,
  setBackupPeriod,
  updateManifests,
  splitManifestTexts,
  areAlertLabelsLocked,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FieldEntry, CollapsibleSection } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import { withManifests, withoutOwnedValues } from '../../set-ups/items.ts'
import type { KeyedItem, OwnedValues, SetUp } from '../../set-ups/set-up.ts'

// The switch "Prometheus alerts". It adds alert rules and a ServiceMonitor to the manifests that the chart
// deploys on the host cluster, and keeps the rules in step with the backup schedule.
//
// All these manifests are one text in the values. The set-up at the end declares which of them belong to the
// alerts.

const manifestsPath = 'experimental.deploy.host.manifestsTemplate'

const isAlertManifest = (text: string): boolean => isAlertRules(text) || isSizeMonitor(text)
const isOwned = ({ elements: [text] }: KeyedItem): boolean =>
  typeof text === 'string' && isAlertManifest(text)
const ownership: OwnedValues = { ownsItemByListPath: { [manifestsPath]: isOwned } }

const alertSwitch = defineSwitch(
  {
    questionId: 'alerts',
    summary: { isAlwaysListed: true },
    paths: [manifestsPath],
    title: 'Prometheus alerts',
    help: 'For the control plane, DNS, etcd, volumes and backups.',
    hostRequirementText:
      'The host cluster needs the Prometheus Operator. The quorum alerts count ready pods, so they miss an etcd member that runs but is cut off.',
  },
  (_, { effective }) => findAlertSettings(effective) !== null,
  (input, isOn) => {
    const valuesWithoutAlerts = withoutOwnedValues(input.config.overrides, ownership)
    const backupPeriod = getBackupPeriodSeconds(valuesWithoutAlerts)
    const newManifests = [
      buildAlertRulesManifest({ labels: defaultAlertLabels, backupPeriod }),
      buildSizeMonitorManifest(defaultAlertLabels),
    ]
    const valuesWithAlerts = newManifests.reduce(
      (values, text) => withManifests(values, manifestsPath, text),
      valuesWithoutAlerts,
    )
    return diffOverridesToEdits(input, isOn ? valuesWithAlerts : valuesWithoutAlerts)
  },
)

const labelsField: FieldEntry = {
  path: manifestsPath,
  title: 'Rule labels',
  help: 'Prometheus must select rules and ServiceMonitors by them.',
  example: 'release=monitoring',
  when: alertSwitch.isActive,
  lens: {
    partName: 'ruleSelector',
    type: 'string',
    defaultValue: defaultAlertLabels,
    read: (manifestsText) => {
      const labels = findAlertSettings(withDottedValue({}, manifestsPath, manifestsText))?.labels
      return labels === defaultAlertLabels ? undefined : labels
    },
    write: (manifestsText, enteredLabels) =>
      updateManifests(manifestsText, isAlertManifest, (text) =>
        setAlertLabels(
          text,
          typeof enteredLabels === 'string' && enteredLabels !== '' ? enteredLabels : defaultAlertLabels,
        ),
      ),
    isLocked: (manifestsText) =>
      typeof manifestsText !== 'string' ||
      splitManifestTexts(manifestsText).filter(isAlertManifest).some(areAlertLabelsLocked),
    findValidationError: (text) =>
      areValidAlertLabels(text) ? null : t`Enter labels such as release=monitoring, separated by commas.`,
  },
}

export const alertsFold: CollapsibleSection = {
  title: 'Alerts',
  when: (config) => resolveDeploymentMode(config) === null, // Only on a host cluster.
  summarise: (config, view) => (alertSwitch.isActive(config, view) ? 'Prometheus' : t`none`),
  entries: [alertSwitch, labelsField],
}

export const prometheusAlertsSetUp: SetUp = {
  question: alertSwitch,
  ...ownership,
  // Runs after each change of the config, and returns the updated values.
  updateAfterChange: (before, { config: { overrides } }) => {
    const manifestsText = getDottedValue(overrides, manifestsPath)
    const oldSettings = findAlertSettings(before.config.overrides)
    const labels = findAlertSettings(overrides)?.labels ?? ''
    // Alert rules that were saved without a ServiceMonitor are restored with their own labels, so an unedited
    // monitor gets the same labels.
    const followsRules = (text: string): boolean =>
      oldSettings !== null &&
      areValidAlertLabels(labels) &&
      text === buildSizeMonitorManifest(oldSettings.labels)
    const newText = updateManifests(manifestsText, isAlertManifest, (text) =>
      followsRules(text)
        ? buildSizeMonitorManifest(labels)
        : setBackupPeriod(text, getBackupPeriodSeconds(overrides)),
    )
    return newText === manifestsText ? overrides : withDottedValue(overrides, manifestsPath, newText)
  },
  // When saved alert rules are restored, they get the current backup period.
  mergeManifestChange: (manifest, _, currentManifest) => {
    const settings = findAlertSettings(withDottedValue({}, manifestsPath, currentManifest))
    return settings ? setBackupPeriod(manifest, settings.backupPeriod) : manifest
  },
  listHostChecks: listAlertChecks,
}
