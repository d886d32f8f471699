import { expect, test } from 'vitest'
import { getAtPath } from '../../../text/values/tree.ts'
import { redact } from '../redact.ts'
import { hideUnknownTextInFile } from './in-files.ts'
import { hideUnknownText } from './in-values.ts'

const withVariable = (name: string, value: string) => ({
  controlPlane: { statefulSet: { env: [{ name, value }] } },
})
const valuePath = ['controlPlane', 'statefulSet', 'env', '0', 'value']
const share = (name: string, value: string) =>
  getAtPath(hideUnknownText(redact(withVariable(name, value)).values).values, valuePath)

test.each([
  { name: 'TEAM', value: 'Platform Engineering' },
  { name: 'NO_PROXY', value: '.svc,10.0.0.0/8,localhost' },
  { name: 'SHIPPING', value: 'https://wiki.example.com:8443/v1/express' },
  { name: 'TAGS', value: 'env:prod owner:jane@corp.example @shop #123' },
  { name: 'LOGIN_REQUIRED', value: 'true' },
  { name: 'SELF', value: '$(POD_NAME).{{ include "vcluster.name" . }}' },
  { name: 'SERVICE_NAME', value: 'kube-state-metrics' },
  { name: 'DATABASE_URL', value: 'mysql://tcp(db9x7k2.example.com:3306)/shop' },
  { name: 'DSN', value: 'sqlite:///data/state.db?_journal=WAL&_synchronous=NORMAL' },
  { name: 'ETCD_AUTH_TOKEN', value: 'simple' },
  { name: 'ETCD_INITIAL_CLUSTER_TOKEN', value: 'shop' },
])('$name=$value leaves unasked', ({ name, value }) => expect(share(name, value)).toBe(value))

test.each([
  { name: 'HOOK', value: 'https://discord.com/api/webhooks/1122334455/Zk3vQ9xT7mWb' },
  { name: 'UNSEAL_PIN', value: '4821' },
  { name: 'adminLogin', value: 'letmein' },
  { name: 'OPTIONS', value: 'mode=fast,pin=4821' },
  { name: 'A', value: 'three plain words' },
  { name: 'A', value: 'correct-horse-battery' },
  { name: 'A', value: 'sunshine42' },
  { name: 'A', value: 'admin:letmein' },
  { name: 'A', value: '839204' },
  { name: 'A', value: 'JBSWY3DPEHPK3PXP====' },
  { name: 'A', value: '{{ .a }} Zk3vQ9xT7mWb {{ .b }}' },
  { name: 'ETCD_AUTH_TOKEN', value: 'letmein' },
])('$name=$value is held back', ({ name, value }) =>
  expect(share(name, value)).toMatch(/^(?:mode=)?REPLACE-ME$/),
)

test('embedded YAML keeps its keys, plain values and lines, and hiding it again finds nothing', () => {
  const manifest = `{{- $a := "Zk3vQ9xT7mWb" }}
kind: ConfigMap # was pelican
data:
  pin: "4821"
  run.sh: |
    LEVEL=debug
    curl https://a.example/Zk3vQ9xT7mWb -H 'Accept: all'
---
args: [--v=2, --hook=Zk3vQ9xT7mWb]
`
  const hidden = `{{ REPLACE-ME }}
kind: ConfigMap # …
data:
  pin: "REPLACE-ME"
  run.sh: |
    LEVEL=debug
    REPLACE-ME
---
args: [--v=2, --hook=REPLACE-ME]
`
  expect(hideUnknownText({ manifest }).values).toEqual({ manifest: hidden })
  expect(hideUnknownText({ manifest: hidden }).unknownTexts).toEqual([])
})

test('a mark releases its value, and a mark for a part only that part', () => {
  const hide = (value: string, part?: string) =>
    hideUnknownText({ a: value }, { marks: [{ path: ['a'], value, ...(part && { part }) }] }).values['a']
  expect(hide('Zk3vQ9xT7mWb')).toBe('Zk3vQ9xT7mWb')
  expect(hide('run Zk3vQ9xT7mWb', 'Zk3vQ9xT7mWb')).toBe('run Zk3vQ9xT7mWb')
  expect(hide('Hq4Wn8ZrT2mK Zk3vQ9xT7mWb', 'Zk3vQ9xT7mWb')).toBe('REPLACE-ME')
})

test('Terraform loses its comments and unknown text, also in a heredoc and apart from its name', () => {
  const file = (comment: string, pin: string, note: string) => `resource "helm_release" "shop" {
  version = "0.37.0" ${comment}
  set = [{ name = "controlPlane.statefulSet.env[0].value", value = "${pin}" }]
  values = [<<-EOT
    note: ${note}
  EOT
  ]
}
`
  const { text } = hideUnknownTextInFile(file('// was pelican', '4821', 'my dog rex'), [
    withVariable('PIN', '4821'),
  ])
  expect(text).toBe(file('# …', 'REPLACE-ME', 'REPLACE-ME'))
})

test.each(['a', 'a ', ' ', '{{', '"', '/* ', '# ', 'a: b\n', '- ', '---\n', 'Aaa', '$a'])(
  'a long run of %j takes little time',
  (piece) => {
    const text = `x${piece.repeat(100_000 / piece.length)}!`
    const start = performance.now()
    hideUnknownText({ a: text })
    hideUnknownTextInFile(text, [])
    expect(performance.now() - start).toBeLessThan(20_000)
  },
)
