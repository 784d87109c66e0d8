import type {Tx} from '#core'
import {invalidField} from '#lib'
import {stampYears} from '../../audit-year.store.ts'
import {auditables} from './auditable.store.ts'
import {auditsAt, ties, tiesOf} from './track-record.store.ts'

/**
 * Says which engagements audited a thing besides those planned for it. `was`: the ties that the person saw; one made
 * meanwhile stays. This changes no score, so a frozen year allows it.
 * @throws Refusal not-found, forbidden; invalid: an engagement of another agency
 */
export async function tieAudits(tx: Tx, id: string, {engagements, was}: {engagements: string[]; was: string[]}) {
  const thing = await auditables.lockForUpdate(tx, id, 'draft', null)
  const there = await tiesOf(tx.db, thing)
  const fresh = [...new Set(engagements)].filter(
    (each) => !was.includes(each) && !there.some(({engagementId}) => engagementId === each),
  )
  const offered = new Set((await auditsAt(tx.db, thing, [])).map((audit) => audit.id))
  if (fresh.some((each) => !offered.has(each))) throw invalidField('engagements', 'form.choiceUnknown')
  const gone = there.filter(({engagementId}) => was.includes(engagementId) && !engagements.includes(engagementId))
  const event = {subjectId: id, unitId: thing.unitId}
  for (const engagementId of fresh) await ties.add(tx, {auditableId: id, engagementId}, 'audit-tied', event)
  for (const tie of gone) await ties.remove(tx, tie, 'audit-untied', event)
  if (fresh.length + gone.length > 0) await stampYears(tx.db, thing.unitId, 0)
}
