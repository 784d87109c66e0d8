// The form fields for notifying a petitioner, recording feedback and closing a matter. The triage form reuses some of
// them.

import type {Translate} from '#core'
import type {Day} from '#thai'
import {correctionReason, field, type Input, type Option, type Versioned} from '#web'
import {outcomes} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {helpedAnswers, longest, type TellingChannel, tellingChannels} from './telling.ts'

export const fieldLabels = (area: string) => ({label: `${area}.words`, help: `${area}.wordsHelp`})

export const replyChannelOptions = (
  {replyWay}: MatterTable,
  channels: readonly TellingChannel[],
  t: Translate,
): Option[] =>
  channels.map((value) => ({
    value,
    label: t(`matter.replyWay.${value}`),
    ...(value === replyWay && {help: t('telling.chosen')}),
  }))

export const tellingFields = {
  what: field.radios(['progress', 'result'], 'matter.told', {label: 'matter.field.told'}),
  words: field.textarea(longest + 2000, {...fieldLabels('telling'), optional: true}),
  alone: field.checkbox({label: 'telling.alone', help: 'telling.aloneHelp', optional: true}),
  way: field.radios(tellingChannels, 'matter.replyWay', {label: 'matter.field.replyWay'}),
  onDay: field.actDay({label: 'telling.onDay'}),
  letter: field.text(120, {label: 'matter.field.toldLetter', help: 'telling.letterHelp', optional: true}),
}
/** The input for notifying a petitioner. `alone` stops the notification from being copied to joined matters. */
export type Telling = Omit<Versioned<typeof tellingFields>, 'alone'> & {alone?: boolean}

export const askingFields = {
  helped: field.radios([...helpedAnswers, 'unreached'], 'matter.helped'),
  words: field.textarea(longest, {...fieldLabels('asking'), optional: true}),
}

export const correctionFields = {
  onDay: field.omissible(tellingFields.onDay),
  letter: tellingFields.letter,
  helped: field.select([...helpedAnswers, 'unreached'], 'matter.helped', {optional: true}),
  reason: correctionReason,
}
export type TellingCorrection = Input<typeof correctionFields>

export const closingFields = {
  outcome: field.radios(outcomes, 'matter.outcome'),
  words: field.textarea(longest, {...fieldLabels('closing'), optional: true}),
  elsewhere: field.textarea(1000, {label: 'closing.elsewhere', help: 'closing.elsewhereHelp', rows: 2, optional: true}),
  closedOn: field.actDay({help: 'closing.dayHelp', optional: true}),
}
export type Closing = Omit<Versioned<typeof closingFields>, 'closedOn'> & {closedOn?: Day | null}
