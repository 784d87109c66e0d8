// Types of TypeScript as JSON Schema.
import {type Checker, SignatureKind, type Type, TypeFlags, type TypeReference} from 'typescript/unstable/sync'

export type Schema = {
  type?: string | string[]
  enum?: unknown[]
  items?: Schema
  anyOf?: Schema[]
  properties?: Record<string, Schema>
  required?: string[]
  additionalProperties?: Schema
}

const members = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type])
const isAbsent = ({flags}: Type) => (flags & (TypeFlags.Undefined | TypeFlags.Void | TypeFlags.Never)) !== 0
const sorted = <T>(all: T[]): T[] =>
  [...new Set(all.map((each) => JSON.stringify(each)))].sort().map((each) => JSON.parse(each))

/** The shortest way to say 'one of these'. */
export function anyOf(given: Schema[]): Schema {
  const all = sorted(given.flatMap((each) => each.anyOf ?? each))
  if (all.length === 0 || all.some((each) => Object.keys(each).length === 0)) return {}
  const plain = all.filter(({type, ...more}) => type && Object.keys(more).length === 0)
  const types = sorted(plain.flatMap(({type}) => type ?? []))
  const words = types.includes('string') ? [] : sorted(all.flatMap((each) => each.enum ?? []))
  const left = [
    ...all.filter((each) => !each.enum && !plain.includes(each)),
    ...(words.length > 0 ? [{type: 'string', enum: words}] : []),
    ...(types.length > 0 ? [{type: types.length > 1 ? types : (types[0] as string)}] : []),
  ]
  return left.length > 1 ? {anyOf: left} : (left[0] as Schema)
}

const primitives = [
  [TypeFlags.StringLike, 'string'],
  [TypeFlags.NumberLike, 'number'],
  [TypeFlags.BooleanLike, 'boolean'],
  [TypeFlags.Null, 'null'],
] as const

export function schemasBy(checker: Checker) {
  const known = new Map<Type, Schema>()

  /** By name, the types that a field may have. An intersection comes of spreading, where the later part wins. */
  function fieldsOf(type: Type): Map<string, Type[]> {
    const fields = new Map<string, Type[]>()
    for (const part of type.isIntersectionType() ? type.getTypes() : [type]) {
      const symbols = checker.getPropertiesOfType(checker.getApparentType(part) ?? part)
      for (const [at, found] of checker.getTypeOfSymbol(symbols).entries()) {
        const [name = '', types] = [symbols[at]?.name, found ? [...members(found)] : []]
        const earlier = types.some(isAbsent) && fields.get(name)
        fields.set(name, earlier ? [...earlier, ...types.filter((each) => !isAbsent(each))] : types)
      }
    }
    return fields
  }

  const isData = (type: Type) =>
    !isAbsent(type) && !(type.isObjectType() && checker.getSignaturesOfType(type, SignatureKind.Call).length > 0)

  function objectOf(type: Type): Schema {
    const fields = [...fieldsOf(type)].filter(([name, types]) => !name.startsWith('__') && types.some(isData))
    fields.sort(([one], [other]) => (one < other ? -1 : 1))
    const required = fields.flatMap(([name, types]) => (types.every(isData) ? name : []))
    const [rest] = fields.length > 0 ? [] : checker.getIndexInfosOfType(type)
    return {
      type: 'object',
      ...(fields.length > 0 && {properties: Object.fromEntries(fields.map(([name, types]) => [name, oneOf(types)]))}),
      ...(required.length > 0 && {required}),
      ...(rest && {additionalProperties: schemaOf(rest.valueType)}),
    }
  }

  function read(type: Type): Schema {
    if (type.isUnionType()) return oneOf(type.getTypes())
    if (type.isStringLiteralType()) return {type: 'string', enum: [type.value]}
    const parts = type.isIntersectionType() ? type.getTypes() : [type]
    const [, primitive] = primitives.find(([flag]) => parts.some(({flags}) => flags & flag)) ?? []
    if (primitive) return {type: primitive}
    if (type.flags & TypeFlags.NonPrimitive) return {type: 'object'}
    if (type.flags & TypeFlags.Instantiable) {
      const bound = checker.getBaseConstraintOfType(type)
      return bound ? schemaOf(bound) : {}
    }
    if (!type.isObjectType() && !type.isIntersectionType()) return {}
    if (checker.isArrayType(type) || checker.isTupleType(type))
      return {type: 'array', items: oneOf(checker.getTypeArguments(type as TypeReference).flatMap(members))}
    return /^(Readonly)?(Map|Set)$|^Date$|Buffer|Array$/.test(type.getSymbol()?.name ?? '') ? {} : objectOf(type)
  }

  const oneOf = (types: readonly Type[]) => anyOf(types.filter(isData).map(schemaOf))

  function schemaOf(type: Type): Schema {
    // a type that holds itself is left open there
    if (!known.has(type)) known.set(type, {}).set(type, read(type))
    return known.get(type) as Schema
  }

  const typeAt = (type: Type | undefined, name: string) => {
    const symbol = type && checker.getPropertyOfType(type, name)
    return symbol && checker.getTypeOfSymbol(symbol)
  }

  /** What a schema of Zod takes: the names of its input, and of each what its output tells. */
  function formOf(zod: Type): Schema {
    const [input, output] = ['input', 'output'].map((side) => typeAt(typeAt(zod, '_zod'), side))
    const names = input ? members(input).flatMap((each) => [...fieldsOf(each)]) : []
    if (names.length === 0) return {}
    const outputs = output ? members(output).map(fieldsOf) : []
    const fields = names.map(([name, takes]) => {
      const gives = outputs.flatMap((each) => each.get(name) ?? []).filter(({flags}) => !(flags & TypeFlags.Null))
      return [name, sentFor(takes, oneOf(gives))]
    })
    return {type: 'object', properties: Object.fromEntries(fields.sort())}
  }

  /** Every value may be sent as text; a list or a flag also as such. */
  function sentFor(takes: Type[], gives: Schema): Schema {
    const text = (it: Schema = {}): Schema => (it.enum ? it : {type: 'string'})
    if (takes.some((each) => checker.isArrayType(each))) return {type: 'array', items: text(gives.items)}
    if (gives.type === 'number') return {type: ['number', 'string']}
    return gives.type === 'boolean' ? {type: ['boolean', 'string']} : text(gives)
  }

  return {schemaOf, formOf: (type: Type) => anyOf(members(type).map(formOf))}
}
