// Where an audit unit stands between two external assessments.

import type {Deps} from '#core'
import {numberInForce} from '#modules/compliance'
import {lawNumbers} from '../readiness/law-number.ts'
import {cycleDays} from './cycle.store.ts'
import {type Cycle, cycleOf} from './cycle.ts'

export async function unitCycle(deps: Pick<Deps, 'clock' | 'db' | 'modules'>, unitId: string): Promise<Cycle> {
  const [{lastCompletedOn, establishedOn}, years] = await Promise.all([
    cycleDays(deps.db, unitId),
    numberInForce(deps, deps.db, lawNumbers.externalYears, deps.clock.today()),
  ])
  return cycleOf(lastCompletedOn, establishedOn, years)
}
