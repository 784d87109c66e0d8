import {type DatedStep, defineInvariant, listStepsOutOfOrder, type Violation} from '#core'
import type {Problem} from '#lib'
import {type Day, daysBetween} from '#thai'
import {loadPermitRequestsWithDelays} from './permission.store.ts'
import {type PermitCase, permitRequestSubject} from './permission.ts'

type Dates<Name extends string> = {[Each in Name]?: Day | null | undefined}
type RequestDate = 'receivedOn' | 'supplyBy' | 'completeOn' | 'dueOn' | 'decidedOn' | 'toldOn'
type DelayDate = 'explainedOn' | 'expectedOn'
type PermitDates = Dates<RequestDate> & {
  decision?: string | null | undefined
  delays: readonly (Dates<DelayDate> & {id: string})[]
}

const toStep = <Name extends string>(row: Dates<Name>, name: Name, ...more: string[]): DatedStep => ({
  day: row[name],
  label: `permission.field.${name}`,
  fields: [name, ...more],
})

function checkReturn({decision, supplyBy, decidedOn}: PermitDates): Violation[] {
  if (decision !== 'returned' || !supplyBy || !decidedOn || supplyBy < decidedOn) return []
  const message = {key: 'permission.problem.returnedEarly', values: {day: supplyBy}}
  return [{message, field: ['decidedOn', 'signedOn', 'supplyBy'], size: daysBetween(decidedOn, supplyBy) + 1}]
}

/**
 * An application is received, completed, decided and answered in this order. A delay is explained between the due date
 * and the decision. An incomplete application is returned only after its documents were due.
 */
export const permitDateOrder = defineInvariant({
  name: 'damrongtham.permission',
  record: permitRequestSubject,
  table: 'permissionRequest',
  correctedBy: 'edit',
  load: loadPermitRequestsWithDelays,
  check(request: PermitDates) {
    const receipt = toStep(request, 'receivedOn')
    // An application that was complete on receipt has no field for that date.
    const completion = request.completeOn === request.receivedOn ? [] : [toStep(request, 'completeOn', 'broughtOn')]
    const decision = toStep(request, 'decidedOn', 'withdrawnOn')
    const due = toStep(request, 'dueOn', 'completeOn', 'receivedOn')
    const delays = request.delays.flatMap((delay) => {
      const letter = {...toStep(delay, 'explainedOn', 'signedOn'), id: delay.id}
      return [
        ...[receipt, ...completion, due].flatMap((step) => listStepsOutOfOrder(step, letter)),
        ...[decision, toStep(delay, 'expectedOn')].flatMap((step) => listStepsOutOfOrder(letter, step)),
      ]
    })
    return [
      ...listStepsOutOfOrder(receipt, toStep(request, 'supplyBy')),
      ...listStepsOutOfOrder(receipt, ...completion, decision, toStep(request, 'toldOn', 'signedOn')),
      ...delays,
      ...checkReturn(request),
    ]
  },
})

/** Lists the errors that a form's dates would cause. With `delayId`, the form is about that delay letter. */
export function listPermitDateProblems(
  input: Dates<RequestDate | DelayDate> & Pick<PermitDates, 'decision'>,
  {request, delays, today}: PermitCase,
  delayId?: string,
): Problem[] {
  if (request.decision === 'mistaken') return []
  const changed = delayId ? [...delays.filter(({id}) => id !== delayId), {...input, id: delayId}] : delays
  return permitDateOrder.listProblems(today, {...request, ...input, delays: changed}, {...request, delays})
}
