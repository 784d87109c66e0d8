// Handles typing mistakes made when a paper order was entered into Mukda, which are fixed by editing the stored order.
// A mistake in the paper order itself needs a new, correcting order instead.
import {isDisciplinaryOrderKind, orderPath} from '../order.ts'
import type {OrderTable} from '../tables.ts'

export const orderCorrectionPath = (orderId: string): string => `${orderPath(orderId)}/correction`

export const isOrderCorrectable = ({origin, state}: OrderTable): boolean =>
  origin === 'recorded' && (state === 'in-force' || state === 'applied')

export const orderSignerCorrectionPath = (orderId: string): string => `${orderPath(orderId)}/signer/correction`

/** Whether Mukda numbered the order. The signer of a disciplinary order is corrected in its case. */
export const isOrderSignerCorrectable = ({origin, kind, state}: OrderTable): boolean =>
  origin === 'own' && !isDisciplinaryOrderKind(kind) && (state === 'in-force' || state === 'applied')

export type OrderCorrectionReason = {version: number; reason: string}

/** Returns the key of the message that says why no order of this kind can undo the original, or null if one can. */
export function findUndoingProblem(kind: 'correct' | 'cancel', original: OrderTable): string | null {
  if (original.kind === 'cancel') return 'form.choiceUnknown'
  if (kind === 'correct' && original.kind === 'correct') return 'order.problem.ofCorrection'
  if (isDisciplinaryOrderKind(original.kind)) return 'order.problem.ofDiscipline'
  if (kind === 'correct' && original.salaryRoundId !== null) return 'order.problem.ofSalaryRound'
  return original.state === 'in-force' || original.state === 'applied' ? null : 'order.problem.notIssued'
}
