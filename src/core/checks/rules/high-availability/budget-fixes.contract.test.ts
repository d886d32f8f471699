import { expect, test } from 'vitest'
import { applyPatch } from '../../../apply.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { type Config, defaultConfig } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { fixesOf, quickFindings } from '../examples.fixture.ts'
import { rules } from '../index.ts'

const findingsOf = (config: Config, id: string) =>
  quickFindings(config, rules).filter(({ rule }) => rule === id)

const three = { highAvailability: { replicas: 3 } }
const etcd = { deploy: { enabled: true, statefulSet: three } }
const ownVolume = {
  volumeClaim: { enabled: false },
  dataVolume: [{ name: 'data', persistentVolumeClaim: { claimName: 'own' } }],
}

test.each<[string, JsonObject]>([
  ['datavolume-replicas', { backingStore: { etcd }, statefulSet: { ...three, persistence: ownVolume } }],
  ['ha-sqlite-replicas', { statefulSet: three }],
])('the fix of %s for one replica leaves no budget that blocks drains', (id, settings) => {
  const advanced = { podDisruptionBudget: { enabled: true, minAvailable: 2 } }
  const config = { ...defaultConfig, overrides: { controlPlane: { ...settings, advanced } } }
  const budgets = findingsOf(config, id)
    .flatMap(fixesOf)
    .filter(({ title }) => title.includes('1 replica'))
    .map(({ patch }) => getAtPath(applyPatch(config, patch).overrides, valuePaths.podDisruptionBudget))
  expect(budgets).toEqual([undefined])
})

test.each([
  ['{{ .Release.Name }}-etcd', false],
  ['"{{.Release.Name}}-etcd"', false],
  ['{{ printf "%s-etcd" .Release.Name }}', false],
  ['my-vcluster-etcd', false],
  ['not-my-vcluster-etcd', true],
  ['{{ .Release.Name }}-etcd-backup', true],
])('beside a budget with the name %s, one for etcd is offered: %s', (name, isOffered) => {
  const manifestsTemplate = `apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n  name: ${name}\nspec: {}\n`
  const overrides = {
    controlPlane: { backingStore: { etcd } },
    experimental: { deploy: { host: { manifestsTemplate } } },
  }
  const found = findingsOf({ ...defaultConfig, overrides }, 'etcd-no-pdb')
  expect(found.map(({ fix }) => fix !== undefined)).toEqual([isOffered])
})
