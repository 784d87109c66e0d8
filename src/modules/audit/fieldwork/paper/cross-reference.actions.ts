import type {Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import type {CrossReferenceTable} from '../engagement/tables.ts'
import {requireTeam} from '../team/team.ts'
import {deleteReference, insertReference, referenceEnds, referencesAt} from './cross-reference.store.ts'
import {writtenEngagement} from './working-paper.actions.ts'

const eventOf = (verb: string, {fromKind, fromId, unitId}: CrossReferenceTable) => ({
  type: `audit.working-paper.${verb}`,
  subject: fromKind === 'paper' ? 'WorkingPaper' : 'Finding',
  subjectId: fromId,
  unitId,
})

/**
 * Adds a reference from a paper or a finding to a paper, a finding or a piece of evidence of the same engagement.
 * @throws Refusal invalid at `toId`: unknown, the thing itself, or referred to already
 */
export async function addReference(tx: Tx, engagementId: string, fromId: string, toId: string): Promise<void> {
  const engagement = await writtenEngagement(tx, engagementId, 'work')
  await requireTeam(tx, engagement)
  const ends = await referenceEnds(tx.db, tx.ability, engagementId, [fromId, toId])
  const from = ends.find(({id, kind}) => id === fromId && kind !== 'evidence')
  const to = ends.find(({id}) => id === toId)
  if (!from || from.kind === 'evidence') throw notFound()
  if (!to || to.id === from.id || to.replaced) throw invalidField('toId', 'form.choiceUnknown')
  const there = await referencesAt(tx.db, engagementId, [fromId])
  if (there.some((row) => row.fromId === toId || row.toId === toId))
    throw invalidField('toId', 'paper.problem.referencedAlready')
  const row: CrossReferenceTable = {
    engagementId,
    unitId: engagement.unitId,
    fromKind: from.kind,
    fromId,
    toKind: to.kind,
    toId,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  }
  await insertReference(tx.db, row)
  tx.record({...eventOf('linked', row), after: {linkedTo: `${to.label} ${to.title}`}})
}

/** Removes the reference between the two, whichever of them it started from. */
export async function removeReference(tx: Tx, engagementId: string, oneId: string, otherId: string): Promise<void> {
  const engagement = await writtenEngagement(tx, engagementId, 'work')
  await requireTeam(tx, engagement)
  const row = (await referencesAt(tx.db, engagementId, [oneId])).find(
    ({fromId, toId}) => fromId === otherId || toId === otherId,
  )
  if (!row) throw conflict('paper.problem.notReferenced')
  const [other] = await referenceEnds(tx.db, tx.ability, engagementId, [otherId])
  await deleteReference(tx.db, row)
  tx.record({...eventOf('unlinked', row), before: {linkedTo: other ? `${other.label} ${other.title}` : otherId}})
}
