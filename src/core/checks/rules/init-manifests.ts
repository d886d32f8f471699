import type { Rule } from './rule.ts'

/** Manifests and charts that the control plane installs at startup. */
export const initManifestRules: readonly Rule[] = []
