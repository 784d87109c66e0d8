// The form fields and validation of the centre's public portal.
import type {Problem} from '#lib'
import {cleanText} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalChoice, optionalText, requiredText} from '#web/fields'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {maxMatterTextLength, petitionerFeedbackAnswers} from '../notification/notification.ts'
import type {CentreLists} from '../option-lists.ts'

const kinds = ['person', 'secret', 'unnamed'] as const
const replyChannels = ['page', 'phone', 'letter'] as const

const shortText = (max: number, widget: {kind?: 'tel'; width?: 'medium'} = {}) =>
  field.custom(
    {kind: 'text', max, optional: true, autocomplete: 'off', ...widget},
    optionalText(max).transform((text) => text && cleanText(text)),
  )

/**
 * Builds the location field as a single list of districts, each followed by its subdistricts, so that it works without
 * JavaScript.
 */
export function portalPlaceField(districts: CentreLists['places']) {
  const places = districts.flatMap(({district, subdistricts}) =>
    [null, ...subdistricts].map((subdistrict) => ({
      value: [district, subdistrict ?? []].flat().join(' '),
      district,
      subdistrict,
    })),
  )
  const options = () =>
    places.map((place) => ({value: place.value, label: formatMatterLocation({...place, spot: null})}))
  return field.custom(
    {kind: 'select', optional: true, options},
    optionalChoice(places.map(({value}) => value)).transform((chosen) => places.find(({value}) => value === chosen)),
  )
}

export const petitionFields = {
  title: field.withSchema(field.text(200, {autocomplete: 'off'}), requiredText(200).transform(cleanText)),
  what: field.textarea(maxMatterTextLength, {rows: 6, help: 'tell.whatHelp'}),
  place: portalPlaceField([]),
  spot: shortText(200),
  petitionerKind: field.radios(kinds, 'tell.kind', {
    options: (t) => kinds.map((value) => ({value, label: t(`tell.kind.${value}`), help: t(`tell.kindHelp.${value}`)})),
  }),
  name: shortText(200),
  phone: shortText(60, {kind: 'tel', width: 'medium'}),
  address: shortText(400),
  replyWay: field.withSchema(
    field.radios(replyChannels, 'tell.way'),
    optionalChoice(replyChannels).transform((chosen) => chosen ?? 'page'),
  ),
  mayShare: field.checkbox({optional: true}),
}

export type PetitionInput = Input<typeof petitionFields>

export const petitionerMessageFields = {words: field.textarea(maxMatterTextLength)}

export const portalFeedbackFields = {
  helped: field.radios(petitionerFeedbackAnswers, 'matter.helped'),
  comment: field.textarea(maxMatterTextLength, {rows: 3, optional: true}),
}

/**
 * Validates the contact details against the chosen petitioner type and reply channel. Conflicting input is rejected
 * instead of being silently dropped or stored.
 */
export function validatePortalPetitioner({
  petitionerKind,
  replyWay,
  mayShare,
  name,
  phone,
  address,
}: Partial<PetitionInput>): Problem[] {
  const isUnnamed = petitionerKind === 'unnamed'
  const isNamed = petitionerKind === 'person' || petitionerKind === 'secret'
  const when = (isWrong: unknown, at: string, key: string) =>
    isWrong ? [buildFieldError(at, `tell.problem.${key}`)] : []
  return [
    ...Object.entries({name, phone, address}).flatMap(([at, typed]) => when(isUnnamed && typed, at, 'unnamed')),
    ...when(isNamed && !name, 'name', 'name'),
    ...when(isNamed && replyWay === 'phone' && !phone, 'phone', 'phone'),
    ...when(isNamed && replyWay === 'letter' && !address, 'address', 'address'),
    ...when(isUnnamed && (replyWay === 'phone' || replyWay === 'letter'), 'replyWay', 'onlyPage'),
    ...when(mayShare && (isUnnamed || petitionerKind === 'secret'), 'mayShare', 'share'),
  ]
}
