// The form to add an official to an order, or to change his line.

import type {Translate} from '#core'
import {formatBaht, formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import {confirmationFields} from '../../official/unusual.ts'
import {positionLevels, positionTypes} from '../../position/position-level.ts'
import {type Power, powerOf} from '../acting/acting.ts'
import {correctionPath, reasonField} from '../correction/correction.ts'
import {answered, consentField, notKnownYet, resignationFields} from '../facts/facts.page.ts'
import {kindsOfAction, type OrderAction, orderPath} from '../order.ts'
import {above} from '../order-form.page.ts'
import {renewalOf} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

type Values = NonNullable<FormState['values']>

/** The officials found for a new line. `line` is the line to be changed, with the name of its official. */
export type LineParams = {
  q: string
  officials: readonly Option[]
  units: readonly Option[]
  line: {row: OrderLineTable; name: string} | null
}

/** What the forms of all lines share. `fields` are those that this kind of order needs besides the official. */
export function lineFormPage(
  order: OrderTable,
  {q, officials, line}: LineParams,
  {title, lead, fields: own}: {title: string; lead: string; fields: readonly FieldDefinition[]},
  formState: FormState,
  t: Translate,
) {
  const back = orderPath(order.id)
  const isDraft = order.state === 'draft'
  const lines = `${isDraft ? back : correctionPath(order.id)}/lines`
  const fields = [...own, ...confirmationFields(formState), ...(isDraft ? [] : [reasonField])]
  const correcting = isDraft ? {} : {lead: t('order.correction.lead'), version: order.version}
  if (line) {
    const labels = {
      title: t('order.line.change', {name: line.name}),
      lead: t('order.line.changeLead'),
      verb: t('order.line.save'),
    }
    const place = {...labels, above: above(t, order), action: `${lines}/${line.row.id}/change`, back, ...correcting}
    return {...formPage(place, fields, formState, t, valuesOf(line.row)), search: null}
  }
  const place = {title, lead, verb: t('order.line.submit'), above: above(t, order), action: lines, back, ...correcting}
  const official: FieldDefinition = {
    name: 'officialId',
    kind: 'select',
    label: 'order.line.official',
    options: officials,
  }
  const only: Values = {...notKnownYet, ...(officials.length === 1 ? {officialId: officials[0]?.value ?? ''} : {})}
  const label = t('order.line.search')
  return {
    ...formPage({...place, hidden: [{name: 'q', value: q}]}, [official, ...fields], formState, t, only),
    search: {action: `${lines}/new`, q, label, placeholder: label, keep: []},
  }
}

/** The values of a line as a person would type them. */
function valuesOf(row: OrderLineTable): Values {
  const money = (satang: number | null) => (satang === null ? '' : formatBaht(satang))
  const power: Partial<Power> = powerOf(row) ?? {}
  return {
    toUnitId: row.toUnitId ?? '',
    toPositionTitle: row.toPositionTitle ?? '',
    toPositionNumber: row.toPositionNumber ?? '',
    toPositionType: row.toPositionType ?? '',
    toPositionLevel: row.toPositionLevel ?? '',
    toDepartment: row.toDepartment ?? '',
    toRegisterKeeper: row.toRegisterKeeper ?? '',
    toPayer: row.toPayer ?? '',
    toSalary: money(row.toSalary),
    untilOn: row.untilOn === null ? '' : formatDay(row.untilOn, 'th', 'numeric'),
    consent: answered(row.consent),
    submittedOn: row.submittedOn === null ? '' : formatDay(row.submittedOn, 'th', 'numeric'),
    heldDays: row.heldDays === null ? '' : String(row.heldDays),
    politicalOrElection: answered(row.politicalOrElection),
    contractNumber: renewalOf(row)?.contractNumber ?? '',
    office: power.office ?? '',
    position: power.position ?? '',
    matters: power.matters ?? [],
    limit: money(power.limit ?? null),
    agencies: power.agencies ?? [],
  }
}

const posting = ['toUnitId', 'toPositionTitle', 'toPositionNumber', 'toPositionType', 'toPositionLevel', 'consent']
const belonging = ['toDepartment', 'toRegisterKeeper', 'toPayer']

/** The fields that this kind of order can have. */
function asked(fields: readonly FieldDefinition[], does: OrderAction | null): FieldDefinition[] {
  const kinds = does === null ? [] : kindsOfAction[does]
  const says = (name: string): boolean => {
    if (posting.includes(name)) return kinds.includes('posting')
    if (belonging.includes(name)) return does === 'transfer'
    if (name === 'toSalary') return kinds.includes('salary')
    return name !== 'untilOn' || does === 'second'
  }
  return fields.filter(({name}) => says(name))
}

/** For a resignation, only the facts that the law needs are asked. */
export function lineForm(
  order: OrderTable,
  does: OrderAction | null,
  found: LineParams,
  formState: FormState,
  t: Translate,
) {
  const line = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
    name,
    kind,
    label: `order.line.${name}`,
    optional: true,
    ...more,
  })
  const chosen = (values: readonly string[]) => values.map((value) => ({value, label: value}))
  const changes = [
    line('toUnitId', 'select', {options: found.units}),
    line('toPositionTitle', 'text', {max: 200}),
    line('toPositionNumber', 'text', {max: 60}),
    line('toPositionType', 'select', {options: chosen(positionTypes)}),
    line('toPositionLevel', 'select', {options: chosen(positionLevels)}),
    ...belonging.map((name) => line(name, 'text', {max: 200, help: 'order.line.belongingHelp'})),
    line('toSalary', 'money', {optional: does !== 'salary'}),
    line('untilOn', 'date', {help: 'order.line.untilHelp'}),
    consentField(t),
  ]
  const resigns = does === 'resign'
  const fields = resigns ? resignationFields(t) : asked(changes, does)
  const lead = t(resigns ? 'order.line.leadResign' : 'order.line.lead')
  return lineFormPage(order, found, {title: t('order.line.title'), lead, fields}, formState, t)
}
