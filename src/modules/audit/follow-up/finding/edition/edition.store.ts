import {type Ability, type Reader, rowById, visible, withEvents} from '#core'
import type {FindingEditionTable} from '../tables.ts'

export const editions = withEvents('findingEdition', {
  subject: 'Finding',
  of: 'findingId',
  event: 'audit.finding',
  known: ['edition'],
  // the event's type, its changes, its reason and its actor
  unlogged: ['state', 'content', 'reason', 'droppedWords', 'proposedBy'],
})

export const editionById = (db: Reader, id: string) => rowById(db, 'findingEdition', id)

/** All that were proposed for a finding, the oldest first. */
export const editionsOf = (db: Reader, findingId: string): Promise<FindingEditionTable[]> =>
  db.selectFrom('findingEdition').selectAll().where('findingId', '=', findingId).orderBy('id').execute()

export type IssuedEdition = Awaited<ReturnType<typeof editionsIssuedIn>>[number]

/** Those that reached an agency in an engagement, by finding, the oldest first. */
export const editionsIssuedIn = (db: Reader, engagementId: string) =>
  db
    .selectFrom('findingEdition')
    .innerJoin('finding', 'finding.id', 'findingEdition.findingId')
    .selectAll('findingEdition')
    .select(['finding.number', 'finding.title', 'finding.seriousReportedOn', 'finding.seriousLetter'])
    .where('finding.engagementId', '=', engagementId)
    .where('findingEdition.state', '=', 'issued')
    .orderBy('finding.number')
    .orderBy('findingEdition.id')
    .execute()

/** Those of the findings that the reader inspects, as a subquery. */
export const inspectedEditionIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('findingEdition')
    .innerJoin('finding', 'finding.id', 'findingEdition.findingId')
    .select('findingEdition.id')
    .where(visible(ability, 'inspect', 'Finding', 'finding'))
