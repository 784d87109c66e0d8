import {type Action, type Caller, can, type Deps, type Reader} from '#core'
import {forbidden, notFound} from '#lib'
import {requireEngagementAuthor} from '../../fieldwork/engagement/authorship.ts'
import {findInspectableFinding} from './finding.store.ts'

/**
 * Builds the subject fields of an audit event, so that a change to one of a finding's documents appears in the
 * finding's history.
 */
export const buildFindingEventSubject = ({id, unitId}: {id: string; unitId: string}) => ({
  subject: 'Finding',
  subjectId: id,
  unitId,
})

/**
 * Returns the finding if the caller may draft it and may take this action on its engagement.
 * @throws Refusal not-found, forbidden
 */
export async function requireFindingAuthor(
  deps: Deps,
  db: Reader,
  caller: Caller,
  id: string,
  action: Action<'Engagement'>,
) {
  const finding = await findInspectableFinding(db, caller.ability, id)
  if (!finding?.engagementId) throw notFound()
  if (!can(caller.ability, 'draft', 'Finding', finding)) throw forbidden()
  await requireEngagementAuthor(deps, db, caller, finding.engagementId, action)
  return finding
}
