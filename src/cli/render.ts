import {
  type JsonObject,
  type Manifest,
  dumpManifests,
  minimiseOverrides,
  dumpValuesYaml,
} from '../core/index.ts'
import { redact } from '../core/cluster/secrets/index.ts'
import { runBatch } from './batch.ts'
import { type ExitCode, type Io, printUnredacted, helmTemplateDefaults } from './command.ts'
import { UsageError } from './usage-error.ts'
import { toLogSafeJson } from './safe-text.ts'
import { loadRelease } from './load-release.ts'
import { valuesOptions, defineOutputOption, describeUnknownFormat, batchOption } from './options/common.ts'
import { explainedRenderOptions, renderObjects } from './operations/render.ts'
import type { OptionTable, OptionValues } from './options/table.ts'
import { defineCommand } from './options/define-command.ts'
import { renderRelease } from './render-release.ts'

// The commands `render` and `values`.

const usage = `Prints the Kubernetes objects that Helm would create.

Usage: vcluster-wizard render [options]
       vcluster-wizard render --batch < requests > answers`

const details = `The JSON output is {"docs": [{"source", "object"}], "config", "configHash"}. With --explain, each of the docs also has
"origins": [{"path", "settings", "role", "isYours"}], of which the longest matching path applies.

A Kubernetes version with two parts is completed as in Helm 3: 1.35 means 1.35.0. Helm 4 passes 1.35 to the chart as
it is, which changes image tags in charts 0.21 to 0.24; with three parts, both render the same.

A line of a batch is {"id", "chart", "values"} and optionally "release": {"name", "namespace", "isUpgrade"},
"kubeVersion" and "chartVersion"; "values" is the text of a values file. The answer is
{"id", "docs", "config", "configHash"}, or {"id", "error": {"kind", "message", "path"}} with a kind of
"yaml" (unreadable), "schema" (not allowed) or "template" (the chart fails).

Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.`

const options = {
  ...explainedRenderOptions,
  output: { ...defineOutputOption(['yaml', 'json']), describeInvalidValue: describeUnknownFormat },
  hideSecrets: {
    type: 'flag',
    help: 'replace secrets and the data of Secrets by REPLACE-ME: for a review, not to install',
  },
  batch: batchOption,
} as const satisfies OptionTable

export const renderCommand = defineCommand({
  usage,
  options,
  details,
  run: async (request, io) => {
    if (!request.batch) return printManifests(request, io)
    await runBatch(io, 'render')
    return 0
  },
})

async function printManifests(request: OptionValues<typeof options>, io: Io): Promise<ExitCode> {
  const { output, hideSecrets } = request
  if (output === 'json' && hideSecrets) throw new UsageError('--hide-secrets takes only --output yaml')
  const result = await renderObjects(request, io)
  if (!result.ok) return 1
  const { docs } = result.output
  const formatYaml = request.explain
    ? (await import('../core/chart/origins/index.ts')).formatYamlWithOrigins
    : dumpManifests
  if (output === 'json') await printUnredacted(io, `${toLogSafeJson(result.output, 2)}\n`)
  else if (hideSecrets) await io.out(formatYaml(docs.map((manifest) => redactManifest(manifest, io))))
  else await printUnredacted(io, formatYaml(docs))
  return 0
}

function redactManifest(manifest: Manifest, { secrets }: Io): Manifest {
  if (!manifest.object) return manifest
  const { values: object } = redact(manifest.object)
  return { ...manifest, object: (secrets?.hideInJson(object) ?? object) as JsonObject }
}

const valuesUsage = `Prints only the values that differ from the chart defaults, in the order of the chart.

Usage: vcluster-wizard values -f FILE [options]`

const valuesDetails = `Exit codes: 0 success, 1 Helm would reject the values, 2 usage error.`

/** `vcluster-wizard values`. Rejects the same values as Helm. */
export const valuesCommand = defineCommand({
  usage: valuesUsage,
  options: {
    ...valuesOptions,
    name: { type: 'string', argument: 'NAME', help: 'virtual cluster to use, if the file contains several' },
  },
  details: valuesDetails,
  run: async (request, io) => {
    if (request.file === undefined) throw new UsageError('--file is missing')
    const loaded = await loadRelease(io, request, helmTemplateDefaults)
    const { kubeVersion } = helmTemplateDefaults
    const result = renderRelease(io, loaded, { isUpgrade: false, kubeVersion, arePlaceholdersFilled: false })
    if (!result) return 1
    const { catalog } = loaded.chart
    await printUnredacted(
      io,
      loaded.restoreWholeFile(dumpValuesYaml(catalog, minimiseOverrides(catalog.defaults, result.values))),
    )
    return 0
  },
})
