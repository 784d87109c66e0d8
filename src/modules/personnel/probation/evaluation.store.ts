import {type Reader, readInBatches, type Tx, withEvents} from '#core'
import type {OfficialTable} from '../tables.ts'

export const probationEvaluationRows = withEvents('probationEvaluation', {
  subject: 'Official',
  of: 'officialId',
  event: 'personnel.official',
  as: {probationSince: 'onProbationSince', number: 'probationEvaluationNumber', evaluatedOn: 'probationEvaluatedOn'},
  known: ['number'],
})

/** Reads the dated evaluations of some officials, without checking any permission. */
export const readProbationEvaluations = (db: Reader, officialIds: string[]) =>
  readInBatches(officialIds, (ids) =>
    db.selectFrom('probationEvaluation').selectAll().where('officialId', 'in', ids).orderBy('id'),
  )

/** Keeps the evaluations with their probation when its first day is corrected. The caller records the event. */
export async function moveProbationEvaluations(
  tx: Tx,
  before: OfficialTable,
  {onProbationSince}: OfficialTable,
): Promise<void> {
  if (!before.onProbationSince || !onProbationSince || before.onProbationSince === onProbationSince) return
  for (const row of await readProbationEvaluations(tx.db, [before.id]))
    if (row.probationSince === before.onProbationSince)
      await probationEvaluationRows.update(tx, row, {probationSince: onProbationSince})
}
