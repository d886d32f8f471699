import { expect, test } from 'vitest'
import { backupsInHome, scratchMachine, type Texts } from '../../../core/text/shell/scratch-machine.setup.ts'
import { chaptersOf } from './stand-ins.fixture.ts'

/** The file `secret` stands for the Secret in the host cluster, which has one pod with `POD_LABELS`. */
const programs = {
  expr: 'real expr "$@"',
  kubectl: `
    case "$*" in
      *--filename=[!-]*,*) return 1 ;;
      config*) echo "\${CURRENT-CONTEXT}" ;;
      'get sts,'*) echo statefulset/shop ;;
      'get secret/'*) real cat secret ;;
      'get namespace '*) echo team ;;
      'get service/'*) echo "\${CREATED-2027-01-02T00:00:00Z}" ;;
      'get pod,pvc '*)
        for term in $(option --selector "$@" | tr , ' '); do
          case $term in
            *!=*) case " \${POD_LABELS-} " in *" \${term%!=*}=\${term#*=} "*) return 0 ;; esac ;;
            *) case " \${POD_LABELS-} " in *" $term "*) ;; *) return 0 ;; esac ;;
          esac
        done
        echo pod/web ;;
      'get statefulset/'*) echo 1 ;;
      patch*'{.kind}'*) echo "\${IDENTITY-Secret/team/shop-certs}" ;;
      patch*creationTimestamp*) echo 2027-01-01T00:00:00Z ;;
      patch*.data.sa*) echo "\${KEY-key}" ;;
      patch*jsonpath* | patch*'"ownerReferences":null'*) printf 'ca.key: old' ;;
      create* | replace*) real cat > secret ;;
    esac`,
}

async function putBack(secret: string, variables: Texts = {}) {
  const { all } = (await chaptersOf({})).chapter('lost-namespace')
  const machine = scratchMachine({ secret, 'a, b': '' }, programs)
  const script = all.filter((text) => text.includes('CERTIFICATES')).join('\n')
  const result = machine.run(script.replace("'FILE'", "'a, b'"), variables)
  const { 'a, b': _, ...files } = machine.files()
  return { ...result, files }
}

test('certificates are saved privately, and a failed save keeps the earlier file', async () => {
  const script = (await chaptersOf({})).backUp.all.at(-1) ?? ''
  const machine = scratchMachine({ secret: 'ca.key: old' }, programs)
  const file = `${backupsInHome}/shop-20270110-030000.certs.yaml`
  expect(machine.run(script).out).toBe(`Certificates: ${file}\n`)
  expect(machine.permissions(file)).toBe('600')
  expect(machine.run(`: > secret\n${script}`, { NOW: 'later' }).ok).toBe(false)
  expect(machine.files()).toEqual({ secret: '', [file]: 'ca.key: old' })
})

test.each([
  ['', {}],
  ['ca.key: old', {}],
  ['ca.key: new', { [`${backupsInHome}/shop-20270110-030000.replaced-certs.yaml`]: 'ca.key: new' }],
])('certificates are put back over %j', async (secret, copies) => {
  expect((await putBack(secret)).files).toEqual({ secret: 'ca.key: old', ...copies })
})

test('certificates are put back before the installation', async () => {
  expect((await putBack('', { CREATED: '' })).files).toEqual({ secret: 'ca.key: old' })
})

const syncedPod = (release: string, namespace: string): Texts => ({
  POD_LABELS: `vcluster.loft.sh/managed-by=${release} vcluster.loft.sh/namespace=${namespace}`,
})

test.each([
  { owner: 'kube-system', pod: syncedPod('shop', 'kube-system') },
  { owner: 'another virtual cluster', pod: syncedPod('blog', 'default') },
])('certificates are put back although a pod of $owner runs', async ({ pod }) => {
  expect((await putBack('', pod)).files).toEqual({ secret: 'ca.key: old' })
})

test.each<[Texts, string]>([
  [{ IDENTITY: '' }, 'not a copy'],
  [{ IDENTITY: 'Secret/other/shop-certs' }, 'not a copy'],
  [{ KEY: '' }, 'lacks a key'],
  [{ CURRENT: 'production' }, 'HOST_CONTEXT'],
  [{ CREATED: '2026-12-31T00:00:00Z' }, 'not installed again'],
  [syncedPod('shop', 'default'), 'has workloads'],
])('nothing changes with %j', async (variables, reason) => {
  const { err, files } = await putBack('ca.key: new', variables)
  expect(err).toContain(reason)
  expect(files).toEqual({ secret: 'ca.key: new' })
})
