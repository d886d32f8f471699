import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { basename, join } from 'node:path'
import { stringify } from 'yaml'
import { environment } from '../../../../src/wizard/actions/wander.fixture.ts'
import { outputOf } from '../programs.ts'
import { exactVersion, formFor, newerChart, olderChart } from './form.ts'
import type { Config } from '../../../../src/core/config.ts'

export interface ChartServer {
  readonly url: string
  /**
   * Publishes a stand-in chart in the older and the newer version. It contains the manifests that we render
   * for each release name.
   */
  readonly publish: (config: Config, names: readonly string[]) => Promise<void>
  readonly close: () => void
}

/**
 * The template of the stand-in chart: prints the pre-rendered manifests of the release. Only replicas and
 * disk sizes come from the values, because scenarios change them. Scenarios check all other values on the
 * release itself.
 */
const template = `{{- $replicas := dig "controlPlane" "statefulSet" "highAvailability" "replicas" 1 .Values.AsMap }}
{{- $store := dig "controlPlane" "backingStore" "etcd" "deploy" (dig "controlPlane" dict .Values.AsMap) .Values.AsMap }}
{{- $size := dig "statefulSet" "persistence" "volumeClaim" "size" "5Gi" $store }}
{{ .Files.Get .Release.Name | required "unknown release" | replace "@replicas@" (toString $replicas) | replace "@size@" $size }}`

function rendering(config: Config): string {
  const texts = environment.renderManifests(config).flatMap(({ source, object }) => {
    if (!object) return []
    const text = stringify(object, { version: '1.1', aliasDuplicateObjects: false }).replace(
      /(?<=volumeClaimTemplates:[^]* storage: )\w+/,
      '@size@',
    )
    return basename(source) === 'statefulset.yaml'
      ? text.replace(/(?<=^ {2}replicas: )\d+/m, '@replicas@')
      : text
  })
  if (texts.length === 0) throw new Error(`chart ${config.chart} rejects the values`)
  return texts.join('---\n')
}

/** A Helm repository on loopback, so that nothing is downloaded. */
export async function startChartServer(folder: string): Promise<ChartServer> {
  const chartFolder = join(folder, 'vcluster')
  mkdirSync(join(chartFolder, 'templates'), { recursive: true })
  writeFileSync(join(chartFolder, 'templates/all.yaml'), template)
  const server = createServer(({ url = '' }, response) => {
    readFile(join(folder, basename(url))).then(
      (content) => response.end(content),
      () => response.writeHead(404).end(),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const options = { cwd: folder, env: { PATH: process.env['PATH'], HOME: folder } }
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async publish(config, names) {
      for (const chart of [olderChart, newerChart]) {
        const version = exactVersion(chart)
        writeFileSync(
          join(chartFolder, 'Chart.yaml'),
          stringify({ apiVersion: 'v2', name: 'vcluster', version }),
        )
        for (const name of names)
          writeFileSync(join(chartFolder, name), rendering({ ...formFor(config, name), chart }))
        await outputOf(['helm', 'package', 'vcluster'], options)
      }
      await outputOf(['helm', 'repo', 'index', '.'], options)
    },
    close: () => void server.close(),
  }
}
