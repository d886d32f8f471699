import { assert, expect, test } from 'vitest'
import { parseKubectlOutput } from '../../../core/cluster/host/index.ts'
import { printWizardTable } from '../../../core/cluster/host/outputs.fixture.ts'
import { type Config, describeClassToCreate, offersClassManifest } from '../../../core/index.ts'
import { parseValuesOrEmpty } from '../start/starting-point-diff.ts'
import { buildAddHostFactsPatch } from '../../actions/host-facts-patches.ts'
import { acted, clicked, firstVisit, typed, viewOf } from '../../actions/wander.fixture.ts'
import { getDottedValue } from '../../form/conditions.ts'

type Row = Readonly<Record<string, string>>

const etcdPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const classPath = `${etcdPath}.persistence.volumeClaim.storageClass`
const [e2, n4] = ['e2-standard-4', 'n4-standard-4']

const buildNodes = (MACHINE: string, fields: Row = {}): Row[] =>
  ['a', 'b', 'c'].map((ZONE) => ({
    KIND: 'Node',
    NAME: `${MACHINE.replaceAll(/\W|_/g, '').toLowerCase()}-${ZONE}`,
    READY: 'True',
    VERSION: 'v1.34.1',
    'GKE-NODEPOOL': MACHINE.slice(0, 2),
    ZONE,
    MACHINE,
    ...fields,
  }))
const buildClass = (NAME: string, PROVISIONER: string, parameter: string): Row => ({
  KIND: 'StorageClass',
  NAME,
  PROVISIONER,
  PARAMETERS: `map[${parameter}]`,
})
const googleClass = (name: string, type: string) => buildClass(name, 'pd.csi.storage.gke.io', `type:${type}`)
const googleHardDisk = googleClass('standard', 'pd-standard')
const azureHardDisk = buildClass('cheap', 'disk.csi.azure.com', 'skuName:Standard_LRS')

function paste(config: Config, rows: readonly Row[]): Config {
  const output = parseKubectlOutput(printWizardTable('host', ...rows))
  assert(output.ok)
  return acted(config, { type: 'edit', patch: buildAddHostFactsPatch(config, output.facts, 0) })
}

const visitGke = (...rows: readonly Row[]): Config => paste(clicked(firstVisit(), 'platform: gke'), rows)
const readClass = ({ overrides }: Config) => getDottedValue(overrides, classPath)
const findClassCheck = (config: Config) => viewOf(config).hostCheckResults.find(offersClassManifest)
const listClassFaults = (config: Config): readonly string[] =>
  viewOf(config)
    .findings.filter(({ rule, severity }) => rule.startsWith('storageclass-') && severity !== 'info')
    .map(({ message }) => message)
const selectPool = (config: Config, pool?: string): Config =>
  typed(config, `${etcdPath}.scheduling.nodeSelector`, pool && { 'cloud.google.com/gke-nodepool': pool })

const hyperdisk = { name: 'hyperdisk-balanced', type: 'hyperdisk-balanced' }
const gke = { platform: 'gke', hardDisk: googleHardDisk }
const aks = { platform: 'aks', hardDisk: azureHardDisk }
const ebsClass = (name: string) => buildClass(name, 'ebs.csi.aws.com', 'type:st1')

