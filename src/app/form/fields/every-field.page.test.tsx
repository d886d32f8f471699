import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { defaultConfig, getAtPath, type JsonObject, type Config } from '../../../core/index.ts'
import { mergeValues } from '../../../core/text/values/coalesce.ts'
import { wizardStepOutlines } from '../../../wizard/steps/index.ts'
import { generateStartingPointFile } from '../../../wizard/steps/start/write.ts'
import { dispatchEdit, undo } from '../../base/state/dispatch.ts'
import { getWizardState } from '../../base/state/store.ts'
import { openPage } from '../../page.fixture.tsx'

// Queries by role and key-by-key typing would take minutes for all fields.
type Input = HTMLInputElement | HTMLTextAreaElement
const all = <Found extends Element = HTMLElement>(selector: string, root: ParentNode = document): Found[] => [
  ...root.querySelectorAll<Found>(selector),
]
const texts = ':is(input[type=text], input[role=spinbutton], textarea):not([readonly])'
const inputs = (): Input[] => all<Input>(`main ${texts}`)
const nameOf = (input: Input): string =>
  `${input.closest<HTMLElement>('[data-path]')?.dataset['path'] ?? input.id} ${input.getAttribute('aria-label') ?? ''}`
const file = (): string => getWizardState().view.valuesYaml

function type(input: Input, ...values: readonly string[]): void {
  fireEvent.focusIn(input)
  for (const value of values) fireEvent.change(input, { target: { value } })
  fireEvent.focusOut(input)
}

/** The error of an input, as a screen reader finds it. */
function messageOf(input: Input): string {
  const ids = input.closest('[aria-describedby]')?.getAttribute('aria-describedby')?.split(' ') ?? []
  return ids.flatMap((id) => all(`[role=alert][id="${id}"]`).map((element) => element.textContent)).join(' ')
}

const loaded = (): Promise<void> => waitFor(() => expect(all('main [aria-busy=true]')).toEqual([]))

async function visit(id: string): Promise<void> {
  await act(async () => {
    location.hash = id
    dispatchEvent(new Event('hashchange'))
  })
  const { title } = wizardStepOutlines.find((step) => step.id === id) ?? {}
  await waitFor(() => expect(all('nav [aria-current=step]')[0]?.textContent).toContain(title))
  await loaded()
}

/** Opens the folds, and the tab with that position if there are so many. */
async function reveal(tab: number): Promise<boolean> {
  const closed = 'main button[aria-expanded=false]:not([aria-haspopup], [data-path] *, [data-finding] *)'
  for (const fold of all(closed)) fireEvent.click(fold)
  const tabs = all('main [role=radiogroup][aria-label=Component] input')
  if (tabs[tab]) fireEvent.click(tabs[tab])
  // There, a key would make the components alike.
  if (tabs[1] && screen.queryByText(/^The components differ/)) fireEvent.click(tabs[1])
  await loaded()
  return tab === 0 || tab < tabs.length
}

/** Invalid for numbers, formats and YAML. Free text takes it, and the test takes it back. */
const nonsense = '[ ?'

/**
 * Types nonsense into every field that can reject it, and half fills a new row of every map and list of
 * objects.
 */
function spoil(fields: ReadonlySet<string>): void {
  const isOpen = (input: Input): boolean => fields.has(nameOf(input)) && !input.closest('li')
  for (const input of inputs().filter(isOpen)) {
    const { config } = getWizardState()
    type(input, nonsense)
    if (getWizardState().config !== config) act(undo)
  }
  for (const add of all('main [data-path] fieldset > button')) {
    const rows = add.parentElement ?? add
    fireEvent.click(add)
    const [, value] = all<Input>('li:last-child input', rows)
    if (value) type(value, 'half')
  }
}

const spoiled = () =>
  inputs()
    .filter(({ value }) => value === nonsense || value === 'half')
    .map((input) => ({ name: nameOf(input), text: input.value, message: messageOf(input) }))

function startingPoint(presetId: string, more: JsonObject = {}, chart = defaultConfig.chart): Config {
  const base = { ...defaultConfig, chart }
  const { text, values } = generateStartingPointFile({ presetId, presetOptions: [] }, base)
  return { ...base, text, start: { presetId, presetOptions: [], text }, overrides: mergeValues(values, more) }
}

const scheduling = { nodeSelector: { pool: 'infra', gen: 5 }, tolerations: [{ key: 'a', operator: 'Equal' }] }
const configs = {
  'highly available': startingPoint('ha'),
  'a database, an Ingress and rows': startingPoint('own-database', {
    controlPlane: {
      ingress: { enabled: true },
      statefulSet: { scheduling, env: [{ name: 'A', value: '1' }], resources: { limits: { cpu: 2 } } },
    },
  }),
  'an own etcd and a load balancer': startingPoint('own-etcd', {
    controlPlane: { service: { spec: { type: 'LoadBalancer' } } },
  }),
  'k3s with a volume': startingPoint(
    'try-out',
    { controlPlane: { distro: { k3s: { enabled: true } } } },
    '0.24',
  ),
  k0s: startingPoint('try-out', { controlPlane: { distro: { k0s: { enabled: true } } } }, '0.24'),
}

