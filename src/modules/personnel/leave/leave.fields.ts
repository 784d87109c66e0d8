import type {Problem} from '#lib'
import {type Day, daysBetween} from '#thai'
import {field, type Input} from '#web'
import {problemAt} from '#web/fields'
import type {Leave} from './days.ts'
import {capacities, isIllness, type LeaveKind, leaveKinds, returnGrounds} from './leave.ts'
import type {LeaveTable} from './tables.ts'

/**
 * The maximum length of a leave. No leave type lasts longer, and a limit is needed because counting iterates over every
 * day.
 */
const mostDays = 8 * 366

export const countFields = {
  kind: field.select(leaveKinds, 'leave.kind', {blank: null}),
  from: field.plannedDay({label: 'leave.field.fromDay'}),
  to: field.date({label: 'leave.field.toDay', help: true, optional: true}),
  startsAtNoon: field.checkbox(),
  endsAtNoon: field.checkbox(),
}

const ifKind = (...kinds: LeaveKind[]) => ({field: 'kind', is: kinds})

/** Extra form fields that the rules need for certain leave types. */
export const kindFields = {
  birthOn: field.date({optional: true, neededWhen: 'leave.needed.birthOn', shownIf: ifKind('paternity')}),
  ceremonyOn: field.date({optional: true, shownIf: ifKind('ordination')}),
  returnedFrom: field.select(returnGrounds, 'leave.returnedFrom', {
    optional: true,
    help: true,
    shownIf: ifKind('vacation'),
  }),
  hasCertificate: field.checkbox({shownIf: ifKind(...leaveKinds.filter(isIllness))}),
}

export const leaveFields = {
  ...countFields,
  ...kindFields,
  reason: field.textarea(500, {rows: 2, help: true, optional: true, neededWhen: 'leave.needed.reason'}),
  contact: field.text(200, {optional: true}),
  standIn: field.text(200, {optional: true, shownIf: ifKind('vacation')}),
}

export const signedFields = {
  decidedOn: field.actDay(),
  decidedByName: field.text(200, {help: true}),
  signedAs: field.select(capacities, 'leave.signedAs', {help: true, optional: true}),
}

export const decisionFields = {
  outcome: field.radios(['approve', 'refuse'], 'leave.outcome'),
  remark: field.textarea(500, {rows: 2, optional: true, neededWhen: 'leave.needed.remark'}),
  decidedOn: field.omissible(signedFields.decidedOn),
  decidedByName: field.omissible(signedFields.decidedByName),
  signedAs: signedFields.signedAs,
}

export const cancellationFields = {
  cancelFrom: field.omissible(field.date({help: true})),
  cancelFromNoon: field.omissible(field.checkbox()),
  remark: field.textarea(500, {rows: 2}),
}

export type LeaveInput = Input<typeof leaveFields>
type Counted = Input<typeof countFields>

const spanOf = ({kind, from, to, startsAtNoon, endsAtNoon}: Counted): Leave => ({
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
export const judgedColumns = (input: Counted & Input<typeof kindFields>) => ({
  ...spanOf(input),
  birthOn: input.kind === 'paternity' ? input.birthOn : null,
  ceremonyOn: input.kind === 'ordination' ? input.ceremonyOn : null,
  returnedFrom: input.kind === 'vacation' ? input.returnedFrom : null,
  hasCertificate: Number(input.hasCertificate && isIllness(input.kind)),
})

export const columnsOf = (input: LeaveInput) => ({
  ...judgedColumns(input),
  reason: input.reason,
  contact: input.contact,
  standIn: input.standIn,
})

export const valuesOf = (row: LeaveTable) => ({...row, from: row.fromDay, to: row.toDay})

export function checkSpan({from, to, startsAtNoon, endsAtNoon}: Partial<Counted>): Problem[] {
  if (from === undefined || to === undefined) return []
  const last: Day = to ?? from
  if (last < from) return [problemAt('to', 'leave.problem.endsFirst')]
  if (daysBetween(from, last) > mostDays) return [problemAt('to', 'leave.problem.tooLong')]
  return last === from && startsAtNoon && endsAtNoon ? [problemAt('endsAtNoon', 'leave.problem.noTime')] : []
}

export const checkLeave = (input: Partial<LeaveInput>): Problem[] => [
  ...checkSpan(input),
  ...(input.kind === 'paternity' && input.birthOn === null ? [problemAt('birthOn', 'form.required')] : []),
]

/**
 * Validates a user's own leave request, which needs a reason for sick or personal leave. A clerk who records a paper
 * form need not copy the reason.
 */
export const checkOwnLeave = (input: Partial<LeaveInput>): Problem[] => [
  ...checkLeave(input),
  ...(input.kind && (isIllness(input.kind) || input.kind === 'personal') && input.reason === null
    ? [problemAt('reason', 'form.required')]
    : []),
]
