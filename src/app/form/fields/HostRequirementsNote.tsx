import { useEffect, useState } from 'react'
import { diffValues, listHostPermissions, type DerivedView, type Edit } from '../../../core/index.ts'
import { translate } from '../../../i18n/index.ts'
import { loadBuiltInOrPackagedChart } from '../../base/loading/chart-version.ts'
import { reportLoadFailure } from '../../base/loading/load-failure.ts'
import { getWizardState, useWizard, type WizardState } from '../../base/state/store.ts'
import styles from './FieldFrame.module.css'
import { runAfterNextFrame } from '../../base/loading/scheduling.ts'
import { Prose } from '../../../ui/Prose.tsx'

// The note below a setting that is switched on or has a value. It says what the setting needs from the host
// cluster, and which RBAC permissions it adds. The permissions are found by rendering the chart again with
// the setting off.

export interface HostRequirements {
  /** An untranslated sentence that says what the host cluster must provide. */
  readonly hostRequirementText?: string | undefined
  /** The edits that turn the setting off. The list is empty if the setting cannot add permissions. */
  readonly turnOffEdits: readonly Edit[]
}

interface HostRequirementsNoteProps {
  readonly id: string
  readonly requirements: HostRequirements
}

/**
 * The sentences about permissions that have been computed so far. All notes share one cache, which survives a
 * visit to another step. When the chart or the values change in a way that affects permissions, the cache
 * starts empty again.
 */
interface SentenceCache {
  /** The result of `buildCacheKey` for which the sentences hold. */
  readonly key: string
  /** A setting is identified by the JSON text of the edits that turn it off. */
  readonly sentencesByEditsJson: Map<string, string>
}

/** A setting has no sentence if it adds no permissions, or until they are computed. */
const noSentence = ''

let sentenceCache: SentenceCache = { key: '', sentencesByEditsJson: new Map() }

/** Every note on the page needs the same key, so it is built only once for each view. */
const cacheKeysByView = new WeakMap<DerivedView, string>()

export function HostRequirementsNote({
  id,
  requirements,
}: HostRequirementsNoteProps): React.JSX.Element | null {
  const { hostRequirementText, turnOffEdits } = requirements
  const permissionSentence = usePermissionSentence(turnOffEdits)
  const requirementSentence = hostRequirementText ? translate(hostRequirementText) : ''
  const text = [requirementSentence, permissionSentence].filter(Boolean).join(' ')
  if (text === '') return null
  return (
    <p id={id} className={styles['consequences']}>
      <Prose text={text} />
    </p>
  )
}

/**
 * Describes the permissions that a setting adds. The last sentence stays until the next one is computed, so
 * that the form does not jump.
 */
function usePermissionSentence(turnOffEdits: readonly Edit[]): string {
  const cacheKey = useWizard(buildCacheKey)
  // The effect depends on the edits as JSON, because their array may be new at each render.
  const editsJson = JSON.stringify(turnOffEdits)
  const canHaveSentence = cacheKey !== null && turnOffEdits.length > 0
  const [sentence, setSentence] = useState(() => readCachedSentence(cacheKey, editsJson))
  useEffect(() => {
    if (!canHaveSentence) return undefined
    let isCancelled = false
    computePermissionSentence(cacheKey, editsJson).then((newSentence) => {
      if (!isCancelled) setSentence(newSentence)
    }, reportLoadFailure)
    return () => {
      isCancelled = true
    }
  }, [cacheKey, editsJson, canHaveSentence])
  return canHaveSentence ? sentence : noSentence
}

/**
 * Returns a text that changes when the sentences must be computed again. Returns null while they cannot be
 * computed.
 *
 * The text includes all boolean overrides, because one switch can change the sentence of another. For
 * example, if two settings need the same permission and both are on, neither of them adds it.
 */
function buildCacheKey({ config, catalog, view, areOutputsReady }: WizardState): string | null {
  // An uploaded chart package (.tgz) gets no sentences. It is rendered asynchronously in a worker, so we
  // cannot get the manifests with the setting off right away.
  if (!areOutputsReady || catalog.userChart || view.manifests.length === 0) return null
  const knownKey = cacheKeysByView.get(view)
  if (knownKey !== undefined) return knownKey

  // The difference from empty values lists each override with its path.
  const flatOverrides = diffValues({}, view.minimalOverrides)
  const booleanOverrides = flatOverrides.filter(({ after: value }) => typeof value === 'boolean')
  const key = JSON.stringify([config.chart, booleanOverrides, listHostPermissions(view.manifests)])
  cacheKeysByView.set(view, key)
  return key
}

function readCachedSentence(cacheKey: string | null, editsJson: string): string {
  if (sentenceCache.key !== cacheKey) return noSentence
  return sentenceCache.sentencesByEditsJson.get(editsJson) ?? noSentence
}

async function computePermissionSentence(cacheKey: string, editsJson: string): Promise<string> {
  if (sentenceCache.key !== cacheKey) sentenceCache = { key: cacheKey, sentencesByEditsJson: new Map() }
  const { sentencesByEditsJson } = sentenceCache
  const { config } = getWizardState()
  const [{ describeAddedPermissions }, chart] = await Promise.all([
    import('./added-permissions.ts'),
    loadBuiltInOrPackagedChart(config.chart),
  ])
  // Each setting is computed in its own task, so that the page stays responsive.
  await new Promise<void>((resolve) => runAfterNextFrame(resolve))

  // While this function waited, a call for newer values may have replaced the cache.
  const isOutdated = sentenceCache.key !== cacheKey
  if (chart && !isOutdated && !sentencesByEditsJson.has(editsJson)) {
    const turnOffEdits = JSON.parse(editsJson) as readonly Edit[]
    sentencesByEditsJson.set(editsJson, describeAddedPermissions(config, chart, turnOffEdits))
  }
  return sentencesByEditsJson.get(editsJson) ?? noSentence
}
