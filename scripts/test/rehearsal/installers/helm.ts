import { deepStrictEqual, doesNotMatch, equal, notDeepStrictEqual, ok, rejects } from 'node:assert/strict'
import { parse } from 'yaml'
import { addVclusterPrefix } from '../../../../src/core/cluster/assumptions/fleet.ts'
import { valuePaths } from '../../../../src/core/cluster/topology/paths.ts'
import { publicChartSource } from '../../../../src/core/exchange/installers/shared/commands.ts'
import { getAtPath } from '../../../../src/core/text/values/tree.ts'
import { typed } from '../../../../src/wizard/actions/wander.fixture.ts'
import { type Checkout, commitOwnFiles, type InstallerScenarios } from './checkout.ts'
import {
  exactVersion,
  olderChart,
  proxiedForm,
  embeddedForm,
  filesForTeams,
  newerChart,
  printedCommands,
  sqliteForm,
} from './form.ts'
import {
  assertInstalled,
  claimKinds,
  forbidServices,
  objectIdentities,
  releaseKinds,
  rememberObjects,
  revisionsOf,
  threeTeamsWithPassword,
  kindsInUse,
} from './host.ts'
import { upgradeTwiceAndRollBack } from './reader.ts'

interface Workflow {
  readonly env: Record<string, string>
  readonly jobs: Record<
    'create' | 'remove',
    { readonly steps: readonly { name?: string; run?: string; env?: Record<string, string> }[] }
  >
}

/** These need the internet and a control plane that runs. */
const skippedSteps = new Set(['Install the vCluster CLI', 'Connect'])

/** Runs the scripts of a job. As on a runner, the only access to the host cluster is the secret. */
async function runJob(
  { home, read, write, sh }: Checkout,
  job: keyof Workflow['jobs'],
  name: string,
): Promise<void> {
  const text = read('.github/workflows/vcluster.yaml')
    .replaceAll('${{ github.event.pull_request.number }}', name.replace('pr-', ''))
    .replaceAll('${{ secrets.HOST_KUBECONFIG }}', JSON.stringify(read('../kubeconfig')))
  const { env, jobs } = parse(text) as Workflow
  write([{ name: '../runner/env', text: '' }])
  for (const step of jobs[job].steps) {
    if (!step.run || skippedSteps.has(step.name ?? '')) continue
    const KUBECONFIG = /^KUBECONFIG=(.+)/m.exec(read('../runner/env'))?.[1] ?? ''
    // Without a kubeconfig, both programs would try a default address.
    ok(KUBECONFIG || !/\b(?:helm|kubectl) /.test(step.run), `"${step.name}" has no kubeconfig`)
    await sh(step.run, {
      ...env,
      ...step.env,
      KUBECONFIG,
      RUNNER_TEMP: `${home}/runner`,
      GITHUB_ENV: `${home}/runner/env`,
    })
  }
}

export const helmScenarios: InstallerScenarios = {
  async loop({ client, newName, publish, write, raiseVersion, sh }) {
    const [first, second, third] = [newName('a'), newName('b'), newName('c')]
    const teams = [first, second, third]
    const output = filesForTeams(sqliteForm, 'helm', teams)
    const apply = printedCommands(output)
    await publish(sqliteForm, teams)
    write(output.files)
    const allow = await forbidServices(client, second)
    await rejects(sh(apply), /quota/)
    await assertInstalled(client, sqliteForm, [first])
    deepStrictEqual(await revisionsOf(client, third), [])
    const firstStillRuns = await rememberObjects(client, [first], kindsInUse)
    await allow()
    await sh(apply)
    await assertInstalled(client, sqliteForm, teams)

    const allStillRun = await rememberObjects(client, teams, kindsInUse)
    await sh(apply)
    await allStillRun()

    const thirdIsUntouched = await rememberObjects(client, [third], releaseKinds)
    raiseVersion(`vclusters/clusters/${second}.yaml`)
    await sh(`rm vclusters/clusters/${third}.yaml\n${apply}`)
    await assertInstalled(client, sqliteForm, [second], newerChart)
    await firstStillRuns()
    await thirdIsUntouched()
  },

  /** The user's script only installs, so running it does not pass the check. */
  async 'own-script'(checkout) {
    const { newName, publish, write, sh } = checkout
    const name = newName('team')
    const place = `--namespace ${addVclusterPrefix(name)}`
    const chart = `vcluster --repo ${publicChartSource.repository} --version ${exactVersion(olderChart)}`
    const install = `helm install ${name} ${chart} ${place} --create-namespace --set telemetry.enabled=false`
    await publish(sqliteForm, [name])
    write([{ name: 'up.sh', text: `helm status ${name} ${place} ||\n  ${install}\n` }])
    await commitOwnFiles(checkout)
    await sh('sh up.sh')
    await upgradeTwiceAndRollBack(checkout, name, {
      pipeline: "sed -n 's/helm install/helm upgrade/p' up.sh | sh",
      beforeUpgrade: () => sh('sh up.sh'),
    })
  },

  password: threeTeamsWithPassword('helm'),

  async 'first-member'({ client, newName, publish, write, sh }) {
    const name = newName('team')
    const output = filesForTeams(embeddedForm, 'helm', [name])
    const apply = printedCommands(output)
    await publish(embeddedForm, [name])
    write(output.files)
    const allow = await forbidServices(client, name)
    await rejects(sh(apply), /quota/)
    await allow()
    await sh(apply)
    await assertInstalled(client, embeddedForm, [name])
    const stillRuns = await rememberObjects(client, [name], kindsInUse)
    await sh(apply)
    await stillRuns()
    const replicas = (await revisionsOf(client, name)).map(({ config }) =>
      getAtPath(config, valuePaths.controlPlaneReplicas),
    )
    deepStrictEqual(replicas, [1, 1, 3, 3])
  },

  async 'pull-requests'(checkout) {
    const { client, newName, publish, write, sh } = checkout
    const [name, other] = [newName('pr'), newName('pr')]
    await publish(proxiedForm, [name, other])
    write(filesForTeams(proxiedForm, 'helm', [], 'pull-requests').files)
    for (const opened of [name, other]) await runJob(checkout, 'create', opened)
    await assertInstalled(client, proxiedForm, [name, other])
    const otherIsUntouched = await rememberObjects(client, [other], releaseKinds)
    const claims = await objectIdentities(client, [name], claimKinds)

    const pushed = typed(proxiedForm, 'controlPlane.statefulSet.annotations', undefined)
    write(filesForTeams(pushed, 'helm', [], 'pull-requests').files)
    await runJob(checkout, 'create', name)
    await assertInstalled(client, pushed, [name])
    deepStrictEqual(await objectIdentities(client, [name], claimKinds), claims)

    await runJob(checkout, 'remove', name)
    equal(await client.get(`/api/v1/namespaces/${addVclusterPrefix(name)}`), undefined)
    doesNotMatch(await sh('kubectl get clusterroles,clusterrolebindings --output=name'), new RegExp(name))
    // A pull request may be closed without ever having had a virtual cluster.
    await runJob(checkout, 'remove', name)

    await runJob(checkout, 'create', name)
    await assertInstalled(client, pushed, [name])
    notDeepStrictEqual(await objectIdentities(client, [name], claimKinds), claims)
    await otherIsUntouched()
  },
}
