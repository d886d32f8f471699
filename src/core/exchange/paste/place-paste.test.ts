import { expect, test } from 'vitest'
import { mergeRepeatedKeys } from '../../text/merge/merge-repeated-keys.ts'
import { loadCatalog } from '../../chart/catalog/load-catalog.ts'
import { buildMergeFix } from '../../checks/text-findings.ts'
import { placePaste, mayWrapSettings, mergeWrappedSettings } from './place-paste.ts'
import { importText } from '../../../import/import-text.ts'
import { buildBackupJobManifest, defaultBackupJob } from '../../chart/generators/backup-job.ts'
import { buildDisruptionBudgetManifest } from '../../chart/generators/disruption-budget.ts'
import { dumpYaml } from '../../text/values/write-yaml.ts'

const catalog = await loadCatalog('0.36')
const chart036 = { schema: catalog?.schema ?? {}, defaults: catalog?.defaults ?? {} }

/** One `^` marks the cursor, and two a selection. */
function paste(file: string, snippet: string, { chart = chart036, previousText = '' } = {}) {
  const [before = '', ...rest] = file.split('^')
  const end = before.length + rest.slice(0, -1).join('').length
  return placePaste(
    { text: file.replaceAll('^', ''), start: before.length, end, snippet, previousText },
    chart,
  )
}

test.each([
  {
    name: 'comments and spelling',
    file: 'a:\n  # mine\n  b: 1 # old\nz: 1\n',
    snippet: '# why\na:\n    b: 2 # new\n    # mode\n    c: 0644\n',
    merged: '# why\na:\n  # mine\n  # old\n  b: 2 # new\n  # mode\n  c: 0644\nz: 1\n',
  },
  {
    name: 'additions at two depths',
    file: 'a:\n  b:\n    c: 1\n',
    snippet: 'a:\n  d: 1\n  b:\n    e: |\n      # text\n',
    merged: 'a:\n  b:\n    c: 1\n    e: |\n      # text\n  d: 1\n',
  },
  {
    name: 'flags',
    file: 'a:\n  - --v=1\n  - --x\n',
    snippet: 'a:\n- --i=1\n- --i=2\n- --v=2\n',
    merged: 'a:\n  - --v=2\n  - --x\n  - --i=1\n  - --i=2\n',
  },
  {
    name: 'repeatable flags',
    file: 'a:\n- --feature-gates=A=true\n- --kube-apiserver-arg\n- v=1\n',
    snippet: 'a:\n- --feature-gates=B=true\n- --kube-apiserver-arg=x=1\n- --feature-gates=A=true\n',
    merged:
      'a:\n- --feature-gates=A=true\n- --kube-apiserver-arg\n- v=1\n- --feature-gates=B=true\n- --kube-apiserver-arg=x=1\n',
  },
  {
    name: 'a flag in two items',
    file: 'a:\n- --v\n- "2"\n- --x=1\n',
    snippet: 'a:\n- --v=4\n',
    merged: 'a:\n- --v=4\n- --x=1\n',
  },
  {
    name: 'one name in two namespaces',
    file: 'a:\n- name: A\n  namespace: b\n',
    snippet: 'a:\n- name: A\n  namespace: c\n',
    merged: 'a:\n- name: A\n  namespace: b\n- name: A\n  namespace: c\n',
  },
  {
    name: 'named items',
    file: 'a:\n- name: A\n  value: x\n- name: B\n',
    snippet: 'a:\n  - name: A\n    valueFrom: {}\n',
    merged: 'a:\n- name: A\n  valueFrom: {}\n- name: B\n',
  },
  {
    name: 'one volume mounted twice',
    file: 'a:\n- {name: v, mountPath: /a}\n- {name: v, mountPath: /b}\n',
    snippet: 'a:\n- {name: v, mountPath: /b, readOnly: true}\n',
    merged: 'a:\n- {name: v, mountPath: /a}\n- {name: v, mountPath: /b, readOnly: true}\n',
  },
  { name: 'null', file: 'a:\n  b: 1\n', snippet: 'a: null\n', merged: 'a: null\n' },
  { name: 'other lists', file: 'a:\n  - p\n', snippet: 'a: [q]\n', merged: 'a: [q]\n' },
  { name: 'braces', file: 'a: {b: 1}\n', snippet: 'a:\n  c: 2 # why\n', merged: '# why\na: {b: 1, c: 2}\n' },
  { name: 'a bare key', file: 'a:\n  b: 1\n', snippet: 'a:\n', merged: 'a:\n  b: 1\n' },
  {
    name: 'a shared anchor',
    file: 'a: &x\n  b: 1\nz: *x\n',
    snippet: 'a:\n  b: 2\n',
    merged: expect.stringMatching(/b: 2\nz:\s+b: 1/),
  },
  {
    name: 'repetitions in the snippet',
    file: 'a:\n  b: 1\n',
    snippet: 'a:\n  c:\n  - d: 1\n    d: 2\na:\n  e: 1\n',
    merged: 'a:\n  b: 1\n  c:\n  - d: 1\n  - d: 2\n  e: 1\n',
  },
  {
    name: 'CRLF',
    file: 'a:\r\n  b: 1\r\n',
    snippet: 'a:\r\n  # why\r\n  c: 2\r\n',
    merged: 'a:\r\n  b: 1\r\n  # why\r\n  c: 2\r\n',
  },
])('a paste and the fix for a repeated key merge alike: $name', ({ file, snippet, merged }) => {
  const chart = { schema: { type: 'object', properties: { a: {}, z: {} } }, defaults: {} }
  expect(paste(`^${file}`, snippet.replaceAll('\r', ''), { chart })?.text).toEqual(merged)
  expect(mergeRepeatedKeys(file + snippet)?.text).toEqual(merged)
})

