// What its preparer has signed and another person now has to review, in the engagements the reader may review.

import {type Ability, type Reader, visible} from '#core'
import type {AuditProcedureTable, EngagementTable, SignOffTable} from '../engagement/tables.ts'
import {matricesOf} from '../matrix/matrix.store.ts'
import type {MatrixRow} from '../matrix/matrix.ts'
import type {WorkingPaperTable} from './tables.ts'

export type WorkingPaperToReview = Pick<WorkingPaperTable, 'engagementId' | 'hands'> & Pick<EngagementTable, 'title'>

export const papersToReview = (db: Reader, ability: Ability): Promise<WorkingPaperToReview[]> =>
  db
    .selectFrom('workingPaper')
    .innerJoin('engagement', 'engagement.id', 'workingPaper.engagementId')
    .select(['workingPaper.engagementId', 'workingPaper.hands', 'engagement.title'])
    .where(visible(ability, 'review', 'WorkingPaper', 'workingPaper'))
    .where('workingPaper.state', '=', 'prepared')
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .orderBy('engagement.id')
    .execute()

export type ProgrammeSigned = Pick<EngagementTable, 'id' | 'title'> & {
  procedures: AuditProcedureTable[]
  matrix: MatrixRow[]
  signOffs: SignOffTable[]
}

/** Programmes with a signature, in engagements whose report has not gone up. */
export async function programmesSigned(db: Reader, ability: Ability): Promise<ProgrammeSigned[]> {
  const engagements = await db
    .selectFrom('engagement')
    .select(['id', 'title'])
    .where(visible(ability, 'review', 'Engagement', 'engagement'))
    .where('state', 'in', ['notified', 'programme-approved', 'fieldwork', 'draft-report', 'response'])
    .orderBy('id')
    .execute()
  const ids = engagements.map(({id}) => id)
  if (ids.length === 0) return []
  const signOffs = await db
    .selectFrom('signOff')
    .selectAll()
    .where('engagementId', 'in', ids)
    .where('subject', '=', 'programme')
    .orderBy('id')
    .execute()
  const procedureQuery = db
    .selectFrom('auditProcedure')
    .selectAll()
    .where('engagementId', 'in', ids)
    .orderBy('position')
    .orderBy('id')
    .execute()
  const [procedures, matrices] = await Promise.all([procedureQuery, matricesOf(db, ids)])
  return engagements.map((each) => ({
    ...each,
    procedures: procedures.filter(({engagementId}) => engagementId === each.id),
    matrix: matrices.get(each.id) ?? [],
    signOffs: signOffs.filter(({engagementId}) => engagementId === each.id),
  }))
}
