// Finds the signed working papers and work programmes that await review, in the engagements that the user may review.

import {type Ability, cachedQuery, type Reader, type SqlCondition, visible} from '#core'
import type {AuditProcedureTable, EngagementTable, SignOffTable} from '../engagement/tables.ts'
import {loadMatrices} from '../matrix/matrix.store.ts'
import type {MatrixRow} from '../matrix/matrix.ts'
import type {WorkingPaperTable} from './tables.ts'

export type WorkingPaperToReview = Pick<WorkingPaperTable, 'id' | 'reference' | 'engagementId' | 'hands'> &
  Pick<EngagementTable, 'title'> & {paperTitle: string; openNoteId: string | null}

const preparedPapers = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('workingPaper')
    .innerJoin('engagement', 'engagement.id', 'workingPaper.engagementId')
    .select(['workingPaper.engagementId', 'workingPaper.hands', 'engagement.title'])
    .select(['workingPaper.id', 'workingPaper.reference', 'workingPaper.title as paperTitle'])
    .select(({selectFrom}) =>
      selectFrom('reviewNote')
        .select('reviewNote.id')
        .whereRef('reviewNote.paperId', '=', 'workingPaper.id')
        .where('reviewNote.clearedAt', 'is', null)
        .limit(1)
        .as('openNoteId'),
    )
    .where(rows)
    .where('workingPaper.state', '=', 'prepared')
    .where('engagement.state', 'not in', ['closed', 'cancelled'])
    .orderBy('engagement.id')
    .orderBy('workingPaper.referenceKey'),
)

export const listWorkingPapersToReview = (db: Reader, ability: Ability): Promise<WorkingPaperToReview[]> =>
  preparedPapers(db, {rows: visible(ability, 'review', 'WorkingPaper', 'workingPaper')})

export type ProgrammeWithSignOffs = Pick<EngagementTable, 'id' | 'title'> & {
  procedures: AuditProcedureTable[]
  matrix: MatrixRow[]
  signOffs: SignOffTable[]
}

const ongoingEngagements = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('engagement')
    .select(['id', 'title'])
    .where(rows)
    .where('state', 'in', ['planned', 'notified', 'programme-approved', 'fieldwork', 'draft-report', 'response'])
    .orderBy('id'),
)

const signOffsIn = cachedQuery((db: Reader, {ids}: {ids: string[]}) =>
  db
    .selectFrom('signOff')
    .selectAll()
    .where('engagementId', 'in', ids)
    .where('subject', '=', 'programme')
    .orderBy('id'),
)

const proceduresIn = cachedQuery((db: Reader, {ids}: {ids: string[]}) =>
  db.selectFrom('auditProcedure').selectAll().where('engagementId', 'in', ids).orderBy('position').orderBy('id'),
)

/**
 * Loads the work programmes and their sign-offs, for the ongoing engagements that the user may review and whose report
 * is not yet submitted.
 */
export async function listProgrammesWithSignOffs(db: Reader, ability: Ability): Promise<ProgrammeWithSignOffs[]> {
  const engagements = await ongoingEngagements(db, {rows: visible(ability, 'review', 'Engagement', 'engagement')})
  const ids = engagements.map(({id}) => id)
  if (ids.length === 0) return []
  const [signOffs, procedures, matrices] = await Promise.all([
    signOffsIn(db, {ids}),
    proceduresIn(db, {ids}),
    loadMatrices(db, ids),
  ])
  return engagements.map((each) => ({
    ...each,
    procedures: procedures.filter(({engagementId}) => engagementId === each.id),
    matrix: matrices.get(each.id) ?? [],
    signOffs: signOffs.filter(({engagementId}) => engagementId === each.id),
  }))
}
