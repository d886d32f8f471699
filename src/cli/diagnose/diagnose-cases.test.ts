import { expect, test } from 'vitest'
import { changingCommand, type RecordedCase, recordedCases } from '../../diagnosis/recorded-cases.setup.ts'
import { tryRun } from '../try-run.fixture.ts'

/** Lines of a healthy control plane. */
const noise = (count: number): string =>
  Array.from({ length: count }, (_, index) => {
    const time = `04:${String(Math.floor(index / 60) % 60).padStart(2, '0')}:${String(index % 60).padStart(2, '0')}`
    const logMessages = [
      'http: TLS handshake error from 10.42.0.1:41234: EOF',
      'Event occurred',
      'Starting watch',
    ]
    return `2026-12-22 ${time}\tINFO\tcommandwriter/commandwriter.go:126\t${logMessages[index % 3]}\t{"component": "vcluster", "component": "apiserver"}\n`
  }).join('')

function faultsOf({ expect: wanted }: RecordedCase, code: number, out: string): readonly string[] {
  const output = out.replaceAll(/ \\\n\s*/g, ' ').toLowerCase()
  const has = (text: string): boolean => output.includes(text.toLowerCase())
  const change = wanted.changes === false ? changingCommand(out) : undefined
  return [
    ...(code === (wanted.answer === 'healthy' ? 0 : 1) ? [] : [`exit code ${code}`]),
    ...(wanted.mustSay ?? [])
      .filter((alternatives) => ![alternatives].flat().some(has))
      .map((alternatives) => `lacks ${String(alternatives)}`),
    ...(wanted.mustNotSay ?? []).filter(has).map((text) => `says ${text}`),
    ...(change === undefined ? [] : [`prints ${change}`]),
  ]
}

test.each(recordedCases.map((testCase) => [testCase.id, testCase] as const))(
  'recorded case %s',
  async (_, testCase) => {
    const around = noise((testCase.noise ?? 0) / 2)
    const { code, out } = await tryRun(
      [
        'diagnose',
        ...(testCase.values === undefined ? [] : ['-f', 'vcluster.yaml']),
        ...(testCase.args ?? []),
      ],
      { '-': `${around}${testCase.paste}\n${around}`, 'vcluster.yaml': testCase.values ?? '' },
    )
    expect(faultsOf(testCase, code, out)).toEqual([])
  },
)
