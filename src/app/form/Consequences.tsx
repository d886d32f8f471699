import { useEffect, useState } from 'react'
import { diff, type Edit, isPackageId, permissionsIn, type View } from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { loadAnyChart } from '../base/loading/chart-version.ts'
import { afterFrame } from '../base/loading/first-paint.tsx'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { current, useWizard, type WizardState } from '../base/state/store.ts'
import styles from './FieldFrame.module.css'

const keys = new WeakMap<View, string>()

/** Changes if the roles or any switch change, but not with other input. Null while the permissions cannot be computed. */
function rolesKey({ config, view, ready }: WizardState): string | null {
  // A chart from a package renders in a worker, and answers with earlier manifests until it is done.
  if (!ready || isPackageId(config.chart) || view.manifests.length === 0) return null
  let key = keys.get(view)
  if (key === undefined) {
    const switches = diff({}, view.minimal).filter(({ after }) => typeof after === 'boolean')
    keys.set(view, (key = JSON.stringify([config.chart, switches, permissionsIn(view.manifests)])))
  }
  return key
}

/** Sentences for the latest roles, by the edits that remove a setting. They outlast a visit to another step. */
let known = { key: '', sentences: new Map<string, string>() }

async function sentenceFor(key: string, off: string): Promise<string> {
  if (known.key !== key) known = { key, sentences: new Map() }
  const { sentences } = known
  const { config } = current()
  const [{ permissionsOf }, version] = await Promise.all([
    import('./permissions-of.ts'),
    loadAnyChart(config.chart),
  ])
  // A task for each setting lets input through.
  await new Promise<void>((done) => afterFrame(done))
  if (version && known.key === key && !sentences.has(off))
    sentences.set(off, permissionsOf(config, version, JSON.parse(off) as readonly Edit[]))
  return sentences.get(off) ?? ''
}

/** The permissions that a setting adds. The last sentence stays until the next one is computed, so that the form does not jump. */
function usePermissions(edits: readonly Edit[]): string {
  const key = useWizard(rolesKey)
  const off = JSON.stringify(edits)
  const [sentence, setSentence] = useState(() => (known.key === key && known.sentences.get(off)) || '')
  useEffect(() => {
    if (key === null || off === '[]') return undefined
    let isWanted = true
    sentenceFor(key, off).then((text) => isWanted && setSentence(text), reportLoadFailure)
    return () => {
      isWanted = false
    }
  }, [key, off])
  return key === null || edits.length === 0 ? '' : sentence
}

export interface InUse {
  /** What the host cluster must have, in English. */
  readonly needs?: string | undefined
  /** Edits that switch the setting off; empty if it cannot add permissions. */
  readonly off: readonly Edit[]
}

/** What a setting in use needs from the host cluster, and the permissions that it adds. */
export function Consequences({ id, needs, off }: InUse & { readonly id: string }): React.JSX.Element | null {
  const text = [needs && translate(needs), usePermissions(off)].filter(Boolean).join(' ')
  if (text === '') return null
  return (
    <p id={id} className={styles['consequences']}>
      {text}
    </p>
  )
}
