// Form parts shared by units and positions for correcting their latest change, by either changing its date or
// withdrawing it.
import type {Translate} from '#core'
import type {Day} from '#thai'
import {correctionReason, field, type Input, type LabelledDerivedValue} from '#web'
import {buildFieldError} from '#web/fields'

export const latestChangeCorrectionFields = {
  manner: field.radios(['redate', 'withdraw'], 'personnel.mistake', {label: 'personnel.mistake.manner'}),
  since: field.date({label: 'personnel.mistake.since', optional: true, usualWithin: 330}),
  reason: correctionReason,
}
export type LatestChangeInput = Input<typeof latestChangeCorrectionFields>

export const validateLatestChangeCorrection = ({manner, since}: Partial<LatestChangeInput>) =>
  manner === 'redate' && since === null ? [buildFieldError('since', 'form.required')] : []

export const describeLatestChange = ({validFrom}: {validFrom: Day | null}, t: Translate): LabelledDerivedValue => ({
  label: t('personnel.mistake.latest'),
  value: validFrom && t('personnel.mistake.on', {day: validFrom}),
})
