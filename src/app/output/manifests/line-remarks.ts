import type { SettingTrace } from '../../../core/chart/origins/index.ts'
import type { Path } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { findConfigYamlSetting, type ExplainedLine } from './explain-lines.ts'
import { describeObjectPurpose } from './object-descriptions.ts'

// Writes the one-sentence remark that tells the user why a line of the manifests is there.
//
// The "config Secret" is the Secret into which the chart copies all values, as the file `config.yaml`.

/** A path in the manifests starts with the index of a Kubernetes object, so `['3']` is a whole object. */
function isWholeObject(manifestPath: Path): boolean {
  return manifestPath.length === 1
}

/** Checks for a line such as `kind: Service`. */
function isKindLine(line: ExplainedLine): boolean {
  const [_objectIndex, topLevelField] = line.path
  return topLevelField === 'kind'
}

/**
 * Returns the remark for a line that a setting affects, or an empty text if no remark is needed. The trace
 * says how the setting affects the line.
 */
export function describeTracedLine(
  line: ExplainedLine,
  trace: Pick<SettingTrace, 'role' | 'manifestPath'>,
): string {
  const isInConfigYaml = findConfigYamlSetting(line) !== null
  if (isInConfigYaml)
    return t`vCluster reads this file at startup. It contains your values and the chart defaults.`
  if (trace.role === 'absence') return t`With another value, the chart would add lines to this object.`
  if (trace.role === 'extension') return t`The chart writes this block, and this setting adds to it.`
  if (trace.role === 'presence') {
    return isWholeObject(trace.manifestPath)
      ? t`This setting makes the chart create this object.`
      : t`This setting makes the chart add these lines.`
  }
  // In the remaining case, the setting simply supplies the value of the line.
  return isKindLine(line) ? describeObjectPurpose(line.object) : ''
}

/** Returns the remark for a line that no single setting decides. */
export function describeChartLine(line: ExplainedLine): string {
  if (line.path.at(-1) === 'vClusterConfigHash') {
    return t`A checksum of the configuration, so that the pods restart when a value changes.`
  }
  // The config Secret contains all settings, so "We found no setting" would be wrong there.
  if (line.object.isConfigSecret || isWholeObject(line.path) || isKindLine(line)) {
    return describeObjectPurpose(line.object)
  }
  return t`We found no setting that changes this line.`
}
