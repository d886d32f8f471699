import { useState } from 'react'
import type { SettingTrace } from '../../../core/chart/origins/index.ts'
import {
  isSameJson,
  type Finding,
  formatPath,
  getAtPath,
  getCatalogToInstall,
  isEmptyValue,
  isPathPrefix,
  type Json,
  type Path,
} from '../../../core/index.ts'

import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { StatusText } from '../../../ui/Panel.tsx'
import { findTranslatedSettingTitle } from '../../../wizard/help/setting-title.ts'
import { formatSettingValue, withComponentPrefix } from '../../../wizard/summary/settings.ts'
import { goToSettingField } from '../../base/routing/open-field.ts'
import { useShownMemberState } from '../../base/state/shown-cluster.ts'
import { useWizard } from '../../base/state/store.ts'
import {
  findConfigYamlSetting,
  type ExplainedLine,
  type ManifestExplanation,
  findSettingLines,
} from './explain-lines.ts'
import { describeObjectPurpose } from './object-descriptions.ts'
import styles from './OriginPanel.module.css'

// The panel below the manifests that says where the selected line comes from. It shows the line's origins, or
// else the template of the chart.
//
// An origin is a setting that affects a line. Its `role` says how:
// - `value`: the setting supplies the value.
// - `presence`: the line exists because of the setting.
// - `extension`: the setting is empty, and its items would be added to the block of the line.
// - `absence`: another value of the setting would add lines.
//
// A setting can affect the manifests in several places. Each place is a group of consecutive lines.

interface OriginPanelProps {
  /** Describes all manifests. Its `traces` are the origins of all lines. */
  readonly explanation: ManifestExplanation
  /** The selected line. It has its own `origins`, and the Kubernetes `object` to which it belongs. */
  readonly line: ExplainedLine
  /** The setting whose lines the user asked to see, if any. */
  readonly requestedSettingPath: Path | undefined
  readonly finding: Finding | undefined
  /** Scrolls to one of the places that a setting affects. */
  readonly onGoToPlace: (settingPath: Path, placeIndex: number) => void
}

/** The frame of the panel. Its height does not depend on the content. */
export const OriginPanelFrame = ({ children }: React.PropsWithChildren): React.JSX.Element => (
  <section className={styles['panel']} aria-label={t`Where this line comes from`} aria-live="polite">
    {children}
  </section>
)

/** Shows one origin of the line at a time, with a button to step to the next one. */
export function OriginPanel(props: OriginPanelProps): React.JSX.Element {
  const { line, requestedSettingPath, finding } = props
  const origins = listOriginsToShow(props)
  const [originIndex, showNextOrigin] = useOriginIndex(line, origins.length)
  const origin = origins[originIndex]
  if (!origin) return <ChartTemplateOrigin line={line} finding={finding} />

  // A button steps through the places of the shown setting. But if the user has asked for all of `resources`,
  // the first origin may be only `resources.limits.cpu`. The button then steps through the places of
  // `resources`.
  const standsForRequestedSetting = requestedSettingPath !== undefined && originIndex === 0
  const settingPathForButton = standsForRequestedSetting ? requestedSettingPath : origin.settingPath
  return (
    <>
      <SettingHeadline settingPath={origin.settingPath} />
      <p>
        <code className={styles['path']} title={formatPath(origin.settingPath)}>
          <bdi>{formatPath(origin.settingPath)}</bdi>
        </code>
        <NextPlaceButton {...props} settingPath={settingPathForButton} />
      </p>
      <p className={styles['remark']}>
        <span>{finding ? <FindingTitle finding={finding} /> : describeOriginRole(line, origin)}</span>
        {origins.length > 1 && (
          <Button variant="link" onClick={showNextOrigin}>
            {t`${originIndex + 1} of ${origins.length} settings`} ›
          </Button>
        )}
      </p>
    </>
  )
}

/**
 * Returns the index of the origin to show, and a function that steps to the next one. After the last origin,
 * and on another line, it starts with the first origin again.
 */
function useOriginIndex(line: ExplainedLine, originCount: number): readonly [number, () => void] {
  const [selection, setSelection] = useState({ line, index: 0 })
  const index = selection.line === line && originCount > 0 ? selection.index % originCount : 0
  return [index, () => setSelection({ line, index: index + 1 })]
}

/**
 * Lists the origins that the panel shows for a line. The requested setting, if there is one, always comes
 * first.
 */
function listOriginsToShow({
  explanation,
  line,
  requestedSettingPath,
}: OriginPanelProps): readonly SettingTrace[] {
  const isRequested = (origin: SettingTrace): boolean =>
    requestedSettingPath !== undefined && isPathPrefix(requestedSettingPath, origin.settingPath)
  if (requestedSettingPath && !line.origins.some(isRequested)) {
    // The requested setting does not affect this line now. So we make up an origin which says that another
    // value would add lines. The type demands a `source` (who has set the value), but the panel does not read
    // it.
    return [{ settingPath: requestedSettingPath, manifestPath: line.path, role: 'absence', source: 'unset' }]
  }
  if (line.origins.length > 0) {
    return [...line.origins.filter(isRequested), ...line.origins.filter((origin) => !isRequested(origin))]
  }
  // The line has no origins of its own, so the panel shows the settings that would add to its block.
  const addsToBlockOfLine = ({ role, manifestPath }: SettingTrace): boolean =>
    role === 'extension' && isSameJson(manifestPath, line.path)
  return explanation.traces.filter(addsToBlockOfLine)
}

