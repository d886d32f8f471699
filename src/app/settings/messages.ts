import { t } from '../../i18n/index.ts'
import { formatChartVersion } from '../../core/index.ts'

// The texts of the view "All settings", with one group for each of its parts.

/** The title, the filter and the notices of the view as a whole. */
export const settingsViewMessages = {
  title: () => t`All settings`,
  documentTitle: (name: string) => `${name} - vCluster Wizard`,
  introduction: (chartVersion: string) => t`Every setting of chart ${chartVersion}.`,
  treePaneLabel: () => t`Tree`,
  filterLabel: () => t`Show`,
  invalidAddress: () => t`There is no setting at this address`,
  noneChanged: () => t`No changes yet`,
  noneChangedHint: () => t`All settings have their chart defaults.`,
  noneDeprecated: () => t`No deprecated settings`,
}

/** The labels of the filters, by their IDs. `pro` stands for the settings that need a licence. */
export const settingsFilterLabels = {
  all: () => t`All`,
  changed: () => t`Changed`,
  pro: () => t`Needs Platform`,
  deprecated: () => t`Deprecated`,
}

export const settingsTreeMessages = {
  treeLabel: () => t`Settings`,
  changedTooltip: () => t`Changed`,
  /** Screen readers read this after the name of a row. */
  changedSuffix: () => t`, changed`,
  anyListItem: () => t`each item`,
  anyMapKey: () => t`any name`,
}

/** The pane that shows the selected setting or section. */
export const settingDetailMessages = {
  /** Completes the label of the copy button: "Copy the path". */
  copyButtonSubject: () => t`the path`,
  breadcrumbsLabel: () => t`Parent sections`,
  rootBreadcrumb: () => t`All settings`,
  childListLabel: (sectionKey: string | undefined) =>
    sectionKey === undefined ? t`Top-level settings` : t`Settings in ${sectionKey}`,
  rejectedByChart: (chartMinor: string) =>
    t`The schema of chart ${formatChartVersion(chartMinor)} still has this setting, but the chart fails to render if it is set.`,
  /** `<path></path>` is replaced by the path of the list or map. */
  chooseOrAddEntry: () => t`Each entry of <path></path> has this setting. Choose or add an entry to set it.`,
  changed: () => t`changed`,
}

/** The list of a setting's properties at the end of the detail pane. */
export const settingPropertyMessages = {
  typeLabel: () => t`Type`,
  requiredType: (type: string) => t`${type}, required`,
  defaultLabel: () => t`Default`,
  allowedValuesLabel: () => t`Allowed`,
  chartVersionsLabel: () => t`Charts`,
  wizardStepLabel: () => t`Step`,
}

/** The entries of a list or map, and the controls to add and remove them. */
export const settingEntryMessages = {
  sectionLabel: (name: string) => t`Entries of ${name}`,
  listHeading: () => t`Items`,
  mapHeading: () => t`Entries`,
  noEntries: () => t`None yet.`,
  removeListItem: (index: string) => t`Remove item ${index}`,
  removeMapEntry: (key: string) => t`Remove ${key}`,
  addListItem: () => t`Add an item`,
  newKeyLabel: () => t`Key of a new entry`,
  addMapEntry: () => t`Add`,
  duplicateKey: () => t`An entry with this key already exists.`,
}

/** The detail pane for a setting that the selected chart does not have. */
export const absentSettingMessages = {
  /** `versionRange` is a text such as "in versions 0.20 to 0.32". */
  onlyInOtherVersions: (chartMinor: string, versionRange: string) =>
    t`Chart ${formatChartVersion(chartMinor)} does not have this setting. It exists ${versionRange}.`,
  inNoVersion: () => t`No supported chart version has this setting.`,
  didYouMean: (key: string) => t`Did you mean <link>${key}</link>?`,
  removeFromValues: () => t`Remove it from the values`,
}

/** The small tags beside the name of a setting. */
export const settingTagMessages = {
  needsPlatform: () => t`Platform`,
  needsPlatformTooltip: () => t`Needs vCluster Platform.`,
  rejected: () => t`rejected`,
  rejectedTooltip: () => t`The chart fails to render if this is set`,
  deprecated: () => t`deprecated`,
}

export const searchResultMessages = {
  resultCount: (count: number, query: string) =>
    count === 1 ? t`1 result for “${query}”` : t`${count} results for “${query}”`,
  noResults: () => t`No setting matches all of these words`,
  listLabel: () => t`Settings found`,
  showMore: (count: number) => t`${count} more`,

  bestMatchesGroup: () => t`Best matches`,
  inStepsGroup: () => t`In the steps`,
  helpGroup: () => t`Help`,
  onlyInAllSettingsGroup: () => t`Only in All settings`,
  otherChartVersionsGroup: () => t`Not in this chart version`,

  arrowKeysHint: () => t`select`,
  enterKey: () => 'Enter',
  enterKeyHint: () => t`open`,
  escapeKey: () => 'Esc',
  escapeKeyHint: () => t`go back`,

  valueNotSet: () => t`not set`,
  valueOn: () => t`on`,
  valueOff: () => t`off`,
  entryCount: (count: number) => (count === 1 ? t`1 entry` : t`${count} entries`),
}
