import {
  dropHeaderVersion,
  getVersionKnownOnlyFromHeader,
  canHeaderVersionCauseDowngrade,
} from '../../import/index.ts'
import type { PlanChangeOptions } from './options.ts'
import type { PlanSide } from './sides.ts'

// A values file from the wizard starts with a comment that gives its chart version, release name and
// namespace. That header comment may be outdated, so this file decides when `plan` believes it. `plan`
// compares two sides: the running release and the new one.

/** The chart versions that a plan takes from header comments: the running one and the new one. */
export type VersionsFromComments = Readonly<{ from?: string; to?: string }>

interface ResolvedSides {
  readonly runningSide: PlanSide
  readonly newSide: PlanSide
  readonly versionsFromComments: VersionsFromComments
}

/**
 * Drops the chart version in the header comment of each side if better information exists. If the running
 * side is a plain values file, `--name` and `--namespace` also replace the names from its header comment.
 * @param options the options of the command, including the defaults of the team
 */
export function dropOverruledHeaderComments(
  options: PlanChangeOptions,
  runningSideAsRead: PlanSide,
  newSideAsRead: PlanSide,
): ResolvedSides {
  const runningSide = applyOptionsToRunningSide(runningSideAsRead, options)
  const runningVersion =
    options.fromChart ?? runningSide.exactChartVersion ?? runningSide.declaredChart?.minor

  // The version in the header of the new file is ignored in three cases:
  // - `--chart` gives the new version.
  // - Both headers have the same version. The user has not changed it, so it is no request for an upgrade.
  // - The version could cause a downgrade.
  const hasChartOption = options.chart !== undefined
  const isHeaderUnchanged =
    getVersionKnownOnlyFromHeader(newSideAsRead) === getVersionKnownOnlyFromHeader(runningSideAsRead)
  const wouldDowngrade =
    runningVersion !== undefined && canHeaderVersionCauseDowngrade(newSideAsRead, runningVersion)
  const isNewHeaderOverruled = hasChartOption || isHeaderUnchanged || wouldDowngrade
  const newSide = isNewHeaderOverruled ? dropHeaderVersion(newSideAsRead) : newSideAsRead

  return { runningSide, newSide, versionsFromComments: collectVersionsFromComments(runningSide, newSide) }
}

/** Lets `--name`, `--namespace` and `--from-chart` win over the header comment of the running side. */
function applyOptionsToRunningSide(runningSide: PlanSide, options: PlanChangeOptions): PlanSide {
  // A plain values file without an installer can have its names only from the header comment.
  const isPlainValuesFile = runningSide.kind === 'values' && runningSide.installer === null
  const namedSide = isPlainValuesFile ? applyNameOptions(runningSide, options) : runningSide
  return options.fromChart === undefined ? namedSide : dropHeaderVersion(namedSide)
}

function applyNameOptions(side: PlanSide, options: PlanChangeOptions): PlanSide {
  const { name = side.release.name, namespace = side.release.namespace } = options
  const release: { name?: string; namespace?: string } = {}
  if (name) release.name = name
  if (namespace) release.namespace = namespace
  return { ...side, release }
}

function collectVersionsFromComments(runningSide: PlanSide, newSide: PlanSide): VersionsFromComments {
  const runningVersion = getVersionKnownOnlyFromHeader(runningSide)
  const newVersion = getVersionKnownOnlyFromHeader(newSide)
  const versions: { from?: string; to?: string } = {}
  if (runningVersion) versions.from = runningVersion
  if (newVersion) versions.to = newVersion
  return versions
}

/** Says which versions are taken from header comments, each with the option that sets it. */
export function describeVersionsFromComments({
  from: runningVersion,
  to: newVersion,
}: VersionsFromComments): readonly string[] {
  const sentences: string[] = []
  if (runningVersion) {
    sentences.push(
      `The running version ${runningVersion} is taken from the header comment, which may be outdated. This plan is wrong for any other. Set it with --from-chart.`,
    )
  }
  if (newVersion) {
    sentences.push(
      `The new version ${newVersion} is taken from the header comment of the new file. Set another with --chart.`,
    )
  }
  return sentences
}
