import { type Finding, isPathPrefix } from '../../core/index.ts'
import type { SettingAtFault } from '../../diagnosis/index.ts'
import type { DiagnosisReport } from '../diagnose/diagnosis-report.ts'
import { checkValues } from '../lint/check-values.ts'
import { buildConfigWithoutValues } from '../lint/config-without-values.ts'
import type { LoadedRelease } from '../input/load-release.ts'
import type { TeamFile } from '../input/team-file.ts'
import { addTeamDefaults } from '../input/team-options.ts'

// The command `diagnose` can name the setting that causes an error. This file looks that setting up in the
// user's values files: where it is set, and what the command `lint` says about it.

/**
 * Returns a function that looks up the cause of an error in the values files. The function takes the setting
 * at fault, and the ID of the rule that detects the cause. The ID is null if no rule detects the cause.
 * @param loadedRelease the release that the values files describe; null if the user gave no file
 */
export function createSettingLookup(
  loadedRelease: LoadedRelease | null,
  teamFile: TeamFile | null,
): DiagnosisReport['lookUpSetting'] {
  if (!loadedRelease?.importResult.ok) return () => ({ fileAndLine: null, findingTitles: [], fixTitle: null })

  // The values are linted only once, at the first lookup.
  let findings: readonly Finding[] | null = null
  return (setting, ruleId) => {
    findings ??= lintAsUpgrade(loadedRelease, teamFile)
    const findingOfRule = findings.find(({ rule }) => rule === ruleId)
    const findingsAboutSetting = findings.filter((finding) => isAboutSetting(finding, setting))
    return {
      fileAndLine: findFileAndLine(setting, loadedRelease),
      fixTitle: findingOfRule?.fix?.title ?? null,
      findingTitles: findingsAboutSetting.map(({ title }) => title),
    }
  }
}

/** Finds what `lint --upgrade` would, so that the findings and fixes suit a release that exists already. */
function lintAsUpgrade(loadedRelease: LoadedRelease, teamFile: TeamFile | null): readonly Finding[] {
  const { importResult, inputFiles, chart } = loadedRelease
  const options = addTeamDefaults({ upgrade: true }, 'diagnose', teamFile)
  const configWithoutValues = buildConfigWithoutValues(options, loadedRelease)
  const team = teamFile?.team ?? null
  return checkValues(importResult, configWithoutValues, chart, { files: inputFiles, team }).findings
}

/** Checks whether a finding is about a setting, or about a key inside that setting. */
function isAboutSetting(finding: Finding, setting: SettingAtFault): boolean {
  return finding.paths.some((findingPath) => isPathPrefix(setting.path, findingPath))
}

/** Returns a text such as `vcluster.yaml:3`, or null if the values files do not have the setting. */
function findFileAndLine(
  { path }: SettingAtFault,
  { importResult, inputFiles }: LoadedRelease,
): string | null {
  if (!importResult.ok) return null
  const location = importResult.locateValue(path)
  // For a missing setting, `locateValue` returns the nearest parent, and so finds fewer keys than the path
  // has.
  const isSetInFile = location?.foundKeyCount === path.length
  return isSetInFile ? `${location.file ?? inputFiles[0]?.name}:${location.startLine}` : null
}
