// The forms that resolve the results of the audit charter. All of them belong to the head of the audit unit.
import type {MendContext} from '#core/rules'
import {findActFor} from '#modules/compliance'
import {decisionPath} from '#services/approvals'
import {withCountedYear} from '../../yearly-act.ts'
import {charterActs, type EditionWithReview, editionsWithReviews} from './audit-charter.store.ts'
import {charterPath, chartersPath} from './audit-charter.ts'

/** The next step towards an approved new edition. */
function approvalForm(editions: readonly EditionWithReview[]): string {
  const pending = editions.find(({state}) => state === 'draft' || state === 'proposed')
  if (!pending) return `${chartersPath}/new`
  return pending.requestId ? `${decisionPath(pending.requestId)}/paper` : `${charterPath(pending.id)}/proposal`
}

export async function charterForm(id: string, fact: string, {deps, unitId}: MendContext): Promise<string> {
  const editions = await editionsWithReviews(deps.db, unitId ?? '')
  const isInForce = editions.some((each) => each.id === id && each.state === 'approved')
  if (!isInForce || fact === 'approvedBy' || fact === 'approvedOn') return approvalForm(editions)
  return `${charterPath(id)}/${fact === 'reviewedOn' ? 'review' : 'publication'}`
}

export async function reviewForm(year: number, {deps, unitId, isPast}: MendContext): Promise<string> {
  const editions = await editionsWithReviews(deps.db, unitId ?? '')
  const late = isPast && findActFor(charterActs(editions), year)
  if (late) return late.reviewId ? `${charterPath(late.id)}/reviews/${late.reviewId}/edit` : charterPath(late.id)
  const inForce = editions.find(({state}) => state === 'approved')
  return inForce ? withCountedYear(`${charterPath(inForce.id)}/review`, year) : approvalForm(editions)
}
