import {
  allUnsure,
  type AnsweredCheck,
  atPatch,
  type Cluster,
  type Config,
  type ContextField,
  defaultConfig,
  type Finding,
  type Fix,
  get,
  type HostCheck,
  type Intent,
  isPrefix,
  type LoadedChart,
  parseKubeVersion,
  type Path,
  severities,
  type Severity,
} from '../../core/index.ts'
import { type HostFacts, hostClusterOf } from '../../core/cluster/host/index.ts'
import type { ImportedRelease, ImportResult } from '../../core/exchange/import/index.ts'
import { type Team, teamCheck } from '../../core/checks/team/index.ts'
import { nodeEnvironment } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { type FileRemark, remarksOn } from '../remarks.ts'
import { fileRules, ruleFields } from '../documented-rules.ts'
import { withTeamRules } from '../team-file.ts'
import { type FixContext, type FixJson, fixJson } from './fix-json.ts'
import { type FilesAround, surroundingsOf } from './surroundings.ts'
import { deriveKnown, type UnknownRelease } from './unknown-namespace.ts'
import type { LoadedRelease } from '../inputs.ts'
import type { HostOptions } from '../options/common.ts'

/** A finding in JSON output. */
export interface FindingJson {
  readonly rule: string
  readonly severity: Severity
  /** The most relevant path in the values; empty if the finding is about the whole file, the release or the host cluster. */
  readonly path: Path
  /** The subject of the finding, if it is not about values. */
  readonly field?: ContextField
  readonly message: string
  readonly fix: FixJson | null
}

/** Maximum number of characters in the fixed files of one answer: a program can repeat a mistake thousands of times in a long file. */
const maxFixedText = 16 * 1024 * 1024

/** The findings for machines, in the same order. */
export function findingsJson(findings: readonly Finding[], context: FixContext): readonly FindingJson[] {
  let room = maxFixedText
  return findings.map(({ rule, severity, paths, field, message, fix }) => {
    const json = fix ? fixJson(fix, context, room > 0) : null
    room -= json?.values?.length ?? 0
    return { rule, severity, path: paths[0] ?? [], ...(field && { field }), message, fix: json }
  })
}

/** Everything in a configuration that is not in the file. */
type Setting = Pick<Config, 'chart' | 'release' | 'cluster'> & Partial<Pick<Config, 'host'>>

export interface LintVerdict {
  /** Null if the text cannot be read. */
  readonly config: Config | null
  readonly findings: readonly Finding[]
  /** Requirements of the host cluster that neither the file nor facts confirm. */
  readonly checks: readonly HostCheck[]
  /** All requirements of the host cluster, with what its facts say. */
  readonly answers: readonly AnsweredCheck[]
}

/** The files with the values, whose comments accept findings, and the rules of a team. */
export interface AcceptanceSources extends FilesAround {
  readonly team: Team | null
}

/** The rules of a team for the values of these files. */
export const teamOf = (
  { find }: ImportedRelease,
  { files, team }: AcceptanceSources,
): ReturnType<typeof teamCheck> => teamCheck(team, { files, find })

/** Checks the values of a file and returns the findings, errors first. Unreadable text is a finding as well. */
export function checkValues(
  read: ImportResult,
  setting: Setting,
  version: LoadedChart,
  context: AcceptanceSources = { files: [], team: null },
  unknown: UnknownRelease = null,
): LintVerdict {
  if (read.ok) {
    const isUpgrade = setting.release.isUpgrade || isInstalled(read)
    const release = { ...setting.release, isUpgrade }
    const cluster = { ...setting.cluster, ...(read.installer && { tool: read.installer.tool }) }
    const config = {
      ...defaultConfig,
      ...setting,
      release,
      cluster: read.installer?.tracksDigest ? { ...cluster, tracksDigest: true } : cluster,
      overrides: read.values,
      confirmedChecks: allUnsure,
    }
    const surroundings = surroundingsOf(read, context)
    const { findings, checks, answers } = deriveKnown(
      config,
      withPatch(version, read.version),
      {
        ...nodeEnvironment(),
        ...surroundings,
        written: read.written,
        file: read.text,
        hasPlatform: read.kind === 'platform',
        convertedFrom: read.converted,
        team: teamOf(read, context),
      },
      unknown,
    )
    const judged = findings.map((finding) => withUnknownValues(finding, read, surroundings.unseen))
    return { config, findings: withRemarks(read, judged, context.team), checks, answers }
  }
  return {
    config: null,
    findings: withTeamRules(aboutFile({ kind: 'unreadable', ...read }), context.team),
    checks: [],
    answers: [],
  }
}

