import {can, type Deps, insertOrRejectDuplicate, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {type ApprovalResult, type ApprovalSubmissionInput, submitForApproval} from '#services/approvals'
import {buildApprovalOutcomeColumns} from '../../approval.ts'
import {resolveDutyFiscalYear, validateYearlyDutyDate} from '../../yearly-act.ts'
import {listOpenAuditUnits} from '../auditor/auditor.store.ts'
import type {AuditPublicationInput, CharterReview} from './audit-charter.fields.ts'
import {
  charterReviews,
  charters,
  listCharterReviews,
  listUnitCharters,
  supersedeCharters,
} from './audit-charter.store.ts'
import {charterApprovalKindName, charterReviewRuleId} from './audit-charter.ts'

/**
 * Creates the next edition as a draft that starts with the given text.
 * @throws Refusal conflict: there is a draft already
 */
export async function draftCharter(tx: Tx, unitId: string, {text}: {text: string}): Promise<string> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('draft', 'AuditCharter', {unitId})
  const editions = await listUnitCharters(tx.db, [unitId])
  if (editions.some(({state}) => state === 'draft' || state === 'proposed')) throw conflict('audit.problem.draftThere')
  const row = {
    unitId,
    provinceId: unit.provinceId,
    edition: (editions[0]?.edition ?? 0) + 1,
    text,
    state: 'draft',
  } as const
  return insertOrRejectDuplicate({execute: () => charters.add(tx, 'draft', row, 'drafted')}, () =>
    conflict('audit.problem.draftThere'),
  )
}

export async function editCharter(tx: Tx, id: string, {text, version}: {text: string; version: number}) {
  const row = await charters.lockForUpdate(tx, id, 'draft', version)
  if (row.state !== 'draft') throw conflict('audit.problem.notADraft')
  await charters.change(tx, row, {text}, 'edited')
}

export async function proposeCharter(tx: Tx, deps: Deps, id: string, input: ApprovalSubmissionInput): Promise<string> {
  const row = await charters.lockForUpdate(tx, id, 'propose', null)
  if (row.state !== 'draft') throw conflict('audit.problem.notADraft')
  await charters.update(tx, row, {state: 'proposed'})
  const decisionId = await submitForApproval(tx, deps, {matter: charterApprovalKindName, subjectId: id, ...input})
  charters.tell(tx, row, 'proposed', {after: {decisionId}})
  return decisionId
}

export async function applyCharterDecision(tx: Tx, id: string, ended: ApprovalResult): Promise<void> {
  const row = await charters.locked(tx, id, null)
  await charters.change(tx, row, buildApprovalOutcomeColumns(ended), ended.state, {after: {day: ended.on}})
  if (ended.state === 'approved') await supersedeCharters(tx.db, row)
}

/**
 * Records the letter that published the charter to all audited agencies.
 * @throws Refusal invalid: the date is before the charter's approval, or in the future
 */
export async function publishCharter(tx: Tx, id: string, input: AuditPublicationInput): Promise<void> {
  const row = await charters.lockForUpdate(tx, id, 'propose', input.version)
  if (row.state !== 'approved') throw conflict('audit.problem.notApproved')
  const {publishedOn, publishedLetter} = input
  if (publishedOn > tx.today) throw invalidField('publishedOn', 'audit.problem.notYet')
  await charters.change(tx, row, {publishedOn, publishedLetter}, 'published')
}

export async function reviewCharter(tx: Tx, deps: Deps, id: string, input: CharterReview): Promise<void> {
  const row = await charters.lockForUpdate(tx, id, 'propose', input.version)
  if (row.state !== 'approved') throw conflict('audit.problem.notApproved')
  const {reviewedOn, result, note} = input
  const act = {dateField: 'reviewedOn', day: reviewedOn, fiscalYear: input.fiscalYear}
  const fiscalYear = await resolveDutyFiscalYear(tx, deps, {rule: charterReviewRuleId, ownerId: row.unitId}, act)
  const {payload} = await charterReviews.insert(tx, {charterId: id, reviewedOn, fiscalYear, result, note})
  const latest = row.reviewedOn && row.reviewedOn > reviewedOn ? row.reviewedOn : reviewedOn
  await charters.change(tx, row, {reviewedOn: latest}, 'reviewed', {...payload, ...(note && {reason: note})})
}

export const charterReviewCorrection = charterReviews.correction({
  parent: (tx, id) => charters.lockForUpdate(tx, id, 'propose', null),
  version: 'none',
  async apply(
    tx,
    review,
    input: ReasonOnlyInput & Pick<CharterReview, 'reviewedOn' | 'fiscalYear'>,
    {parent: charter},
  ) {
    const {reviewedOn, reason} = input
    const fiscalYear = input.fiscalYear ?? review.fiscalYear
    validateYearlyDutyDate(tx, {dateField: 'reviewedOn', day: reviewedOn, fiscalYear})
    await charterReviews.change(tx, review, {reviewedOn, fiscalYear}, 'review-corrected', {
      unitId: charter.unitId,
      reason,
    })
    const [latest] = await listCharterReviews(tx.db, charter.id)
    await charters.update(tx, charter, {reviewedOn: latest?.reviewedOn ?? null})
  },
})

export const charterReviewWithdrawal = charterReviews.withdrawal({
  parent: (tx, id) => charters.lockForUpdate(tx, id, 'propose', null),
  version: 'none',
  async apply(tx, review, {reason}: ReasonOnlyInput, {parent: charter}) {
    const latest = (await listCharterReviews(tx.db, charter.id)).find((each) => each.id !== review.id)
    const {after = {}} = await charters.update(tx, charter, {reviewedOn: latest?.reviewedOn ?? null})
    await charterReviews.remove(tx, review, 'review-withdrawn', {unitId: charter.unitId, after, reason})
  },
})
