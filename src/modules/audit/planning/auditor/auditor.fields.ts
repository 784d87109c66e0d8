import {z} from 'zod'
import type {Problem} from '#lib'
import {type Day, normaliseIdentifierNumber} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import {dutyFiscalYearField, trainingYearField} from '../../yearly-act.ts'
import {auditorDutyKinds} from './auditor.ts'

export const auditorDutyFields = {
  kind: field.radios(auditorDutyKinds, 'audit.duty', {label: 'audit.duty.kind'}),
  what: field.text(255, {label: 'audit.duty.what', help: 'audit.duty.whatHelp'}),
  agencyId: field.reference({label: 'audit.duty.agencyId', help: 'audit.duty.agencyHelp', optional: true}),
  fromDay: field.date({label: 'audit.duty.fromDay'}),
  toDay: field.date({label: 'audit.duty.toDay', help: 'audit.duty.toDayHelp', optional: true}),
}
export type AuditorDutyInput = Input<typeof auditorDutyFields>

export const validateDateRangeOrder = ({fromDay, toDay}: {fromDay?: Day; toDay?: Day | null}): Problem[] =>
  fromDay && toDay && toDay < fromDay ? [buildFieldError('toDay', 'audit.problem.endsBeforeItBegins')] : []

const maxHours = 400

/** Parses a number of hours, such as `6` or `1.5`, which must be a multiple of a quarter of an hour. */
const hours = z
  .string()
  .nullish()
  .transform((typed, context) => {
    const text = normaliseIdentifierNumber(typed ?? '')
    const refuse = (message: string) => {
      context.addIssue({code: 'custom', message})
      return z.NEVER
    }
    if (text === '') return refuse('form.required')
    if (!/^\d{1,3}(\.\d{1,2})?$/.test(text)) return refuse('audit.problem.hoursUnreadable')
    const input = Number(text)
    if (input === 0 || input > maxHours || !Number.isInteger(input * 4)) return refuse('audit.problem.hoursUnreadable')
    return input
  })

export const trainingFields = {
  topic: field.text(255, {label: 'audit.training.topic'}),
  heldOn: field.actDay({label: 'audit.training.heldOn', help: 'audit.training.heldOnHelp'}),
  hours: field.custom({kind: 'number', label: 'audit.training.hoursField', help: 'audit.training.hoursHelp'}, hours),
  fiscalYear: trainingYearField,
}
export type AuditorTrainingInput = Input<typeof trainingFields>

export const ethicsAcknowledgementFields = {
  acknowledgedOn: field.actDay({label: 'audit.acknowledgement.day', help: 'audit.yearlyAct.dayHelp', optional: true}),
  fiscalYear: dutyFiscalYearField,
}
export type EthicsAcknowledgementInput = Input<typeof ethicsAcknowledgementFields>

export const independenceConfirmationFields = {
  confirmedOn: field.actDay({label: 'audit.unit.confirmedOn', help: 'audit.yearlyAct.dayHelp', optional: true}),
  fiscalYear: dutyFiscalYearField,
  limits: field.textarea(2000, {label: 'audit.unit.limits', help: 'audit.unit.limitsHelp', optional: true}),
}
export type IndependenceConfirmationInput = Input<typeof independenceConfirmationFields>