/** A setting that is not written may be among the values that are encrypted or elsewhere. */
function withUnknownValues(finding: Finding, { values }: ImportedRelease, unseen: readonly Path[]): Finding {
  const {
    severity,
    paths: [path],
    team,
    message,
  } = finding
  if (severity !== 'error' || team !== undefined || !path || get(values, path) !== undefined) return finding
  if (!unseen.some((place) => isPrefix(place, path) || isPrefix(path, place))) return finding
  return { ...finding, severity: 'warning', message: `${message} Values that are not checked may set it.` }
}

/**
 * Whether a tool installs the release from this text, or it comes from a cluster. It then probably runs. So does a chart that has vCluster as
 * a dependency. Any other values file may be for a new release.
 */
export const isInstalled = ({ kind, installer, origin }: ImportedRelease): boolean =>
  installer !== null || !['values', 'legacy-values'].includes(kind) || (origin?.at.length ?? 0) > 0

/** The chart at the patch release that the file names, unless the user asked for another: some settings and faults depend on it. */
const withPatch = (version: LoadedChart, named: string | null): LoadedChart =>
  named?.replace(/\.\d+$/, '') === version.catalog.minor &&
  version.catalog === atPatch(version.catalog, undefined)
    ? { ...version, catalog: atPatch(version.catalog, named) }
    : version

/** Adds findings about the text of the files to those about their values, errors first. */
export function withRemarks(
  read: ImportedRelease,
  findings: readonly Finding[],
  team: Team | null,
): readonly Finding[] {
  const remarks = remarksOn(read)
    .flatMap(aboutFile)
    .map((finding) => (finding.severity === 'error' ? { ...finding, fix: cleanUp } : finding))
  const own = withTeamRules(remarks, team)
  return errorsFirst([...own, ...(read.converted === null ? findings : findings.map(afterConversion))])
}

export const errorsFirst = (findings: readonly Finding[]): readonly Finding[] =>
  severities.flatMap((severity) => findings.filter((finding) => finding.severity === severity))

/** Rules about what only the new chart has: its schema, the settings that the conversion writes, and the probes of its etcd. */
const aboutNewChart = new Set([
  'value-key-unknown',
  'sync-namespaces',
  'volume-snapshot-pair',
  'etcd-image-too-old',
])

const afterConversion = (finding: Finding): Finding =>
  finding.severity !== 'error' || !aboutNewChart.has(finding.rule) || finding.team !== undefined
    ? finding
    : {
        ...finding,
        severity: 'warning',
        message: `After the conversion from the old format: ${finding.message}`,
      }

/** The values stay the same. */
const cleanUp: Fix = { kind: 'safe', title: 'Save the file in a form that Helm can read', patch: {} }

/** The finding for a remark; none for notes. */
function aboutFile({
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
  return [{ ...ruleFields(rule), severity: rule.severity, paths: path ? [path] : [], message, place }]
}

type SettingOptions = HostOptions & { readonly upgrade?: boolean | undefined }

/** Reads the release and host cluster from the options, and what they do not say from facts. @throws UsageError */
export function readSetting(
  options: SettingOptions,
  { version, release }: Pick<LoadedRelease, 'version' | 'release'>,
  facts: HostFacts | null = null,
): Setting {
  const known = facts && hostClusterOf(facts)
  const { upgrade: isUpgrade = false, purpose = null, platform, licence = null } = options
  const kubeVersion = options.kubeVersion ?? known?.kubeVersion ?? null
  if (kubeVersion !== null && !parseKubeVersion(kubeVersion))
    throw new UsageError(`"${kubeVersion}" is not a valid Kubernetes version`)
  return {
    chart: version.catalog.minor,
    release: { ...release, isUpgrade },
    host: facts,
    cluster: {
      ...statedPurpose(purpose),
      platform: platform ?? known?.platform ?? null,
      kubeVersion,
      nodes: options.nodes ?? known?.nodes ?? null,
      zones: options.zones ?? known?.zones ?? null,
      licence,
      previous: null,
    },
  }
}

/** The purpose of the virtual cluster. Null: nobody stated it. */
export const statedPurpose = (intent: Intent | null): Pick<Cluster, 'intent' | 'confirmed'> =>
  intent === null ? { intent: defaultConfig.cluster.intent } : { intent, confirmed: ['purpose'] }
