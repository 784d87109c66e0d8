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

/**
 * Evaluations are linked to their probation by its start date. When that date is corrected, this updates the
 * evaluations to match. The caller must record the audit event.
 */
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
