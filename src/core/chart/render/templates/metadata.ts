import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { mergeLikeSprig } from '../../../text/go/merge.ts'
import { printAndParseInQuotes } from '../../../text/go/print.ts'
import { type JsonObject, type Json } from '../../../text/json.ts'
import { type TemplateContext } from '../context.ts'
import { emulateToYaml, emulateToYamlIfSet, emulateUnquotedValue } from './helm-idioms.ts'

// Builds the metadata that most of the chart's objects share: name, namespace, labels and annotations.

interface ObjectDetails {
  /** It is parsed like an unquoted YAML value. */
  readonly name: string
  /** It is used as it is. The default is the release's namespace. */
  readonly namespace?: string
  readonly labels?: Json | undefined
  readonly annotations: JsonObject
}

const globalAnnotationsPath = 'controlPlane.advanced.globalMetadata.annotations'

/**
 * Merges an object's own annotations, at a path in the values, with the global annotations. Some templates of
 * the chart let the global annotations win a conflict, and others the object's own. In `mergeLikeSprig`, the
 * earlier argument wins.
 */
export const mergeAnnotations = {
  preferGlobal: (context: TemplateContext, path: string): JsonObject =>
    mergeLikeSprig({}, context.getValue(globalAnnotationsPath), context.getValue(path)),
  preferOwn: (context: TemplateContext, path: string): JsonObject =>
    mergeLikeSprig({}, context.getValue(path), context.getValue(globalAnnotationsPath)),
}

/**
 * Builds the metadata of most of the chart's objects. The user's labels come last and override the chart's.
 */
export const buildChartMetadata = (context: TemplateContext, details: ObjectDetails): ObjectMeta => ({
  name: emulateUnquotedValue(details.name),
  namespace: details.namespace ?? emulateUnquotedValue(context.release.namespace),
  labels: {
    app: 'vcluster',
    chart: context.versionSpecific.formatChartLabel(context),
    release: printAndParseInQuotes(context.release.name),
    heritage: 'Helm',
    ...emulateToYaml<Record<string, string> | null>(details.labels),
  },
  ...emulateToYamlIfSet('annotations', details.annotations),
})
