// After a change in the records, and each night, ordered results are worked out anew, and those that differ are flagged.
import {type Recorded, type Tx, transact} from '#core'
import {idsOf} from '#lib'
import {type JobRunner, planJob} from '#services/jobs'
import {rounds} from '../round/round.store.ts'
import {recheckJob} from '../round/round.ts'
import {flaggedLines, officialOf, orderedRounds, setFlags} from './amendment.store.ts'

/** For more people than this, one pass over everybody is quicker. */
const maxSingly = 30

/** An order that is applied or undone changes its people's files, which have events of their own. */
const matters = ({subject, type}: Recorded) => subject !== 'Order' || /\.(discarded|rejected|cancelled)$/.test(type)

export async function planRecheck({db}: Tx, all: readonly Recorded[]): Promise<void> {
  const events = all.filter(matters)
  if (events.length === 0 || (await orderedRounds(db)).length === 0) return
  const people = new Set(
    events.length > maxSingly ? [null] : await Promise.all(events.map((each) => officialOf(db, each))),
  )
  await planJob(
    db,
    people.has(null) ? {kind: recheckJob, slot: recheckJob} : {kind: recheckJob, payload: {officialIds: [...people]}},
  )
}

export const recheck: JobRunner = async (deps, {caller, payload}) => {
  const officialIds = (payload.officialIds as string[] | undefined) ?? null
  const {resultsToAmend} = await import('./amendment.ts')
  const found = (await resultsToAmend(deps, deps.db, {officialIds})).map(({was}) => was)
  const flagged = await flaggedLines(deps.db)
    .select(['id', 'roundId'])
    .$if(officialIds !== null, (query) => query.where('officialId', 'in', officialIds ?? []))
    .execute()
  const wanted = new Set(idsOf(found))
  const [added, cleared] = [found.filter(({toAmend}) => !toAmend), flagged.filter(({id}) => !wanted.has(id))]
  if (added.length + cleared.length > 0)
    await transact(deps, caller, async (tx) => {
      for (const id of new Set([...added, ...cleared].map(({roundId}) => roundId)))
        rounds.tell(tx, await rounds.locked(tx, id, null), 'rechecked')
      await setFlags(tx.db, idsOf(added), 1)
      await setFlags(tx.db, idsOf(cleared), null)
    })
  return {}
}