const pod = 'controlPlane:\n  statefulSet:\n'
const replicas = `${pod}    highAvailability:\n      replicas: 3`
const sidecar = `${pod}    sidecarContainers:\n      - name: a\n        image: b`
const env = `${pod}    env:\n      - name: A\n        value: a`
const labels = `${pod}    labels:\n      a: b`
const manifests = 'experimental:\n  deploy:\n    host:\n      manifests: |\n        a: b\n'
const resources = 'resources:\n  limits:\n    cpu: 1\n'
const section = 'telemetry:\n  enabled: false\n'
const indent = (text: string, width: number) => text.replaceAll(/^(?=.)/gm, ' '.repeat(width))

test.each([
  ['a value', `${pod}    workingDir: ^`, '/data'],
  ['a map in braces', `${pod}    labels: ^`, '{replicas: a}'],
  ['text in a comment', `${replicas} # was ^`, 'replicas: 1'],
  ['part of a block string', `${manifests}^        c: d`, indent(section, 8)],
  ['more lines of a block string', `${manifests}^`, indent('kind: Pod\n', 8)],
  ['a new section', `${replicas}\n^`, section],
  ['lines of two levels', `${replicas}\n^`, '      retryPeriod: 5\n    env: []\n'],
  ['a copy of an item', `${env}\n^`, '      - name: A\n        value: a\n'],
  ['any key in a sidecar', `${sidecar}\n        ^`, 'replicas2: 1'],
  ['a missing parent', '^  enabled: false\n', 'telemetry:\n'],
  ['a clean file over the whole file', `^${replicas}^`, section],
  ['a section over itself', `^telemetry: {}\n^${replicas}`, section],
])('inserts %s unchanged', (_, file, snippet) => {
  expect(paste(file, snippet)).toBeNull()
})

test('a paste that takes back a cut is unchanged, although it moves other lines', () => {
  const [file, line] = [`${pod}^      labels: {}\n`, '    pods:\n']
  expect(paste(file, line, { previousText: file.replace('^', line) })).toBeNull()
  expect(paste(file, line)).not.toBeNull()
})

test.each([
  [
    'the nearest block',
    replicas,
    '^',
    resources,
    indent(resources, 4),
    /at controlPlane.statefulSet\. It adds 1/,
  ],
  [
    'a sidecar',
    sidecar,
    '^',
    resources,
    indent(resources, 8),
    /sidecarContainers\[0\]\. It adds 1 setting\.$/,
  ],
  ['labels, whatever the key', labels, '^', resources, indent(resources, 6), /labels/],
  ['labels, with a top-level key', labels, '^', 'sync: a', '      sync: a\n', /labels/],
  [
    'the top level, below a block string',
    manifests.trimEnd(),
    '\n^',
    indent(section, 8),
    `${section}\n`,
    /adds 1/,
  ],
  ['the top level, out of a block string', manifests.trimEnd(), '^', section, section, /adds 1/],
  [
    'the reading that leaves a disabled block',
    'controlPlane:',
    '^',
    'coredns:\nenabled: false\nservice:\nlabels: {}',
    '  coredns:\n    enabled: false\n  service:\n    labels: {}\n',
    /two readings/,
  ],
  ['the top level, out of a sidecar', sidecar, '^', section, section, /file\. It adds/],
  [
    'the only place',
    replicas,
    '^',
    'instanceCreator: a',
    'telemetry:\n  instanceCreator: a\n',
    /at telemetry/,
  ],
  [
    'the block above amounts',
    `${pod}    resources:\n      requests:\n        cpu: 1`,
    '^',
    'limits:\ncpu: 2',
    '      limits:\n        cpu: 2\n',
    /restores the lost/,
  ],
  [
    'a list, after a typed dash',
    env,
    '\n      - ^',
    '- name: B',
    '      - name: B\n',
    /It adds 1 setting\.$/,
  ],
  ['a list, as a new item', env, '^', 'name: B\nvalue: b', '      - name: B\n        value: b\n', /dash/],
  [
    'a list without names',
    `${pod}    command:\n      - a`,
    '^',
    '- b\n      - a',
    '      - b\n      - a\n',
    /adds 2/,
  ],
  [
    'the file, naming what it drops',
    replicas,
    '^',
    '$ cat a.yaml\ntelemetry:\n  enabled: true\n  enabled: false',
    section,
    /leaves out 1 line, keeps only the last value of the repeated telemetry.enabled/,
  ],
  [
    'the deeper of two readings',
    replicas,
    '^',
    'pods:\nannotations: {}\nlabels: {}',
    '    pods:\n      annotations: {}\n      labels: {}\n',
    /Line 3 of the text has two readings/,
  ],
])('merges into %s', (_, file, cursor, snippet, added, sentence) => {
  const result = paste(`${file}${cursor}\n`, snippet)
  expect(result?.text).toBe(`${file}\n${added}`)
  expect(`${result?.headline} ${result?.sentence}`).toMatch(sentence)
})

