// Keeps items in step with the records that finish them. The state is stored, so pages ask for nothing more.

import {type Deps, type Recorded, type Tx, transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {duties, items, itemsDoneBy} from '../duty.store.ts'
import {dutySubject} from '../duty.ts'
import {type Completion, completionsOf} from './completion.ts'
import {reopened} from './item.actions.ts'

async function follow(tx: Tx, completions: Map<string, Completion>): Promise<void> {
  for (const found of await itemsDoneBy(tx.db, [...completions.keys()])) {
    const {unitId, fiscalYear, recordOn} = found
    const day = (await completions.get(found.doneBy ?? '')?.dayOf(tx.db, {unitId, fiscalYear}, recordOn)) ?? null
    if (day === recordOn) continue
    if ((await duties.locked(tx, found.dutyId, null)).closedOn) continue
    const item = await items.locked(tx, found.id, null)
    if (day === null) await items.change(tx, item, reopened, 'record-withdrawn')
    else await items.change(tx, item, {state: 'done', doneOn: day, recordOn: day, reason: null}, 'record-found')
  }
  await tx.flush()
}

/** A year that is opened, reopened or brought up to its list looks at all its records. */
export const followEvents =
  (deps: Deps) =>
  (tx: Tx, events: readonly Recorded[]): Promise<void> => {
    const isHeard = ({hears}: Completion) =>
      events.some(({subject}) => subject === dutySubject || hears.includes(subject))
    return follow(tx, new Map(completionsOf(deps.modules).filter(([, completion]) => isHeard(completion))))
  }

/** For the years that were open before items followed their records. */
export const followRecords: JobRunner = async (deps, {caller}) => {
  await transact(deps, caller, (tx) => follow(tx, new Map(completionsOf(deps.modules))))
  return {}
}
