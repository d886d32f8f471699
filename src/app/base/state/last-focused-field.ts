import { create } from 'zustand'
import type { Path } from '../../../core/index.ts'

// Remembers which form field had the focus last. The output scrolls to its setting, and the diagram
// highlights its component.

/** Components with their own pods. */
export type PodComponent = 'controlPlane' | 'etcd' | 'coredns'

export interface LastFocusedField {
  /** Null until a field of the step gets the focus. */
  readonly path: Path | null
  /** The component that the setting affects; null for none or all. */
  readonly podComponent: PodComponent | null
  /**
   * Identifies the field's row in the form, because several rows may edit the same setting. Null without a
   * field.
   */
  readonly anchor: string | null
}

const noField: LastFocusedField = { path: null, podComponent: null, anchor: null }

/** Where the settings of each component are. */
const componentSettings: readonly { readonly component: PodComponent; readonly pathPrefix: string }[] = [
  { component: 'controlPlane', pathPrefix: 'controlPlane.statefulSet.' },
  { component: 'controlPlane', pathPrefix: 'controlPlane.distro.' },
  { component: 'etcd', pathPrefix: 'controlPlane.backingStore.etcd.deploy.' },
  { component: 'coredns', pathPrefix: 'controlPlane.coredns.' },
]

/**
 * The field is kept until another one gets the focus or the step changes, so that the user can look at the
 * output.
 */
export const useLastFocusedField = create<LastFocusedField>()(() => noField)

/** Records the field that has got the focus. Pass null to forget it when the step changes. */
export function setLastFocusedField(
  path: Path | null,
  rowAnchor: string | null = path?.join('.') ?? null,
): void {
  const lastField = useLastFocusedField.getState()
  // A row may offer several options, each with its own path, so the anchor alone is not enough.
  const isSameField = lastField.anchor === rowAnchor && lastField.path?.join('.') === path?.join('.')
  if (isSameField) return
  useLastFocusedField.setState(
    path ? { path, podComponent: findComponent(path), anchor: rowAnchor } : noField,
  )
}

function findComponent(path: Path): PodComponent | null {
  // With the final dot, the path `controlPlane.coredns` itself matches too.
  const dottedPath = `${path.join('.')}.`
  const match = componentSettings.find(({ pathPrefix }) => dottedPath.startsWith(pathPrefix))
  return match?.component ?? null
}
