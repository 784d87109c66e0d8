// Loads an audit unit's current external assessment cycle, with the next due date.

import type {Deps} from '#core'
import {deadlines} from '#modules/compliance'
import {lawNumbers} from '../readiness/params.ts'
import {cycleDays} from './cycle.store.ts'
import {type Cycle, cycleOf} from './cycle.ts'

export async function unitCycle(
  deps: Pick<Deps, 'clock' | 'db' | 'modules' | 'officeLaw'>,
  unitId: string,
): Promise<Cycle> {
  const [{lastCompletedOn, establishedOn}, law] = await Promise.all([
    cycleDays(deps.db, unitId),
    deadlines(deps, deps.db, {}, {years: lawNumbers.externalYears}),
  ])
  return cycleOf(lastCompletedOn, establishedOn, law.number('years', deps.clock.today()))
}
