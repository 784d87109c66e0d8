import type {Work} from '#core'
import {invalidField} from '#lib'
import {stampYears} from '../audit-year.store.ts'
import {auditables} from './auditable.store.ts'
import {auditsAt, ties, tiesOf} from './track-record.store.ts'

/**
 * Says which engagements audited a thing besides those planned for it. `was`: the ties that the person saw; one made
 * meanwhile stays. This changes no score, so a frozen year allows it.
 * @throws Refusal not-found, forbidden; invalid: an engagement of another agency
 */
export async function tieAudits(work: Work, id: string, {engagements, was}: {engagements: string[]; was: string[]}) {
  const thing = await auditables.held(work, id, 'draft', null)
  const there = await tiesOf(work.db, thing)
  const fresh = [...new Set(engagements)].filter(
    (each) => !was.includes(each) && !there.some(({engagementId}) => engagementId === each),
  )
  const offered = new Set((await auditsAt(work.db, thing, [])).map((audit) => audit.id))
  if (fresh.some((each) => !offered.has(each))) throw invalidField('engagements', 'form.choiceUnknown')
  const gone = there.filter(({engagementId}) => was.includes(engagementId) && !engagements.includes(engagementId))
  const told = {subjectId: id, unitId: thing.unitId}
  for (const engagementId of fresh) await ties.add(work, {auditableId: id, engagementId}, 'audit-tied', told)
  for (const tie of gone) await ties.remove(work, tie, 'audit-untied', told)
  if (fresh.length + gone.length > 0) await stampYears(work.db, thing.unitId, 0)
}