test('an item with the name of another one replaces it only in a merge, which says so', () => {
  const file = 'controlPlane:\n  statefulSet:\n    env:\n      - name: A\n        value: a\n^'
  expect(paste(file, '      - name: A\n        value: b\n')).toBeNull()
  expect(paste(file, '- name: A\n  value: b\n')?.sentence).toMatch(/replaces env\.A/)
})

test.each([indent(section, 4), `~~~\n${section}~~~`, 'telemetry:\nenabled: false'])(
  'repairs %j over the whole file',
  (snippet) => {
    expect(paste(`^${replicas}^`, snippet)).toMatchObject({ kind: 'replaced', text: section })
  },
)

test.each([resources, 'tolerations:\n- key: a\noperator: Exists'])(
  'offers three places for %j',
  (snippet) => {
    const { text, choices = [] } = paste(`${section}^`, snippet) ?? {}
    expect(text).toBe(section + snippet)
    expect(choices.map(({ name, result }) => [name, /^ {2}(\w+):$/m.exec(result.text)?.[1]])).toEqual([
      ['Control plane', 'statefulSet'],
      ['etcd', 'backingStore'],
      ['CoreDNS', 'coredns'],
    ])
  },
)

test.each([
  [`${pod}^    env: []`, 'colour:\n', /No place.*another parent key/],
  [`${section}^`, 'sync:\n  a: [', /Line 2 of the text cannot be read/],
  [`${labels}^`, 'sync:\ntoHost:\npdos:\nenabled: true', /from its line 3/],
  [`${manifests}^`, indent(resources, 8), /continues the block string/],
  [`${manifests}        ^c: d`, 'e: f\n', /block string/],
  ['sync: [\n^', section, /rest of the file/],
])('says why it does not merge into %j', (file, snippet, reason) => {
  expect(paste(file, snippet)).toMatchObject({
    headline: 'Pasted as text.',
    text: file.replace('^', snippet),
    sentence: expect.stringMatching(reason),
  })
})

test('the fix for a repeated key adds a missing dash, or says that it drops a value', () => {
  expect(buildMergeFix(`${env}\n        name: B\n        value: b\n`)).toMatchObject({
    title: 'Add the missing dash',
    patch: { text: `${env}\n      - name: B\n        value: b\n` },
  })
  expect(buildMergeFix(`${env}\n        value: b\n`)?.title).toMatch(/replacing 1 value/)
})

test('a merged diff names the removed lines that stay', () => {
  const file =
    'controlPlane:\n  statefulSet:\n    resources:\n      limits:\n        cpu: 2000m\n        memory: 4Gi\n'
  const diff = `${file.replaceAll(/^(?=.)/gm, ' ').replaceAll(/^ (?= {8})/gm, '-')}+        memory: 8Gi\n`
  expect(paste(`${file}^`, diff)?.sentence).toMatch(
    /to 8Gi\. The diff also removes "cpu: 2000m"\. That stays/,
  )
})

test('an alias of the file is not called undefined', () => {
  const file = 'controlPlane:\n  service:\n    labels: &ours\n      a: b\n^'
  expect(paste(file, 'controlPlane:\n  ingress:\n    labels: *ours\n')?.sentence).toMatch(
    /^It uses the anchor &ours/,
  )
})

const settings = 'telemetry:\n  enabled: false\n'
const indentedSettings = '    telemetry:\n      enabled: false\n'

