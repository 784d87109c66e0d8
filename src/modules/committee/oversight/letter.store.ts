import {type Reader, withEvents} from '#core'
import {projectSubject} from './oversight.ts'
import type {OversightLetterTable} from './tables.ts'

export const letters = withEvents('oversightLetter', {
  subject: projectSubject,
  of: 'projectId',
  event: 'committee.oversight',
  as: {ownerUnitId: 'agencyId'},
  // the event says whether it is about a visit, and who answered
  unlogged: ['visitId', 'answeredByName'],
})

/** Letters about these projects that the reader may see, the latest first. */
export async function lettersOf(db: Reader, projectIds: readonly string[]): Promise<OversightLetterTable[]> {
  if (projectIds.length === 0) return []
  return db
    .selectFrom('oversightLetter')
    .selectAll()
    .where('projectId', 'in', projectIds)
    .orderBy('sentOn', 'desc')
    .orderBy('id', 'desc')
    .execute()
}
