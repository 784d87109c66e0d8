// The fields of the gift forms. The report form covers every particular that the regulation requires (GF-03).
import type {Reader} from '#core'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {signedCopyFields} from '#services/documents'
import {commonPaperRecordFields, signerField} from '#services/signatures'
import {field, type Input, type Option, type VersionedInput} from '#web'
import {optionalChoice} from '#web/fields'
import {giftItemKinds, giftOutcomes, giverTypes, requiredGiftReportDetails} from './gift.ts'

export const loadGiverAgencyOptions = async (db: Reader): Promise<Option[]> =>
  [...(await loadUnitDirectoryOnDate(db)).values()]
    .filter(({id, officeId, parentId}) => id === officeId && parentId !== null)
    .map(({id, label}) => ({value: id, label}))

export const giverAgencyField = (options: Option[]) =>
  field.custom(
    {kind: 'select', optional: true, options, help: 'gift.help.agencyId'},
    optionalChoice(options.map(({value}) => value)),
  )

export const giftFilesField = field.files({label: 'gift.field.files'})

function itemFields(key: string) {
  // The fields are optional here. The form's `check` requires the first item, and its `widgets` mark it as required.
  const fieldLabel = (name: string) =>
    key === '1' ? {label: `gift.field.${name}`} : {label: `gift.further.${name}`, values: {at: Number(key)}}
  return {
    what: field.text(240, {optional: true, ...fieldLabel('what')}),
    kind: field.select(giftItemKinds, 'gift.kind', {blank: null, optional: true, ...fieldLabel('kind')}),
    value: field.money({}, {optional: true, ...fieldLabel('value')}),
  }
}

const itemRows = (keys: string[]) => field.rows({keys, fieldsOf: itemFields, nameOf: (name, key) => name + key})

export const giftReportFields = {
  firstItem: itemRows(['1']),
  giver: field.text(240, {help: true}),
  giverIs: field.radios(giverTypes, 'gift.giverIs', {help: true}),
  agencyId: giverAgencyField([]),
  receivedOn: field.actDay(),
  occasion: field.text(1000),
  furtherItems: itemRows(['2', '3', '4', '5']),
  receiver: field.text(240, {optional: true}),
  relation: field.text(60, {optional: true}),
  knownOn: field.actDay({optional: true, help: true}),
  giverAddress: field.text(240, {optional: true}),
  files: giftFilesField,
}
export type GiftReportInput = Input<typeof giftReportFields>

export const giftRulingFields = {
  ruling: field.radios(giftOutcomes, 'gift.ruling'),
  rulingWords: field.textarea(2000, {optional: true}),
}
export type GiftRulingInput = VersionedInput<typeof giftRulingFields>

export const paperGiftRulingFields = {
  ...giftRulingFields,
  decidedByName: signerField,
  decidedOn: field.actDay(),
  letter: field.text(120, {optional: true, label: 'gift.field.letter'}),
  ...signedCopyFields,
  files: giftFilesField,
}
export type PaperGiftRulingInput = VersionedInput<typeof paperGiftRulingFields>

export const giftReportForwardingFields = {
  sentUpTo: field.text(240),
  sentUpLetter: field.text(120),
  sentUpOn: field.actDay(),
  ...signedCopyFields,
  files: giftFilesField,
}
export type GiftReportForwardingInput = VersionedInput<typeof giftReportForwardingFields>

export const giftReturnOrHandoverFields = {
  outcome: field.radios(['returned', 'handed-over'], 'gift.outcome'),
  settledOn: field.actDay(),
  settledWords: field.textarea(2000, {help: true, optional: true}),
  files: giftFilesField,
}
export type GiftReturnOrHandoverInput = VersionedInput<typeof giftReturnOrHandoverFields>

export const giftReportMissingDetailsFields = {
  itemsMissing: field.checkboxes(requiredGiftReportDetails, 'gift.particular', {optional: true}),
  completedOn: field.actDay({optional: true}),
}
export type GiftCompletenessInput = VersionedInput<typeof giftReportMissingDetailsFields>

export const giftReasonFields = {reason: field.textarea(1000, {label: 'gift.field.reason'})}
export type GiftReasonInput = VersionedInput<typeof giftReasonFields>

const {signer: _, ...paper} = commonPaperRecordFields
export const paperGiftReportFields = {...giftReportFields, ...paper}