test.each([
  { ...gke, machine: e2, name: 'premium-rwo', type: 'pd-ssd' },
  { ...gke, machine: n4, ...hyperdisk },
  { ...gke, machine: '<none>', ...hyperdisk },
  {
    ...gke,
    machine: e2,
    hardDisk: googleClass('premium-rwo', 'pd-standard'),
    name: 'premium-rwo-2',
    type: 'pd-ssd',
  },
  { ...aks, machine: 'Standard_D4ds_v5', name: 'managed-csi-premium', type: 'Premium_LRS' },
  { ...aks, machine: 'Standard_DS2_v2', name: 'managed-csi-premium', type: 'Premium_LRS' },
  { ...aks, machine: 'Standard_D4_v5', name: 'managed-csi', type: 'StandardSSD_LRS' },
  { platform: 'eks', hardDisk: ebsClass('cold'), machine: 'm5.large', name: 'gp3', type: 'gp3' },
  { platform: 'eks', hardDisk: ebsClass('gp3'), machine: 'm5.large', name: 'gp3-2', type: 'gp3' },
])('on $machine with only a hard disk, file, finding and manifest agree on $name', (row) => {
  const { platform, machine, hardDisk, name, type } = row
  const rows = [...buildNodes(machine, { 'GKE-NODEPOOL': '<none>' }), hardDisk]
  const config = paste(clicked(firstVisit(), `platform: ${platform}`), rows)
  expect(readClass(config)).toBe(name)
  expect(listClassFaults(config)).toEqual([
    expect.stringMatching(`Create it with the disk type ${type}\\..* hard disks of ${hardDisk['NAME']} are`),
  ])
  const parameter = `${platform === 'aks' ? 'skuName' : 'type'}: ${type}`
  const manifest = findClassCheck(config)?.help?.text
  expect(manifest).toMatch(
    new RegExp(`name: ${name}\nprovisioner: ${hardDisk['PROVISIONER']}.*\n.*\n  ${parameter}\n`),
  )

  const createdClass = buildClass(name, hardDisk['PROVISIONER'] ?? '', parameter.replace(' ', ''))
  const prepared = paste(config, [...rows, createdClass])
  expect([readClass(prepared), listClassFaults(prepared)]).toEqual([name, []])
})

const mixedNodes = [...buildNodes(e2), ...buildNodes(n4)]

test('no disk type fits E2 beside N4, which is said once, whether or not the classes were read', () => {
  const saysIt = [[googleHardDisk], [googleClass(hyperdisk.name, hyperdisk.type)], []].map((classes) => {
    const config = visitGke(...mixedNodes, ...classes)
    const withoutClasses = { ...config, host: config.host && { ...config.host, storageClasses: null } }
    const state = classes.length > 0 ? config : withoutClasses
    const check = findClassCheck(state)
    const texts = [...listClassFaults(state), check ? describeClassToCreate(check) : '']
    return texts.filter((text) => text.includes('No disk type fits all nodes')).length
  })
  expect(saysIt).toEqual([1, 1, 1])
})

test('the class follows a node pool there and back, and in either order', () => {
  const rows = [...mixedNodes, googleClass('premium-rwo', 'pd-ssd')]
  const config = visitGke(...rows)
  const inPool = selectPool(config, 'e2')
  expect([readClass(inPool), listClassFaults(inPool)]).toEqual(['premium-rwo', []])
  expect(selectPool(inPool).overrides).toEqual(config.overrides)
  expect(readClass(paste(selectPool(clicked(firstVisit(), 'platform: gke'), 'e2'), rows))).toBe('premium-rwo')
})

test('a tainted pool counts only for pods that tolerate it', () => {
  const config = visitGke(
    ...buildNodes(e2),
    ...buildNodes(n4, { TAINTS: 'fast', EFFECTS: 'NoSchedule' }),
    googleHardDisk,
  )
  const inPool = typed(selectPool(config, 'n4'), `${etcdPath}.scheduling.tolerations`, [
    { key: 'fast', operator: 'Exists' },
  ])
  expect([config, inPool].map(readClass)).toEqual(['premium-rwo', hyperdisk.name])
})

test('a typed class and that of a running cluster follow neither the nodes nor a pool', () => {
  const config = visitGke(...mixedNodes, googleHardDisk)
  const running = { ...config, release: { ...config.release, isUpgrade: true } }
  for (const decided of [typed(config, classPath, hyperdisk.name), running]) {
    const changed = [selectPool(decided, 'e2'), paste(decided, [...buildNodes(e2), googleHardDisk])]
    expect(changed.map(readClass)).toEqual([hyperdisk.name, hyperdisk.name])
    expect(changed.map(findClassCheck)).toEqual([undefined, undefined])
  }
})

test('a draft for which 1.13 proposed Hyperdisk on E2 keeps it with another name', () => {
  const config = visitGke(...buildNodes(e2), googleHardDisk)
  const text = config.text.replace('storageClass: premium-rwo', `storageClass: ${hyperdisk.name}`)
  const draft = { ...config, text, overrides: parseValuesOrEmpty(text), start: { ...config.start, text } }
  const renamed = acted(draft, { type: 'name', name: 'shop' })
  expect(readClass(renamed)).toBe(hyperdisk.name)
  expect(listClassFaults(renamed)).toEqual([
    expect.stringContaining('premium-rwo, with the disk type pd-ssd'),
  ])
})
