// Reads everything that readiness is worked out from. The number of queries does not depend on the number of days.

import type {Deps} from '#core'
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

/** What collectors look at in each period, in the same order. At least one period is needed. */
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

/** How ready the unit was on each of these days, by the records of the `years` before it. */
export async function readReadiness(
  deps: Deps,
  {unitId, days, years}: {unitId: string; days: readonly Day[]; years: number},
): Promise<Map<Day, Readiness>> {
  const spans = days.map((to) => ({from: addYears(to, -years), to}))
  const [grounds, evidence] = await Promise.all([readGrounds(deps, unitId, spans), evidenceOf(deps.db, unitId)])
  return new Map(grounds.map((each) => [each.conduct.day, readinessOn(each, evidence)]))
}
