import { deepStrictEqual, equal } from 'node:assert/strict'
import { parse, stringify } from 'yaml'
import { getConfiguredInstaller } from '../../../../src/core/exchange/installers/tools.ts'
import { publicChartSource } from '../../../../src/core/exchange/installers/shared/commands.ts'
import {
  applyPatch,
  applyEditToValues,
  addVclusterPrefix,
  type Json,
  type JsonObject,
  toSetOrUnsetEdit,
} from '../../../../src/core/index.ts'
import { planBetween } from '../../../../src/operate/plan/plan-between.fixture.ts'
import { runbookCase } from '../../../../src/operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../../../src/operate/runbook/runbook.ts'
import { splitDottedPath } from '../../../../src/core/text/values/tree.ts'
import { typed, viewOf } from '../../../../src/wizard/actions/wander.fixture.ts'
import { delivered } from '../../../../src/wizard/delivery/deliver.fixture.ts'
import { allPresets } from '../../../../src/wizard/steps/start/presets.ts'
import { generateStartingPointFile } from '../../../../src/wizard/steps/start/write.ts'
import { waitFor } from '../programs.ts'
import { assertSynced, commitAll, installTeams, runningState } from './argo-user.ts'
import {
  type Checkout,
  commitOwnFiles,
  followSteps,
  gitPlaceholder,
  type InstallerScenarios,
} from './checkout.ts'
import {
  exactVersion,
  newerChart,
  olderChart,
  formFor,
  printedCommands,
  sqliteForm,
  withPassword,
} from './form.ts'
import { kindsInUse, rememberObjects } from './host.ts'
import { followApply, reader, upgradeTwiceAndRollBack } from './reader.ts'
import type { InstallerDetails, Config } from '../../../../src/core/config.ts'

const small = {
  ...sqliteForm,
  overrides: { controlPlane: { statefulSet: { persistence: { volumeClaim: { size: '6Gi' } } } } },
}
const [older = '', newer = ''] = [olderChart, newerChart].map(exactVersion)
const exposed = (service: JsonObject): Config => typed(small, 'controlPlane.service', service)
const selfHeal = { selfHeal: true }

function edit({ read, write }: Checkout, name: string, path: string, value: Json | undefined): void {
  const edited = applyEditToValues(
    parse(read(name)),
    toSetOrUnsetEdit({ path: splitDottedPath(path), after: value }),
  )
  write([{ name, text: stringify(edited, { version: '1.1' }) }])
}

async function installOne(checkout: Checkout, form: Config): Promise<string> {
  const name = checkout.newName('one')
  await checkout.publish(form, [name])
  await followSteps(checkout, delivered(formFor(form, name), 'argo-cd'))
  await checkout.sh(`argocd app wait ${name} --health --timeout=120`)
  return name
}

/** Sets each value that the user must fill in, such as the name of a volume claim, to a dummy. */
const withOpenValues = (form: Config): Config =>
  applyPatch(form, {
    edits: viewOf(form).valuesToFill.map(({ path }) => ({ op: 'set', path, value: 'own' })),
  })

/**
 * A scenario in which the Application of each form must become Synced. All forms are published before the
 * first installation, because Argo CD caches each chart version.
 */
const becomesSynced = (forms: readonly Config[]) => async (checkout: Checkout) => {
  const named = forms.map((form) => formFor(form, checkout.newName('form')))
  for (const form of named) await checkout.publish(form, [form.release.name])
  for (const form of named) {
    const delivery = delivered(form, 'argo-cd', { choice: 'included' })
    checkout.write(delivery.files)
    await checkout.sh(printedCommands(delivery, ['install', 'join']))
    await assertSynced(checkout, form.release.name)
    await checkout.sh(`argocd app sync ${form.release.name}`)
    await assertSynced(checkout, form.release.name)
    await checkout.sh(`argocd app delete ${form.release.name} --yes --wait`)
  }
}

/** An Application with selfHeal, and functions that make the manual file edits which the plan asks for. */
interface Arrangement {
  readonly name: string
  readonly installer: InstallerDetails
  readonly file: string
  readonly setPaused: (isPaused: boolean) => Promise<unknown>
  readonly setVersion: (version: string) => void
}

