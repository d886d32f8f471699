import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { runsOf, seed } from '../../testing/test-depth.setup.ts'
import { applyEditToValues } from '../apply.ts'
import { loadChartOfMinor } from '../chart/load-version.ts'
import { defaultConfig } from '../config.ts'
import { derive } from '../derive.ts'
import type { JsonObject } from '../text/json.ts'
import { readValues } from '../text/values/yaml.ts'

const number = fc.constantFrom('1.10', '0x1F', '010', '1e3', '1_000', '+4')
const scalar = fc.oneof(number, fc.constantFrom('no', 'On', 'True'))
const word = fc.stringMatching(/^[a-z][a-z:/=]{0,6}[a-z]$/)
const afterColon = fc.oneof(scalar, word, fc.constantFrom('', 'null', '~', '"a"', ' a b', '[a,b]'))
const flag = fc
  .tuple(word, afterColon)
  .map(([left, right]) => `--oidc-groups-prefix=${left}: ${right}`.trim())

const apiArgs = 'distro.k8s.apiServer.extraArgs'

function writeFile(path: string, body: string): string {
  const keys = ['controlPlane', ...path.split('.')]
  const header = keys.map((key, depth) => `${' '.repeat(depth)}${key}:\n`).join('')
  return `${header}${body.replaceAll(/^/gm, ' '.repeat(keys.length))} # ours\n`
}

function parse(text: string): JsonObject {
  const parsed = readValues(text)
  if (!parsed.ok) throw new Error(text)
  return parsed.values
}

test.each([
  { path: apiArgs, before: '- ', texts: flag },
  { path: apiArgs, before: '- --etcd-prefix\n- ', texts: word.map((text) => `${text}:`) },
  { path: apiArgs, before: '- ', texts: number.map((text) => `--v: ${text}`), separator: '=' },
  { path: 'backingStore.etcd.deploy.statefulSet.extraArgs', before: '- ', texts: flag },
  { path: 'statefulSet.labels', before: 'team: ', texts: scalar },
  { path: 'statefulSet.env', before: '- name: A\n  value: ', texts: scalar },
  { path: 'statefulSet.scheduling.tolerations', before: '- key: a\n  value: ', texts: scalar },
])(
  'the fix for a YAML accident in $path keeps the typed text',
  async ({ path, before, texts, separator = ': ' }) => {
    const chart = await loadChartOfMinor(defaultConfig.chart)
    if (!chart) throw new Error('no chart')
    const keepsText = fc.property(texts, (typed) => {
      const text = writeFile(path, before + typed)
      const overrides = parse(text)
      const { findings } = derive({ ...defaultConfig, text, overrides }, chart)
      const edits = findings.find(({ severity }) => severity === 'error')?.fix?.patch.edits ?? []
      const quoted = JSON.stringify(typed.replace(': ', separator))
      expect(edits.reduce(applyEditToValues, overrides)).toEqual(parse(writeFile(path, before + quoted)))
    })
    await fc.assert(keepsText, { seed, numRuns: runsOf(200) })
  },
)
