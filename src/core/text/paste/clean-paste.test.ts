import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { loadKnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { readValues } from '../values/yaml.ts'
import { type CleanedPaste, cleanPaste } from './clean-paste.ts'
import { splitLinesWithoutPasteMarks } from './clean-output.ts'
import { buildValuesShape } from '../../chart/catalog/values-shape.ts'

const tree = buildValuesShape(await loadKnownSettingsTree())
const plain = 'telemetry:\n  enabled: false'
const values = { telemetry: { enabled: false } }
const eachLine = (change: (line: string, index: number) => string): string =>
  plain.split('\n').map(change).join('\n')

test.each<[string, string, RegExp]>([
  ['a prompt', `$ cat vcluster.yaml\n${plain}\n`, /command line/],
  ['a long prompt', `[root@node-1 ~]# helm get values x -n y\n${plain}\n[root@node-1 ~]#`, /command line/],
  ['PowerShell', `PS C:\\Users\\me> type v.yaml\n${plain}\n`, /command line/],
  ['a command without a prompt', `kubectl get cm x -o yaml \\\n  -n y\n${plain}\n`, /command line/],
  ['cat -n', eachLine((line, index) => `     ${index + 1}\t${line}`), /Line numbers/],
  ['an editor', eachLine((line, index) => ` ${index + 9} ${line}`), /Line numbers/],
  ['bat', `───┬───\n   │ File: v.yaml\n${eachLine((line, index) => ` ${index + 1} │ ${line}`)}`, /numbers/],
  ['grep -n', eachLine((line, index) => `${index + 1}:${line}`), /Line numbers/],
  ['a web page', `1\n2\n${plain}`, /Line numbers/],
  ['less', `${plain}\n~\n(END)`, /pager/],
  ['more', `${plain}\n--More--(50%)\n`, /pager/],
  ['a mail', `On Monday Ann wrote:\n${eachLine((line) => `> ${line}`)}\n\nPlease check.`, /quoted text/],
  ['a mail in a mail', eachLine((line) => `> > ${line}`), /quoted text/],
  ['added lines', eachLine((line) => `+${line}`), /diff/],
  ['diff -u', `--- a\n+++ b\n@@ -1,2 +1,2 @@\n telemetry:\n-  enabled: true\n+  enabled: false`, /diff/],
  [
    'a part of a git diff',
    `diff --git a/v b/v\nindex 1a..2b 100644\n--- a/v\n+++ b/v\n@@ -7 +7 @@ telemetry:\n-  enabled: true\n+  enabled: false`,
    /diff/,
  ],
  ['a code block', `\`\`\`yaml\n${plain}\n\`\`\``, /code block/],
  ['a chat', `\`\`\`${plain}\`\`\``, /code block/],
  ['Jira', `{code:yaml}\n${plain}\n{code}`, /code block/],
  ['no-break spaces', 'telemetry:\u00a0\n\u00a0\u00a0enabled:\u00a0false', /no-break/],
  ['an invisible character', `\u200b${plain}`, /Invisible/],
  ['colours', `\u001b[34mtelemetry\u001b[0m:\n  enabled: false`, /colour/],
  ['no indentation', 'telemetry:\nenabled: false', /indentation/],
  ['a selection that starts late', 'telemetry:\n      enabled: false\n    sync: {}', /indentation/],
])('reads text copied with %s', (_, text, message) => {
  const { text: cleaned, repairedDamage, unrepairableDamage } = cleanPaste(text, tree)
  expect(unrepairableDamage).toBeNull()
  expect(readValues(cleaned)).toMatchObject({ ok: true, values })
  expect(repairedDamage.map((candidate) => candidate.message).join('\n')).toMatch(message)
  expect(cleaned.split('\n')).toHaveLength(text.split('\n').length)
})

test('restores the indentation of scheduling rules, whose structure is that of Kubernetes', () => {
  const text = `controlPlane:
  statefulSet:
    scheduling:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: vcluster
                matchExpressions:
                  - key: app
                    operator: In
                    values:
                      - a
                  - key: release
                    operator: Exists
              topologyKey: kubernetes.io/hostname
      tolerations:
        - key: dedicated
          operator: Exists
  coredns:
    deployment:
      replicas: 2`
  const { text: cleaned } = cleanPaste(text.replaceAll(/^ +/gm, ''), tree)
  expect(readValues(cleaned)).toMatchObject(readValues(text))
})

test.each([
  ['host: “a.example.com”', 'host: "a.example.com"'],
  ['‘host’: ‘a’ # “b”', "'host': 'a' # “b”"],
  ['hosts: [“a”, “b”]', 'hosts: ["a", "b"]'],
  ['– a', '- a'],
  ['a: “x”\nb: "y\u2028z"', 'a: "x"\nb: "y\u2028z"'],
])('replaces typographic characters: %s', (text, expected) => {
  expect(cleanPaste(text, tree).text).toBe(expected)
})

test.each<[string, string, number, RegExp]>([
  [
    'a merge',
    `a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\nc: 3\n>>>>>>> main`,
    2,
    /above line 4 or those below/,
  ],
  ['a rest of a merge', `a: 1\n>>>>>>> main`, 2, /merge conflict/],
  ['a part of a diff', '@@ -5 +5 @@\n+    replicas: 3\n@@ -9 +9 @@\n+sync: {}', 1, /whole file/],
  ['a program', '// a\nimport * as k8s from "@pulumi/kubernetes";\nnew k8s.X({});', 2, /TypeScript/],
  ['lost structure', 'deploy:\nkubeProxy:\nconfig:\na:\nb: 1\nc: 2', 1, /Copy it again/],
])('asks about %s', (_, text, line, message) => {
  const { unrepairableDamage, text: kept } = cleanPaste(text, tree)
  expect(unrepairableDamage).toMatchObject({ line, message: expect.stringMatching(message) })
  expect(kept).toBe(text)
})

test('leaves text in block scalars and comments alone', () => {
  const text =
    '\ufeff# “quoted”\na:\n  b: |\n    “x”\n    $ cat a\n    <<<<<<< HEAD\n    ```\n    > c\n    – d\nc: it’s “fine” here\n'
  const unchangedPaste: CleanedPaste = {
    text,
    textWithoutRemovedLines: text,
    repairedDamage: [],
    unrepairableDamage: null,
  }
  expect(cleanPaste(text, tree)).toEqual(unchangedPaste)
})

const cases = join(import.meta.dirname, '../../chart/corpus/cases')
const recorded = readdirSync(cases).flatMap((file) =>
  gunzipSync(readFileSync(join(cases, file)))
    .toString('utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => (JSON.parse(line) as { readonly values: string }).values),
)

test('never changes a recorded values file', () => {
  expect(recorded.filter((text) => cleanPaste(text, tree).text !== text)).toEqual([])
  expect(recorded.filter((text) => cleanPaste(text, tree).unrepairableDamage !== null)).toEqual([])
})

test('the hour of a log line is not a line number', () =>
  expect(splitLinesWithoutPasteMarks('10:02:41 fatal no snapshot\n\n')[0]).toBe('10:02:41 fatal no snapshot'))
