// What follows from the declared fields of a form: its widgets, its first values, its input and its JSON schema.
import {z} from 'zod'
import type {Translate} from '#core'
import type {Problem} from '#lib'
import {formatBaht, formatDay} from '#thai'
import {readForm, withCrossChecks} from '#web/fields'
import type {State} from '../http/context.ts'
import type {Field} from './field.ts'
import type {FieldDefinition, FormValues} from './form.ts'

export type Fields = Record<string, Field>

/** The values of valid fields, as an action takes them. */
export type Input<F extends Fields> = {[Name in keyof F]: z.output<F[Name]['schema']>}

/** Fields as one record needs them. Null leaves a field out, and its value is then null whatever was sent. */
export type Adapted<F extends Fields> = {
  [Name in keyof F]?: Field<Input<F>[Name]> | (null extends Input<F>[Name] ? null : never)
}

/** The fields of one form for one record. */
export type Present = Record<string, Field | null>

export function widgetsOf(fields: Present, messages: string, t: Translate): FieldDefinition[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    if (!field) return []
    const {label = `${messages}.field.${name}`, help, options, ...rest} = field.widget
    return {
      name,
      label,
      ...rest,
      ...(help && {help: help === true ? `${messages}.help.${name}` : help}),
      ...(options && {options: typeof options === 'function' ? options(t) : options}),
    }
  })
}

/** Stored values as a person would type them. */
export function typedValues(widgets: readonly FieldDefinition[], row: object): FormValues {
  const stored = new Map<string, unknown>(Object.entries(row))
  const known = widgets.filter(({name}) => stored.has(name))
  return Object.fromEntries(known.map(({name, kind}) => [name, typed(kind, stored.get(name))]))
}

function typed(kind: FieldDefinition['kind'], value: unknown): string | string[] {
  if (value === null || value === undefined) return ''
  if (Array.isArray(value)) return value.map(String)
  if (kind === 'date') return formatDay(String(value), 'th', 'numeric')
  if (kind === 'money') return formatBaht(Number(value))
  if (kind === 'checkbox') return value ? 'yes' : ''
  return String(value)
}

/**
 * @param check finds problems between the fields that could be read
 * @throws Refusal invalid, with all problems at once
 */
export function readInput<T extends object>(
  fields: Present,
  {body, uploads}: Pick<State, 'body' | 'uploads'>,
  check: (input: Partial<T>) => readonly Problem[],
): T {
  const shape: Record<string, z.ZodType> = {}
  for (const [name, field] of Object.entries(fields)) {
    const fixed = (value: unknown) => z.preprocess(() => value, field?.schema ?? z.null())
    if (!field) shape[name] = fixed(null)
    else if (field.widget.kind === 'file') shape[name] = fixed(uploads.filter((upload) => upload.field === name))
    else shape[name] = field.schema
  }
  return readForm(withCrossChecks(z.object(shape) as unknown as z.ZodType<T>, check), body)
}

const jsonTypes: Partial<Record<FieldDefinition['kind'], object>> = {
  number: {type: ['string', 'number', 'null']},
  checkbox: {type: ['string', 'boolean', 'null']},
  checkboxes: {type: ['string', 'array', 'null'], items: {type: 'string'}},
  file: {contentMediaType: 'application/octet-stream'},
}

/** What a program may send. Choices and required fields can depend on the record, so only the form's page names them. */
export function jsonSchemaOf(fields: Fields): object {
  const properties = Object.entries(fields).map(([name, {widget}]) => [
    name,
    {...(jsonTypes[widget.kind] ?? {type: ['string', 'null']}), ...(widget.max && {maxLength: widget.max})},
  ])
  return {type: 'object', properties: Object.fromEntries(properties)}
}
