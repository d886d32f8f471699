import { type Catalog, chartMinorsNewestFirst } from '../../../src/core/chart/catalog/catalog.ts'
import { listSchemaKeys, supportsSetting } from '../../../src/core/chart/catalog/fields.ts'
import { loadChartOfMinor } from '../../../src/core/chart/load-version.ts'
import type { OpenedChartPackage } from '../../../src/core/chart/package/open-package.ts'
import { provideChartSource } from '../../../src/core/chart/releases/chart-source.ts'
import { derive, type LoadedChart } from '../../../src/core/derive.ts'
import { diffValues, type Finding, getAtPath, type Path, toMinor } from '../../../src/core/index.ts'
import { defaults, loadAsListed, type Render } from './verify.ts'
import { describeTrial, generateTrials, repeatTrial, type Trial } from './wizard-trials.ts'

/** Finding the trials takes longer than repeating them. */
const trialsByMinor = new Map<string, readonly Trial[]>()

/**
 * Returns why the wizard must not choose a release, or null if the starting points and the five steps work
 * as well as with the nearest built-in chart. @throws if Helm cannot be run
 */
export async function findReasonToHoldBack(
  opened: OpenedChartPackage,
  renderWithHelm: Render,
): Promise<string | null> {
  provideChartSource(() => undefined)
  const builtIn =
    (await loadChartOfMinor(toMinor(opened.version))) ??
    (await loadChartOfMinor(chartMinorsNewestFirst[0] ?? ''))
  if (!builtIn) throw new Error('no built-in chart to compare with')

  const trials: Trial[] = []
  for (const trial of trialsByMinor.get(builtIn.catalog.minor) ?? generateTrials(builtIn)) {
    // A value that the user must enter is only a comment so far.
    const { valuesToFill } = derive(trial.config, builtIn, { rulesToRun: [] })
    const missing = [...diffValues({}, trial.config.overrides), ...valuesToFill].flatMap(
      ({ path }) => findMissingSection(path, builtIn.catalog, opened.catalog)?.join('.') ?? [],
    )
    if (missing.length > 0)
      return `${describeTrial(trial)}: the chart lacks ${[...new Set(missing)].join(', ')}`
    trials.push(trial)
  }
  trialsByMinor.set(builtIn.catalog.minor, trials)

  const release = await loadAsListed(opened)
  for (const trial of trials) {
    const fault = findNewFault(trial, builtIn, release, renderWithHelm)
    if (fault) return `${describeTrial(trial)}: ${fault}`
  }
  return null
}

/** Returns the shortest part of a setting's path that only the built-in chart has. */
function findMissingSection(path: Path, builtIn: Catalog, release: Catalog): Path | undefined {
  for (const [depth, key] of path.entries()) {
    const section = path.slice(0, depth + 1)
    const isNamedIn = (catalog: Catalog): boolean =>
      listSchemaKeys(catalog, path.slice(0, depth)).includes(key)
    // A schema that allows any key also accepts a setting that no template reads.
    if (isNamedIn(builtIn) && !isNamedIn(release) && getAtPath(release.defaults, section) === undefined)
      return section
  }
  return supportsSetting(builtIn, path) && !supportsSetting(release, path) ? path : undefined
}

/** Some answers give an error with any chart, for example until the user has entered an address. */
function findNewFault(
  trial: Trial,
  builtIn: LoadedChart,
  release: LoadedChart,
  renderWithHelm: Render,
): string | null {
  const before = derive(trial.config, builtIn)
  const after = derive(repeatTrial(trial, release), release)
  if (before.helmRejections.length === 0) {
    const rendering = renderWithHelm({ ...defaults, values: after.valuesYaml })
    if (!rendering.ok) return `Helm rejects the values: ${rendering.error}`
    const [rejection] = after.helmRejections
    if (rejection) return `Helm renders the values, but the wizard cannot: ${rejection.message}`
  }
  const known = new Set(before.findings.map(identifyFinding))
  const error = after.findings.find(
    (finding) => finding.severity === 'error' && !known.has(identifyFinding(finding)),
  )
  return error ? `new error ${error.rule}: ${error.message}` : null
}

/** Without the message, which may contain the version. */
const identifyFinding = ({ rule, severity, paths }: Finding): string =>
  JSON.stringify([rule, severity, paths])
