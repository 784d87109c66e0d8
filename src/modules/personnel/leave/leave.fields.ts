import type {Problem} from '#lib'
import {signerField} from '#services/signatures'
import {type Day, daysBetween} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError} from '#web/fields'
import type {Leave} from './days.ts'
import {
  isMedicalLeaveKind,
  type LeaveKind,
  leaveKinds,
  leaveKindsWithPayDecision,
  leaveSignerCapacities,
  reasonsForServiceBreak,
} from './leave.ts'
import type {LeaveTable} from './tables.ts'

/**
 * The maximum length of a leave. No leave type lasts longer, and a limit is needed because counting iterates over every
 * day.
 */
const maxLeaveDays = 8 * 366

export const leaveDayCalculatorFields = {
  kind: field.select(leaveKinds, 'leave.kind', {blank: null}),
  from: field.plannedDay({label: 'leave.field.fromDay'}),
  to: field.date({label: 'leave.field.toDay', help: true, optional: true}),
  startsAtNoon: field.checkbox(),
  endsAtNoon: field.checkbox(),
}

const ifKind = (...kinds: LeaveKind[]) => ({field: 'kind', is: kinds})

/** Extra form fields that the rules need for certain leave types. */
export const leaveKindFields = {
  birthOn: field.date({optional: true, neededWhen: 'leave.needed.birthOn', shownIf: ifKind('paternity')}),
  ceremonyOn: field.date({optional: true, shownIf: ifKind('ordination')}),
  spousePostedOn: field.date({optional: true, help: true, shownIf: ifKind('spouse')}),
  returnedFrom: field.select(reasonsForServiceBreak, 'leave.returnedFrom', {
    optional: true,
    help: true,
    shownIf: ifKind('vacation'),
  }),
  hasCertificate: field.yesNo({shownIf: ifKind(...leaveKinds.filter(isMedicalLeaveKind))}),
}

export const leaveFields = {
  ...leaveDayCalculatorFields,
  ...leaveKindFields,
  reason: field.textarea(500, {rows: 2, help: true, optional: true, neededWhen: 'leave.needed.reason'}),
  contact: field.text(200, {optional: true}),
  standIn: field.text(200, {optional: true, shownIf: ifKind('vacation')}),
}

/** Only the staff who record leave answer this, never the official who asks for the leave. */
export const leavePayFields = {
  isFullyPaid: field.yesNo({help: true, shownIf: ifKind(...leaveKindsWithPayDecision)}),
}

export type LeavePayInput = Partial<Input<typeof leavePayFields>>

export const toLeavePayColumns = ({kind, isFullyPaid = null}: LeavePayInput & {kind: LeaveKind}) => ({
  isFullyPaid: isFullyPaid !== null && leaveKindsWithPayDecision.includes(kind) ? Number(isFullyPaid) : null,
})

export const leaveSignatureFields = {
  decidedOn: field.actDay(),
  decidedByName: signerField,
  signedAs: field.select(leaveSignerCapacities, 'leave.signedAs', {help: true, optional: true}),
}

/** The fields of leave that was approved on paper. A clerk need not copy the reason. */
export const paperLeaveFields = {
  ...leaveFields,
  reason: field.textarea(500, {rows: 2, help: true, optional: true}),
  ...leavePayFields,
  ...leaveSignatureFields,
}

export const leaveDecisionFields = {
  outcome: field.radios(['approve', 'refuse'], 'leave.outcome'),
  remark: field.textarea(500, {rows: 2, optional: true, neededWhen: 'leave.needed.remark'}),
  decidedOn: field.asRemovableField(leaveSignatureFields.decidedOn),
  decidedByName: field.asRemovableField(leaveSignatureFields.decidedByName),
  signedAs: leaveSignatureFields.signedAs,
}

export const leaveCancellationFields = {
  cancelFrom: field.asRemovableField(field.date({help: true})),
  cancelFromNoon: field.asRemovableField(field.checkbox()),
  remark: field.textarea(500, {rows: 2}),
}

export type LeaveInput = Input<typeof leaveFields>
export type PaperLeaveInput = Input<typeof paperLeaveFields>
type CountInput = Input<typeof leaveDayCalculatorFields>

export const toLeaveSpan = ({kind, from, to, startsAtNoon, endsAtNoon}: CountInput): Leave => ({
  kind,
  fromDay: from,
  toDay: to ?? from,
  startsAtNoon: Number(startsAtNoon),
  endsAtNoon: Number(endsAtNoon),
})

/**
 * Converts form input to the columns that the leave rules check. Fields that do not apply to the leave type are
 * cleared, because the form only hides them.
 */
export const toLeaveRuleColumns = (input: CountInput & Input<typeof leaveKindFields>) => ({
  ...toLeaveSpan(input),
  birthOn: input.kind === 'paternity' ? input.birthOn : null,
  ceremonyOn: input.kind === 'ordination' ? input.ceremonyOn : null,
  spousePostedOn: input.kind === 'spouse' ? input.spousePostedOn : null,
  returnedFrom: input.kind === 'vacation' ? input.returnedFrom : null,
  hasCertificate: input.hasCertificate !== null && isMedicalLeaveKind(input.kind) ? Number(input.hasCertificate) : null,
})

export const toLeaveColumns = (input: LeaveInput) => ({
  ...toLeaveRuleColumns(input),
  reason: input.reason,
  contact: input.contact,
  standIn: input.standIn,
})

export const toLeaveFormValues = (row: LeaveTable) => ({
  ...row,
  from: row.fromDay,
  to: row.toDay,
  hasCertificate: row.hasCertificate === null ? null : row.hasCertificate ? 'yes' : 'no',
  isFullyPaid: row.isFullyPaid === 1 ? 'yes' : row.isFullyPaid === 0 ? 'no' : null,
})

export function validateLeaveDates({from, to, startsAtNoon, endsAtNoon}: Partial<CountInput>): Problem[] {
  if (from === undefined || to === undefined) return []
  const last: Day = to ?? from
  if (last < from) return [buildFieldError('to', 'leave.problem.endsFirst')]
  if (daysBetween(from, last) > maxLeaveDays) return [buildFieldError('to', 'leave.problem.tooLong')]
  return last === from && startsAtNoon && endsAtNoon ? [buildFieldError('endsAtNoon', 'leave.problem.noTime')] : []
}

export const validateDecisionDate = (decidedOn: Day | null | undefined, today: Day): Problem[] =>
  decidedOn && decidedOn > today ? [buildFieldError('decidedOn', 'paperRecord.problem.notYet')] : []

export const validateLeaveForm = (input: Partial<LeaveInput>): Problem[] => [
  ...validateLeaveDates(input),
  ...(input.kind === 'paternity' && input.birthOn === null ? [buildFieldError('birthOn', 'form.required')] : []),
]

/**
 * Validates a user's own leave request, which needs a reason for sick or personal leave. A clerk who records a paper
 * form need not copy the reason.
 */
export const validateOwnLeaveForm = (input: Partial<LeaveInput>): Problem[] => [
  ...validateLeaveForm(input),
  ...(input.kind && (isMedicalLeaveKind(input.kind) || input.kind === 'personal') && input.reason === null
    ? [buildFieldError('reason', 'form.required')]
    : []),
]
