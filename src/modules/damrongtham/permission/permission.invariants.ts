import {type DatedStep, defineInvariant, listStepsOutOfOrder} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {loadPermitRequestsWithDelays} from './permission.store.ts'
import {type PermitCase, permitRequestSubject} from './permission.ts'

type Dates<Name extends string> = {[Each in Name]?: Day | null | undefined}
type RequestDate = 'receivedOn' | 'supplyBy' | 'completeOn' | 'decidedOn' | 'toldOn'
type DelayDate = 'explainedOn' | 'expectedOn'
type PermitDates = Dates<RequestDate> & {delays: readonly (Dates<DelayDate> & {id: string})[]}

const toStep = <Name extends string>(row: Dates<Name>, name: Name, ...more: string[]): DatedStep => ({
  day: row[name],
  label: `permission.field.${name}`,
  fields: [name, ...more],
})

/** An application is received, completed, decided and answered in this order. A delay is explained before the decision. */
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
    const delays = request.delays.flatMap((delay) => {
      const letter = {...toStep(delay, 'explainedOn', 'signedOn'), id: delay.id}
      return [
        ...[receipt, ...completion].flatMap((step) => listStepsOutOfOrder(step, letter)),
        ...[decision, toStep(delay, 'expectedOn')].flatMap((step) => listStepsOutOfOrder(letter, step)),
      ]
    })
    return [
      ...listStepsOutOfOrder(receipt, toStep(request, 'supplyBy')),
      ...listStepsOutOfOrder(receipt, ...completion, decision, toStep(request, 'toldOn', 'signedOn')),
      ...delays,
    ]
  },
})

/** Lists the errors that a form's dates would cause. With `delayId`, the form is about that delay letter. */
export function listPermitDateProblems(
  input: Dates<RequestDate | DelayDate>,
  {request, delays, today}: PermitCase,
  delayId?: string,
): Problem[] {
  if (request.decision === 'mistaken') return []
  const changed = delayId ? [...delays.filter(({id}) => id !== delayId), {...input, id: delayId}] : delays
  return permitDateOrder.listProblems(today, {...request, ...input, delays: changed}, {...request, delays})
}
