import { describe, expect, it, test } from 'vitest'
import { importText } from '../import-text.ts'

const set = '--set telemetry.enabled=false'
const install = 'helm install a loft/vcluster'
const whole = `${install} --version 0.33.1 ${set}`
const yaml = 'telemetry:\n  enabled: false'
const expected = {
  release: { name: 'a' },
  exactChartVersion: '0.33.1',
  values: { telemetry: { enabled: false } },
}

async function messagesOf(text: string): Promise<string> {
  const read = await importText(text)
  return read.ok ? read.notes.map(({ message }) => message).join('\n') : read.message
}

test.each([
  `RUN ${whole}`,
  `up:\n\t@${whole}`,
  `up() { ${whole}; }`,
  `case $1 in\n  up) ${whole} ;;\nesac`,
  `until ${whole}; do sleep 1; done`,
  `retry 3 microk8s ${whole}`,
  `sh '${whole}'\nsh 'echo --set a=b'`,
  `- ansible.builtin.command: ${whole}`,
  `run: >-\n  helm install\n  a loft/vcluster\n  --version 0.33.1 ${set}`,
  `script:\n  - ${install}\n    --version 0.33.1 ${set}`,
  `command: [helm]\nargs:\n${whole
    .split(' ')
    .slice(1)
    .map((text) => `  - ${text}`)
    .join('\n')}`,
  `CMD ${JSON.stringify(whole.split(' '))}`,
  `${install} \\ \n  --version 0.33.1 \\ ${set}`,
  `${install} –version 0.33.1 -n <namespace> --new-switch ${set}`,
  `helm install a oci://ghcr.io/loft-sh/charts/vcluster:0.33.1 ${set}`,
  `echo "then (vcluster create b)"\nvcluster create --help\nhelm template a loft/vcluster\n${whole}`,
  `cat <<EOF\nvcluster create b\nEOF\n${whole}`,
  `curl -O https://github.com/loft-sh/vcluster/releases/download/v0.33.1/vcluster-linux-amd64\n./vcluster create a ${set}`,
])('reads the command in %j', async (text) => {
  expect(await importText(text)).toMatchObject(expected)
})

describe('a variable', () => {
  test.each([
    ['V ?= 0.33.1', '$(V)'],
    ['v := "0.33.1"', '{{ v }}'],
    ['V=$1\nif [ -z "$V" ]; then\n  V=0.33.1\nfi', '$V'],
    ['ARG V=0.33.1', '${V}'],
    ["$V = '0.33.1'", '$V'],
    ['set VERSION=0.33.1', '%VERSION%'],
    ['env:\n  V: 0.33.1', '${{ env.V }}'],
    ['V=0.30.0\nV=0.33.1', '$V'],
    ['export A=b D=v0.33.1; V="${V:-${D}}"', '"${V#v}"'],
    ['V=0.33.1\ncase $1 in\n  -v) V="$2" ;;\nesac', '$V'],
  ])('has its value after %j', async (before, use) => {
    expect(await importText(`${before}\n${install} --version ${use} ${set}`)).toMatchObject(expected)
  })

  test.each([
    `A="--version 0.33.1 ${set}"\n${install} $A`,
    `A=(\n  a # name\n  ${set}\n)\nA+=(--chart-version 0.33.1)\nvcluster create "\${A[@]}"`,
  ])('can contain options: %j', async (text) => {
    expect(await importText(text)).toMatchObject(expected)
  })

  it('can follow the command of its step', async () => {
    const text = `- run: a\n  env:\n    V: 0.30.0\n- run: ${install} --version $V ${set}\n  env:\n    V: 0.33.1`
    expect(await importText(text)).toMatchObject(expected)
  })

  it('is unknown if branches differ', async () => {
    const text = `if a; then\n  V=0.30.0\nelse\n  V=0.33.1\nfi\n${install} --version $V`
    expect(await importText(text)).toMatchObject({ ok: true, exactChartVersion: null })
  })
})

test.each([
  `echo "${yaml}" > v.yaml\n@ -f v.yaml`,
  String.raw`printf 'telemetry:\n  enabled: false\n' | @ -f -`,
  `F=$(mktemp)\ncat > "$F" <<END-OF-FILE\n${yaml}\nEND-OF-FILE\n@ -f $F`,
  `cat > v.yaml <<EOF\ntelemetry:\nEOF\ncat >> v.yaml <<EOF\n  enabled: false\nEOF\n@ -f v.yaml`,
  `cat > v.yaml <<EOF\n${yaml}\nEOF\n@ -f v.yaml\ncat > v.yaml <<EOF\nsync: {}\nEOF`,
  `cat <<EOF | @ \\\n  -f -\n${yaml}\nEOF`,
  `V=$(cat <<EOF\n${yaml}\nEOF\n)\n@ -f - <<< "$V"`,
  `v.yaml:\n\n~~~yaml\n${yaml}\n~~~\n\nw.yaml:\n\n~~~yaml\ncontrolPlane: {}\n~~~\n\nRun \`@ -f v.yaml\`.`,
])('reads the values file in %j', async (text) => {
  const read = await importText(text.replace('@', `${install} --version 0.33.1`))
  expect(read).toMatchObject(expected)
})

test.each([
  [`${install} $EXTRA`, '${EXTRA} are only known'],
  [`A=(a)\n[ -n "$B" ] && A+=(--expose)\nvcluster create "\${A[@]}"`, 'adds "--expose"'],
  [`${install}\n  ${set}`, 'backslash'],
  [`envsubst < v.tpl | ${install} -f -`, 'the file v.tpl'],
  [`${install} -f a.yaml -f b.yaml`, 'a.yaml, b.yaml'],
  [`cat > v.yaml <<EOF\n${yaml}\nEOF\nsed -i s/a/b/ v.yaml\n${install} -f v.yaml`, 'Line 5 changes v.yaml'],
  [`cat > v.yaml <<EOF\ncontrolPlane: {}\nEOF\n${install}`, 'values in line 2 are not read'],
  ['.PHONY: up\nA := b\nup:\n\t./up.sh', 'Makefile'],
])('names what it cannot read in %j', async (text, message) => {
  expect(await messagesOf(text)).toContain(message)
})
