import { columnsByWizardTable, hostKindsArgument, type WizardTableId } from './columns.ts'

type Row = Readonly<Record<string, string>>

/** Prints rows as `kubectl get -o custom-columns` does. */
export function printWizardTable(id: WizardTableId, ...rows: readonly Row[]): string {
  const columns = Object.keys(columnsByWizardTable[id]).map((title) => {
    const cells = [title, ...rows.map((row) => row[title] ?? '<none>')]
    return cells.map((cell) => cell.padEnd(Math.max(...cells.map(({ length }) => length)) + 3))
  })
  const printLine = (index: number): string =>
    columns
      .map((cells) => cells[index])
      .join('')
      .trimEnd()
  return Array.from({ length: rows.length + 1 }, (_, index) => `${printLine(index)}\n`).join('')
}

export const printForbidden = (kinds: string, scope = 'at the cluster scope'): string =>
  kinds.replaceAll(
    /(\w+),?/g,
    `Error from server (Forbidden): $1 is forbidden: User "dev" cannot list resource "$1" in API group "" ${scope}\n`,
  )

export const forbiddenHostOutput = printWizardTable('host') + printForbidden(hostKindsArgument)

export const buildLimitRows = (NAMESPACE: string): readonly Row[] => [
  {
    KIND: 'ResourceQuota',
    NAMESPACE,
    NAME: 'team',
    QUOTA: 'map[pods:1 secrets:99]',
    USED: 'map[pods:0 secrets:0]',
  },
  { KIND: 'ResourceQuota', NAMESPACE, NAME: 'jobs', QUOTA: 'map[pods:1]', SCOPES: 'Terminating' },
  { KIND: 'LimitRange', NAMESPACE, NAME: 'caps', LIMITS: '[map[max:map[memory:1Gi] type:Container]]' },
]

export const printNamespaceLimits = (NAMESPACE: string, rows = buildLimitRows(NAMESPACE)): string =>
  printWizardTable('namespaceLimits', ...rows, { KIND: 'ServiceAccount', NAMESPACE, NAME: 'default' })

export const printNamespace = (NAME: string, ENFORCE = '<none>'): string =>
  printWizardTable('namespace', { KIND: 'Namespace', NAME, ENFORCE })
