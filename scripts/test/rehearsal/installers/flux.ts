import { deepStrictEqual, equal, match, rejects } from 'node:assert/strict'
import { parse, parseAllDocuments } from 'yaml'
import { addVclusterPrefix } from '../../../../src/core/cluster/assumptions/fleet.ts'
import { delivered } from '../../../../src/wizard/delivery/deliver.fixture.ts'
import { blocksOfStep, planBetween } from '../../../../src/operate/plan/plan-between.fixture.ts'
import { commandsIn } from '../../../../src/operate/runbook/stores/stand-ins.fixture.ts'
import { firstVisit } from '../../../../src/wizard/actions/wander.fixture.ts'
import { type Checkout, followSteps, type InstallerScenarios } from './checkout.ts'
import {
  assertFormValues,
  availableForm,
  proxiedForm,
  exactVersion,
  filesForTeams,
  formFor,
  newerChart,
  olderChart,
  printedCommands,
  withPassword,
} from './form.ts'
import type { Config } from '../../../../src/core/config.ts'

// No Flux controller runs. The Flux CLI builds the objects and merges the values, and the API server checks
// the objects against the CRDs.

const onlyKind = (text: string, kind: string): string =>
  text
    .split(/^---\n/m)
    .filter((item) => item.includes(`\nkind: ${kind}\n`))
    .join('---\n')

async function installDefinitions({ client, sh, write }: Checkout): Promise<void> {
  const text = onlyKind(await sh('flux install --export'), 'CustomResourceDefinition')
  write([{ name: '../crds.yaml', text }])
  await sh(
    'kubectl apply --server-side --filename=../crds.yaml\nkubectl wait --for=condition=Established --filename=../crds.yaml',
  )
  await client.send('POST', '/api/v1/namespaces', { metadata: { name: 'flux-system' } })
}

/**
 * Namespaces go first, as in Flux. Applies twice, because the API server may treat a null differently in an
 * update.
 */
async function applyBuilt({ sh, write }: Checkout, text: string): Promise<void> {
  write([{ name: '../built.yaml', text: `${onlyKind(text, 'Namespace')}---\n${text}` }])
  await sh('kubectl apply --server-side --validate=strict --filename=../built.yaml\n'.repeat(2))
}

async function assertRelease(
  { sh }: Checkout,
  config: Config,
  name: string,
  object: string,
  chart = config.chart,
): Promise<void> {
  const namespace = `--namespace=${addVclusterPrefix(name)}`
  assertFormValues(
    parse(await sh(`flux debug helmrelease ${object} ${namespace} --show-values`)),
    config,
    name,
  )
  const fields = '{.spec.releaseName} {.spec.chart.spec.version} {.spec.chart.spec.sourceRef.name}'
  const [release, version, source] = (
    await sh(`kubectl get helmrelease ${object} ${namespace} --output=jsonpath='${fields}'`)
  ).split(' ')
  deepStrictEqual([release, version], [name, exactVersion(chart)])
  await sh(`kubectl get helmrepository ${source} ${namespace}`)
}

export const fluxScenarios: InstallerScenarios = {
  async overlays(checkout) {
    const { newName, write, read, raiseVersion, sh } = checkout
    const [other, upgraded, removed, added] = [
      newName('team'),
      newName('upgraded'),
      newName('removed'),
      newName('added'),
    ]
    const teams = [other, upgraded, removed]
    const form = withPassword(proxiedForm, 'controlPlane.backingStore.etcd.deploy')
    await installDefinitions(checkout)
    await followSteps(checkout, filesForTeams(form, 'flux', teams))
    const { path } = (parse(read('vclusters/sync.yaml')) as { spec: { path: string } }).spec
    const build = () => sh(`flux build kustomization vclusters --path=${path}`)
    const before = await build()
    await applyBuilt(checkout, before)
    for (const name of teams) await assertRelease(checkout, form, name, 'vcluster')
    for (const object of parseAllDocuments(before).filter((document) => document.has('kind')))
      equal(object.getIn(['metadata', 'annotations', 'kustomize.toolkit.fluxcd.io/prune']), 'disabled')

    const fileOf = (name: string) => `${path}/${name}/kustomization.yaml`
    match(read(fileOf(other)), /^ +values:/m)
    write([{ name: fileOf(added), text: read(fileOf(other)).replaceAll(other, added) }])
    await sh(`sed s/${other}/${added}/g do-not-commit/secrets.yaml | kubectl apply --filename=-`)
    raiseVersion(fileOf(upgraded))
    await sh(`rm -r ${path}/${removed}`)
    const after = await build()
    await applyBuilt(checkout, after)
    await assertRelease(checkout, form, added, 'vcluster')
    await assertRelease(checkout, form, upgraded, 'vcluster', newerChart)
    const ofOther = (built: string) => built.split(/^---\n/m).filter((text) => text.includes(other))
    deepStrictEqual(ofOther(after), ofOther(before))
  },

  /**
   * A Kustomization with `wait: true` has applied a commit, but its health check fails, as during a restore.
   */
  async 'attempted-commit'(checkout) {
    const { sh } = checkout
    await installDefinitions(checkout)
    const status = { lastAppliedRevision: 'main@sha1:old', lastAttemptedRevision: 'main@sha1:new' }
    await sh(`flux create kustomization waiting --source=flux-system --wait --export | kubectl apply --filename=-
kubectl patch kustomization/waiting -n flux-system --subresource=status --type=merge -p '${JSON.stringify({ status })}'`)
    const plan = await planBetween([olderChart, {}], [newerChart, {}], 'flux')
    const commands = commandsIn(blocksOfStep(plan, 'restore'))
    match(await sh(commands.find((text) => text.startsWith('flux get')) ?? ''), /ATTEMPTED[^]*main@sha1:new/)
    // The CLI accepts the options, and gets as far as the HelmRelease.
    await rejects(sh(commands.find((text) => text.startsWith('flux reconcile')) ?? ''), /" not found/)
  },

  async single(checkout) {
    const { newName, write, sh } = checkout
    await installDefinitions(checkout)
    await sh('flux create kustomization single --source=flux-system --export > ../sync.yaml')
    // Inline values, then values in a ConfigMap and a Secret.
    for (const form of [firstVisit(), withPassword(availableForm)]) {
      const name = newName('single')
      const delivery = delivered(formFor(form, name), 'flux')
      write(
        delivery.files.map((file) => ({
          name: `${name}/${file.name}`,
          text: file.text,
        })),
      )
      await sh(`cd ${name}\n${printedCommands(delivery, ['secrets'])}\nrm -rf do-not-commit`)
      await applyBuilt(
        checkout,
        await sh(
          `flux build kustomization single --path=${name} --kustomization-file=../sync.yaml --dry-run`,
        ),
      )
      await assertRelease(checkout, form, name, name)
    }
  },
}
