import { createLazyComponent } from '../base/loading/lazy-component.tsx'

/**
 * Renders any step that has form fields. Its code is loaded on demand, because the first step does not need
 * it. Call `preload` to load it early.
 */
export const LazyStepPage = createLazyComponent(() => import('./StepPage.tsx'))