async function upgradeAndGoBack(
  checkout: Checkout,
  { name, installer, file, setPaused, setVersion }: Arrangement,
): Promise<void> {
  const { release, overrides } = formFor(small, name)
  const files = { allFileNames: [file], newStateFile: file }
  const { steps } = await planBetween(
    [olderChart, overrides],
    [newerChart, overrides],
    'argo-cd',
    release,
    { ...installer, isAutomatic: true, areInputsKnown: true },
    { files },
  )
  const paste = reader(checkout)
  const follow = async (...ids: readonly string[]) => {
    await checkout.sh(commitAll)
    for (const id of ids) await paste(steps.find((step) => step.id === id))
  }
  const policy = () =>
    checkout.sh(
      `kubectl get application/${installer.name} -n argocd -o 'jsonpath={.spec.syncPolicy.automated}'`,
    )
  await waitFor('selfHeal', async () => (await policy()) !== '')
  await setPaused(true)
  await follow('check', 'automation-off', 'back-up')
  setVersion(newer)
  await follow('upgrade')
  deepStrictEqual(await runningState(checkout, name), [newer, '6Gi'])
  setVersion(older)
  await follow('roll-back', 'restore')
  equal(await policy(), '')
  equal(
    await checkout.sh(
      `kubectl get pvc -n ${release.namespace} -o 'jsonpath={.items[*].spec.dataSource.kind}'`,
    ),
    'VolumeSnapshot',
  )
  await setPaused(false)
  await follow('automation-on')
  // A self-healing parent may apply its previous revision once more, before it syncs the new one by itself.
  await waitFor('selfHeal again', async () => (await policy()) === JSON.stringify(selfHeal))
  await assertSynced(checkout, installer.name)
  deepStrictEqual(await runningState(checkout, name), [older, '6Gi'])
}

function singleArrangement(checkout: Checkout, name: string): Arrangement {
  const file = `${name}.yaml`
  return {
    name,
    file,
    installer: { tool: 'argo-cd', name, namespace: 'argocd' },
    setPaused: async (isPaused) =>
      edit(checkout, file, 'spec.syncPolicy.automated', isPaused ? undefined : selfHeal),
    setVersion: (version) => edit(checkout, file, 'spec.source.targetRevision', version),
  }
}

const root = { kind: 'Application', name: 'root', namespace: 'argocd' } as const
const rootApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: root, namespace: argocd}
spec:
  project: default
  source: {repoURL: "${gitPlaceholder}", targetRevision: HEAD, path: .}
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
  syncPolicy: {automated: {selfHeal: true}}
`

const memberOf = (form: Config, name: string): Config =>
  applyPatch(formFor(form, name), {
    cluster: { tool: 'argo-cd', fleet: { kind: 'several', names: [name], repository: '' } },
  })

export const argoScenarios: InstallerScenarios = {
  'starting-points': becomesSynced(
    allPresets
      .filter(({ deploymentMode }) => !deploymentMode)
      .map(({ id }) => ({
        ...small,
        text: '',
        overrides: generateStartingPointFile({ presetId: id, presetOptions: [] }, small).values,
      }))
      .map(withOpenValues),
  ),

  access: becomesSynced([
    exposed({ spec: { type: 'LoadBalancer' } }),
    exposed({ spec: { type: 'NodePort' } }),
    exposed({ spec: { type: 'NodePort' }, httpsNodePort: 31443 }),
    typed(small, 'controlPlane.ingress', { enabled: true, host: 'a.example' }),
    typed(small, 'controlPlane.tlsRoute', {
      enabled: true,
      host: 'a.example',
      parentRefs: [{ name: 'public' }],
    }),
  ]),

  /**
   * Follows the runbook for 1 of 3 virtual clusters, whose ApplicationSet contains a password. An upgrade is
   * committed but not synced, and neither the backup nor the restore may deploy it.
   */
  async runbook(checkout) {
    const [name = '', ...others] = ['a', 'b', 'c'].map(checkout.newName)
    const form = withPassword(exposed({ spec: { type: 'NodePort' } }))
    await installTeams(checkout, form, [name, ...others])
    for (const team of [name, ...others]) await assertSynced(checkout, addVclusterPrefix(team))
    const assertOthersUnchanged = await rememberObjects(checkout.client, others, kindsInUse)
    const { sections } = buildRunbook(await runbookCase(olderChart, memberOf(form, name)))
    const paste = reader(checkout)
    const file = `vclusters/clusters/${name}.yaml`
    checkout.raiseVersion(file)
    await checkout.sh(commitAll)
    for (const id of ['back-up', 'restore', 'restore'])
      await paste(sections.find((section) => section.id === id))
    deepStrictEqual(await runningState(checkout, name), [older, '6Gi'])
    edit(checkout, file, 'version', older)
    edit(checkout, file, 'overrides.controlPlane.statefulSet.persistence.volumeClaim.size', '20Gi')
    await checkout.sh(commitAll)
    await paste(sections.find(({ id }) => id === 'scale'))
    deepStrictEqual(await runningState(checkout, name), [older, '20Gi'])
    await assertOthersUnchanged()
  },

  /**
   * Installs 3 virtual clusters from our download, then follows the steps of Apply: a larger disk for one,
   * and an upgrade for all.
   */
  async 'second-change'(checkout) {
    const teams = ['a', 'b', 'c'].map(checkout.newName)
    const [first = ''] = teams
    const states = () =>
      Promise.all(teams.map(async (team) => (await runningState(checkout, team)).join(' ')))
    await installTeams(checkout, small, teams)
    const size = 'controlPlane.statefulSet.persistence.volumeClaim.size'
    equal(
      await followApply(checkout, first, (config) => typed(config, size, '20Gi'), false),
      `6\t1\tvclusters/clusters/${first}.yaml`,
    )
    deepStrictEqual(await states(), [`${older} 20Gi`, `${older} 6Gi`, `${older} 6Gi`])
    equal(
      await followApply(checkout, first, (config) => applyPatch(config, { chart: newerChart }), true),
      teams.map((team) => `1\t1\tvclusters/clusters/${team}.yaml`).join('\n'),
    )
    deepStrictEqual(await states(), [`${newer} 20Gi`, `${newer} 6Gi`, `${newer} 6Gi`])
    for (const team of teams) await assertSynced(checkout, addVclusterPrefix(team))
  },

  /**
   * Kustomize gives the Application its namespace, and Argo CD rejects the wrapper chart if its lock is
   * outdated.
   */
  async 'own-files'(checkout) {
    const { newName, publish, write, sh } = checkout
    const name = newName('own')
    const dependency = { name: 'vcluster', version: older, repository: '@charts' }
    const spec = {
      project: 'default',
      source: { repoURL: gitPlaceholder, targetRevision: 'HEAD', path: 'tenant' },
      destination: { server: 'https://kubernetes.default.svc', namespace: addVclusterPrefix(name) },
      syncPolicy: { syncOptions: ['CreateNamespace=true'] },
    }
    const objects = {
      'apps/kustomization.yaml': { namespace: 'argocd', resources: ['tenant.yaml'] },
      'apps/tenant.yaml': {
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'Application',
        metadata: { name },
        spec,
      },
      'tenant/Chart.yaml': { apiVersion: 'v2', name: 'tenant', version: '0.1.0', dependencies: [dependency] },
    }
    const pipeline = 'kubectl apply --kustomize=apps'
    await publish(small, [name])
    write(Object.entries(objects).map(([file, object]) => ({ name: file, text: stringify(object) })))
    // Argo CD finds a repository without HTTPS only by its alias.
    write([{ name: '../address', text: publicChartSource.repository }])
    await sh(`argocd repo add "$(cat ../address)" --type=helm --name=charts; helm repo add charts "$(cat ../address)"
