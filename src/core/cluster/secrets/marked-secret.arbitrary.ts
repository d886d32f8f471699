import { type Arbitrary, array, constantFrom, oneof, tuple } from 'fast-check'
import type { JsonObject } from '../../text/json.ts'

/** Every generated secret contains this, and nothing else does. */
export const secretMark = 'Zq7xMark9'

const word = constantFrom(secretMark, `a${secretMark}`, `${secretMark}-b`)
const password = tuple(
  constantFrom('', '!', '*', '&', '[', '{', '#', '%', 'p@', 'a/', 'a?', 'a:', 'a b', "a'", 'a"'),
  constantFrom('', '!', '}', '/x', '#x', ' # x', ', x'),
).map(([before, after]) => before + secretMark + after)
const key = constantFrom('password', 'adminPassword', 'apiKey', 'client-secret', 'token', 'dbPass')
const variable = constantFrom(
  'DB_PASSWORD',
  'DB_PASS',
  'AZURE_STORAGE_KEY',
  'VAULT_SECRET_ID',
  'GITHUB_PAT',
  'REDIS_AUTH',
)

const indent = (text: string, by = '  '): string => text.replaceAll(/^(?=.)/gm, by)

/** A scalar that fits between braces. */
const inline = oneof(
  word,
  word.map((text) => `&a ${text}`),
  word.map((text) => `!!str ${text}`),
  password.map((text) => JSON.stringify(text)),
  password.map((text) => `'${text.replaceAll("'", "''")}'`),
)
/** What follows the colon of a key at the start of a line. */
const spelling = oneof(
  inline.map((text) => ` ${text}`),
  inline.map((text) => ` ${text} # note`),
  inline.map((text) => `\n  ${text}`),
  password.map((text) => ` |\n  first\n  ${text}`),
  word.map((text) => ` first\n  ${text}`),
)

/** A data source with a password, complete or half typed. */
const anyMarkedDataSource: Arbitrary<string> = password.chain((text) =>
  constantFrom(
    `postgres://admin:${text}@db:5432/k`,
    `postgres://admin@pg1:${text}@pg1.example.com:5432/k?sslmode=require`,
    `mysql://admin:${text}@tcp(db:3306)/k`,
    `admin:${text}@tcp(db:3306)/k`,
    `host=db password='${text.replaceAll("'", String.raw`\'`)}' dbname=k`,
    `host=db password=${text}`,
    `postgres://db/k?password=${text}`,
    // With a path, `p@host/x` would be a complete address.
    `postgres://admin:${text.replace(/(?<=@\w+)\/x$/, '')}`,
  ),
)

/** A command, an address or a message with a secret. */
export const anyMarkedLine: Arbitrary<string> = tuple(word, variable).chain(([text, name]) =>
  constantFrom(
    `export ${name}="a ${text}"; run`,
    `run --api-token ${text} --v 2`,
    `helm install --set auth.password=${text},a=b`,
    `git clone https://${text}@git.example.com/a.git`,
    `see https://a.blob.example.com/c?sv=1&sig=${text}`,
    `dial postgres://admin@pg1:a/b@${text}@db:5432/k failed`,
    `Error: parse "postgres://admin:${text}": invalid port ":${text}" after host`,
    `token "abcdef.0123456789abcdef" and password "${text}" are invalid`,
    `the old password: ${text}`,
    `level=info body={"name":"${name}","value":"${text}"}`,
  ),
)

const document = oneof(
  tuple(key, spelling).map(([name, value]) => `${name}:${value}\n`),
  tuple(key, inline).map(([name, value]) => `db: {user: u, ${name}: ${value}}\n`),
  tuple(key, password).map(([name, value]) => `${JSON.stringify({ db: { [name]: value } }, null, 2)}\n`),
  tuple(key, word).map(([name, value]) => `shared: &x ${value}\n${name}: *x\n`),
  tuple(key, word).map(([name, value]) => `enabled: true # ${name}: ${value}\n`),
  spelling.map((value) => `kind: Secret # ours\ndata: # keys\n${indent(`db:${value}`)}\n`),
  spelling.map((value) => `data:\n${indent(`db:${value}`)}\nkind: "Secret"\n`),
  word.map((value) => `kind: Secret\ndata:\n  # old: ${value}\n  b: ""\n`),
  password.map((value) => `${JSON.stringify({ kind: 'Secret', data: { db: value } })}\n`),
  tuple(variable, spelling).map(
    ([name, value]) => `env:\n- name: ${name} # ours\n${indent(`value:${value}`)}\n`,
  ),
  tuple(variable, inline).map(([name, value]) => `env:\n- value: ${value}\n  name: ${name}\n`),
  tuple(variable, inline).map(([name, value]) => `env:\n- {name: ${name}, value: ${value}}\n`),
  tuple(variable, word).map(([name, value]) => `env:\n- name: ${name}\n  # value: ${value}\n`),
  inline.map((value) => `args:\n- --token\n- ${value}\n`),
  anyMarkedDataSource.map((value) => `dataSource: ${JSON.stringify(value)}\n`),
  anyMarkedLine.map((value) => `run: ${JSON.stringify(value)}\n`),
)

const embedding = constantFrom<(text: string) => string>(
  (text) => `values: |\n${indent(text)}`,
  (text) => `values: ${JSON.stringify(text)}\n`,
  (text) => `a: 1\n${indent(text, '# ')}`,
  (text) => `kind: ConfigMap\n---\n${text}`,
)

/** Valid YAML with a secret in some place and spelling, possibly embedded in other YAML or commented out. */
export const anyMarkedYaml: Arbitrary<string> = tuple(document, array(embedding, { maxLength: 3 })).map(
  ([text, layers]) => layers.reduce((inner, embed) => embed(inner), text),
)

const template = (text: string): string =>
  `{{- if .Values.on }}\nname: {{ .Release.Name }}-a\n---\n${text}{{- end }}\n`

/** A text of any kind with a secret: YAML, a template, a diff, Markdown or a log. */
export const anyMarkedText: Arbitrary<string> = oneof(
  anyMarkedLine,
  anyMarkedYaml,
  anyMarkedYaml.map(template),
  anyMarkedYaml.map((text) => `@@ -1 +1 @@\n${indent(text, '-')}${indent(text, '+')}`),
  anyMarkedYaml.map((text) => `Look at this:\n\n\`\`\`yaml\n${text}\`\`\`\n`),
)

/** Values of the chart with a secret in one of the settings that take free text. */
export const anyMarkedValues: Arbitrary<JsonObject> = oneof(
  anyMarkedDataSource.map((dataSource): JsonObject => ({
    controlPlane: { backingStore: { database: { external: { enabled: true, dataSource } } } },
  })),
  tuple(variable, password).map(([name, value]): JsonObject => ({
    controlPlane: { statefulSet: { env: [{ name, value }] } },
  })),
  anyMarkedLine.map((note): JsonObject => ({ controlPlane: { statefulSet: { annotations: { note } } } })),
  anyMarkedYaml.map((manifests): JsonObject => ({ experimental: { deploy: { vcluster: { manifests } } } })),
  anyMarkedYaml.map((text): JsonObject => ({
    experimental: { deploy: { vcluster: { manifestsTemplate: template(text) } } },
  })),
)
