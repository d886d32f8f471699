import { expect, test } from 'vitest'
import { readImages, readSupportDates, withSupport } from './sources.ts'

const go = `
var K8SVersionMap = map[string]string{
	"1.36": "example.com/kubernetes:v1.36.5",
	"1.35": "example.com/kubernetes:v1.35.9",
}
var K8SEtcdVersionMap = map[string]string{
	"1.36": "example.com/etcd:3.6.8-0",
}`

test('reads the images from the Go source', () => {
  expect(readImages(go)).toEqual({
    k8s: { '1.36': 'example.com/kubernetes:v1.36.5', '1.35': 'example.com/kubernetes:v1.35.9' },
    etcd: { '1.36': 'example.com/etcd:3.6.8-0' },
  })
  expect(() => readImages('package config')).toThrow('K8SVersionMap')
})

const row = (...cells: readonly string[]): string =>
  `<tr>\n${cells.map((cell) => `<td>${cell}</td>`).join('\n')}\n</tr>`
const table = `<table>${row('v0.39', '2027 Jan 9', '2027 Apr 09', '2027 Jul 09')}
${row('v0.19', '2024 Feb 12', '2025 Apr 01<sup>*</sup>', '2025 Jul 01')}${row('Release', 'Released')}</table>`

test('reads the support dates from the documentation', () => {
  expect([...readSupportDates(table)]).toEqual([
    ['0.39', { released: '2027-01-09', endOfSupport: '2027-04-09', endOfLife: '2027-07-09' }],
    ['0.19', { released: '2024-02-12', endOfSupport: '2025-04-01', endOfLife: '2025-07-01' }],
  ])
  expect(() => readSupportDates('')).toThrow('no support dates')
})

test.each([
  { name: 'v0.39 (LTS)', end: '2028 Apr 09', note: '' },
  { name: 'v0.39<sup>Extended</sup>', end: '2028 Apr 09', note: '' },
  { name: 'v0.40 <Badge />', end: '2028 Apr 09', note: '' },
  { name: 'v0.39', end: '2028 Apr 09 (Platform only)', note: '' },
  { name: 'v0.39', end: '2028 Apr 09', note: 'LTS' },
])('the row $name, $end, $note sets no ordinary support', ({ name, end, note }) => {
  const qualified = row(name, '2027 Jan 9', end, '2028 Jul 09', note)
  expect(readSupportDates(qualified + table + qualified)).toEqual(readSupportDates(table))
})

test('reads the earlier formats of support dates', () => {
  const earlier = row('<b>v0.39</b>', 'January 9, 2027', 'April 9, 2027*', '2027-Jul-09')
  expect(readSupportDates(earlier).get('0.39')).toEqual(readSupportDates(table).get('0.39'))
})

test('adds a new minor version, and keeps what only a person knows', () => {
  const old = {
    released: 'a',
    endOfSupport: 'b',
    endOfLife: 'c',
    isLimited: true,
    kubernetes: ['1.34', '1.36'],
  }
  const dates = new Map([
    ...readSupportDates(table),
    ['0.38', { released: 'd', endOfSupport: 'e', endOfLife: 'f' }],
  ])
  expect(withSupport({ asOf: 'x', releases: { '0.38': old } }, dates, '0.39', 'today')).toEqual({
    asOf: 'today',
    releases: {
      '0.39': {
        released: '2027-01-09',
        endOfSupport: '2027-04-09',
        endOfLife: '2027-07-09',
        kubernetes: ['1.34', '1.36'],
      },
      '0.38': { ...old, released: 'd', endOfSupport: 'e', endOfLife: 'f' },
    },
  })
})
