// The form fields for a matter and its petitioner. A field without a `label` uses the message `matter.field.<name>`.

import {z} from 'zod'
import {parsePastedAddress} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {arabicDigits} from '#thai'
import {correctionReason, field, type Input, toUntranslatedOptions} from '#web'
import {optionalChoice, optionalText, optionalWholeNumber, requiredChoice} from '#web/fields'
import {peopleConcernedFields} from '../concern/concern.form.ts'
import {reasonField} from '../desk/matter-form.ts'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {matterNatures, petitionerKinds, replyChannels} from '../matter/matter.ts'
import {type MatterChoices, parseDistrictSubdistrictKey, petitionerIdentityFields} from './entry.ts'

/** Builds an optional select field from a list that the office maintains. */
export const officeDefinedSelectField = (values: readonly string[]) =>
  field.custom({kind: 'select', optional: true, options: toUntranslatedOptions(values)}, optionalChoice(values))

export const placeOptions = (keys: readonly string[]) =>
  keys.map((value) => ({value, label: formatMatterLocation({...parseDistrictSubdistrictKey(value), spot: null})}))

/** Builds the select fields whose options come from the office's lists, for use in a form's `adapt`. */
export const buildMatterClassificationSelects = ({place, topic, channel, importance}: MatterChoices) => ({
  place: field.custom(
    {kind: 'select', label: 'desk.field.place', optional: true, options: placeOptions(place), blank: 'desk.unknown'},
    optionalChoice(place),
  ),
  topic: officeDefinedSelectField(topic),
  channel: field.custom(
    {kind: 'select', options: toUntranslatedOptions(channel), blank: null},
    requiredChoice(channel),
  ),
  importance: officeDefinedSelectField(importance),
})

const emptyListFields = buildMatterClassificationSelects({place: [], topic: [], channel: [], importance: []})

const matterFields = {
  what: field.textarea(16_000, {rows: 5, help: 'desk.help.what'}),
  title: field.text(240, {help: 'desk.help.title', optional: true}),
  place: emptyListFields.place,
  topic: emptyListFields.topic,
  urgent: field.checkbox({optional: true}),
  spot: field.text(240, {help: 'desk.help.spot', optional: true}),
  channel: emptyListFields.channel,
  nature: field.select(matterNatures, 'matter.nature', {blank: null}),
  importance: emptyListFields.importance,
  receivedOn: field.actDay({help: 'desk.help.receivedOn', optional: true}),
  about: field.text(30, {label: 'desk.field.about', help: 'desk.help.about', width: 'medium', optional: true}),
}
export type MatterInput = Input<typeof matterFields>

export const matterCorrectionFields = {
  ...matterFields,
  newNumber: field.integer(1, 999_999, {
    label: 'centreCorrection.newNumber',
    help: 'centreCorrection.newNumberHelp',
    optional: true,
  }),
  reason: field.textarea(2000, {...correctionReason.widget, help: 'centreCorrection.reasonHelp', optional: true}),
}
export type MatterCorrectionInput = Input<typeof matterCorrectionFields>

const personalFieldOptions = (name: string) =>
  ({label: `desk.field.${name}`, autocomplete: 'off', optional: true}) as const
const hasDigits = (text: string) => arabicDigits(text).replace(/\D/g, '').length >= 3

export const petitionerContactFields = {
  name: field.text(240, personalFieldOptions('name')),
  phone: field.custom(
    {kind: 'tel', max: 60, width: 'medium', ...personalFieldOptions('phone')},
    optionalText(60).refine((text) => !text || hasDigits(text), 'desk.problem.phone'),
  ),
  address: field.text(500, personalFieldOptions('address')),
  email: field.custom(
    {kind: 'email', max: 240, ...personalFieldOptions('email')},
    optionalText(240)
      .transform((text) => text && parsePastedAddress(text))
      .refine((text) => !text || /^\S+@\S+$/.test(text), 'desk.problem.email'),
  ),
  erase: field.checkboxes(petitionerIdentityFields, 'desk.field', {label: 'desk.field.erase', optional: true}),
  petitionerKind: field.radios(petitionerKinds, 'matter.petitionerKind'),
  mayShare: field.checkbox({optional: true}),
  replyWay: field.select(replyChannels, 'matter.replyWay', {blank: 'desk.bestWay', optional: true}),
  reason: reasonField,
}
export type PetitionerContactInput = Input<typeof petitionerContactFields>

const {name, phone, petitionerKind, mayShare, address, email, replyWay} = petitionerContactFields
const {what, place, topic, channel, urgent, ...seldom} = matterFields
const {named, ...concerned} = peopleConcernedFields

/** The fields that the new-matter form always shows. The remaining fields are in a collapsed section. */
export const alwaysVisibleMatterFields = {
  name,
  phone,
  what,
  place,
  topic,
  petitionerKind,
  mayShare,
  channel,
  urgent,
  named,
}

const hiddenTextField = field.hidden(z.unknown().transform((sent) => (sent ? String(sent) : null)))

export const newMatterFields = {
  ...alwaysVisibleMatterFields,
  ...concerned,
  ...{address, email, replyWay},
  ...seldom,
  files: field.files({label: 'desk.field.files', accept: buildAcceptAttribute()}),
  /** The ID of the mobile unit's outing at which the matter is received. */
  mobile: hiddenTextField,
  /**
   * Hidden fields for a matter that was entered on a phone while offline and uploaded later. `code` is the receipt code
   * that the petitioner was already given. `waited` is the number of seconds between entry and upload.
   * `officer` is the encrypted name of the officer who typed it.
   */
  code: hiddenTextField,
  officer: hiddenTextField,
  waited: field.hidden(optionalWholeNumber(0, 366 * 86_400).catch(null)),
}
export type NewMatterInput = Input<typeof newMatterFields>
