import {type Reader, rowById, withEvents} from '#core'
import {orNotFound} from '#lib'
import {isDraftLetter} from './letter.ts'
import {projectSubject} from './oversight.ts'
import type {OversightLetterTable} from './tables.ts'

export const oversightLetters = withEvents('oversightLetter', {
  subject: projectSubject,
  of: 'projectId',
  event: 'committee.oversight',
  as: {ownerUnitId: 'agencyId'},
  // These columns are not logged as changes, because the audit trail event already shows whether the letter is about a
  // site visit, and who answered it.
  unlogged: ['visitId', 'answeredByName'],
})

/** Returns the sent letters and the drafts about these projects, the latest first. */
export async function listLettersAndDrafts(db: Reader, projectIds: readonly string[]): Promise<OversightLetterTable[]> {
  if (projectIds.length === 0) return []
  return db
    .selectFrom('oversightLetter')
    .selectAll()
    .where('projectId', 'in', projectIds)
    .orderBy('sentOn', 'desc')
    .orderBy('id', 'desc')
    .execute()
}

/** Returns the sent letters about these projects, the latest first. */
export const listSentOversightLetters = async (
  db: Reader,
  projectIds: readonly string[],
): Promise<OversightLetterTable[]> =>
  (await listLettersAndDrafts(db, projectIds)).filter((letter) => !isDraftLetter(letter))

/** Returns a letter with the records that its document names, without checking any permission. */
export async function findLetterWithProject(db: Reader, id: string) {
  const letter = await rowById(db, 'oversightLetter', id)
  if (!letter) return null
  const project = orNotFound(await rowById(db, 'oversightProject', letter.projectId))
  const committee = orNotFound(await rowById(db, 'committee', project.committeeId))
  const visit = letter.visitId ? await rowById(db, 'oversightVisit', letter.visitId) : undefined
  return {letter, project, committee, visit}
}

export type LetterWithProject = NonNullable<Awaited<ReturnType<typeof findLetterWithProject>>>

export async function loadProjectDates(db: Reader, ids: string[]) {
  const visits = db.selectFrom('oversightVisit').select(['id', 'projectId', 'visitedOn']).where('projectId', 'in', ids)
  const letters = (await listLettersAndDrafts(db, ids)).map((row) =>
    isDraftLetter(row) ? {...row, sentOn: null} : row,
  )
  const visitsOf = Map.groupBy(await visits.execute(), ({projectId}) => projectId)
  const lettersOf = Map.groupBy(letters, ({projectId}) => projectId)
  return ids.map((id) => ({id, visits: visitsOf.get(id) ?? [], letters: lettersOf.get(id) ?? []}))
}
