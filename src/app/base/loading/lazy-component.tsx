import { createElement, startTransition, useEffect, useState } from 'react'
import { t } from '../../../i18n/index.ts'
import { waitForRemainingTranslations } from '../../../i18n/languages.ts'
import { waitForFormChunks } from './first-paint.ts'
import styles from './Loading.module.css'
import type { Component } from '../../../ui/jsx/jsx-runtime.ts'

// Creates React components whose code is loaded on demand. They do not use `Suspense`, which would show its
// fallback for at least 300 ms, even if the script loads faster.

type ImportComponent<Props> = () => Promise<{ default: Component<Props> }>

/** A component that is loaded when it is first rendered, or when `preload` is called. */
interface LazyComponent<Props> {
  (props: Props): React.JSX.Element | null
  /** Loads the script once. */
  readonly preload: () => Promise<Component<Props>>
}

interface LazyOptions {
  /** What is shown while the component loads; null shows nothing. */
  readonly fallback?: React.JSX.Element | null
}

interface AfterPaintOptions extends LazyOptions {
  /**
   * The import starts when this resolves. The default waits until the page is painted and the wizard's form
   * is loaded.
   */
  readonly waitBeforeImport?: () => Promise<void>
}

/** Placeholder for content that is loading. */
export const busyPlaceholder = <Loading />

function Loading(): React.JSX.Element {
  return <div className={styles['loading']} aria-busy="true">{t`Loading…`}</div>
}

/**
 * Creates a lazily loaded component. All translations are loaded with it; if they are unavailable, it uses
 * English.
 */
export function createLazyComponent<Props extends object>(
  importComponent: ImportComponent<Props>,
  { fallback = busyPlaceholder }: LazyOptions = {},
): LazyComponent<Props> {
  let loadedComponent: Component<Props> | null = null
  let loadPromise: Promise<Component<Props>> | null = null

  function preload(): Promise<Component<Props>> {
    loadPromise ??= waitForRemainingTranslations()
      .catch(() => {})
      .then(importComponent)
      .then((module) => {
        loadedComponent = module.default
        return loadedComponent
      })
    return loadPromise
  }

  function LoadingWrapper(props: Props): React.JSX.Element | null {
    const component = useLoadedComponent(loadedComponent, preload)
    return component ? createElement(component, props) : fallback
  }

  return Object.assign(LoadingWrapper, { preload })
}

/** Creates a lazily loaded component whose import waits until after the first paint. */
export function createComponentLoadedAfterPaint<Props extends object>(
  importComponent: ImportComponent<Props>,
  { fallback = null, waitBeforeImport = waitForFormChunks }: AfterPaintOptions = {},
): LazyComponent<Props> {
  return createLazyComponent(() => waitBeforeImport().then(importComponent), { fallback })
}

/**
 * Returns the component, or null while it loads. The state is set in a transition, so that React can
 * interrupt the first rendering to handle input.
 */
function useLoadedComponent<Props>(
  initialComponent: Component<Props> | null,
  load: () => Promise<Component<Props>>,
): Component<Props> | null {
  // A component is a function, so it must be wrapped, or React would call it to compute the state.
  const [component, setComponent] = useState(() => initialComponent)
  useEffect(() => {
    if (component) return undefined
    let isMounted = true
    const showComponent = (loadedComponent: Component<Props>): void => {
      if (isMounted) startTransition(() => setComponent(() => loadedComponent))
    }
    const showError = (error: unknown): void => {
      // React calls a state updater while rendering, so the error reaches the nearest error boundary.
      const throwError = (): never => {
        throw error
      }
      if (isMounted) startTransition(() => setComponent(throwError))
    }
    load().then(showComponent, showError)
    return () => {
      isMounted = false
    }
  }, [component, load])
  return component
}
