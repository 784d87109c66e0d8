// After a change in the records, and each night, ordered results are worked out anew, and those that differ are flagged.
import {type Recorded, type Tx, transact} from '#core'
import {idsOf} from '#lib'
import {type JobRunner, planJob} from '#services/jobs'
import {rounds} from '../round/round.store.ts'
import {recheckJob} from '../round/round.ts'
import {flaggedLines, officialsOf, orderedRounds, setFlags} from './amendment.store.ts'

/** For more people than this, one pass over everybody is quicker. */
const maxSingly = 30

/** Where only some events matter. An order that is applied changes its people's files, which have events of their own. */
const types: Record<string, RegExp> = {
  Order: /\.(discarded|rejected|cancelled)$/,
  Appraisal: /\.telling-taken-back$/,
  AppraisalRound: /\.(results-told|scores-recorded|scores-corrected)$/,
  OfficialLeave: /(?<!\.asked)$/,
}

export async function planRecheck({db}: Tx, all: readonly Recorded[]): Promise<void> {
  const events = all.filter(({subject, type}) => types[subject]?.test(type) ?? true)
  if (events.length === 0 || (await orderedRounds(db)).length === 0) return
  const officialIds = events.length > maxSingly ? null : await officialsOf(db, events)
  if (officialIds === null) await planJob(db, {kind: recheckJob, slot: recheckJob})
  else if (officialIds.length > 0) await planJob(db, {kind: recheckJob, payload: {officialIds}})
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
  const added = found.filter(({toAmend}) => !toAmend)
  const cleared = flagged.filter(({id}) => !wanted.has(id))
  if (added.length + cleared.length > 0)
    await transact(deps, caller, async (tx) => {
      for (const id of new Set([...added, ...cleared].map(({roundId}) => roundId)))
        rounds.tell(tx, await rounds.locked(tx, id, null), 'rechecked')
      await setFlags(tx.db, idsOf(added), 1)
      await setFlags(tx.db, idsOf(cleared), null)
    })
  return {}
}
