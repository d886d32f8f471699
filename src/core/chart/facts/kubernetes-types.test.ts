import { expect, it } from 'vitest'
import { type KubernetesType, parseKubernetesType } from './kubernetes-types.ts'
import table from './kubernetes/types.json'

const scalars = 'any bool bytes float int32 int64 intOrString quantity string time'.split(' ')

it('defines every type that a field has', () => {
  const isDefined = (text: string): boolean => {
    const { name, itemTypeText, structFields } = parseKubernetesType(text)
    return itemTypeText ? isDefined(itemTypeText) : structFields !== null || scalars.includes(name)
  }
  const fields = Object.entries(table.types).flatMap(([owner, type]) =>
    Array.isArray(type)
      ? []
      : Object.entries(type).map(([field, text]) => [`${owner}.${field}`, text] as const),
  )
  expect(fields.length).toBeGreaterThan(800)
  expect(fields.filter(([, text]) => !isDefined(text))).toEqual([])
})

it('reads the notation of types', () => {
  expect(parseKubernetesType('[]ContainerPort key containerPort,protocol')).toMatchObject({
    name: '[]',
    itemTypeText: 'ContainerPort',
    listMergeKeys: ['containerPort', 'protocol'],
    isRequiredField: false,
  } satisfies Partial<KubernetesType>)
  expect(parseKubernetesType('*PathType!')).toMatchObject({
    name: 'string',
    enumValues: ['Exact', 'Prefix', 'ImplementationSpecific'],
    isPointer: true,
    isRequiredField: true,
  } satisfies Partial<KubernetesType>)
  expect(parseKubernetesType('[]string set')).toMatchObject({
    itemTypeText: 'string',
    listMergeKeys: 'set',
  } satisfies Partial<KubernetesType>)
})
