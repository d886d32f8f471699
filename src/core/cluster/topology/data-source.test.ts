import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseDatabaseAddress, parseDataSource } from './data-source.ts'

test.each<[string, Partial<ReturnType<typeof parseDataSource>>]>([
  [
    'mysql://u:p@tcp(db:3306)/team',
    { scheme: 'mysql', isWellFormed: true, host: 'db', password: 'p', database: 'team' },
  ],
  ['mysql://u:p@ss@tcp(db:3306)/team?tls=true', { isWellFormed: true, password: 'p@ss', query: 'tls=true' }],
  ['mysql://unix(/run/mysqld.sock)/team', { isWellFormed: true, host: null, database: 'team' }],
  ['mysql://u:p@db:3306/team', { isWellFormed: false, correctedDataSource: 'mysql://u:p@tcp(db:3306)/team' }],
  ['mysql://db', { isWellFormed: false, correctedDataSource: 'mysql://tcp(db:3306)/' }],
  [
    'postgres://u:p@db:5432/team?sslmode=disable',
    { isWellFormed: true, host: 'db', query: 'sslmode=disable' },
  ],
  ['postgresql://u@[::1]:5432/team', { scheme: 'postgresql', isWellFormed: true, host: '::1', password: '' }],
  ['postgres://u:p@ss@db/team', { isWellFormed: true, host: 'db', password: 'p@ss' }],
  ['postgres://u:100%@db/team', { isWellFormed: false, correctedDataSource: 'postgres://u:100%25@db/team' }],
  ['sqlite:///data/state.db', { scheme: 'sqlite', isWellFormed: true, host: null }],
  ['db:3306', { scheme: '', isWellFormed: false }],
  ['', { scheme: '', isWellFormed: false }],
])('%s', (text, expected) => {
  expect(parseDataSource(text)).toMatchObject(expected)
})

test('corrected data sources are valid', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom('mysql', 'postgres'),
      fc.string({ unit: 'binary', maxLength: 30 }),
      (scheme, rest) => {
        const { correctedDataSource } = parseDataSource(`${scheme}://${rest}@db.example.com:5432/team`)
        expect(correctedDataSource === null || parseDataSource(correctedDataSource).isWellFormed).toBe(true)
      },
    ),
  )
})

const database = (engine: string, host: string, port: string, name: string) => ({ engine, host, port, name })

test.each([
  [
    'postgres://u:p@db.example:6432/Tenant?sslmode=disable',
    database('postgres', 'db.example', '6432', 'tenant'),
  ],
  ['postgresql://u:p%40x@db/x', database('postgres', 'db', '5432', 'x')],
  ['postgres://[::1]:5432/x', database('postgres', '::1', '5432', 'x')],
  ['postgres://u:p@db', database('postgres', 'db', '5432', 'kubernetes')],
  ['mysql://u:p@ss@tcp(db:3307)/Tenant?tls=true', database('mysql', 'db', '3307', 'Tenant')],
  ['mysql://u:p@tcp(db)/', database('mysql', 'db', '3306', 'kubernetes')],
  ['mysql://u:p@db:3306/x', null],
  ['mysql://u:p@unix(/run/x)/x', null],
  ['sqlite:///data/state.db', null],
  ['postgres://u:p@/x', null],
  ['postgres://u:a@x/secret@db:5432/x', database('postgres', 'db', '5432', 'x')],
  ['', null],
])('the database of %s', (dataSource, expected) => expect(parseDatabaseAddress(dataSource)).toEqual(expected))