echo charts > .gitignore; helm dependency update tenant`)
    await commitOwnFiles(checkout)
    await sh(`${pipeline}; argocd app sync ${name}`)
    await upgradeTwiceAndRollBack(checkout, name, { pipeline })
    equal(await sh(`helm list --short --namespace=${addVclusterPrefix(name)}`), '')
  },

  /** The rollback applies the old Application file, which still has selfHeal and so ends the pause. */
  async 'self-heal'(checkout) {
    const plain = singleArrangement(checkout, await installOne(checkout, small))
    await plain.setPaused(false)
    await checkout.sh(`kubectl apply -f ${plain.file}`)
    const old = { name: plain.file, text: checkout.read(plain.file) }
    await upgradeAndGoBack(checkout, {
      ...plain,
      setVersion: (version) => (version === older ? checkout.write([old]) : plain.setVersion(version)),
    })
  },

  async 'app-of-apps'(checkout) {
    const child = singleArrangement(checkout, await installOne(checkout, small))
    await child.setPaused(false)
    checkout.write([{ name: '../root.yaml', text: rootApplication }])
    await checkout.sh(`${commitAll}; kubectl apply -f ../root.yaml`)
    await upgradeAndGoBack(checkout, { ...child, installer: { ...child.installer, owners: [root] } })
  },

  async 'application-set'(checkout) {
    const [name, file] = [checkout.newName('set'), 'vclusters/applicationset.yaml']
    await installTeams(checkout, small, [name])
    edit(checkout, file, 'spec.template.spec.syncPolicy.automated', selfHeal)
    await checkout.sh(`kubectl apply -f ${file}`)
    const ignored = [{ name: addVclusterPrefix(name), jsonPointers: ['/spec/syncPolicy'] }]
    await upgradeAndGoBack(checkout, {
      name,
      file,
      installer: getConfiguredInstaller(memberOf(small, name)),
      setVersion: (version) => edit(checkout, `vclusters/clusters/${name}.yaml`, 'version', version),
      async setPaused(isPaused) {
        edit(checkout, file, 'spec.ignoreApplicationDifferences', isPaused ? ignored : undefined)
        if (isPaused) await checkout.sh(`kubectl apply -f ${file}`)
      },
    })
  },
}
