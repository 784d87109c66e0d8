// Where an audit unit stands between two external assessments.

import type {Parts} from '#core'
import {numberInForce} from '#modules/compliance'
import {lawNumbers} from '../readiness/law-number.ts'
import {cycleDays} from './cycle.store.ts'
import {type Cycle, cycleOf} from './cycle.ts'

export async function unitCycle(parts: Pick<Parts, 'clock' | 'db' | 'slices'>, unitId: string): Promise<Cycle> {
  const [{lastCompletedOn, establishedOn}, years] = await Promise.all([
    cycleDays(parts.db, unitId),
    numberInForce(parts, parts.db, lawNumbers.externalYears, parts.clock.today()),
  ])
  return cycleOf(lastCompletedOn, establishedOn, years)
}
