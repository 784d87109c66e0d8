// Earlier releases counted an agency's answer from the date on which it was entered. This job rebuilds the matters'
// timelines with the actual dates.
import {type Deps, type Reader, transact, yieldToEventLoop} from '#core'
import {findLastJobAttempt, type JobRunner, scheduleJob} from '#services/jobs'
import {matters} from '../matter/matter.store.ts'
import {updateMatterTimelines} from './timeline.store.ts'

export const matterRecountJob = 'damrongtham.recount'

/**
 * Selects the matters whose timelines are recalculated: those with a referral or a consumer dispute. Destroyed matters
 * are skipped, because the records needed for the calculation are gone.
 */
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

/**
 * Schedules the one-time job that recalculates matters' timelines, unless it has already succeeded. The queue
 * eventually deletes finished jobs, so the job may run again. That is harmless, because it is idempotent.
 */
export async function scheduleMatterRecount({db}: Deps): Promise<void> {
  if ((await findLastJobAttempt(db, matterRecountJob))?.result) return
  if (await selectAnswerableMatters(db).limit(1).executeTakeFirst())
    await scheduleJob(db, {kind: matterRecountJob, slot: matterRecountJob})
}

export const recountMatters: JobRunner = async (deps, {caller, signal}) => {
  for (const {id} of await selectAnswerableMatters(deps.db).execute()) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const matter = await matters.locked(tx, id, null)
      if (!matter.destroyedOn && (await updateMatterTimelines(tx, [id], tx.today)))
        matters.tell(tx, matter, 'recounted')
    })
    await yieldToEventLoop()
  }
  return {}
}
