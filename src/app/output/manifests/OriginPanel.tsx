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
import { VerdictLine } from '../../../ui/Panel.tsx'
import { findTranslatedSettingTitle } from '../../../wizard/help/setting-title.ts'
import { formatSettingValue, withComponentPrefix } from '../../../wizard/summary/settings.ts'
import { openField } from '../../base/routing/open-field.ts'
import { useShownMemberState } from '../../base/state/shown-cluster.ts'
import { useWizard } from '../../base/state/store.ts'
import {
  findConfigYamlSetting,
  type ExplainedLine,
  type ManifestExplanation,
  findSettingLines,
} from './explain-lines.ts'
import { describeObjectPurpose } from './object-words.ts'
import styles from './OriginPanel.module.css'

// The panel below the manifests that says where the selected line comes from. An "origin" is a setting that
// decides the line. Its `role` says how: it supplies the value, makes the lines appear or stay away, or
// extends a block. The `path` of a line starts with the index of its object, so `['3', 'kind']` is the `kind`
// line of an object, and a path of length 1 is the whole object.

/** Returns the title of a setting in the form, or that of the nearest list or map around it. */
export function formatOriginTitle(setting: Path): string {
  for (let length = setting.length; length > 0; length--) {
    const title = findTranslatedSettingTitle(setting.slice(0, length))
    if (title === undefined) continue
    // Add the innermost key below that title, other than a list index or `enabled`.
    const innerKey = setting.slice(length).findLast((key) => !/^(?:\d+|enabled)$/.test(key))
    return withComponentPrefix([title, innerKey].filter(Boolean).join(' › '), setting)
  }
  // Without a title, the last two keys name the setting.
  return formatPath(setting.slice(-2))
}

/** A value as short text; null for lists, maps and multi-line strings. */
function formatShortValue(value: Json | undefined): string | null {
  if (value === undefined || isEmptyValue(value)) return t`not set`
  return typeof value === 'object' || String(value).includes('\n') ? null : formatSettingValue(value)
}

/** Whether a value is the user's, and which default it replaces. */
function describeSource(userValue: Json | undefined, chartDefault: Json | undefined): string {
  if (userValue === undefined) return t`the chart’s default`
  const defaultText =
    chartDefault === undefined || isEmptyValue(chartDefault) ? null : formatShortValue(chartDefault)
  return defaultText ? t`the chart’s default is ${defaultText}` : t`from your values`
}

/** The frame of the panel. Its height does not depend on the content. */
export const OriginPanelFrame = ({ children }: React.PropsWithChildren): React.JSX.Element => (
  <section className={styles['panel']} aria-label={t`Where this line comes from`} aria-live="polite">
    {children}
  </section>
)

function describeOriginRole(line: ExplainedLine, { role, manifestPath }: SettingTrace): string {
  if (findConfigYamlSetting(line))
    return t`vCluster reads this file at startup. It contains your values and the chart defaults.`
  if (role === 'absence') return t`With another value, the chart would add lines to this object.`
  if (role === 'extension') return t`The chart writes this block, and this setting adds to it.`
  if (role === 'presence')
    return manifestPath.length === 1
      ? t`This setting makes the chart create this object.`
      : t`This setting makes the chart add these lines.`
  return line.path[1] === 'kind' ? describeObjectPurpose(line.object) : ''
}

/**
 * The remark for a line that no single setting decides. The configuration and its checksum get their own, as
 * every setting changes them.
 */
function describeChartLine({ object, path }: ExplainedLine): string {
  if (path.at(-1) === 'vClusterConfigHash')
    return t`A checksum of the configuration, so that the pods restart when a value changes.`
  return path.length === 1 || path[1] === 'kind' || object.isConfiguration
    ? describeObjectPurpose(object)
    : t`We found no setting that changes this line.`
}

interface OriginPanelProps {
  readonly explanation: ManifestExplanation
  readonly line: ExplainedLine
  /** The setting whose lines are shown, if the user came from one. */
  readonly setting: Path | undefined
  readonly finding: Finding | undefined
  /**
   * Jumps to a run of lines that the setting decides. `place` is an index into the result of
   * `findSettingLines`.
   */
  readonly onPlace: (setting: Path, place: number) => void
}

/**
 * The settings to name for a line: the one that was asked for, its origins, or else those that extend its
 * block.
 */
function listOriginsToShow({
  explanation: { traces },
  line,
  setting,
}: OriginPanelProps): readonly SettingTrace[] {
  const isRequested = (trace: SettingTrace): boolean =>
    setting !== undefined && isPathPrefix(setting, trace.settingPath)
  if (setting && !line.origins.some(isRequested))
    return [{ settingPath: setting, manifestPath: line.path, role: 'absence', source: 'unset' }]
  if (line.origins.length > 0)
    return line.origins.toSorted((a, b) => Number(isRequested(b)) - Number(isRequested(a)))
  return traces.filter(
    ({ role, manifestPath }) => role === 'extension' && isSameJson(manifestPath, line.path),
  )
}

export function OriginPanel(props: OriginPanelProps): React.JSX.Element {
  const { explanation, line, finding, onPlace } = props
  const { effective, minimalOverrides } = useShownMemberState('first-member', ({ view }) => view)
  const defaults = useWizard(({ config, catalog }) => getCatalogToInstall(config, catalog).defaults)
  // A line may have several origins, which the user steps through. Another line starts at the first again.
  const [selection, setSelection] = useState({ line, index: 0 })
  const origins = listOriginsToShow(props)
  const index = selection.line === line ? selection.index % origins.length : 0
  const origin = origins[index]
  const warning = finding && (
    <VerdictLine tone={finding.severity === 'error' ? 'error' : 'warning'}>{finding.title}</VerdictLine>
  )
  if (!origin)
    return (
      <>
        <p>
          <b>{t`From the chart`}</b>
        </p>
        <p>
          <code>{line.object.source}</code>
        </p>
        <p className={styles['remark']}>{warning ?? describeChartLine(line)}</p>
      </>
    )
  const { settingPath } = origin
  const value = formatShortValue(getAtPath(effective, settingPath))
  const source = describeSource(getAtPath(minimalOverrides, settingPath), getAtPath(defaults, settingPath))
  // The places are the runs of lines that the setting decides.
  const followedSetting = index === 0 ? (props.setting ?? settingPath) : settingPath
  const places = findSettingLines(explanation, followedSetting)
  const place = places.findIndex((lines) => lines.includes(line.number))
  return (
    <>
      <p>
        <span>
          <b>{[formatOriginTitle(settingPath), value].filter(Boolean).join(': ')}</b> ({source})
        </span>
        <Button variant="link" onClick={() => openField(settingPath)}>{t`Change`}</Button>
      </p>
      <p>
        <code className={styles['path']} title={formatPath(settingPath)}>
          <bdi>{formatPath(settingPath)}</bdi>
        </code>
        {places.length > 1 && place >= 0 && (
          <Button variant="link" onClick={() => onPlace(followedSetting, (place + 1) % places.length)}>
            {t`${place + 1} of ${places.length} places`} ›
          </Button>
        )}
      </p>
      <p className={styles['remark']}>
        <span>{warning ?? describeOriginRole(line, origin)}</span>
        {origins.length > 1 && (
          <Button variant="link" onClick={() => setSelection({ line, index: index + 1 })}>
            {t`${index + 1} of ${origins.length} settings`} ›
          </Button>
        )}
      </p>
    </>
  )
}
