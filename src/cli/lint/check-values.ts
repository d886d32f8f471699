import {
  allUnsureAnswerIds,
  type AnsweredCheck,
  getCatalogOfExactVersion,
  getLatestPatchCatalog,
  type ConfigField,
  defaultConfig,
  type Finding,
  type Fix,
  getAtPath,
  type HostCheck,
  isPathPrefix,
  type LoadedChart,
  parseKubeVersion,
  type Path,
  severities,
  type Severity,
} from '../../core/index.ts'
import { type HostFacts, summariseHostCluster } from '../../core/cluster/host/index.ts'
import type { ImportedRelease, ImportResult } from '../../core/exchange/import/index.ts'
import { type Team, buildTeamCheck } from '../../core/checks/team/index.ts'
import { createCliEnvironment } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { type FileRemark, listFileRemarks } from '../remarks.ts'
import { fileRules, getRuleFields } from '../documented-rules.ts'
import { applyTeamRules } from '../team-file.ts'
import { type FixContext, type FixJson, toFixJson } from './fix-json.ts'
import { type SurroundingFiles, describeSurroundings } from './surroundings.ts'
import { deriveWithoutAssumedNames, type UnknownRelease } from './unknown-namespace.ts'
import type { LoadedRelease } from '../load-release.ts'
import type { HostOptions } from '../options/common.ts'
import type { ClusterPurpose, Config, StatedClusterFacts } from '../../core/config.ts'

// The heart of `lint`: runs the rules on the imported values of one release, and adds the findings about the
// file itself.

/** A finding in JSON output. */
export interface FindingJson {
  readonly rule: string
  readonly severity: Severity
  /**
   * The most relevant path in the values; empty if the finding is about the whole file, the release or the
   * host cluster.
   */
  readonly path: Path
  /** The subject of the finding, if it is not about values. */
  readonly field?: ConfigField
  readonly message: string
  readonly fix: FixJson | null
}

/**
 * Maximum total characters of the fixed files in one JSON result. Each finding carries a whole fixed file,
 * and a long generated file can repeat a mistake thousands of times.
 */
const maxFixedCharacters = 16 * 1024 * 1024

/**
 * Converts findings to their JSON form, in the same order. Once `maxFixedCharacters` is used up, fixes have
 * no `values`.
 */
export function toFindingsJson(findings: readonly Finding[], context: FixContext): readonly FindingJson[] {
  let remainingCharacters = maxFixedCharacters
  return findings.map(({ rule, severity, paths, configField, message, fix }) => {
    const json = fix ? toFixJson(fix, context, remainingCharacters > 0) : null
    remainingCharacters -= json?.values?.length ?? 0
    return {
      rule,
      severity,
      path: paths[0] ?? [],
      ...(configField && { field: configField }),
      message,
      fix: json,
    }
  })
}

/** The parts of a configuration other than the values: chart version, release and host cluster. */
type ReleaseContext = Pick<Config, 'chart' | 'release' | 'cluster'> & Partial<Pick<Config, 'host'>>

export interface LintVerdict {
  /** Null if the text cannot be read. */
  readonly config: Config | null
  readonly findings: readonly Finding[]
  /** Requirements on the host cluster that neither the file nor the host facts (`--cluster`) confirm. */
  readonly checks: readonly HostCheck[]
  /** All requirements on the host cluster, each with its result according to the host facts. */
  readonly answers: readonly AnsweredCheck[]
}

/** The places where findings can be accepted: comments in the values files, and the team's rules. */
export interface AcceptanceSources extends SurroundingFiles {
  readonly team: Team | null
}

/** Combines the team's rules with the comments in `files` that accept findings. */
export const createTeamCheck = (
  { locateValue }: ImportedRelease,
  { files, team }: AcceptanceSources,
): ReturnType<typeof buildTeamCheck> => buildTeamCheck(team, { files, find: locateValue })

/**
 * Checks the values of a file and returns the findings, errors first. Unreadable text is a finding as well.
 */
