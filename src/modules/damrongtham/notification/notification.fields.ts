// The form fields for notifying a petitioner, recording feedback and closing a matter. The triage form reuses some of
// them.

import type {Translate} from '#core'
import {optionalSignerField} from '#services/signatures'
import type {Day} from '#thai'
import {correctionReason, field, type Input, type Option, type VersionedInput} from '#web'
import {matterOutcomes} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {
  maxMatterTextLength,
  type PetitionerChannel,
  petitionerChannels,
  petitionerFeedbackAnswers,
} from './notification.ts'

export const textFieldMessageKeys = (area: string) => ({label: `${area}.words`, help: `${area}.wordsHelp`})

export const replyChannelOptions = (
  {replyWay}: MatterTable,
  channels: readonly PetitionerChannel[],
  t: Translate,
): Option[] =>
  channels.map((value) => ({
    value,
    label: t(`matter.replyWay.${value}`),
    ...(value === replyWay && {help: t('telling.chosen')}),
  }))

/** The signer of the letter to a petitioner, for a form whose field `way` chooses the channel. */
export const petitionerLetterSignerField = field.custom(
  {...optionalSignerField.widget, shownIf: {field: 'way', is: ['letter']}},
  optionalSignerField.schema,
)

export const petitionerNotificationFields = {
  what: field.radios(['progress', 'result'], 'matter.told', {label: 'matter.field.told'}),
  words: field.textarea(maxMatterTextLength + 2000, {...textFieldMessageKeys('telling'), optional: true}),
  alone: field.checkbox({label: 'telling.alone', help: 'telling.aloneHelp', optional: true}),
  toAll: field.checkbox({label: 'telling.toAll', help: 'telling.toAllHelp', optional: true}),
  way: field.radios(petitionerChannels, 'matter.replyWay', {label: 'matter.field.replyWay'}),
  onDay: field.actDay({label: 'telling.onDay'}),
  letter: field.text(120, {label: 'matter.field.toldLetter', help: 'telling.letterHelp', optional: true}),
  signer: petitionerLetterSignerField,
}
/** The input for notifying a petitioner. `alone` stops the notification from being copied to joined matters. */
export type PetitionerNotificationInput = Omit<
  VersionedInput<typeof petitionerNotificationFields>,
  'alone' | 'toAll' | 'signer'
> & {
  signer?: string | null
  alone?: boolean
  toAll?: boolean
}

export const petitionerFeedbackFields = {
  helped: field.radios([...petitionerFeedbackAnswers, 'unreached'], 'matter.helped'),
  words: field.textarea(maxMatterTextLength, {...textFieldMessageKeys('asking'), optional: true}),
}

export const notificationCorrectionFields = {
  onDay: field.asRemovableField(petitionerNotificationFields.onDay),
  letter: petitionerNotificationFields.letter,
  helped: field.select([...petitionerFeedbackAnswers, 'unreached'], 'matter.helped', {optional: true}),
  reason: correctionReason,
}
export type NotificationCorrectionInput = Input<typeof notificationCorrectionFields>

export const matterClosingFields = {
  outcome: field.radios(matterOutcomes, 'matter.outcome'),
  words: field.textarea(maxMatterTextLength, {...textFieldMessageKeys('closing'), optional: true}),
  elsewhere: field.textarea(1000, {label: 'closing.elsewhere', help: 'closing.elsewhereHelp', rows: 2, optional: true}),
  closedOn: field.actDay({help: 'closing.dayHelp', optional: true}),
}
export type MatterClosingInput = Omit<VersionedInput<typeof matterClosingFields>, 'closedOn'> & {closedOn?: Day | null}
