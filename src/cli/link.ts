import {
  type JsonObject,
  decodeLink,
  defaultConfig,
  encodeLink,
  type EncodedLink,
  formatPath,
  findLinkContents,
} from '../core/index.ts'
import {
  type SchemaOutput,
  withDefaultValue,
  createObjectSchema,
  parseValuesInput,
  valuesInputSchema,
} from '../core/text/requests/fields.ts'
import { type AnswerError, toAnswerError, renderRequestFields } from './render-batch.ts'
import { helmTemplateDefaults, type ExitCode, type Io } from './command.ts'
import { answerEach } from './lines.ts'
import { isInstalled, readReleaseContext } from './lint/check-values.ts'
import { toLogSafeJson, toPrintableLine } from './safe-text.ts'
import { loadRelease } from './load-release.ts'
import { defineConfigurationOptions, type ConfigurationOptions, batchOption } from './options/common.ts'
import type { OptionTable } from './options/table.ts'
import { defineCommand } from './options/define-command.ts'
import type { Config } from '../core/config.ts'
import { describeUnknownChart, loadBuiltInChart } from './built-in-charts.ts'
import { readLines } from './read-input.ts'
import { reportAndUnwrapImport } from './print-remarks.ts'

// The command `link`, which encodes a configuration as the fragment of a share link, or decodes one.

/** A line as in `render --batch`, but values may also be an object. */
const linkLine = createObjectSchema({
  ...renderRequestFields,
  values: withDefaultValue(valuesInputSchema, ''),
})
type LinkRequest = SchemaOutput<typeof linkLine>

/** A link, its decoded contents and what it leaves out, or an error. */
type LinkAnswer =
  | {
      readonly fragment: string
      readonly decoded: Pick<Config, 'chart' | 'release'> & { readonly values: JsonObject }
      readonly omitted: EncodedLink['replacedSecrets']
    }
  | { readonly error: AnswerError }

/** Creates a link for each line. */
const linkLines = (lines: readonly string[]): Promise<string> =>
  answerEach(lines, { type: linkLine, answer: answerRequest, formatProblem: toAnswerError })

async function answerRequest(request: LinkRequest): Promise<LinkAnswer> {
  const version = await loadBuiltInChart(request.chart)
  if (!version)
    return { error: { kind: 'schema', message: describeUnknownChart(request.chart), path: ['chart'] } }
  const parsed = parseValuesInput(request.values)
  if (!parsed.ok) return { error: { kind: 'yaml', message: parsed.message } }
  return createLinkAnswer(buildConfig(request, version.catalog.minor, parsed.values))
}

/** Builds the configuration for a request. The host's version is left out if it is the default. */
function buildConfig({ release, kubeVersion }: LinkRequest, chart: string, overrides: JsonObject): Config {
  const statedKubeVersion = kubeVersion === helmTemplateDefaults.kubeVersion ? null : kubeVersion
  return {
    ...defaultConfig,
    chart,
    release,
    overrides,
    cluster: { ...defaultConfig.cluster, kubeVersion: statedKubeVersion },
  }
}

/** Encodes a link and decodes it again, so that the answer shows what the recipient will get. */
function createLinkAnswer(config: Config): LinkAnswer {
  // `obstacle` is the reason why no link can be made, or null.
  const { fragment, replacedSecrets, limitErrorMessage } = encodeLink(config, defaultConfig)
  const decodedLink = decodeLink(fragment, defaultConfig)
  if (limitErrorMessage !== null) return { error: { kind: 'schema', message: limitErrorMessage } }
  if (!decodedLink.ok) return { error: { kind: 'schema', message: decodedLink.message } }
  const { chart, release, overrides: values } = decodedLink.config
  return { fragment, decoded: { chart, release, values }, omitted: replacedSecrets }
}