export function checkValues(
  imported: ImportResult,
  releaseContext: ReleaseContext,
  version: LoadedChart,
  context: AcceptanceSources = { files: [], team: null },
  unknownNames: UnknownRelease = null,
): LintVerdict {
  if (imported.ok) {
    const isUpgrade = releaseContext.release.isUpgrade || isInstalled(imported)
    const release = { ...releaseContext.release, isUpgrade }
    const cluster = {
      ...releaseContext.cluster,
      ...(imported.installer && { tool: imported.installer.tool }),
    }
    const config = {
      ...defaultConfig,
      ...releaseContext,
      release,
      cluster: imported.installer?.tracksDigest ? { ...cluster, tracksDigest: true } : cluster,
      overrides: imported.values,
      confirmedChecks: allUnsureAnswerIds,
    }
    const surroundings = describeSurroundings(imported, context)
    const { findings, manualHostChecks, hostCheckResults } = deriveWithoutAssumedNames(
      config,
      selectPatchRelease(version, imported.exactChartVersion),
      {
        ...createCliEnvironment(),
        ...surroundings,
        // How each value is spelled in the file, such as `1.30` or `"1.30"`.
        findScalarSpelling: imported.findSpelling,
        valuesFileText: imported.valuesFileText,
        hasVclusterPlatform: imported.kind === 'platform',
        convertedFromDistro: imported.convertedFromDistro,
        team: createTeamCheck(imported, context),
      },
      unknownNames,
    )
    const softened = findings.map((finding) =>
      softenIfUnseen(finding, imported, surroundings.unreadablePaths),
    )
    return {
      config,
      findings: addFileFindings(imported, softened, context.team),
      checks: manualHostChecks,
      answers: hostCheckResults,
    }
  }
  return {
    config: null,
    findings: applyTeamRules(toFileFindings({ kind: 'unreadable', ...imported }), context.team),
    checks: [],
    answers: [],
  }
}

/**
 * Downgrades an error about an unset setting to a warning if values that we cannot read may set it.
 * @param unseen the paths that encrypted values or other files may set
 */
function softenIfUnseen(finding: Finding, { values }: ImportedRelease, unseen: readonly Path[]): Finding {
  const {
    severity,
    paths: [path],
    teamName,
    message,
  } = finding
  const isBuiltInError = severity === 'error' && teamName === undefined
  if (!isBuiltInError || !path) return finding
  const isSet = getAtPath(values, path) !== undefined
  if (isSet) return finding
  if (!unseen.some((place) => isPathPrefix(place, path) || isPathPrefix(path, place))) return finding
  return { ...finding, severity: 'warning', message: `${message} Values that are not checked may set it.` }
}

/**
 * Whether the release is probably running already: a tool installs it from this text, the text comes from a
 * cluster, or the values belong to a wrapper chart. Any other values file may be for a new release.
 */
export function isInstalled({ kind, installer, valuesOrigin }: ImportedRelease): boolean {
  const isValuesFile = ['values', 'legacy-values'].includes(kind)
  // `origin.at` is the key below which a wrapper chart has the values.
  const isInWrapperChart = (valuesOrigin?.valuesPath.length ?? 0) > 0
  return installer !== null || !isValuesFile || isInWrapperChart
}

/**
 * Switches to the patch release that the file states, such as `0.36.0`, because some settings and defects
 * depend on it. Keeps `version` if the user asked for another minor version, or for a patch release other
 * than the latest.
 */
function selectPatchRelease(version: LoadedChart, statedVersion: string | null): LoadedChart {
  const statedMinor = statedVersion?.replace(/\.\d+$/, '')
  if (statedVersion === null || statedMinor !== version.catalog.minor) return version
  const isLatestPatch = version.catalog === getLatestPatchCatalog(version.catalog)
  return isLatestPatch
    ? { ...version, catalog: getCatalogOfExactVersion(version.catalog, statedVersion) }
    : version
}

