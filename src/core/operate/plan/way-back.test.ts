import { expect, test } from 'vitest'
import { nestedValues } from '../../cluster/changes/state.fixture.ts'
import { planBetween } from './plan-between.fixture.ts'
import type { Plan } from './plan.ts'

const textOf = ({ steps }: Plan, ...ids: readonly string[]): string =>
  steps
    .filter(({ id }) => ids.length === 0 || ids.includes(id))
    .flatMap(({ blocks }) =>
      blocks.flatMap((block) => ('text' in block ? [block.text] : 'items' in block ? block.items : [])),
    )
    .join('\n')
    .replaceAll(/ \\\n +/g, ' ')

test('a rollback is printed only if its own plan finds no damage', async () => {
  const [harmless, final] = await Promise.all([
    planBetween(['0.35', {}], ['0.36', {}]),
    planBetween(['0.34', {}], ['0.35', {}]),
  ])
  expect(textOf(harmless)).toContain('helm rollback')
  expect(textOf(harmless)).not.toContain('Point of no return')
  expect(textOf(final)).not.toContain('helm rollback')
  expect(textOf(final, 'upgrade')).toMatch(/^Point of no return/)
  expect(textOf(final, 'restore')).toMatch(
    /--version=v0\.34\.7\n.*--version=0\.34\.7 .*--values="\$\{VALUES:\?\}"[^]*vcluster restore/,
  )
})

test('the restore returns to the version of the last backup, not to the first one', async () => {
  const plan = await planBetween(['0.33', {}], ['0.36', {}])
  expect(textOf(plan, 'restore')).toMatch(
    /0\.34\.7 before 0\.35\.\nVERSION=[^]*helm upgrade .*--version="\$\{VERSION:\?\}"/,
  )
  expect(textOf(plan, 'roll-back')).toContain('only for the upgrade to 0.34, 0.36.')
})

test.each([
  ['argo-cd', /Revert the commit[^]*kubectl apply --filename=my-vcluster\.yaml &&\nargocd app sync/],
  ['flux', /Revert the commit[^]*flux reconcile helmrelease/],
  ['terraform', /Undo the last change[^]*terraform apply/],
] as const)('with %s, the way back mirrors the way there', async (tool, expected) => {
  expect(textOf(await planBetween(['0.35', {}], ['0.36', {}], tool), 'roll-back')).toMatch(expected)
})

test('k3s is converted before 0.33, and its backup only fits a second virtual cluster', async () => {
  const plan = await planBetween(
    ['0.32', nestedValues({ 'controlPlane.distro.k3s.enabled': true })],
    ['0.33', {}],
  )
  expect(plan.upgrades.map(({ id, back }) => [id, back.kind])).toEqual([
    ['to-0.32', 'reinstall'],
    ['upgrade', 'roll-back'],
  ])
  expect(textOf(plan, 'restore')).toMatch(/helm install .*NEW-NAMESPACE[^]*vcluster restore .*NEW-NAMESPACE/)
})
