import type {Translate} from '#core'
import {type Day, formatDay, type Lang} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {personnelTypes} from '../official/official.ts'
import type {Directory} from '../unit/unit-directory.ts'
import {administrations, positionPath, positionsPath} from './position.ts'
import {positionLevels, positionTypes} from './position-level.ts'
import type {PositionTable} from './tables.ts'

export type FormContext = {
  formState: FormState
  directory: Directory
  mayKeep: (unitId: string) => boolean
  today: Day
  lang: Lang
  t: Translate
}

const plain = (values: readonly string[]) => values.map((value) => ({value, label: value}))
const label = (name: string) => `position.field.${name}`

function fieldsOf({directory, mayKeep, t}: FormContext, stored: string | null): FieldDefinition[] {
  const units = [...directory.values()]
    .filter(({id, closedOn}) => id === stored || (closedOn === null && mayKeep(id)))
    .map((unit) => ({value: unit.id, label: unit.label}))
  const text = (name: string, max: number, more: Partial<FieldDefinition> = {}): FieldDefinition => ({
    name,
    kind: 'text',
    label: label(name),
    max,
    ...more,
  })
  const select = (name: string, options: readonly string[]): FieldDefinition => ({
    name,
    kind: 'select',
    label: label(name),
    options: plain(options),
    optional: true,
    width: 'medium',
  })
  return [
    {name: 'kind', kind: 'radios', label: label('kind'), options: plain(personnelTypes)},
    text('number', 60, {width: 'medium'}),
    text('title', 255),
    {...select('positionType', positionTypes), help: 'position.help.positionType'},
    select('levelLow', positionLevels),
    select('levelHigh', positionLevels),
    {name: 'unitId', kind: 'select', label: label('unitId'), options: units, help: 'position.help.unitId'},
    text('ministry', 255),
    text('department', 60, {help: 'position.help.department'}),
    {
      name: 'administration',
      kind: 'select',
      label: label('administration'),
      help: 'position.help.administration',
      blank: 'position.administration.unknown',
      optional: true,
      options: administrations.map((value) => ({value, label: t(`position.administration.${value}`)})),
    },
    text('registerKeeper', 255, {optional: true}),
    text('payer', 255, {optional: true}),
  ]
}

const since: FieldDefinition = {name: 'since', kind: 'date', label: 'position.since'}
const reason: FieldDefinition = {
  name: 'reason',
  kind: 'text',
  label: 'position.reason',
  help: 'position.help.reason',
  max: 255,
}
const above = (t: Translate) => ({label: t('position.many'), href: positionsPath})

export function newPositionPage(context: FormContext) {
  const {formState, t} = context
  return formPage(
    {
      title: t('position.verb.new'),
      above: [above(t)],
      lead: t('position.newLead'),
      verb: t('position.verb.newSubmit'),
      action: positionsPath,
      back: positionsPath,
    },
    [...fieldsOf(context, null), {...since, optional: true, help: 'position.help.sinceNew'}],
    formState,
    t,
    {kind: personnelTypes[0]},
  )
}

const place = (row: PositionTable, verb: string, t: Translate) => ({
  title: t(`position.verb.${verb}`),
  above: [above(t), {label: `${row.number} ${row.title}`, href: positionPath(row.id)}],
  lead: `${row.number} ${row.title}`,
  verb: t(`position.verb.${verb}Submit`),
  action: `${positionPath(row.id)}/${verb}`,
  back: positionPath(row.id),
  version: row.version,
})

export function changePositionPage(context: FormContext, row: PositionTable) {
  const {formState, t} = context
  const manners = (['change', 'correction'] as const).map((value) => ({
    value,
    label: t(`position.manner.${value}`),
    help: t(`position.mannerHelp.${value}`),
  }))
  const fields: FieldDefinition[] = [
    ...fieldsOf(context, row.unitId),
    {name: 'manner', kind: 'radios', label: 'position.mannerLabel', options: manners},
    {...since, optional: true, help: 'position.help.sinceChange'},
    reason,
  ]
  const {id: _id, version: _version, frozen: _frozen, ...values} = row
  return formPage(place(row, 'change', t), fields, formState, t, values as unknown as FormState['values'])
}

/** The form to freeze, release or abolish a post, with a day and a reason. */
export function dayPage(
  {formState, today, lang, t}: FormContext,
  row: PositionTable,
  verb: 'freeze' | 'release' | 'abolition',
) {
  const of = {...place(row, verb, t), ...(verb === 'abolition' ? {grave: true as const} : {})}
  return formPage(of, [since, reason], formState, t, {since: formatDay(today, lang, 'numeric')})
}
