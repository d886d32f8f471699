import { budgetManifest } from '../../chart/facts/disruption-budget.ts'

const [controlPlane, etcd] = [budgetManifest('vcluster'), budgetManifest('vcluster-etcd')]

/** Constant texts that fixes and choices of the form write. They are public, so they are no secret in any known setting. */
export const wizardTexts: ReadonlySet<string> = new Set([
  controlPlane,
  etcd,
  `${controlPlane}---\n${etcd}`,
  `${etcd}---\n${controlPlane}`,
])
