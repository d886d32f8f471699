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
import { type ExplainedLine, type ManifestExplanation, findSettingLines } from './explain-lines.ts'
import { describeChartLine, describeTracedLine } from './line-remarks.ts'
import styles from './OriginPanel.module.css'

// The panel below the manifests that says where the selected line comes from. It shows the settings that
// affect the line, one at a time. If there are none, it shows the template of the chart.
//
// A "trace" records that one setting affects one line or block of the manifests. The `role` of the trace says
// how.
//
// A "place" is a group of consecutive lines that a setting affects. One setting can have several places.

interface OriginPanelProps {
  /** All lines of the manifests, and all traces. */
  readonly explanation: ManifestExplanation
  /** The selected line. */
  readonly line: ExplainedLine
  /** The setting whose lines the user asked to see, if any. */
  readonly requestedSettingPath: Path | undefined
  readonly finding: Finding | undefined
  /** Scrolls to one of the places of a setting. */
  readonly onGoToPlace: (settingPath: Path, placeIndex: number) => void
}

/** The parts of a trace that the panel uses. */
type ShownTrace = Pick<SettingTrace, 'settingPath' | 'manifestPath' | 'role'>

/**
 * Lists the traces to show for the selected line. If the user has requested a setting, the first trace is
 * always about that setting, or about a key inside that setting.
 */
function listTracesToShow({
  explanation,
  line,
  requestedSettingPath,
}: OriginPanelProps): readonly ShownTrace[] {
  if (requestedSettingPath) {
    const isRequested = (trace: SettingTrace): boolean =>
      isPathPrefix(requestedSettingPath, trace.settingPath)
    const requestedTraces = line.traces.filter(isRequested)
    const otherTraces = line.traces.filter((trace) => !isRequested(trace))
    if (requestedTraces.length > 0) return [...requestedTraces, ...otherTraces]
    // The requested setting does not affect this line now. So we make up a trace with the role `absence`,
    // which means that another value of the setting would add lines.
    return [{ settingPath: requestedSettingPath, manifestPath: line.path, role: 'absence' }]
  }
  if (line.traces.length > 0) return line.traces

  // No setting affects the line now. But the line may start a block, such as `env:`, to which an empty
  // setting could add items. The trace of such a setting has the role `extension`.
  return explanation.traces.filter(
    ({ role, manifestPath }) => role === 'extension' && isSameJson(manifestPath, line.path),
  )
}

/**
 * Returns the index of the trace to show, and a function that steps to the next trace. The index returns to 0
 * after the last trace, and when another line is selected.
 */
function useTraceIndex(line: ExplainedLine, traceCount: number): readonly [number, () => void] {
  const [selection, setSelection] = useState({ line, index: 0 })
  const index = selection.line === line && traceCount > 0 ? selection.index % traceCount : 0
  return [index, () => setSelection({ line, index: index + 1 })]
}

/**
 * Shows the setting of one trace. Two buttons lead further:
 * - "1 of 3 places" scrolls to the next place of the setting.
 * - "1 of 2 settings" shows the next trace of the selected line.
 */
export function OriginPanel(props: OriginPanelProps): React.JSX.Element {
  const { line, requestedSettingPath, finding } = props
  const traces = listTracesToShow(props)
  const [traceIndex, showNextTrace] = useTraceIndex(line, traces.length)
  const trace = traces[traceIndex]
  if (!trace) return <ChartTemplateOrigin line={line} finding={finding} />

  // The user may have requested `resources`, while the first trace is only about `resources.limits.cpu`. The
  // user still wants to visit all places of `resources`.
  const showsRequestedSetting = requestedSettingPath !== undefined && traceIndex === 0
  const settingPathToVisit = showsRequestedSetting ? requestedSettingPath : trace.settingPath
  return (
    <>
      <SettingHeadline settingPath={trace.settingPath} />
      <p>
        <code className={styles['path']} title={formatPath(trace.settingPath)}>
          <bdi>{formatPath(trace.settingPath)}</bdi>
        </code>
        <NextPlaceButton {...props} settingPath={settingPathToVisit} />
      </p>
      <p className={styles['remark']}>
        <span>{finding ? <FindingTitle finding={finding} /> : describeTracedLine(line, trace)}</span>
        {traces.length > 1 && (
          <Button variant="link" onClick={showNextTrace}>
            {t`${traceIndex + 1} of ${traces.length} settings`} ›
          </Button>
        )}
      </p>
    </>
  )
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
  // This is the view of the virtual cluster whose manifests are shown. In a fleet, that is the first member
  // until the user selects another member.
  const shownView = useShownMemberState('first-member', ({ view }) => view)
  const defaults = useWizard(({ config, catalog }) => getCatalogToInstall(config, catalog).defaults)
  const valueText = formatShortValue(getAtPath(shownView.effectiveValues, settingPath))
  const titleAndValue = [formatOriginTitle(settingPath), valueText].filter(Boolean).join(': ')
  // `minimalOverrides` has only the overrides that differ from the chart defaults.
  const userValue = getAtPath(shownView.minimalOverrides, settingPath)
  const relationToDefault = describeRelationToDefault(userValue, getAtPath(defaults, settingPath))
  return (
    <p>
      <span>
        <b>{titleAndValue}</b> ({relationToDefault})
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
