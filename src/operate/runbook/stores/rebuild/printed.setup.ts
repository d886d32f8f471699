import { readConfigHash } from '../../../../core/chart/render/chart.ts'
import type { InstallerDetails } from '../../../../core/config.ts'
import type { Texts } from '../../../../core/text/shell/scratch-machine.setup.ts'
import { planEtcdRebuild } from '../../../plan/etcd-rebuild.ts'
import type { InputFiles } from '../../../plan/input.ts'
import { blocksOfStep, inputBetween } from '../../../plan/plan-between.fixture.ts'
import { commandsIn, withBackupJob } from '../stand-ins.fixture.ts'
import { createHost } from './host.setup.ts'

/** Plans a rebuild from 2 members to 3. `running` is the state of the host that only this installer has. */
export async function printRebuild(
  installer: Partial<InstallerDetails> = {},
  running: Texts = {},
  storageClass = 'ssd',
  files: InputFiles = { allFileNames: [] },
) {
  const buildValues = (replicas: number) => {
    const statefulSet = { highAvailability: { replicas }, persistence: { volumeClaim: { storageClass } } }
    return withBackupJob(
      {},
      { controlPlane: { backingStore: { etcd: { deploy: { enabled: true, statefulSet } } } } },
    )
  }
  const release = { name: 'shop', namespace: 'team', isUpgrade: true }
  const details: InstallerDetails = { tool: 'helm', name: 'shop', namespace: 'team', ...installer }
  const input = await inputBetween(
    ['0.36', buildValues(2)],
    ['0.36', buildValues(3)],
    details.tool,
    release,
    details,
  )
  const plan = planEtcdRebuild({ ...input, files })
  if (!plan?.isPossible) throw new Error(JSON.stringify(plan))
  const listBlocks = (id: string) =>
    commandsIn(blocksOfStep(plan, id)).filter((text) => !text.startsWith('HOST_CONTEXT='))
  const [rebuild = '', wayBack = ''] = ['rebuild-etcd', 'roll-back'].map((id) => listBlocks(id)[0])
  const chart = `vcluster-${input.runningRelease.catalog.chartVersion}`
  const state = {
    chart,
    'chart-in-git': chart,
    'hash.old': readConfigHash(input.runningRelease.manifests) ?? '',
    'hash.new': readConfigHash(input.newRelease.manifests) ?? '',
    ...running,
  }
  return {
    plan,
    newShortHash: state['hash.new'].slice(0, 8),
    listBlocks,
    rebuild,
    wayBack,
    startHost: (more: Texts = {}) => createHost({ ...state, ...more }),
  }
}

const unlocked = { faults: '', run: '', gate: '', replicas: '1', suspend: 'false' }
export const rebuilt = {
  ...unlocked,
  values: 'new',
  members: '3',
  'policy.tenant': 'Retain',
  'prefix.old-1': 'outdated-',
}
export const onOldVolumes = { ...unlocked, values: 'old', members: '2', 'claim.data-shop-etcd-1': 'old-1' }
export const locked = { faults: '', gate: 'vcluster-wizard/restoring' }
export const failAt = (WHEN: string) => ({ WHEN, THEN: 'exit 1' })

/** Ends a run once the new etcd has started empty. */
export const failAtEmptyEtcd = {
  FAILING: 'kubectl scale statefulset/shop-etcd --replicas=0 --namespace=team --context=CONTEXT',
}

export const listChanges = (calls: readonly string[]) =>
  calls.filter((call) =>
    /^(?:kubectl (?:apply|patch|delete|scale|run|cp)|helm upgrade|argocd app sync) (?!.*--dry-run)/s.test(
      call,
    ),
  )