/**
 * Adds findings about the files themselves, such as text that Helm cannot read, to the findings about their
 * values. Errors come first.
 */
export function addFileFindings(
  imported: ImportedRelease,
  findings: readonly Finding[],
  team: Team | null,
): readonly Finding[] {
  const remarks = listFileRemarks(imported)
    .flatMap(toFileFindings)
    .map((finding) => (finding.severity === 'error' ? { ...finding, fix: resaveFix } : finding))
  const fileFindings = applyTeamRules(remarks, team)
  return sortErrorsFirst([
    ...fileFindings,
    ...(imported.convertedFromDistro === null ? findings : findings.map(softenAfterConversion)),
  ])
}

export const sortErrorsFirst = (findings: readonly Finding[]): readonly Finding[] =>
  severities.flatMap((severity) => findings.filter((finding) => finding.severity === severity))

/**
 * Rules whose errors become warnings for values converted from the format before 0.20. They concern only the
 * new chart: its schema, the settings that the conversion writes, and the probes of its etcd.
 */
const newChartRules = new Set([
  'value-key-unknown',
  'sync-namespaces',
  'volume-snapshot-pair',
  'etcd-image-too-old',
])

const softenAfterConversion = (finding: Finding): Finding =>
  finding.severity !== 'error' || !newChartRules.has(finding.rule) || finding.teamName !== undefined
    ? finding
    : {
        ...finding,
        severity: 'warning',
        message: `After the conversion from the old format: ${finding.message}`,
      }

/** The patch is empty because the values stay the same: saving the file again is what repairs it. */
const resaveFix: Fix = { kind: 'safe', title: 'Save the file in a form that Helm can read', patch: {} }

/** Converts a remark about a file to a finding. A mere note gives none. */
function toFileFindings({
  kind,
  message,
  line = 1,
  column = 1,
  file,
  path,
}: FileRemark & { readonly column?: number }): readonly Finding[] {
  if (kind === 'note') return []
  const rule = fileRules[kind]
  const place = { line, column, ...(file !== undefined && { file }) }
  return [
    {
      ...getRuleFields(rule),
      severity: rule.severity,
      paths: path ? [path] : [],
      message,
      filePosition: place,
    },
  ]
}

type SettingOptions = HostOptions & { readonly upgrade?: boolean | undefined }

/**
 * Builds the release and host cluster from the options. Omitted options are taken from the host `facts`.
 * @throws UsageError
 */
export function readReleaseContext(
  options: SettingOptions,
  { chart, release }: Pick<LoadedRelease, 'chart' | 'release'>,
  facts: HostFacts | null = null,
): ReleaseContext {
  const hostCluster = facts && summariseHostCluster(facts)
  const { upgrade: isUpgrade = false, purpose = null, platform, licence = null } = options
  const kubeVersion = options.kubeVersion ?? hostCluster?.kubeVersion ?? null
  if (kubeVersion !== null && !parseKubeVersion(kubeVersion))
    throw new UsageError(`"${kubeVersion}" is not a valid Kubernetes version`)
  return {
    chart: chart.catalog.minor,
    release: { ...release, isUpgrade },
    host: facts,
    cluster: {
      ...toPurposeFields(purpose),
      platform: platform ?? hostCluster?.platform ?? null,
      kubeVersion,
      nodes: options.nodes ?? hostCluster?.nodes ?? null,
      zones: options.zones ?? hostCluster?.zones ?? null,
      licence,
      previous: null,
    },
  }
}

/**
 * Returns the `Cluster` fields for `--purpose`. If `intent` is null, the purpose stays unconfirmed, and is
 * inferred from the values.
 */
export const toPurposeFields = (
  intent: ClusterPurpose | null,
): Pick<StatedClusterFacts, 'intent' | 'confirmed'> =>
  intent === null ? { intent: defaultConfig.cluster.intent } : { intent, confirmed: ['purpose'] }
