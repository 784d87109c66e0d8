import {inBatches, type Tx} from '#core'
import {pluckIds} from '#lib'
import {wipeDataAttachedToRecords} from '#services/disposal'
import {acquireCheckLock} from './check.store.ts'
import {resultSubject} from './follow-up/follow-up.ts'
import {deleteResultFollowUps} from './follow-up/index.ts'

const tables = [
  'ruleResult',
  'ruleResultPast',
  'ruleResultOfDay',
  'ruleForecast',
  'ruleImpact',
  'removedBreach',
  'statementSecretResult',
] as const

/**
 * Deletes all results, forecasts and follow-ups of destroyed records. `subject` is the name of the records' rule
 * subject.
 */
export async function deleteResultsOfRecords(tx: Tx, subject: string, ids: string[]): Promise<void> {
  const {db} = tx
  await acquireCheckLock(db)
  await deleteResultFollowUps(tx, ids, subject)
  await inBatches(ids, async (some) => {
    const results = db
      .selectFrom('ruleResult')
      .select('id')
      .where('subject', '=', subject)
      .where('subjectId', 'in', some)
    await wipeDataAttachedToRecords(tx, {[resultSubject]: pluckIds(await results.execute())})
  })
  for (const table of tables)
    await inBatches(ids, (some) =>
      db.deleteFrom(table).where('subject', '=', subject).where('subjectId', 'in', some).execute(),
    )
}
