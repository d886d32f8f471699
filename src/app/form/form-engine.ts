import { createLazyComponent } from '../base/loading/lazy-component.tsx'

/**
 * The lazily loaded component for all steps with form fields. The first step does not need it. Call `preload`
 * to load it early.
 */
export const FormStep = createLazyComponent(() => import('./StepPage.tsx'))
