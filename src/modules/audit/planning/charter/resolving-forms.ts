// Finds the form in which a user can fix a breach of a compliance rule about the audit charter. Unless the result names
// another role, the chief audit executive is the person to fill in the form.

import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findDutyCompletionForYear} from '#modules/compliance'
import {findFormToAdvanceApproval, findFormToCorrectSignature} from '#services/approvals'
import {listPaperEntries, signaturePath} from '#services/signatures'
import {addFiscalYearToPath} from '../../yearly-act.ts'
import {type CharterWithReview, listCharterApprovalsAndReviews, listChartersWithReviews} from './audit-charter.store.ts'
import {charterPath, chartersPath} from './audit-charter.ts'

/** Returns the form for the next step towards an approved charter edition: drafting, submitting or signing. */
async function approvalForm(
  editions: readonly CharterWithReview[],
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const pending = editions.find(({state}) => state === 'draft' || state === 'proposed')
  if (!pending) return `${chartersPath}/new`
  return pending.requestId
    ? findFormToAdvanceApproval(pending.requestId, context)
    : `${charterPath(pending.id)}/proposal`
}

export async function findFormToFixCharterBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, unitId} = context
  const editions = await listChartersWithReviews(deps.db, unitId ?? '')
  const isInForce = editions.some((each) => each.id === id && each.state === 'approved')
  if (!isInForce || fact === 'approvedBy' || fact === 'approvedOn') return approvalForm(editions, context)
  return `${charterPath(id)}/${fact === 'reviewedOn' ? 'review' : 'publication'}`
}

export async function findFormToFixCharterReviewBreach(
  year: number,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, unitId, isPast} = context
  const editions = await listChartersWithReviews(deps.db, unitId ?? '')
  const late = isPast && findDutyCompletionForYear(listCharterApprovalsAndReviews(editions), year)
  if (late) {
    if (late.reviewId) return `${charterPath(late.id)}/reviews/${late.reviewId}/edit`
    const [entry] = await listPaperEntries(deps.db, {subject: 'AuditCharter', id: late.id})
    return entry
      ? `${signaturePath(entry.id)}/correction`
      : findFormToCorrectSignature('AuditCharter', late.id, context)
  }
  const inForce = editions.find(({state}) => state === 'approved')
  return inForce ? addFiscalYearToPath(`${charterPath(inForce.id)}/review`, year) : approvalForm(editions, context)
}
