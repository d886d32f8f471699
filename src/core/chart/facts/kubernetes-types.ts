import typeTable from './kubernetes/types.json'

// Describes the types of the Kubernetes API: their fields, required fields, list keys and enumerations.
// `scripts/generate/kubernetes-types.ts` generates the table, which writes each type as a short text:
//
//   Container               a struct, an enumeration, or a scalar such as `string`
//   []Container key name    a list whose items server-side apply tells apart by their field `name`
//   []string set            a list whose items it tells apart by their whole value
//   {}quantity              a map with any keys, whose values are quantities
//   *string                 a pointer
//   string!                 the type of a required field

/** The parsed form of a type text. */
export interface KubernetesType {
  /**
   * A name such as `Container`, `int32` or `any`. An enumeration is a `string`. Lists and maps have no name
   * of their own, so this is `[]` or `{}` for them.
   */
  readonly name: string
  /** This is null unless the type is a struct. */
  readonly structFields: TypeTextsByField | null
  /** This is empty unless the type is a list or a map. */
  readonly itemTypeText: string
  /** The fields by which server-side apply tells list items apart, or `set` if it compares whole items. */
  readonly listMergeKeys: readonly string[] | 'set' | null
  readonly enumValues: readonly string[] | null
  /** For a pointer, an empty value counts as set. */
  readonly isPointer: boolean
  readonly isRequiredField: boolean
}

type TypeTextsByField = Readonly<Record<string, string>>

/** The table defines a struct as a map of its fields, and an enumeration as a list of its values. */
type TypeDefinition = TypeTextsByField | readonly string[]

/**
 * The structs and enumerations. Source: the API types of the Kubernetes release in the table.
 * @checked 2026-12-23
 */
const definitionsByTypeName = typeTable.types as unknown as Readonly<Record<string, TypeDefinition>>

const kindsByApiVersion: Readonly<Record<string, readonly string[]>> = typeTable.kinds

/** The Kubernetes version of the table, such as `1.36`. */
export const kubernetesSchemaVersion = typeTable.version

/** Matches a type text, such as `*[]ContainerPort key containerPort,protocol!`. */
const typeTextPattern =
  /^(?<pointerMark>\*?)(?<collectionMark>\[\]|\{\})?(?<typeName>\S+?)(?: (?<setMark>set)| key (?<keyList>\S+?))?(?<requiredMark>!?)$/

const typesByText = new Map<string, KubernetesType>()

/** Parses a type text, such as `[]Container key name`. The same text always gives the same object. */
export function parseKubernetesType(text: string): KubernetesType {
  const cachedType = typesByText.get(text)
  if (cachedType) return cachedType
  const type = parseTypeText(text)
  typesByText.set(text, type)
  return type
}

/** Checks whether the table describes a kind of object. The type then has the name of the kind. */
export const isKnownKind = (apiVersion: string, kind: string): boolean =>
  Object.hasOwn(kindsByApiVersion, apiVersion) && (kindsByApiVersion[apiVersion] ?? []).includes(kind)

function parseTypeText(text: string): KubernetesType {
  const {
    pointerMark,
    collectionMark,
    typeName = '',
    setMark,
    keyList,
    requiredMark,
  } = typeTextPattern.exec(text)?.groups ?? {}
  const baseType: KubernetesType = {
    name: typeName,
    structFields: null,
    itemTypeText: '',
    listMergeKeys: setMark ? 'set' : (keyList?.split(',') ?? null),
    enumValues: null,
    isPointer: pointerMark === '*',
    isRequiredField: requiredMark === '!',
  }
  if (collectionMark) return { ...baseType, name: collectionMark, itemTypeText: typeName }
  const isScalar = !Object.hasOwn(definitionsByTypeName, typeName)
  if (isScalar) return baseType
  const definition = definitionsByTypeName[typeName]
  if (Array.isArray(definition)) return { ...baseType, name: 'string', enumValues: definition }
  return { ...baseType, structFields: definition as TypeTextsByField }
}
