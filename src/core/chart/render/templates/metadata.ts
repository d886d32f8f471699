import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { mergeLikeSprig } from '../../../text/go/merge.ts'
import { printDoubleQuoted } from '../../../text/go/print.ts'
import { type JsonObject, type Json } from '../../../text/json.ts'
import { type TemplateContext } from '../context.ts'
import { renderYamlValue, renderYamlIfSet, renderUnquoted } from './raw.ts'

// Builds the metadata that most of the chart's objects share: name, namespace, labels and annotations.

interface ObjectDetails {
  readonly name: string
  /** Unlike the name, it is used as it is. The default is the release's namespace. */
  readonly namespace?: string
  readonly labels?: Json | undefined
  readonly annotations: JsonObject
}

const globalAnnotationsPath = 'controlPlane.advanced.globalMetadata.annotations'

/**
 * Merges the annotations at a values path with the global ones. The chart's templates differ in which of them
 * win a conflict.
 */
export const mergeAnnotations = {
  globalFirst: (context: TemplateContext, path: string): JsonObject =>
    mergeLikeSprig({}, context.value(globalAnnotationsPath), context.value(path)),
  ownFirst: (context: TemplateContext, path: string): JsonObject =>
    mergeLikeSprig({}, context.value(path), context.value(globalAnnotationsPath)),
}

/**
 * Builds the metadata of most of the chart's objects. The user's labels come last and override the chart's.
 */
export const buildChartMetadata = (context: TemplateContext, details: ObjectDetails): ObjectMeta => ({
  name: renderUnquoted(details.name),
  namespace: details.namespace ?? renderUnquoted(context.release.namespace),
  labels: {
    app: 'vcluster',
    chart: context.parts.chartLabel(context),
    release: printDoubleQuoted(context.release.name),
    heritage: 'Helm',
    ...renderYamlValue<Record<string, string> | null>(details.labels),
  },
  ...renderYamlIfSet('annotations', details.annotations),
})