/** Names the template of a line that no single setting decides. */
function ChartTemplateOrigin({
  line,
  finding,
}: Pick<OriginPanelProps, 'line' | 'finding'>): React.JSX.Element {
  const { source: templatePath } = line.object
  return (
    <>
      <p>
        <b>{t`From the chart`}</b>
      </p>
      <p>
        <code>{templatePath}</code>
      </p>
      <p className={styles['remark']}>
        {finding ? <FindingTitle finding={finding} /> : describeChartLine(line)}
      </p>
    </>
  )
}

/** Shows the title and the value of a setting, with a button that opens its field. */
function SettingHeadline({ settingPath }: { readonly settingPath: Path }): React.JSX.Element {
  // For a fleet, the values are those of the selected member, or else of the first member.
  const { effectiveValues, minimalOverrides } = useShownMemberState('first-member', ({ view }) => view)
  const defaults = useWizard(({ config, catalog }) => getCatalogToInstall(config, catalog).defaults)
  const valueText = formatShortValue(getAtPath(effectiveValues, settingPath))
  const titleAndValue = [formatOriginTitle(settingPath), valueText].filter(Boolean).join(': ')
  const defaultNote = describeRelationToDefault(
    getAtPath(minimalOverrides, settingPath),
    getAtPath(defaults, settingPath),
  )
  return (
    <p>
      <span>
        <b>{titleAndValue}</b> ({defaultNote})
      </span>
      <Button variant="link" onClick={() => goToSettingField(settingPath)}>{t`Change`}</Button>
    </p>
  )
}

/** If a setting affects several places, this button jumps to the next place. */
function NextPlaceButton({
  explanation,
  line,
  settingPath,
  onGoToPlace,
}: OriginPanelProps & { readonly settingPath: Path }): React.JSX.Element | null {
  const places = findSettingLines(explanation, settingPath)
  const placeIndex = places.findIndex((lineNumbers) => lineNumbers.includes(line.number))
  if (places.length <= 1 || placeIndex < 0) return null
  const nextPlaceIndex = (placeIndex + 1) % places.length
  return (
    <Button variant="link" onClick={() => onGoToPlace(settingPath, nextPlaceIndex)}>
      {t`${placeIndex + 1} of ${places.length} places`} ›
    </Button>
  )
}

export function FindingTitle({ finding }: { readonly finding: Finding }): React.JSX.Element {
  return <StatusText tone={finding.severity === 'error' ? 'error' : 'warning'}>{finding.title}</StatusText>
}

/** Matches the keys that add nothing to a title: a list index such as `0`, and `enabled`. */
const uninformativeKeyPattern = /^(?:\d+|enabled)$/

/** If no part of a path has a title, the setting is named by this many keys from the end of the path. */
const untitledKeyCount = 2

/**
 * Returns the title that a setting has in the form. A setting without one gets the title of the nearest list
 * or map around it, followed by its own key: `Labels › team`.
 */
export function formatOriginTitle(settingPath: Path): string {
  for (let prefixLength = settingPath.length; prefixLength > 0; prefixLength--) {
    const title = findTranslatedSettingTitle(settingPath.slice(0, prefixLength))
    if (title === undefined) continue
    const keysBelowTitle = settingPath.slice(prefixLength)
    const innerKey = keysBelowTitle.findLast((key) => !uninformativeKeyPattern.test(key))
    return withComponentPrefix([title, innerKey].filter(Boolean).join(' › '), settingPath)
  }
  return formatPath(settingPath.slice(-untitledKeyCount))
}

/** Returns null for values that are too long for the panel: lists, maps and multi-line strings. */
function formatShortValue(value: Json | undefined): string | null {
  if (value === undefined || isEmptyValue(value)) return t`not set`
  const isTooLong = typeof value === 'object' || String(value).includes('\n')
  return isTooLong ? null : formatSettingValue(value)
}

/** Says whether a value is the chart's default, or which default it replaces. */
function describeRelationToDefault(userValue: Json | undefined, chartDefault: Json | undefined): string {
  if (userValue === undefined) return t`the chart’s default`
  const hasDefault = chartDefault !== undefined && !isEmptyValue(chartDefault)
  const defaultText = hasDefault ? formatShortValue(chartDefault) : null
  return defaultText ? t`the chart’s default is ${defaultText}` : t`from your values`
}

/** Says how a setting affects a line. A setting that simply supplies the value needs no remark. */
function describeOriginRole(line: ExplainedLine, { role, manifestPath }: SettingTrace): string {
  // The chart copies all values into a Secret, as the file `config.yaml`.
  const isInConfigYaml = findConfigYamlSetting(line) !== null
  if (isInConfigYaml)
    return t`vCluster reads this file at startup. It contains your values and the chart defaults.`
  if (role === 'absence') return t`With another value, the chart would add lines to this object.`
  if (role === 'extension') return t`The chart writes this block, and this setting adds to it.`
  if (role === 'presence') {
    return isWholeObject(manifestPath)
      ? t`This setting makes the chart create this object.`
      : t`This setting makes the chart add these lines.`
  }
  return isKindLine(line) ? describeObjectPurpose(line.object) : ''
}

/** Returns the remark for a line that no single setting decides. */
function describeChartLine(line: ExplainedLine): string {
  if (line.path.at(-1) === 'vClusterConfigHash') {
    return t`A checksum of the configuration, so that the pods restart when a value changes.`
  }
  const standsForObject = isWholeObject(line.path) || isKindLine(line)
  // The Secret with the configuration contains all settings, so "We found no setting" would be wrong there.
  if (standsForObject || line.object.isConfigSecret) return describeObjectPurpose(line.object)
  return t`We found no setting that changes this line.`
}

/** A path in the manifests starts with the index of its object, so `['3']` is a whole object. */
function isWholeObject(manifestPath: Path): boolean {
  return manifestPath.length === 1
}

function isKindLine(line: ExplainedLine): boolean {
  const [_objectIndex, topLevelField] = line.path
  return topLevelField === 'kind'
}
