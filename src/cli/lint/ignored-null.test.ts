import { expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

const wrapper = {
  'r/team/Chart.yaml':
    'apiVersion: v2\nname: team\nversion: 1.0.0\ndependencies:\n  - {name: vcluster, version: 0.36.1, repository: "https://charts.loft.sh"}\n',
  // The chart has no default for the CPU limit.
  'r/team/values.yaml':
    'vcluster:\n  controlPlane: {statefulSet: {resources: {limits: {memory: null, cpu: null}}}}\n',
}
const install = 'helm install shop ./team -n shop'

test.each<{ when: string; path: string; files: Record<string, string>; count: number }>([
  { when: 'the chart is alone', path: 'r', files: {}, count: 1 },
  { when: 'its file is named', path: 'r/team/values.yaml', files: {}, count: 1 },
  { when: 'only other charts get values', path: 'r', files: { 'r/up.sh': `${install} --set a=b` }, count: 1 },
  { when: 'its file is passed', path: 'r', files: { 'r/up.sh': `${install} -f team/values.yaml` }, count: 0 },
  {
    when: 'an environment has values',
    path: 'r/team/values-a.yaml',
    files: { 'r/team/values-a.yaml': 'vcluster: {telemetry: {enabled: false}}' },
    count: 0,
  },
])("a wrapper's null has $count warnings if $when", async ({ path, files, count }) => {
  const { out } = await tryRun(['lint', path], { ...wrapper, ...files })
  expect(out.match(/warning wrapper-null-ignored/g) ?? []).toHaveLength(count)
})
