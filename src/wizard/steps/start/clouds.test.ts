import { expect, test } from 'vitest'
import { buildInstallationModel } from '../../../core/cluster/failures/index.ts'
import { predictFailureOutcome } from '../../../core/cluster/failures/failure.ts'
import {
  isUneditedManifest,
  splitManifestTexts,
  emptyStartingPoint,
  type Config,
} from '../../../core/index.ts'
import { environment, clicked, faultsOf, firstVisit, typed, viewOf } from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { buildRenamePatch, applyPatchAndAdapt } from './adapt-to-cluster.ts'
import { isPresetEdited } from './regenerate-preset.ts'
import { parseValuesOrEmpty } from './starting-point-diff.ts'
import { withDetectedPreset } from './detect-preset.ts'

const onGke = clicked(firstVisit(), 'platform: gke')

/** 1.2.0 wrote no budget for CoreDNS, and 200m for etcd. */
const text = onGke.text.replace(/ *---\n[^]*/, '').replace(/500m(?=\s+memory: 512Mi)/, '200m')
const oldDraft: Config = {
  ...onGke,
  text,
  overrides: parseValuesOrEmpty(text),
  start: { ...onGke.start, text },
}

function nodeUpgrade(config: Config) {
  const installation = buildInstallationModel(config, viewOf(config))
  return installation && predictFailureOutcome(installation, { kind: 'upgrade' })
}

test('DNS survives drains in a row only with its budget, which never holds a single pod', () => {
  expect([onGke, oldDraft].map((config) => nodeUpgrade(config)?.dns.state)).toEqual(['works', 'down'])
  expect(nodeUpgrade(typed(onGke, 'controlPlane.coredns.deployment.replicas', 1))?.refused).toEqual([])
})

test('etcd and the backup job request what GKE Autopilot needs, and only on GKE', () => {
  const config = clicked(onGke, 'etcd-backups: s3')
  const requests = [config, clicked(config, 'platform: eks')].map(({ overrides }) => {
    const manifests = getDottedValue(overrides, 'experimental.deploy.host.manifestsTemplate') as string
    expect(splitManifestTexts(manifests).every(isUneditedManifest)).toBe(true)
    return [
      getDottedValue(overrides, 'controlPlane.backingStore.etcd.deploy.statefulSet.resources.requests.cpu'),
      /ephemeral-storage: (\w+)/.exec(manifests)?.[1],
    ]
  })
  expect(requests).toEqual([
    ['500m', '4500Mi'],
    ['200m', '400Mi'],
  ])
})

test('Install asks for dynamic-rwo while the version of GKE is unknown', () => {
  const isAsked = [null, '1.36'].map((kubeVersion) =>
    viewOf(applyPatchAndAdapt(onGke, { cluster: { kubeVersion } })).manualHostChecks.some(
      ({ id }) => id === 'storageclass/dynamic-rwo',
    ),
  )
  expect(isAsked).toEqual([true, false])
})

test.each([
  ['draft', oldDraft],
  ['file', withDetectedPreset({ ...oldDraft, start: emptyStartingPoint })],
  ['link', withDetectedPreset({ ...oldDraft, start: emptyStartingPoint, text: '' })],
])('a %s of 1.2.0 stays "Highly available", and keeps its values with another name', (_, config) => {
  const isChanged = isPresetEdited(config, environment.getCatalog(config.chart))
  expect([config.start.presetId, isChanged, faultsOf(config)]).toEqual(['ha', false, faultsOf(onGke)])
  const renamed = applyPatchAndAdapt(config, buildRenamePatch(config, 'larch'))
  expect(JSON.stringify(renamed.overrides).replaceAll('larch', config.release.name)).toBe(
    JSON.stringify(oldDraft.overrides),
  )
})
