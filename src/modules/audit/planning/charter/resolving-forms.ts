// Finds the forms that resolve compliance results about the audit charter. A form returned as a plain path, without a
// role, is for the chief audit executive.

import type {MendContext, ResolvingForm} from '#core/rules'
import {findActFor} from '#modules/compliance'
import {findRequestForm, findSignatureCorrection} from '#services/approvals'
import {entryPath, paperEntriesOf} from '#services/from-paper'
import {withCountedYear} from '../../yearly-act.ts'
import {charterActs, type EditionWithReview, editionsWithReviews} from './audit-charter.store.ts'
import {charterPath, chartersPath} from './audit-charter.ts'

/** Returns the form for the next step towards an approved charter edition: drafting, submitting or signing. */
async function approvalForm(editions: readonly EditionWithReview[], context: MendContext): Promise<ResolvingForm> {
  const pending = editions.find(({state}) => state === 'draft' || state === 'proposed')
  if (!pending) return `${chartersPath}/new`
  return pending.requestId ? findRequestForm(pending.requestId, context) : `${charterPath(pending.id)}/proposal`
}

export async function charterForm(id: string, fact: string, context: MendContext): Promise<ResolvingForm> {
  const {deps, unitId} = context
  const editions = await editionsWithReviews(deps.db, unitId ?? '')
  const isInForce = editions.some((each) => each.id === id && each.state === 'approved')
  if (!isInForce || fact === 'approvedBy' || fact === 'approvedOn') return approvalForm(editions, context)
  return `${charterPath(id)}/${fact === 'reviewedOn' ? 'review' : 'publication'}`
}

export async function reviewForm(year: number, context: MendContext): Promise<ResolvingForm> {
  const {deps, unitId, isPast} = context
  const editions = await editionsWithReviews(deps.db, unitId ?? '')
  const late = isPast && findActFor(charterActs(editions), year)
  if (late) {
    if (late.reviewId) return `${charterPath(late.id)}/reviews/${late.reviewId}/edit`
    const [entry] = await paperEntriesOf(deps.db, {subject: 'AuditCharter', id: late.id})
    return entry ? `${entryPath(entry.id)}/correction` : findSignatureCorrection('AuditCharter', late.id, context)
  }
  const inForce = editions.find(({state}) => state === 'approved')
  return inForce ? withCountedYear(`${charterPath(inForce.id)}/review`, year) : approvalForm(editions, context)
}
