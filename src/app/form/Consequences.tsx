import { useEffect, useState } from 'react'
import { diffValues, isPackageId, listHostPermissions, type DerivedView } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { loadAnyChart } from '../base/loading/chart-version.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { getWizardState, useWizard, type WizardState } from '../base/state/store.ts'
import styles from './FieldFrame.module.css'
import type { Edit } from '../../core/config.ts'
import { runAfterNextFrame } from '../base/loading/scheduling.ts'

// The note below a setting that is in use. It says what the setting needs from the host cluster, and which
// RBAC permissions it adds. The permissions are found by rendering the chart again with the setting off.

const rolesKeyCache = new WeakMap<DerivedView, string>()

/**
 * Returns a cache key that changes with the roles or any switch, but not with other input. Returns null while
 * the permissions cannot be computed.
 */
function buildRolesKey({ config, view, areRulesLoaded }: WizardState): string | null {
  // A chart from a package renders in a worker, and answers with earlier manifests until it is done.
  if (!areRulesLoaded || isPackageId(config.chart) || view.manifests.length === 0) return null
  let key = rolesKeyCache.get(view)
  if (key === undefined) {
    const switches = diffValues({}, view.minimalOverrides).filter(({ after }) => typeof after === 'boolean')
    key = JSON.stringify([config.chart, switches, listHostPermissions(view.manifests)])
    rolesKeyCache.set(view, key)
  }
  return key
}

/**
 * The sentences for the latest roles key, by the edits that turn a setting off. They survive a visit to
 * another step.
 */
let sentenceCache = { key: '', sentences: new Map<string, string>() }

async function computePermissionSentence(key: string, editsJson: string): Promise<string> {
  if (sentenceCache.key !== key) sentenceCache = { key, sentences: new Map() }
  const { sentences } = sentenceCache
  const { config } = getWizardState()
  const [{ describeAddedPermissions }, version] = await Promise.all([
    import('./permissions-of.ts'),
    loadAnyChart(config.chart),
  ])
  // Each setting is computed in its own task, so that the page stays responsive.
  await new Promise<void>((resolve) => runAfterNextFrame(resolve))
  if (version && sentenceCache.key === key && !sentences.has(editsJson))
    sentences.set(
      editsJson,
      describeAddedPermissions(config, version, JSON.parse(editsJson) as readonly Edit[]),
    )
  return sentences.get(editsJson) ?? ''
}

/**
 * The permissions that a setting adds. The last sentence stays until the next one is computed, so that the
 * form does not jump.
 */
function usePermissions(edits: readonly Edit[]): string {
  const key = useWizard(buildRolesKey)
  const editsJson = JSON.stringify(edits)
  const [sentence, setSentence] = useState(() =>
    sentenceCache.key === key ? (sentenceCache.sentences.get(editsJson) ?? '') : '',
  )
  // The effect depends on the edits as JSON, because their array may be new at each render.
  useEffect(() => {
    if (key === null || editsJson === '[]') return undefined
    let isCurrent = true
    computePermissionSentence(key, editsJson).then((text) => {
      if (isCurrent) setSentence(text)
    }, reportLoadFailure)
    return () => {
      isCurrent = false
    }
  }, [key, editsJson])
  return key === null || edits.length === 0 ? '' : sentence
}

export interface SettingInUse {
  /** The requirement for the host cluster, not translated yet. */
  readonly needs?: string | undefined
  /** Edits that switch the setting off; empty if it cannot add permissions. */
  readonly off: readonly Edit[]
}

export function Consequences({
  id,
  needs,
  off,
}: SettingInUse & { readonly id: string }): React.JSX.Element | null {
  const text = [needs && translate(needs), usePermissions(off)].filter(Boolean).join(' ')
  if (text === '') return null
  return (
    <p id={id} className={styles['consequences']}>
      {text}
    </p>
  )
}
