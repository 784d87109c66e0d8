import {inBatches, type Writer} from '#core'
import {takeTurn} from './check.store.ts'

/** Deletes all that rules ever found of records that are destroyed. `subject`: their name in the rules. */
export async function forgetResults(db: Writer, subject: string, ids: string[]): Promise<void> {
  await takeTurn(db)
  for (const table of ['ruleResult', 'ruleResultPast', 'ruleResultOfDay'] as const)
    await inBatches(ids, (some) =>
      db.deleteFrom(table).where('subject', '=', subject).where('subjectId', 'in', some).execute(),
    )
}
