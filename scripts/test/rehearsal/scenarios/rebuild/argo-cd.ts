import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { startArgo } from '../../installers/argo-server.ts'
import { outputOf, retry } from '../../programs.ts'
import type { Release } from '../../release.ts'
import type { Installer, Scenario } from '../../stage.ts'
import type { Etcd } from '../../stores/etcd.ts'
import { followBlocks } from '../../user.ts'
import { expectRestored } from '../actions.ts'
import { defineScenario, type RebuildStage } from './change.ts'
import {
  expectOnNewVolumes,
  expectRefusal,
  expectRefusals,
  expectSafePause,
  goBack,
  interrupt,
} from './steps.ts'

// The rebuild of etcd under an Application with selfHeal, whose Git repository has our rendering.

const automated = { selfHeal: true, prune: true }

async function push(release: Release, valuesFile: string, chart: string): Promise<void> {
  const cwd = join(release.folder, 'repository')
  mkdirSync(cwd, { recursive: true })
  writeFileSync(join(cwd, 'all.yaml'), await release.renderManifests(valuesFile, chart))
  const commit = 'git -c user.name=rehearsal -c user.email=rehearsal@example.com commit --message=Change'
  await outputOf(['sh', '-ec', `git init; git add --all; ${commit}`], { cwd, env: release.env })
}

async function openArgo(
  release: Release,
  programs: string,
  syncOptions: readonly string[],
): Promise<Installer> {
  const { name, namespace, folder } = release
  const env = { ...release.env }
  const sh = (script: string, input = '') => outputOf(['sh', '-ec', script], { env, input })
  const close = await startArgo({ home: folder, env, sh }, programs)
  const application = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: { name, namespace: 'argocd' },
    spec: {
      project: 'default',
      source: { repoURL: `file://${folder}/repository`, path: '.' },
      destination: { server: 'https://kubernetes.default.svc', namespace },
      syncPolicy: { automated, syncOptions },
    },
  }
  async function apply(values: object, chart: string): Promise<void> {
    writeFileSync(join(folder, 'v.yaml'), stringify(values))
    await push(release, 'v.yaml', chart)
    await sh('kubectl apply --filename=-', JSON.stringify(application))
    await retry(() => release.kubectl('get', `deployment/${name}`, `statefulset/${name}-etcd`))
    await sh(`argocd app wait ${name} --operation --timeout=60`)
  }
  return { env, apply, close }
}

async function follow({ terminal }: RebuildStage, blocks: readonly string[]): Promise<void> {
  const { failure } = await followBlocks(terminal, blocks)
  if (failure) throw new Error(`a step for Argo CD failed with ${failure}`)
}

/** Turns selfHeal on again, and lets it finish whatever it finds to do. */
function resume(stage: RebuildStage): Promise<void> {
  const { name } = stage.release
  const patch = JSON.stringify({ spec: { syncPolicy: { automated } } })
  return follow(stage, [
    `kubectl patch application/${name} --namespace=argocd --type=merge --patch='${patch}'`,
    `argocd app get ${name} --refresh && sleep 10 && argocd app wait ${name} --operation --timeout=60`,
  ])
}

async function rebuildAndSync(stage: RebuildStage): Promise<void> {
  const { judge, release, blocks } = stage
  const state = await judge.change('before the rebuild')
  await expectRefusal(stage, blocks.rebuild, /Stopped: Argo CD is not paused/)
  await follow(stage, blocks.pause)
  await expectRefusal(stage, blocks.deploy.slice(0, -1), /Stopped: the script has not finished/)
  const outcome = await followBlocks(stage.terminal, blocks.rebuild)
  stage.store.size = stage.to.members
  await expectRestored(stage, 'after the rebuild', state, outcome)
  await expectRefusal(stage, blocks.deploy.slice(0, -1), /Stopped: Argo CD does not render the new values/)
  await push(release, 'new.yaml', stage.chart)
  await follow(stage, [...blocks.deploy, ...blocks.resume])
  await resume(stage)
  const when = 'after the sync and the resume'
  await judge.expectRunning(when)
  await judge.expectData(when, state)
  judge.expectStarts(when, state)
  await expectOnNewVolumes(stage, when)
  await expectRefusals(stage)
}

/** Somebody resumes Argo CD too early, which scales the control plane up beside an empty etcd. */
async function goBackAfterSelfHeal(stage: RebuildStage): Promise<void> {
  const { judge, blocks } = stage
  const state = await judge.change('before the rebuild')
  await follow(stage, blocks.pause)
  await interrupt(stage, 'rebuild', 'the deletion of a claim', state)
  await resume(stage)
  await expectSafePause(stage, 'after selfHeal', state)
  await expectRefusal(stage, blocks.wayBack.slice(0, 2), /Stopped: Argo CD is not paused/)
  await follow(stage, blocks.pause)
  await goBack(stage, 'after selfHeal and the way back', state)
}

export const listArgoRebuildScenarios = (programs: string): Scenario<Etcd>[] =>
  Object.entries({ 'client-side': [], 'server-side': ['ServerSideApply=true'] }).flatMap(
    ([method, syncOptions]) =>
      Object.entries({ complete: rebuildAndSync, 'self-heal-in-between': goBackAfterSelfHeal }).map(
        ([id, play]) => ({
          ...defineScenario(
            `rebuild/argo-cd/${method}/${id}`,
            { members: [1, 3], installer: 'argo-cd' },
            play,
          ),
          openInstaller: (release) => openArgo(release, programs, syncOptions),
        }),
      ),
  )
