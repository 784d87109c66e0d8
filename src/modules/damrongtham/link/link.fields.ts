// The form fields for a referral letter and for the entries recorded on a referral.

import {submissionDateField} from '#services/approvals'
import {correctionReason, field, type Input} from '#web'
import {idCheckboxesField} from '../desk/matter-form.ts'
import {maxLetterSpotLength} from './letter.texts.ts'

const recipientFields = {
  agencyId: field.reference({optional: true}),
  outside: field.text(200, {label: 'link.form.outside', help: 'link.form.outsideHelp', optional: true}),
}

export const agencyOptions = (agencies: readonly {id: string; name: string}[]) =>
  agencies.map(({id, name}) => ({value: id, label: name}))

export const referralLetterFields = {
  ...recipientFields,
  addressee: field.text(240, {help: 'link.form.addresseeHelp', optional: true}),
  asked: field.checkbox({help: 'link.form.askedHelp'}),
  title: field.text(240),
  spot: field.text(maxLetterSpotLength, {optional: true}),
  what: field.textarea(20_000, {help: 'link.form.whatHelp', rows: 8}),
  enclosures: field.text(500, {help: 'link.form.enclosuresHelp', optional: true}),
  fileIds: idCheckboxesField('link.field.enclosedFiles'),
  filesChecked: field.checkbox({label: 'link.form.filesChecked', help: 'link.form.filesCheckedHelp', optional: true}),
  namesake: field.checkbox({label: 'link.form.namesake', help: 'link.form.namesakeHelp'}),
  soFar: field.radios(['not-yet', 'told', 'advised'], 'link.soFar'),
  needed: field.textarea(2000, {help: 'link.form.neededHelp', rows: 2, optional: true}),
  proposedOn: submissionDateField,
  asDraft: field.checkbox({label: 'link.form.asDraft', help: 'link.form.asDraftHelp', optional: true}),
}
/**
 * The input of the referral letter form. `namesake` confirms that a partial match with a petitioner's name in the text
 * refers to someone else or is an ordinary word.
 */
export type ReferralLetterInput = Omit<Input<typeof referralLetterFields>, OptionalLetterField> &
  Partial<Pick<Input<typeof referralLetterFields>, OptionalLetterField>>
type OptionalLetterField = 'namesake' | 'enclosures' | 'fileIds' | 'filesChecked' | 'proposedOn' | 'asDraft'

/** All fields of a referral entry. Each type of entry shows a subset. */
export const referralEntryFields = {
  onDay: field.actDay({optional: true}),
  letter: field.text(100, {label: 'link.form.paperNumber', width: 'medium', optional: true}),
  words: field.textarea(8000, {optional: true}),
  ...recipientFields,
  dueOn: field.plannedDay({optional: true}),
  files: field.files({label: 'link.form.files'}),
}
export type ReferralEntryInput = Omit<Input<typeof referralEntryFields>, 'files' | 'letter'> & {letter?: string | null}

const {agencyId: _agencyId, outside: _outside, ...correctable} = referralEntryFields

export const referralEntryCorrectionFields = {
  ...correctable,
  remove: idCheckboxesField('centreCorrection.removeFiles'),
  reason: correctionReason,
}
export type ReferralEntryCorrectionInput = Input<typeof referralEntryCorrectionFields>