test.each([
  `Try this:\n\n\`\`\`yaml\n${settings}\`\`\`\nThen upgrade.`,
  `cat <<EOF > vcluster.yaml\n${settings}EOF\n`,
  'helm install shop loft/vcluster --version 0.30.0 --set telemetry.enabled=false',
  '  --set telemetry.enabled=true # why\n  --set telemetry.enabled=false \\\n',
  `USER-SUPPLIED VALUES:\n${settings}`,
  `  values:\n${indentedSettings}`,
  `values: |\n${indentedSettings}`,
  `kind: HelmRelease\nspec:\n  chart: {spec: {chart: vcluster}}\n  values:\n${indentedSettings}`,
])('the values in %j replace that text', async (snippet) => {
  const request = { text: 'telemetry:\n  machineID: a\n', start: 0, end: 0, snippet }
  const imported = await importText(snippet)
  expect(mayWrapSettings(request, chart036)).toBe(true)
  expect(imported.ok && mergeWrappedSettings(request, imported, chart036)).toMatchObject({
    count: 1,
    result: { text: 'telemetry:\n  machineID: a\n  enabled: false\n' },
  })
})

const etcdRequests = '           requests:\n-            cpu: 20m\n+            cpu: 200m\n'

test.each([
  { what: 'starts deep below its key', diff: `@@ -9,2 +9,2 @@ controlPlane:\n${etcdRequests}` },
  {
    what: 'starts at a key that the section also has',
    diff: '@@ -9 +9,3 @@ controlPlane:\n         statefulSet:\n+          highAvailability:\n+            replicas: 3\n',
  },
  {
    what: 'has a second hunk without its parents',
    diff: '@@ -1,2 +1,3 @@ controlPlane:\n   statefulSet:\n+    labels: {a: b}\n@@ -20 +21,2 @@ controlPlane:\n     annotations:\n+      c: d\n',
  },
  { what: 'shows no indentation step', diff: '@@ -9 +9 @@ controlPlane:\n+    enabled: true\n' },
])('a diff that $what is not merged', ({ diff }) => {
  expect(paste('telemetry: {enabled: false}\n^', diff)).toMatchObject({ kind: 'inserted' })
})

test.each([
  { indent: 2, lines: '   coredns:\n+    enabled: false\n', key: 'controlPlane', merged: 'coredns:' },
  { indent: 4, lines: '     coredns:\n+        enabled: false\n', key: 'controlPlane', merged: 'coredns:' },
  { indent: 4, lines: '+    encoding: json\n', key: 'logging', merged: 'encoding: json' },
])('a diff with $indent spaces that starts directly below $key is merged', ({ lines, key, merged }) => {
  expect(paste('telemetry: {enabled: false}\n^', `@@ -9 +9 @@ ${key}:\n${lines}`)).toMatchObject({
    kind: 'merged',
    text: expect.stringMatching(`${key}:\n +${merged}`),
  })
})

test.each([
  { what: 'a list', shown: ['command:', '  - a'], rest: ['  - b', '  - c'] },
  { what: 'a named item', shown: ['env:', '  - name: A'], rest: ['    value: b'] },
  { what: 'a block string', shown: ['workingDir: |', '  a'], rest: ['  b'] },
])('a diff that ends inside $what keeps the rest of it', ({ shown, rest }) => {
  const lines = [...shown, ...rest].map((line) => `    ${line}\n`)
  const file = `controlPlane:\n  statefulSet:\n    imagePullPolicy: Never\n${lines.join('')}`
  const context = shown.map((line) => `     ${line}\n`).join('')
  const diff = `@@ -2,4 +2,4 @@ controlPlane:\n   statefulSet:\n-    imagePullPolicy: Never\n+    imagePullPolicy: Always\n${context}`
  expect(paste(`${file}^`, diff)).toMatchObject({ kind: 'merged', text: file.replace('Never', 'Always') })
  // In another file, the end of the diff cannot be located.
  expect(paste(`${file.replace('Never', 'IfNotPresent')}^`, diff)).toMatchObject({
    kind: 'inserted',
    sentence: expect.stringContaining('a merge would delete the rest'),
  })
})

const withManifests = (...texts: readonly string[]) =>
  dumpYaml({ experimental: { deploy: { host: { manifestsTemplate: texts.join('---\n') } } } })

test('a paste that replaces the manifests names those that go', () => {
  const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: mine\n'
  const ours = [buildDisruptionBudgetManifest('vcluster-etcd'), buildBackupJobManifest(defaultBackupJob)]
  expect(paste(`${withManifests(...ours, configMap)}^`, withManifests(configMap))).toMatchObject({
    text: withManifests(configMap),
    sentence: expect.stringMatching(
      /That removes PodDisruptionBudget NAME-etcd, the backup job \(CronJob [\w-]+\)\.$/,
    ),
  })
})
