// The fields of the gift forms. The report form covers every particular that the regulation requires (GF-03).
import type {Reader} from '#core'
import {directoryOn} from '#modules/personnel'
import {originalFields} from '#services/documents'
import {paperFields} from '#services/from-paper'
import {field, type Input, type Option, type Versioned} from '#web'
import {optionalChoice} from '#web/fields'
import {givers, itemKinds, outcomes, particulars} from './gift.ts'

export const agencyOptions = async (db: Reader): Promise<Option[]> =>
  [...(await directoryOn(db)).values()]
    .filter(({id, officeId, parentId}) => id === officeId && parentId !== null)
    .map(({id, label}) => ({value: id, label}))

export const agencyField = (options: Option[]) =>
  field.custom(
    {kind: 'select', optional: true, options, help: 'gift.help.agencyId'},
    optionalChoice(options.map(({value}) => value)),
  )

export const files = field.files({label: 'gift.field.files'})

function itemFields(key: string) {
  // The fields are optional here. The form's `check` requires the first item, and its `widgets` mark it as required.
  const fieldLabel = (name: string) =>
    key === '1' ? {label: `gift.field.${name}`} : {label: `gift.further.${name}`, values: {at: Number(key)}}
  return {
    what: field.text(240, {optional: true, ...fieldLabel('what')}),
    kind: field.select(itemKinds, 'gift.kind', {blank: null, optional: true, ...fieldLabel('kind')}),
    value: field.money({}, {optional: true, ...fieldLabel('value')}),
  }
}

const itemRows = (keys: string[]) => field.rows({keys, fieldsOf: itemFields, nameOf: (name, key) => name + key})

export const reportFields = {
  firstItem: itemRows(['1']),
  giver: field.text(240, {help: true}),
  giverIs: field.radios(givers, 'gift.giverIs', {help: true}),
  agencyId: agencyField([]),
  receivedOn: field.actDay(),
  occasion: field.text(1000),
  furtherItems: itemRows(['2', '3', '4', '5']),
  receiver: field.text(240, {optional: true}),
  relation: field.text(60, {optional: true}),
  knownOn: field.actDay({optional: true, help: true}),
  giverAddress: field.text(240, {optional: true}),
  files,
}
export type ReportInput = Input<typeof reportFields>

export const rulingFields = {
  ruling: field.radios(outcomes, 'gift.ruling'),
  rulingWords: field.textarea(2000, {optional: true}),
}
export type RulingInput = Versioned<typeof rulingFields>

export const paperRulingFields = {
  ...rulingFields,
  decidedByName: field.text(240),
  decidedOn: field.actDay(),
  letter: field.text(120, {optional: true, label: 'gift.field.letter'}),
  ...originalFields,
  files,
}
export type PaperRulingInput = Versioned<typeof paperRulingFields>

export const sendingFields = {
  sentUpTo: field.text(240),
  sentUpLetter: field.text(120),
  sentUpOn: field.actDay(),
  ...originalFields,
  files,
}
export type SendingInput = Versioned<typeof sendingFields>

export const settlementFields = {
  outcome: field.radios(['returned', 'handed-over'], 'gift.outcome'),
  settledOn: field.actDay(),
  settledWords: field.textarea(2000, {help: true, optional: true}),
  files,
}
export type SettlementInput = Versioned<typeof settlementFields>

export const completenessFields = {
  itemsMissing: field.checkboxes(particulars, 'gift.particular', {optional: true}),
  completedOn: field.actDay({optional: true}),
}
export type CompletenessInput = Versioned<typeof completenessFields>

export const reasonFields = {reason: field.textarea(1000, {label: 'gift.field.reason'})}
export type ReasonInput = Versioned<typeof reasonFields>

const {signer: _, ...paper} = paperFields
export const paperReportFields = {...reportFields, ...paper}
