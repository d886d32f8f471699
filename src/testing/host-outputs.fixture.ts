import { hostColumns } from '../core/cluster/host/columns.ts'

type Row = Readonly<Record<string, string>>

function formatTable(rows: readonly Row[], heading = Object.keys(hostColumns)): string {
  const lines = [heading, ...rows.map((row) => heading.map((name) => row[name] ?? '<none>'))]
  return lines
    .map(
      (cells) =>
        `${cells
          .map((cell) => cell.padEnd(28))
          .join('')
          .trimEnd()}\n`,
    )
    .join('')
}

const listNodes = (prefix: string, VERSION: string, zones: string): readonly Row[] =>
  Array.from(zones, (zone, index) => ({
    KIND: 'Node',
    NAME: `${prefix}-${index}`,
    ZONE: `west-${zone}`,
    READY: 'True',
    STATUS: 'Ready',
    AGE: '9d',
    OS: 'linux',
    ARCH: 'amd64',
    VERSION,
    CPU: '16',
    MEMORY: '64Gi',
  }))

const listClasses = (PROVISIONER: string, typesByName: Row): readonly Row[] => [
  { KIND: 'CSIDriver', NAME: PROVISIONER },
  ...Object.entries(typesByName).map(([NAME, type], index) => ({
    KIND: 'StorageClass',
    NAME,
    DEFAULT: String(index === 0),
    PROVISIONER,
    BINDING: 'WaitForFirstConsumer',
    PARAMETERS: `map[type:${type}]`,
  })),
]

const eksVersion = 'v1.35.2-eks-ac2d5a0'
const ebs = 'ebs.csi.aws.com'
const plainColumns = ['NAME', 'STATUS', 'ROLES', 'AGE', 'VERSION']

/** Invented output of our command for three hosts, and of `kubectl get nodes` for the first. */
export const hostOutputs = {
  'three zones': formatTable([
    ...listNodes('ip', eksVersion, 'abcabc'),
    ...listClasses(ebs, { gp2: 'gp2', 'ebs-sc': 'gp3' }),
  ]),
  'two zones': formatTable([
    ...listNodes('other', eksVersion, 'ababab'),
    ...listClasses(ebs, { quick: 'gp3' }),
  ]),
  gke: formatTable([
    ...listNodes('gke', 'v1.34.3-gke.100', 'abcabc'),
    ...listClasses('pd.csi.storage.gke.io', { 'premium-rwo': 'pd-ssd' }),
  ]),
  'node names': formatTable(listNodes('ip', eksVersion, 'abcabc'), plainColumns),
  'a new node': formatTable(listNodes('ip', eksVersion, 'abcabca'), plainColumns),
}
