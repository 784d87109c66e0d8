// Reads everything that readiness is worked out from. The number of queries does not depend on the number of days.

import {cached, type Deps} from '#core'
import {buildAuditUnitWorkSummary, loadAuditUnitWorkRecords} from '#modules/audit'
import {loadRuleDeadlines} from '#modules/compliance'
import {addYears, type Day} from '#thai'
import {listUnitAssessments} from '../assessment/assessment.store.ts'
import {listStandardEvidence} from '../evidence/evidence.store.ts'
import type {ConformanceCheckInput} from './collector.ts'
import {auditDeadlineRuleIds, type ReadinessRuleParameter, readinessRuleParameters} from './params.ts'
import {calculateReadiness, type ReadinessByStandard} from './readiness.ts'

/**
 * The period over which readiness for assessment is calculated. Records are read in their state on `to`, and only
 * events from `from` through `to` are included.
 */
export type ReadinessPeriod = {from: Day; to: Day}

/**
 * Loads the records and rule limits needed to check the audit unit's conformance with the standards. Returns one set
 * for each period in `spans`, in the same order. `spans` must not be empty.
 */
export async function loadConformanceCheckInputs(
  deps: Deps,
  unitId: string,
  spans: readonly ReadinessPeriod[],
): Promise<ConformanceCheckInput[]> {
  const {db} = deps
  const first = spans.reduce((least, {from}) => (from < least ? from : least), '9')
  const last = spans.reduce((most, {to}) => (to > most ? to : most), '')
  const [rows, assessments, {dueOn, number}] = await Promise.all([
    loadAuditUnitWorkRecords(db, unitId, first, last),
    listUnitAssessments(db, unitId),
    loadRuleDeadlines(deps, db, auditDeadlineRuleIds, readinessRuleParameters),
  ])
  const names = Object.keys(readinessRuleParameters) as ReadinessRuleParameter[]
  return spans.map(({from, to}) => ({
    conduct: buildAuditUnitWorkSummary(rows, from, to),
    assessments,
    dueOn,
    numbers: Object.fromEntries(names.map((name) => [name, number(name, to)])) as ConformanceCheckInput['numbers'],
  }))
}

/** The values in `deps` that change over time, and so must be part of the cache key. */
type VolatileCacheKey = [today: Day, changes: Deps['officeLaw']['changes'], lawDay: Day]

const cachedReadiness = cached(
  async (
    db,
    deps: Deps,
    [today, changes, lawDay]: VolatileCacheKey,
    unitId: string,
    days: readonly Day[],
    years: number,
  ) => {
    const fixed = {...deps, clock: {...deps.clock, today: () => today}, officeLaw: {changes, today: lawDay}}
    const spans = days.map((to) => ({from: addYears(to, -years), to}))
    const [grounds, evidence] = await Promise.all([
      loadConformanceCheckInputs(fixed, unitId, spans),
      listStandardEvidence(db, unitId),
    ])
    return new Map(grounds.map((each) => [each.conduct.day, calculateReadiness(each, evidence)]))
  },
)

/**
 * Calculates the audit unit's readiness for a quality assessment on each of `days`. `years` is how far back from each
 * date the records are examined. Results are cached.
 */
export function readReadiness(
  deps: Deps,
  {unitId, days, years}: {unitId: string; days: readonly Day[]; years: number},
): Promise<Map<Day, ReadinessByStandard>> {
  return cachedReadiness(
    deps.db,
    deps,
    [deps.clock.today(), deps.officeLaw.changes, deps.officeLaw.today],
    unitId,
    days,
    years,
  )
}
