// Reads everything that readiness is worked out from. The number of queries does not depend on the number of days.

import {cached, type Deps} from '#core'
import {conductOn, conductRows} from '#modules/audit'
import {deadlines} from '#modules/compliance'
import {addYears, type Day} from '#thai'
import {assessmentsOf} from '../assessment/assessment.store.ts'
import {evidenceOf} from '../evidence/evidence.store.ts'
import type {Grounds} from './collector.ts'
import {deadlineRules, type LawNumber, lawNumbers} from './params.ts'
import {type Readiness, readinessOn} from './readiness.ts'

/** A period: records are taken as they were on `to`, and events since `from`. */
export type Span = {from: Day; to: Day}

/** Loads the collectors' input for each period, in the order of `spans`. At least one period is required. */
export async function readGrounds(deps: Deps, unitId: string, spans: readonly Span[]): Promise<Grounds[]> {
  const {db} = deps
  const first = spans.reduce((least, {from}) => (from < least ? from : least), '9')
  const last = spans.reduce((most, {to}) => (to > most ? to : most), '')
  const [rows, assessments, {dueOn, number}] = await Promise.all([
    conductRows(db, unitId, first, last),
    assessmentsOf(db, unitId),
    deadlines(deps, db, deadlineRules, lawNumbers),
  ])
  const names = Object.keys(lawNumbers) as LawNumber[]
  return spans.map(({from, to}) => ({
    conduct: conductOn(rows, from, to),
    assessments,
    dueOn,
    numbers: Object.fromEntries(names.map((name) => [name, number(name, to)])) as Grounds['numbers'],
  }))
}

/** The values in `deps` that change over time, and so must be part of the cache key. */
type Moment = [today: Day, changes: Deps['officeLaw']['changes'], lawDay: Day]

const readinessBy = cached(
  async (db, deps: Deps, [today, changes, lawDay]: Moment, unitId: string, days: readonly Day[], years: number) => {
    const fixed = {...deps, clock: {...deps.clock, today: () => today}, officeLaw: {changes, today: lawDay}}
    const spans = days.map((to) => ({from: addYears(to, -years), to}))
    const [grounds, evidence] = await Promise.all([readGrounds(fixed, unitId, spans), evidenceOf(db, unitId)])
    return new Map(grounds.map((each) => [each.conduct.day, readinessOn(each, evidence)]))
  },
)

/** How ready the unit was on each of these days, by the records of the `years` before it. */
export function readReadiness(
  deps: Deps,
  {unitId, days, years}: {unitId: string; days: readonly Day[]; years: number},
): Promise<Map<Day, Readiness>> {
  return readinessBy(
    deps.db,
    deps,
    [deps.clock.today(), deps.officeLaw.changes, deps.officeLaw.today],
    unitId,
    days,
    years,
  )
}
