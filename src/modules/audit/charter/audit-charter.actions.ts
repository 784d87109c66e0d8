import {can, type Deps, unlessThere, type Work} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {type Ended, propose} from '#services/approvals'
import {changesOf} from '../approval.ts'
import {auditUnits} from '../auditor/auditor.store.ts'
import {charters, chartersOf, reviews, supersedeCharters} from './audit-charter.store.ts'
import {type CharterReview, charterMatter, type Publication} from './audit-charter.ts'

/**
 * Creates the next edition as a draft that starts with the given text.
 * @throws Refusal conflict: there is a draft already
 */
export async function draftCharter(work: Work, unitId: string, {text}: {text: string}): Promise<string> {
  const unit = (await auditUnits(work.db)).find(({id}) => id === unitId)
  if (!unit || !can(work.ability, 'read', 'AuditUnit', unit)) throw notFound()
  work.require('draft', 'AuditCharter', {unitId})
  const editions = await chartersOf(work.db, [unitId])
  if (editions.some(({state}) => state === 'draft' || state === 'proposed')) throw conflict('audit.problem.draftThere')
  const row = {
    unitId,
    provinceId: unit.provinceId,
    edition: (editions[0]?.edition ?? 0) + 1,
    text,
    state: 'draft',
  } as const
  return unlessThere({execute: () => charters.add(work, 'draft', row, 'drafted')}, () =>
    conflict('audit.problem.draftThere'),
  )
}

export async function editCharter(work: Work, id: string, {text, version}: {text: string; version: number}) {
  const row = await charters.held(work, id, 'draft', version)
  if (row.state !== 'draft') throw conflict('audit.problem.notADraft')
  await charters.change(work, row, {text}, 'edited')
}

export async function proposeCharter(
  work: Work,
  deps: Deps,
  id: string,
  given: {route: string | null; note: string | null},
): Promise<string> {
  const row = await charters.held(work, id, 'propose', null)
  if (row.state !== 'draft') throw conflict('audit.problem.notADraft')
  await charters.update(work, row, {state: 'proposed'})
  const decisionId = await propose(work, deps, {matter: charterMatter, subjectId: id, ...given})
  charters.tell(work, row, 'proposed', {after: {decisionId}})
  return decisionId
}

export async function charterEnded(work: Work, id: string, ended: Ended): Promise<void> {
  const row = await charters.locked(work, id, null)
  await charters.change(work, row, changesOf(ended), ended.state, {after: {day: ended.on}})
  if (ended.state === 'approved') await supersedeCharters(work.db, row)
}

/**
 * Records the letter that published the charter to all audited agencies.
 * @throws Refusal invalid: before its approval, or in the future
 */
export async function publishCharter(work: Work, id: string, given: Publication): Promise<void> {
  const row = await charters.held(work, id, 'propose', given.version)
  if (row.state !== 'approved') throw conflict('audit.problem.notApproved')
  const {publishedOn, publishedLetter} = given
  if (publishedOn > work.today) throw invalidField('publishedOn', 'audit.problem.notYet')
  if (row.approvedOn && publishedOn < row.approvedOn) throw invalidField('publishedOn', 'audit.problem.beforeApproval')
  await charters.change(work, row, {publishedOn, publishedLetter}, 'published')
}

export async function reviewCharter(work: Work, id: string, given: CharterReview): Promise<void> {
  const row = await charters.held(work, id, 'propose', given.version)
  if (row.state !== 'approved') throw conflict('audit.problem.notApproved')
  const {reviewedOn, result, note} = given
  if (reviewedOn > work.today) throw invalidField('reviewedOn', 'audit.problem.notYet')
  if (row.approvedOn && reviewedOn < row.approvedOn) throw invalidField('reviewedOn', 'audit.problem.beforeApproval')
  const {said} = await reviews.insert(work, {charterId: id, reviewedOn, result, note})
  const latest = row.reviewedOn && row.reviewedOn > reviewedOn ? row.reviewedOn : reviewedOn
  await charters.change(work, row, {reviewedOn: latest}, 'reviewed', {...said, ...(note && {reason: note})})
}