const linkOptions = {
  ...defineConfigurationOptions(helmTemplateDefaults),
  decode: {
    type: 'string',
    argument: 'FRAGMENT',
    help: 'print the contents of a link: {"chart", "release", "cluster", "values", "mutes"}, and the "note" of the sender; for an address from the address bar, what is "missing"',
    whyNoOtherArguments: 'the link has its own',
  },
  batch: batchOption,
} as const satisfies OptionTable

/** Prints the contents of a link or fragment as JSON. Notes about changed contents go to standard error. */
async function printLinkContents(text: string, io: Io): Promise<ExitCode> {
  // Of a whole link, only the part after the `#` counts.
  const fragment = text.trim().replace(/^[^#]*#/, '')
  const decodedLink = decodeLink(fragment, defaultConfig)
  if (!decodedLink.ok) {
    io.err(`${decodedLink.message}\n`)
    return 1
  }
  for (const note of decodedLink.warnings) io.err(`${note}\n`)
  const { chart, release, cluster, overrides: values, mutes } = decodedLink.config
  const { senderNote, missingContent } = decodedLink
  const contents = {
    chart,
    release,
    cluster,
    values,
    mutes,
    ...(senderNote && { note: senderNote }),
    ...(missingContent && { missing: missingContent }),
  }
  await io.out(`${toLogSafeJson(contents, 2)}\n`)
  return 0
}

const usage = `Prints the fragment of a share link: the part after the # in the address of the wizard.

Usage: vcluster-wizard link [options]
       vcluster-wizard link --decode FRAGMENT
       vcluster-wizard link --batch < requests > answers`

const details = `Anyone with a link can read its values. Placeholders replace the secrets that are detected. Standard error lists
them, and the places with free text: check those before you pass the link on.
A line of a batch is as in render --batch, but "values" may also be an object. The answer is {"id", "fragment",
"decoded": {"chart", "release", "values"}, "omitted": [{"path", "reason"}]}, or {"id", "error": {"kind", "message",
"path"}}; "decoded" is what opening the link gives.

Exit codes: 0 success, 1 the link cannot be created or opened, 2 usage error.`

/** `vcluster-wizard link`. */
export const linkCommand = defineCommand({
  usage,
  options: linkOptions,
  details,
  run: async (options, io) => {
    if (options.decode !== undefined) return printLinkContents(options.decode, io)
    if (!options.batch) return printLink(options, io)
    // Creating links is faster than reading lines, so worker threads would not help.
    for await (const lines of readLines(io.stdin)) await io.out(await linkLines(lines))
    return 0
  },
})

async function printLink(options: ConfigurationOptions, io: Io): Promise<ExitCode> {
  const loaded = await loadRelease(io, options, helmTemplateDefaults)
  const releaseContext = readReleaseContext(options, loaded)
  const imported = reportAndUnwrapImport(io, loaded.inputFiles, loaded.importResult)
  if (!imported) return 1
  // Mark an installed release as an upgrade, so that the page proposes no fix that an upgrade would reject.
  const release = {
    ...releaseContext.release,
    isUpgrade: releaseContext.release.isUpgrade || isInstalled(imported),
  }
  const config = { ...defaultConfig, ...releaseContext, release, overrides: imported.values }
  const { fragment, replacedSecrets, limitErrorMessage } = encodeLink(config, defaultConfig)
  if (limitErrorMessage !== null) {
    io.err(`${limitErrorMessage}\n`)
    return 1
  }
  for (const { path, reason } of replacedSecrets)
    io.err(`left out: ${toPrintableLine(formatPath(path))} (${reason})\n`)
  const freeTextPaths = new Set(
    findLinkContents(fragment, config).freeText.map(({ path }) => toPrintableLine(formatPath(path))),
  )
  for (const place of freeTextPaths) io.err(`free text: ${place}\n`)
  if (freeTextPaths.size > 0)
    io.err('Anyone with the link can read this text. Check it with link --decode.\n')
  await io.out(`${fragment}\n`)
  return 0
}
