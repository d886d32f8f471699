import { expect, test } from 'vitest'
import { abbreviateNodeName } from './NodeGrid.tsx'

test.each([
  {
    names: 'ip-10-0-1-2.ec2.internal ip-10-0-1-23.ec2.internal hybrid',
    shown: 'ip-10-0-1-2 ip-10-0-1-23 hybrid',
  },
  { names: 'node.a.example.com node.b.example.com', shown: 'node.a node.b' },
  { names: '10.0.1.5 10.0.2.5', shown: '10.0.1.5 10.0.2.5' },
])('the nodes $names are shown as $shown', ({ names, shown }) => {
  const all = names.split(' ')
  expect(all.map((name) => abbreviateNodeName(name, all)).join(' ')).toBe(shown)
})
