import {
  applyEditToValues,
  type LoadBalancerAnnotations,
  cloudLoadBalancerAnnotations,
  isObject,
  type JsonObject,
  type Edit,
  type Platform,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry } from '../../form/step.ts'

// Makes the load balancer in front of the API public or internal, which is called its scheme. Each cloud has
// its own Service annotations for that, and a `LoadBalancerAnnotations` lists them.

export type Scheme = 'public' | 'internal'

/** An annotation of the Service that decides the scheme. */
interface SchemeAnnotation {
  readonly key: string
  readonly scheme: Scheme
}

const dottedAnnotationsPath = 'controlPlane.service.annotations'
const dottedSourceRangesPath = 'controlPlane.service.spec.loadBalancerSourceRanges'

export const serviceAnnotationsPath = dottedAnnotationsPath.split('.')

/** The ranges of RFC 1918, which keep a load balancer private where no annotation is known. */
export const privateSourceRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']

/** Older AWS documentation sets `aws-load-balancer-internal` to this value instead of "true". */
const legacyInternalValue = '0.0.0.0/0'

/** Asks whether the load balancer is public or internal. Its React component has its own title and help. */
export const loadBalancerSchemeEntry: QuestionEntry = {
  questionId: 'scheme',
  paths: [dottedAnnotationsPath],
  title: '',
  help: '',
  answers: () => [
    { value: 'public', title: t`Public` },
    { value: 'internal', title: t`Internal` },
  ],
  read: ({ config, view }) => readLoadBalancerScheme(view.effectiveValues, config.cluster.platform),
  applyAnswer: ({ config, view }, answer) =>
    buildSchemeEdits(
      view.effectiveValues,
      config.cluster.platform,
      answer === 'internal' ? 'internal' : 'public',
    ),
}

/** Checks whether we know the annotations that make a load balancer public or internal on this platform. */
export function canChooseLoadBalancerScheme(platform: Platform | null): boolean {
  return findCloud(platform) !== undefined
}

/**
 * Returns the annotations that make a load balancer internal, or undefined if the platform is not a known
 * cloud.
 */
export function getInternalAnnotations(
  platform: Platform | null,
): LoadBalancerAnnotations['internalAnnotations'] | undefined {
  return findCloud(platform)?.internalAnnotations
}

/**
 * Returns the scheme from the annotations or the platform's default, or null if it depends on the load
 * balancer controller.
 */
export function readLoadBalancerScheme(values: JsonObject, platform: Platform | null): Scheme | null {
  const annotatedScheme = readAnnotatedScheme(values, platform)
  if (annotatedScheme) return annotatedScheme
  const cloud = findCloud(platform)
  if (!cloud) return null
  // A cloud has `publicAnnotations` only if some of its controllers default to internal.
  const isAlwaysPublicByDefault = cloud.publicAnnotations === undefined
  return isAlwaysPublicByDefault ? 'public' : null
}

/**
 * If the annotations ask for an internal load balancer, but only in the terms of another cloud than
 * `platform`, returns that cloud. For example, it returns `gke` for GKE's annotation on EKS. Otherwise,
 * returns null.
 */
export function findMismatchedLoadBalancerCloud(
  values: JsonObject,
  platform: Platform | null,
): Platform | null {
  if (readLoadBalancerScheme(values, platform) === 'internal') return null
  const otherCloud = cloudLoadBalancerAnnotations.find(
    (cloud) => readLoadBalancerScheme(values, cloud.platform) === 'internal',
  )
  return otherCloud?.platform ?? null
}

/** Returns the edits that remove the scheme annotations of all clouds. */
export function listLoadBalancerSchemeRemovals(values: JsonObject): readonly Edit[] {
  return cloudLoadBalancerAnnotations
    .flatMap((cloud) => listAnnotationsInValues(cloud, values))
    .map(({ key }) => ({ op: 'unset', path: [...serviceAnnotationsPath, key] }))
}

/**
 * Rewrites the load balancer annotations for a new platform. If we know no annotations for the new platform,
 * source ranges keep an internal load balancer private.
 */
export function moveLoadBalancerToPlatform(
  values: JsonObject,
  oldPlatform: Platform | null,
  newPlatform: Platform | null,
): JsonObject {
  // The annotations of any cloud show that the user wants it internal, even if the old platform was another
  // one or unknown.
  const isInternalOnOtherCloud = findMismatchedLoadBalancerCloud(values, newPlatform) !== null
  const scheme = isInternalOnOtherCloud ? 'internal' : readAnnotatedScheme(values, oldPlatform)
  if (scheme === null || newPlatform === null) return values
  const movedValues = buildSchemeEdits(values, newPlatform, scheme).reduce(applyEditToValues, values)
  const hasSourceRanges = getDottedValue(values, dottedSourceRangesPath) !== undefined
  const wouldBecomePublic =
    scheme === 'internal' && !canChooseLoadBalancerScheme(newPlatform) && !hasSourceRanges
  return wouldBecomePublic
    ? withDottedValue(movedValues, dottedSourceRangesPath, privateSourceRanges)
    : movedValues
}

function findCloud(platform: Platform | null): LoadBalancerAnnotations | undefined {
  return cloudLoadBalancerAnnotations.find((cloud) => cloud.platform === platform)
}

/** Returns the scheme that the platform's annotations in `values` request, or null if none is set. */
function readAnnotatedScheme(values: JsonObject, platform: Platform | null): Scheme | null {
  const cloud = findCloud(platform)
  if (!cloud) return null
  const [decidingAnnotation] = listAnnotationsInValues(cloud, values)
  return decidingAnnotation?.scheme ?? null
}

/** Lists those of a cloud's scheme annotations that are set, each with the scheme that it asks for. */
function listAnnotationsInValues(
  cloud: LoadBalancerAnnotations,
  values: JsonObject,
): readonly SchemeAnnotation[] {
  const serviceAnnotations = getDottedValue(values, dottedAnnotationsPath)
  if (!isObject(serviceAnnotations)) return []
  const internalValuesByKey = { ...cloud.internalAnnotations, ...cloud.legacyInternalAnnotations }
  const schemeAnnotations: SchemeAnnotation[] = []
  for (const [key, internalValue] of Object.entries(internalValuesByKey)) {
    const value = serviceAnnotations[key]
    // Null, a list or a map is not a valid value for an annotation.
    if (value === undefined || typeof value === 'object') continue
    const lowerCaseValue = String(value).toLowerCase()
    const isInternal =
      lowerCaseValue === internalValue.toLowerCase() || lowerCaseValue === legacyInternalValue
    schemeAnnotations.push({ key, scheme: isInternal ? 'internal' : 'public' })
  }
  return schemeAnnotations
}

/** Returns the edits that make the load balancer public or internal. Other annotations stay. */
function buildSchemeEdits(values: JsonObject, platform: Platform | null, scheme: Scheme): readonly Edit[] {
  const cloud = findCloud(platform)
  const newAnnotations = scheme === 'internal' ? cloud?.internalAnnotations : cloud?.publicAnnotations
  const additions = Object.entries(newAnnotations ?? {}).map(([key, value]): Edit => ({
    op: 'set',
    path: [...serviceAnnotationsPath, key],
    value,
  }))
  return [...listLoadBalancerSchemeRemovals(values), ...additions]
}
