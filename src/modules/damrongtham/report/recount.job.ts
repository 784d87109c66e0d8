// Earlier releases counted an answer from the day on which it was typed. This job moves all of them to their true dates.
import {type Deps, type Reader, transact, yieldToEventLoop} from '#core'
import {type JobRunner, lastAttempt, planJob} from '#services/jobs'
import {matters} from '../matter/matter.store.ts'
import {recordStandings} from './standing.store.ts'

export const recountJob = 'damrongtham.recount'

/** A destroyed matter no longer has the records from which its timeline was derived. */
const selectAnswerableMatters = (db: Reader) =>
  db
    .selectFrom('matter')
    .select('id')
    .where('destroyedOn', 'is', null)
    .where((where) =>
      where.or([
        where('id', 'in', db.selectFrom('link').select('matterId')),
        where('id', 'in', db.selectFrom('consumerDispute').select('id')),
      ]),
    )

/** Plans the job unless it has succeeded. When the queue has forgotten that run, a further run changes nothing. */
export async function planRecount({db}: Deps): Promise<void> {
  if ((await lastAttempt(db, recountJob))?.result) return
  if (await selectAnswerableMatters(db).limit(1).executeTakeFirst())
    await planJob(db, {kind: recountJob, slot: recountJob})
}

export const recountMatters: JobRunner = async (deps, {caller, signal}) => {
  for (const {id} of await selectAnswerableMatters(deps.db).execute()) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const matter = await matters.locked(tx, id, null)
      if (!matter.destroyedOn && (await recordStandings(tx, [id], tx.today))) matters.tell(tx, matter, 'recounted')
    })
    await yieldToEventLoop()
  }
  return {}
}
