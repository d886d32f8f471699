import type { ExplainedManifest } from '../../core/chart/origins/index.ts'
import { parseKubeVersion } from '../../core/index.ts'
import type { Rendered } from '../api.d.ts'
import { helmTemplateDefaults } from '../command.ts'
import { loadRelease, type ReleaseInput } from '../load-release.ts'
import { hostOptions, defineReleaseOptions } from '../options/common.ts'
import type { OptionTable } from '../options/table.ts'
import { UsageError } from '../usage-error.ts'
import { collectNotes, type OperationIo, type WithNotes } from './notes.ts'
import { warnIfChartUnverified } from '../built-in-charts.ts'
import { renderRelease } from '../render-release.ts'

// The work behind `render`, shared by the command, the library and the MCP server.

export const renderOptions = {
  ...defineReleaseOptions(helmTemplateDefaults),
  kubeVersion: { ...hostOptions.kubeVersion, default: helmTemplateDefaults.kubeVersion },
} as const satisfies OptionTable

/**
 * Adds `explain`, for the CLI and the library. The MCP tool does not have it: an assistant asks for single
 * objects instead.
 */
export const explainedRenderOptions = {
  ...renderOptions,
  explain: {
    type: 'flag',
    help: 'name the settings that decide each line: as comments, or as "origins" in JSON',
  },
} as const satisfies OptionTable

interface RenderInput extends ReleaseInput {
  readonly upgrade?: boolean | undefined
  readonly kubeVersion?: string | undefined
  readonly explain?: boolean | undefined
}

interface RenderOutcome {
  readonly ok: true
  /**
   * What `render --output json` prints and the library returns: the objects (`docs`), the vCluster
   * configuration and its hash. Secrets are not redacted, because this output gets installed.
   */
  readonly output: Omit<Rendered, 'ok' | 'docs'> & { readonly docs: readonly ExplainedManifest[] }
}

/** `ok` is false if the values cannot be read, or if Helm would reject them. The notes say why. */
type RenderResult = RenderOutcome | { readonly ok: false }

/** Renders the objects that Helm would create. @throws UsageError */
export const renderObjects = (
  input: RenderInput,
  operationIo: OperationIo = {},
): Promise<RenderResult & WithNotes> =>
  collectNotes(operationIo, async (io): Promise<RenderResult> => {
    const { kubeVersion = helmTemplateDefaults.kubeVersion, upgrade: isUpgrade = false } = input
    if (!parseKubeVersion(kubeVersion))
      throw new UsageError(`"${kubeVersion}" is not a valid Kubernetes version`)
    const loaded = await loadRelease(io, input, helmTemplateDefaults)
    // The version may come from the file, such as a HelmRelease, and not from an option.
    warnIfChartUnverified(io, loaded.chart)
    const rendered = renderRelease(io, loaded, { isUpgrade, kubeVersion })
    if (!rendered) return { ok: false }
    const { manifests: docs, config, configHash } = rendered
    const { versionFromComment } = loaded
    const output = {
      docs,
      config,
      configHash,
      ...(versionFromComment && { headerVersion: versionFromComment }),
    }
    if (!input.explain) return { ok: true, output }

    // For `--explain`, find the settings behind each line: those that the user has set (`yours`), and the
    // chart defaults.
    const { tracingLimits, traceSettings, attachOrigins } = await import('../../core/chart/origins/index.ts')
    const traces = traceSettings(loaded.chart, {
      overrides: rendered.values,
      release: { ...loaded.release, isUpgrade },
      kubeVersion,
    })
    if (!traces)
      throw new UsageError(
        `--explain takes at most ${tracingLimits.characters} characters of values, and ${tracingLimits.settings} settings with the defaults`,
      )
    return {
      ok: true,
      output: { ...output, docs: attachOrigins(docs, [...traces.yours, ...traces.defaults].flat()) },
    }
  })
