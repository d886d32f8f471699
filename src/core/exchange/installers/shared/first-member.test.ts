import { loadAll } from 'js-yaml'
import { expect, test } from 'vitest'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { joinScriptParts } from '../../../text/shell/script.ts'
import { runCommands, runGroups } from '../../../text/shell/run-commands.setup.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { type DownloadFormatId, getDownloadFormat } from '../targets.ts'
import { buildInstallSteps } from './install.ts'
import { targetInput, targets } from './target-input.fixture.ts'
import { findHostlessInstaller } from './target.ts'

const overrides: JsonObject = {
  controlPlane: {
    backingStore: { etcd: { embedded: { enabled: true } } },
    statefulSet: { highAvailability: { replicas: 3 } },
    coredns: { deployment: { replicas: 2 } },
  },
}

/** The replicas in the first installation of a target, as the API server or the tool reads them. */
const replicasIn: Readonly<Record<string, (object: JsonObject) => unknown>> = {
  manifests: (object) =>
    object['kind'] === 'StatefulSet' ? getAtPath(object, ['spec', 'replicas']) : undefined,
  'argo-cd': (object) =>
    getAtPath(object, ['spec', 'source', 'helm', 'valuesObject', ...valuePaths.controlPlaneReplicas]),
  flux: (object) => getAtPath(object, ['spec', 'values', ...valuePaths.controlPlaneReplicas]),
}

async function stepsFor(id: DownloadFormatId, isUpgrade = false) {
  const input = await targetInput({ overrides, release: { isUpgrade } })
  const result = targets.find((target) => target.id === id)?.buildFiles(input)
  if (result?.ok !== true) throw new Error('no files')
  const files = result.files.filter(({ language }) => language !== 'shell')
  const { config, catalog: chart, view } = input
  const names = files.map(({ name }) => name)
  return {
    files,
    result,
    steps: buildInstallSteps(getDownloadFormat(id), {
      ...view,
      config,
      chart,
      files: names,
      manualHostChecks: [],
      hasSecrets: true,
    })
      .filter((step) => step.id !== 'check' && step.id !== 'licence')
      .map(({ script, ...step }) => ({ ...step, commands: joinScriptParts(script) })),
  }
}

test.each(Object.keys(replicasIn))('%s starts with one member', async (id) => {
  const { files, steps } = await stepsFor(id as DownloadFormatId)
  const [install, join] = runGroups(
    steps.map(({ commands }) => [commands]),
    Object.fromEntries(files.map(({ name, text }) => [name, text])),
  )
  const input = install?.find(({ args }) => args.includes('--filename=-'))?.input ?? ''
  const found = (loadAll(input) as JsonObject[]).map((object) => replicasIn[id]?.(object))
  expect(found.filter((replicas) => replicas !== undefined)).toEqual([1])
  expect(join?.at(-1)?.args).toContain('--for=jsonpath={.status.readyReplicas}=3')
})

test('every target installs one member first, and says so', async () => {
  for (const { id } of targets.filter((target) => !findHostlessInstaller(getDownloadFormat(target.id)))) {
    const { steps, result } = await stepsFor(id)
    expect(steps.map((step) => step.id).slice(0, 4)).toEqual(['install', 'join', 'see', 'connect'])
    expect(steps[0]?.commands).toMatch(/replicas(?:=|" = |: )1/)
    expect(result.notes.join(' ')).toContain('Install with 1 replica first')
    expect(runCommands(steps.map(({ commands }) => commands)).length).toBeGreaterThan(2)
  }
})

test('an existing release is upgraded at once', async () => {
  const { steps } = await stepsFor('helm', true)
  expect(steps.map(({ id }) => id)).toEqual(['install', 'see', 'connect'])
})
