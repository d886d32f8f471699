import {
  listAlertChecks,
  buildAlertRulesManifest,
  findAlertSettings,
  areValidAlertLabels,
  getBackupPeriodSeconds,
  resolveDeploymentMode,
  isAlertRulesManifest,
  isEtcdSizeServiceMonitor,
  buildEtcdSizeServiceMonitor,
  defaultAlertLabels,
  replaceAlertLabels,
  replaceBackupPeriod,
  updateManifests,
  splitManifestTexts,
  areAlertLabelsLocked,
  type Json,
  type JsonObject,
  type Edit,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { FieldEntry, CollapsibleSection, ConfigCondition, FormState, Lens } from '../../form/step.ts'
import { diffOverridesToEdits, defineSwitch } from '../../form/switch.ts'
import { withManifests, withoutOwnedValues } from '../../set-ups/items.ts'
import type { OwnedValues, SetUp } from '../../set-ups/set-up.ts'

// The switch "Prometheus alerts". It adds two manifests to those that the chart deploys on the host cluster:
// - the "rules", which define the alerts
// - the "monitor", a ServiceMonitor that collects the size of etcd from the API server
//
// One alert depends on the backup period, the time between two backups. This file keeps that period up to
// date.

/** This one setting holds the text of all host manifests, including those of other features. */
const manifestsPath = 'experimental.deploy.host.manifestsTemplate'

function isAlertManifest(manifest: string): boolean {
  return isAlertRulesManifest(manifest) || isEtcdSizeServiceMonitor(manifest)
}

/**
 * Tells which values belong to the alerts, so that turning the switch off removes only those. The text of the
 * host manifests is split into items, one for each manifest. An item has the manifest's text in `elements`.
 */
const valuesOwnedByAlerts: OwnedValues = {
  ownsItemByListPath: {
    [manifestsPath]: ({ elements }) =>
      elements.some((text) => typeof text === 'string' && isAlertManifest(text)),
  },
}

const hasAlerts: ConfigCondition = (_, { effectiveValues }) => findAlertSettings(effectiveValues) !== null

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
  hasAlerts,
  buildAlertSwitchEdits,
)

function buildAlertSwitchEdits(state: FormState, isOn: boolean): readonly Edit[] {
  let values = withoutOwnedValues(state.config.overrides, valuesOwnedByAlerts)
  if (isOn) {
    const backupPeriod = getBackupPeriodSeconds(values)
    const rulesManifest = buildAlertRulesManifest({ labels: defaultAlertLabels, backupPeriod })
    values = withManifests(values, manifestsPath, rulesManifest)
    values = withManifests(values, manifestsPath, buildEtcdSizeServiceMonitor(defaultAlertLabels))
  }
  return diffOverridesToEdits(state, values)
}

/** Reads the labels and the backup period from a text of manifests. Returns null if it has no alert rules. */
function parseAlertSettings(manifestsText: Json | undefined): ReturnType<typeof findAlertSettings> {
  const valuesWithOnlyManifests = withDottedValue({}, manifestsPath, manifestsText)
  return findAlertSettings(valuesWithOnlyManifests)
}

/**
 * Lets a form field read and write only the labels within the two alert manifests. An empty field stands for
 * the default labels.
 */
const alertLabelsLens: Lens = {
  // Any name that tells this field apart from the other fields that edit the host manifests.
  partName: 'ruleSelector',
  type: 'string',
  defaultValue: defaultAlertLabels,
  read: (manifestsText) => {
    const labels = parseAlertSettings(manifestsText)?.labels
    return labels === defaultAlertLabels ? undefined : labels
  },
  write: (manifestsText, enteredLabels) => {
    const labels =
      typeof enteredLabels === 'string' && enteredLabels !== '' ? enteredLabels : defaultAlertLabels
    return updateManifests(manifestsText, isAlertManifest, (manifest) => replaceAlertLabels(manifest, labels))
  },
  // The field is read-only if there are no manifests, or if a Helm template computes the labels.
  isLocked: (manifestsText) =>
    typeof manifestsText !== 'string' ||
    splitManifestTexts(manifestsText).filter(isAlertManifest).some(areAlertLabelsLocked),
  findValidationError: (text) =>
    areValidAlertLabels(text) ? null : t`Enter labels such as release=monitoring, separated by commas.`,
}

const labelsField: FieldEntry = {
  path: manifestsPath,
  title: 'Rule labels',
  help: 'Prometheus must select rules and ServiceMonitors by them.',
  example: 'release=monitoring',
  when: hasAlerts,
  lens: alertLabelsLens,
}

export const alertsSection: CollapsibleSection = {
  title: 'Alerts',
  when: (config) => resolveDeploymentMode(config) === null, // Only on a host cluster.
  summarise: (config, view) => (hasAlerts(config, view) ? 'Prometheus' : t`none`),
  entries: [alertSwitch, labelsField],
}

export const prometheusAlertsSetUp: SetUp = {
  question: alertSwitch,
  ...valuesOwnedByAlerts,
  updateAfterChange: (before, after) => updateAlertManifests(before.config.overrides, after.config.overrides),
  // When the user turns the alerts off, the wizard saves the manifests with the user's edits. The user may
  // then change the backup schedule, and turn the alerts on again. The wizard restores each saved manifest
  // through this function, which gives it the backup period of a freshly generated manifest.
  mergeManifestChange: (savedManifest, _outdatedManifest, freshManifest) => {
    const freshSettings = parseAlertSettings(freshManifest)
    return freshSettings ? replaceBackupPeriod(savedManifest, freshSettings.backupPeriod) : savedManifest
  },
  listHostChecks: listAlertChecks,
}

/** Keeps both manifests in line with the values: the monitor's labels, and the backup period in the rules. */
function updateAlertManifests(oldValues: JsonObject, newValues: JsonObject): JsonObject {
  const oldLabels = findAlertSettings(oldValues)?.labels
  const newLabels = findAlertSettings(newValues)?.labels
  const canRelabelMonitor =
    oldLabels !== undefined && newLabels !== undefined && areValidAlertLabels(newLabels)
  const manifestsText = getDottedValue(newValues, manifestsPath)
  const updatedText = updateManifests(manifestsText, isAlertManifest, (manifest) => {
    // Prometheus must select both manifests by the same labels, so the monitor gets the new labels of the
    // rules. A monitor that the user has edited differs from the one that we generate, and keeps its labels.
    const shouldRelabel = canRelabelMonitor && manifest === buildEtcdSizeServiceMonitor(oldLabels)
    if (shouldRelabel) return buildEtcdSizeServiceMonitor(newLabels)
    // Only the rules have a backup period, so this leaves a monitor as it is.
    return replaceBackupPeriod(manifest, getBackupPeriodSeconds(newValues))
  })
  return updatedText === manifestsText ? newValues : withDottedValue(newValues, manifestsPath, updatedText)
}