describe('every field of every step', () => {
  /** A field is tested again only if it has another text. */
  const tested = new Set<string>()

  async function check(id: string, next: string, tab: number): Promise<number> {
    const fresh = inputs().filter((input) => !tested.has(`${nameOf(input)} ${input.value}`))
    if (fresh.length === 0) return 0
    const before = file()
    for (const input of fresh) {
      const { value } = input
      tested.add(`${nameOf(input)} ${value}`)
      type(input, `${value} `, value)
      expect({ field: nameOf(input), file: file() }).toEqual({ field: nameOf(input), file: before })
    }
    spoil(new Set(fresh.map(nameOf)))
    await waitFor(() => expect(spoiled().filter(({ message }) => message === '')).toEqual([]))
    const typed = spoiled()
    await visit(next)
    await visit(id)
    await reveal(tab)
    await waitFor(() => expect(spoiled()).toEqual(typed))
    expect(file()).toBe(before)
    for (const input of inputs())
      if (input.value === 'half') type(input, '')
      else if (input.value === nonsense) {
        const { config } = getWizardState()
        type(input, '')
        if (getWizardState().config !== config) act(undo)
      }
    return typed.length
  }

  test('loses nothing that is typed in Persistence', async () => {
    await openPage({ at: 'persistence' })
    await reveal(0)
    expect(await check('persistence', 'distro', 0)).toBeGreaterThan(0)
  })

  test.each(Object.entries(configs))(
    'loses nothing that is typed, with %s',
    async (_, config) => {
      await openPage({ config })
      let rejected = 0
      for (const { id } of wizardStepOutlines.filter((step) => step.id !== 'install')) {
        await visit(id)
        for (let tab = 0; await reveal(tab); tab++)
          rejected += await check(id, id === 'distro' ? 'start' : 'distro', tab)
      }
      expect(rejected).toBeGreaterThan(0)
    },
    120_000,
  )
})

const isCounted = (): boolean => document.body.textContent.includes('1 value to correct')
const selector = ['controlPlane', 'statefulSet', 'scheduling', 'nodeSelector']

test('takes a label and a taint as kubectl writes them, key by key', async () => {
  const { user, values } = await openPage({ at: 'scheduling', config: configs['highly available'] })
  await reveal(0)
  await user.click(screen.getByText('Add label'))
  await user.keyboard('pool=infra')
  // Once for each component.
  expect(values().match(/pool: infra/g)).toHaveLength(3)
  await user.click(screen.getByText('Add toleration'))
  await user.keyboard('a=b:NoSchedule{Tab}')
  expect(all<Input>('main li :is(input, select)').map(({ value }) => value)).toEqual([
    'pool',
    'infra',
    'a',
    'b',
    'NoSchedule',
  ])
  expect(values()).toMatch(/- key: a\n +value: b\n +effect: NoSchedule/)
})

test('says that input is not in the file when its step is left, until the value changes by other means', async () => {
  const { user } = await openPage({ at: 'scheduling' })
  await reveal(0)
  await user.click(screen.getByText('Add label'))
  await user.keyboard('=infra')
  await visit('persistence')
  expect(isCounted()).toBe(true)
  await user.click(within(screen.getByRole('main')).getByRole('link', { name: '1 value to correct' }))
  await user.click(await screen.findByRole('button', { name: 'Go to the field' }))
  await screen.findByText('The key is missing.')
  expect(isCounted()).toBe(true)
  await visit('persistence')
  act(() => dispatchEdit({ edits: [{ op: 'set', path: selector, value: { a: 'b' } }] }))
  await expect.poll(isCounted).toBe(false)
  await visit('scheduling')
  expect(all<Input>('main li input').map(({ value }) => value)).toEqual(['a', 'b'])
})

test('shows a string with line breaks in a text area, and writes its exact text', async () => {
  const text = 'a: 1\n\n  b: 2 \n'
  const workingDir = ['controlPlane', 'statefulSet', 'workingDir']
  await openPage({
    at: `settings/${workingDir.join('.')}`,
    config: { ...defaultConfig, overrides: { controlPlane: { statefulSet: { workingDir: text } } } },
  })
  const box = await screen.findByDisplayValue<Input>(/b: 2/)
  expect([box.tagName, box.value]).toEqual(['TEXTAREA', text])
  type(box, `${text}c`)
  expect(getAtPath(getWizardState().config.overrides, workingDir)).toBe(`${text}c`)
  act(() => box.focus())
  type(box, 'one line')
  expect(box.isConnected).toBe(true)
}, 60_000)

test('shows an error only after the click that left its field, which it would push aside', async () => {
  const { user } = await openPage({ at: 'persistence' })
  const size = screen.getByLabelText<Input>('Size')
  await user.type(size, 'x')
  await user.pointer({ keys: '[MouseLeft>]', target: screen.getByLabelText('Storage class') })
  expect(messageOf(size)).toBe('')
  await user.pointer({ keys: '[/MouseLeft]' })
  await waitFor(() => expect(messageOf(size)).not.toBe(''))
})
