import {
  isTruthyInGo,
  toGoStringOrNull,
  printAndParseUnquoted,
  marshalGoJson,
} from '../../../text/go/print.ts'
import { fromYaml } from '../../../text/go/read-yaml.ts'
import { toYaml } from '../../../text/go/to-yaml.ts'
import { tpl } from '../../../text/go/tpl.ts'
import { type JsonObject, type Json, isObject } from '../../../text/json.ts'
import { type Template, type TemplateContext } from '../context.ts'
import { emulateToYamlIfSet, emulateUnquotedValue, indentTwoSpaces } from './helm-idioms.ts'
import { buildChartMetadata, mergeAnnotations } from './metadata.ts'

// The chart's `templates/ingress.yaml` and `templates/tlsroute.yaml`, ported to TypeScript. Both make the
// control plane's API reachable from outside the host cluster.
//
// The spec of each object consists of the user's spec and the "chart fields", which the chart adds if the
// user has not set them. An annotation in the object's settings wins over a global annotation with the same
// key.
//
// The chart writes a value in one of three ways, and each way has a helper that gives the same result:
// - `{{ value | quote }}` keeps a string a string: `toGoStringOrNull`.
// - `{{ value }}` lets YAML decide the type, so "10" becomes a number: `printAndParseUnquoted`.
//   `emulateUnquotedValue` is the same with a type cast.
// - `{{ if value }}key: {{ toYaml value }}{{ end }}` copies a list or map if it is set: `emulateToYamlIfSet`.

const ingressSection = 'controlPlane.ingress'
const tlsRouteSection = 'controlPlane.tlsRoute'

/** The Ingress for the control plane's API. */
export const ingressTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue(`${ingressSection}.enabled`))) return []
  const ingressMetadata = buildChartMetadata(context, {
    name: context.release.name,
    labels: context.getValue(`${ingressSection}.labels`),
    annotations: mergeAnnotations.preferOwn(context, `${ingressSection}.annotations`),
  })
  const chartFields = isTruthyInGo(context.getValue(`${ingressSection}.spec.rules`))
    ? {}
    : { rules: [buildIngressRule(context)] }
  return [
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: ingressMetadata,
      // This is `renderTemplatedSpec` below, or `mergeSpecWithoutTemplating` up to chart 0.21.
      spec: context.versionSpecific.buildIngressSpec(
        context,
        context.getValue(`${ingressSection}.spec`),
        chartFields,
      ),
    },
  ]
}

/** Routes all requests for the host name to the Service. */
const buildIngressRule = (context: TemplateContext): JsonObject => ({
  host: toGoStringOrNull(context.getValue(`${ingressSection}.host`)),
  http: {
    paths: [
      {
        backend: { service: { name: printAndParseUnquoted(context.release.name), port: { name: 'https' } } },
        path: '/',
        pathType: printAndParseUnquoted(context.getValue(`${ingressSection}.pathType`)),
      },
    ],
  },
})

/** The Gateway API route to the control plane's API. */
export const tlsRouteTemplate: Template = (context) => {
  const readSetting = (name: string): Json | undefined => context.getValue(`${tlsRouteSection}.${name}`)
  if (!isTruthyInGo(readSetting('enabled'))) return []
  const isSetInSpec = (field: string): boolean => isTruthyInGo(readSetting(`spec.${field}`))
  const chartFields: Record<string, Json> = {}
  if (!isSetInSpec('parentRefs')) {
    Object.assign(chartFields, emulateToYamlIfSet('parentRefs', readSetting('parentRefs')))
  }
  if (!isSetInSpec('hostnames')) chartFields['hostnames'] = [toGoStringOrNull(readSetting('host'))]
  if (!isSetInSpec('rules')) {
    chartFields['rules'] = [
      { backendRefs: [{ name: printAndParseUnquoted(context.release.name), port: 443 }] },
    ]
  }
  return [
    {
      apiVersion: emulateUnquotedValue(readSetting('apiVersion')),
      kind: 'TLSRoute',
      metadata: buildChartMetadata(context, {
        name: context.release.name,
        labels: readSetting('labels'),
        annotations: mergeAnnotations.preferOwn(context, `${tlsRouteSection}.annotations`),
      }),
      spec: renderTemplatedSpec(context, readSetting('spec'), chartFields),
    },
  ]
}

/**
 * Returns the user's spec with its Go templates filled in, followed by the fields that the chart adds. Like
 * the chart, it writes the spec as YAML, runs that text as a template, and parses the result.
 * @throws TemplateError if the template fails, or its result is not valid YAML in this place
 */
export function renderTemplatedSpec(
  context: TemplateContext,
  spec: Json | undefined,
  chartFields: JsonObject,
): Json {
  const containsTemplate = isTruthyInGo(spec) && JSON.stringify(spec).includes('{{')
  if (!containsTemplate) return mergeSpecWithoutTemplating(context, spec, chartFields)
  const specText = indentTwoSpaces(tpl(toYaml(spec), context))
  const chartFieldLines = Object.entries(chartFields).map(
    ([key, value]) => `  ${key}: ${marshalGoJson(value)}\n`,
  )
  const document = fromYaml(`spec:\n${specText}\n${chartFieldLines.join('')}`)
  if (!isObject(document)) return null
  return document['spec'] || null
}

/**
 * Returns the user's spec unchanged, followed by the fields that the chart adds. The unused context gives
 * this function the same signature as `renderTemplatedSpec`.
 */
export const mergeSpecWithoutTemplating = (
  _: TemplateContext,
  spec: Json | undefined,
  chartFields: JsonObject,
): Json => (isObject(spec) ? { ...spec, ...chartFields } : chartFields)
