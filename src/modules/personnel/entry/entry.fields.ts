// The fields of an entry's forms, which follow from the definition of its kind.
import {z} from 'zod'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {personTitles} from '#thai'
import {field, type Input, toUntranslatedOptions} from '#web'
import {entryDocumentTypes} from './entry-files.ts'
import type {EntryField, EntryKind} from './entry-kind.ts'

const maxHours = 5000

/**
 * Wraps the fields that depend on a record's type as one form field, which parses to a list of values keyed by field
 * name.
 */
export const buildDetailRowsField = (fields: Readonly<Record<string, field.Field>>) =>
  field.rows({
    keys: Object.keys(fields),
    fieldsOf: (name) => ({value: fields[name] ?? field.hidden(z.unknown())}),
    nameOf: (_, name) => name,
  })

/** The base form fields for every type of entry. `buildEntryKindFields` adapts them to one type. */
export const entryFields = {
  details: buildDetailRowsField({}),
  validFrom: field.asRemovableField(field.date()),
  validTo: field.asRemovableField(field.date()),
}
export type EntryFormInput = Input<typeof entryFields>

export const entryDocumentField = field.files({
  label: 'entry.document',
  help: 'official.document.help',
  accept: buildAcceptAttribute([...entryDocumentTypes]),
  multiple: false,
})

export const entryReasonField = field.textarea(2000, {
  label: 'official.field.reason',
  help: 'official.help.reason',
  rows: 2,
})

function detailField(kind: EntryKind, definition: EntryField): field.Field {
  const {name, optional, values = [], suggestions, help, max = 255} = definition
  const extras = {
    label: `entry.field.${kind.name}.${name}`,
    ...(optional && {optional}),
    ...(help && {help: `entry.help.${name}`}),
    ...(suggestions && {suggestions}),
  }
  if (definition.kind === 'select')
    return field.select(values, `entry.value.${name}`, {
      ...extras,
      width: 'medium',
      ...(optional && {blank: 'entry.unknown'}),
    })
  if (definition.kind === 'number') return field.integer(1, maxHours, extras)
  if (definition.kind === 'money') return field.money({}, extras)
  const text = field.text(max, extras)
  if (!name.endsWith('Title')) return text
  return field.custom(
    {...extras, kind: 'select', options: toUntranslatedOptions(personTitles), width: 'medium'},
    text.schema,
  )
}

function dayField(kind: EntryKind, name: 'validFrom' | 'validTo', rule: EntryKind['from']) {
  const label = `entry.${name}.${kind.name}`
  return rule === 'none' ? null : field.date({label, optional: rule === 'optional'})
}

export const buildEntryKindFields = (kind: EntryKind) => ({
  details: buildDetailRowsField(Object.fromEntries(kind.fields.map((each) => [each.name, detailField(kind, each)]))),
  validFrom: dayField(kind, 'validFrom', kind.from),
  validTo: dayField(kind, 'validTo', kind.to),
})
