import {field, type Input, type Versioned} from '#web'
import {agencyField, files} from '../gift/gift.fields.ts'
import {holders, natures} from './interest.ts'

/** Only for HR, which copies it from a paper. Nobody dates his own declaration. */
export const declaredOn = field.actDay({optional: true, help: 'interest.declaredOnHelp'})

export const interestFields = {
  party: field.text(240),
  nature: field.radios(natures, 'interest.nature'),
  heldBy: field.radios(holders, 'interest.heldBy'),
  agencyId: agencyField([]),
  words: field.textarea(1000, {optional: true}),
}
export type InterestInput = Input<typeof interestFields>

export const endFields = {givenUpOn: field.actDay(), reason: field.textarea(1000)}
export type EndInput = Versioned<typeof endFields>

export const noticeFields = {naccLetter: field.text(120), naccToldOn: field.actDay(), files}
export type NoticeInput = Versioned<typeof noticeFields>
