/** Reading and writing YAML, and the facts that the steps need, too. */
export const preloadValues = (): Promise<unknown> =>
  Promise.all([import('./text/values/yaml.ts'), import('./chart/facts/storage-classes.ts')])

/**
 * Modules that `derive` and `loadVersion` import, in the order in which they need each other. A page that requests these first evaluates
 * each in a task of its own as it arrives, and stays responsive on a slow phone. `vite.config.ts` puts each into a file.
 */
export const preloadOrder: readonly (() => Promise<unknown>)[] = [
  () => import('./chart/catalog/schema-validator.ts'),
  () => import('./checks/startup-validation/index.ts'),
  () => import('./chart/render/templates/index.ts'),
  () => import('./checks/rules/affinity.ts'),
]
