// The fields of a breach's forms, and the rules between them.

import type {Tx} from '#core'
import type {SignedOriginalScanInput} from '#services/documents'
import {optionalSignerField} from '#services/signatures'
import {bangkokInstant, type Day, formatInstant, readClockTime} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, multipleChoiceSchema, requiredText, thaiDate} from '#web/fields'
import {breachStepOrder} from './breach.invariants.ts'
import {type BreachTable, breachKinds, breachRiskLevels, hasInstantPassed} from './breach.ts'

const longText = field.textarea(4000, {rows: 3, optional: true, help: true})
const letter = field.text(120, {optional: true})
const time = field.custom(
  {kind: 'text', width: 'short', help: true},
  requiredText(20)
    .transform((text) => readClockTime(text) ?? '')
    .refine((read) => read !== '', 'dataBreach.problem.time'),
)

export const boundedDateField = (first: Day, today: Day) =>
  field.withSchema(
    field.actDay(),
    thaiDate().superRefine((day, context) => {
      if (day > today) context.addIssue({code: 'custom', message: 'privacy.ahead'})
      else if (day < first) context.addIssue({code: 'custom', message: 'privacy.notBefore', params: {day: first}})
    }),
  )

export const breachDetailFields = {
  title: field.text(240, {help: true}),
  knownOn: field.asRemovableField(field.actDay()),
  knownTime: field.asRemovableField(time),
  kinds: field.withSchema(
    field.checkboxes(breachKinds, 'dataBreach.kinds'),
    multipleChoiceSchema(breachKinds).refine((some) => some.length > 0, 'form.choiceRequired'),
  ),
  risk: field.radios(breachRiskLevels, 'dataBreach.risk', {help: true}),
  riskReason: longText,
  nature: longText,
  persons: field.integer(0, 100_000_000, {optional: true}),
  contact: longText,
  effects: longText,
  measures: longText,
  lateReason: longText,
}
export const noticeCompletenessField = field.yesNo({help: true})
export const breachNoticeFields = {
  notifiedOn: field.actDay(),
  notifiedTime: time,
  letter,
  lateReason: longText,
  withoutReason: field.checkbox({optional: true}),
  isNoticeComplete: noticeCompletenessField,
}
export const breachSupplementFields = {lastSentOn: field.actDay(), letter}
export const dataSubjectNotificationFields = {
  toldOn: field.actDay(),
  toldHow: field.text(240, {help: true}),
  remedy: field.textarea(4000, {rows: 3, help: true}),
  signer: optionalSignerField,
}

export type BreachDetailsInput = Input<typeof breachDetailFields>
export type BreachNoticeInput = Omit<Input<typeof breachNoticeFields>, 'withoutReason' | 'isNoticeComplete'> & {
  withoutReason?: boolean
  isNoticeComplete?: boolean | null
} & SignedOriginalScanInput
export type BreachSupplementInput = Input<typeof breachSupplementFields> & SignedOriginalScanInput
export type DataSubjectNotificationInput = Omit<Input<typeof dataSubjectNotificationFields>, 'signer'> & {
  signer?: string | null
}

type Moment = Pick<Tx, 'now' | 'today'>

export function validateBreachDetails(
  {knownOn, knownTime, risk, riskReason, completedOn}: Partial<BreachDetailsInput & {completedOn: Day | null}>,
  row: BreachTable | null,
  moment: Moment,
) {
  const knownAt = knownOn && knownTime && bangkokInstant(knownOn, knownTime)
  const changes = {...(knownAt && {knownAt}), ...(risk && {risk}), ...(completedOn && {completedOn})}
  return [
    ...(knownAt && !hasInstantPassed(knownAt, moment) ? [buildFieldError('knownTime', 'privacy.ahead')] : []),
    ...(risk === 'none' && riskReason === null ? [buildFieldError('riskReason', 'dataBreach.problem.noRisk')] : []),
    ...(row ? breachStepOrder.listProblems(moment.today, {...row, ...changes}, row) : []),
  ]
}

export function validateBreachNotice(
  {notifiedOn, notifiedTime, lateReason, withoutReason}: Partial<BreachNoticeInput>,
  row: BreachTable,
  moment: Moment,
) {
  if (!notifiedOn || !notifiedTime) return []
  const at = bangkokInstant(notifiedOn, notifiedTime)
  if (!hasInstantPassed(at, moment)) return [buildFieldError('notifiedTime', 'privacy.ahead')]
  if (at <= row.dueAt) return breachStepOrder.listProblems(moment.today, {...row, notifiedAt: at}, row)
  const due = {due: formatInstant(row.dueAt, 'th')}
  return lateReason === null && !withoutReason ? [buildFieldError('lateReason', 'dataBreach.problem.late', due)] : []
}
