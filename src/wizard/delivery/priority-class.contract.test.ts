import { expect, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { buildDownloadFiles } from '../../core/exchange/installers/index.ts'
import { fleetOutput } from '../actions/fleet.fixture.ts'
import { firstVisit, inputOf, typed, viewOf } from '../actions/wander.fixture.ts'

const withClass = typed(firstVisit(), 'controlPlane.statefulSet.scheduling.priorityClassName', 'high')
const config = typed(
  withClass,
  'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling.priorityClassName',
  'higher',
)
const single = buildDownloadFiles('flux', {
  ...inputOf(config),
  view: viewOf(config),
  secrets: null,
  options: { ociChart: null },
})
const fleet = fleetOutput(config, 'flux', { kind: 'several', names: ['a', 'b'], repository: '' })

test.each([
  { files: single.ok ? single.files : [], selector: { name: 'my-vcluster' } },
  { files: fleet.files, selector: { labelSelector: 'app=vcluster' } },
])('Flux gets the class of the control plane only as a patch for $selector', ({ files, selector }) => {
  const text = files.map((file) => file.text).join('---\n')
  expect(text.match(/priorityClassName: .*/g)).toEqual(['priorityClassName: higher'])
  const release = parseAllDocuments(text).find((document) => document.get('kind') === 'HelmRelease')
  const patches: { target: object; patch: string }[] = release?.toJS().spec.postRenderers[0].kustomize.patches
  expect(patches.map(({ target, patch }) => [target, parse(patch)])).toEqual(
    ['StatefulSet', 'Deployment'].map((kind) => [
      { kind, ...selector },
      [{ op: 'add', path: '/spec/template/spec/priorityClassName', value: 'high' }],
    ]),
  )
})
