import {defineInvariant, type Violation} from '#core'
import type {UnitAssessorTable} from '../appraisal/tables.ts'
import {listAssessorsOfSameUnits} from './unit-assessor.store.ts'
import {unitAssessorSubject, unitAssessorsPath} from './unit-assessor.ts'

type Term = Pick<UnitAssessorTable, 'id' | 'fromDay' | 'toDay'>

function checkTerm({fromDay, toDay, others}: Term & {others: Term[]}): Violation[] {
  if (toDay !== null && toDay < fromDay)
    return [{field: 'toDay', message: {key: 'appraisal.problem.beforeBeginning', values: {day: fromDay}}}]
  return others.flatMap((other) => {
    const day = other.fromDay > fromDay ? other.fromDay : fromDay
    return day <= (toDay ?? day) && day <= (other.toDay ?? day)
      ? {key: other.id, field: ['toDay', 'fromDay'], message: {key: 'appraisal.problem.overlap', values: {day}}}
      : []
  })
}

/** A unit has one assigned appraiser at a time. */
export const oneUnitAssessor = defineInvariant({
  name: 'performance.unit-assessor',
  record: unitAssessorSubject,
  table: 'unitAssessor',
  correctedBy: 'edit',
  href: () => unitAssessorsPath,
  load: async (db, ids) =>
    [...Map.groupBy(await listAssessorsOfSameUnits(db, ids), ({unitId}) => unitId).values()].flatMap((terms) =>
      terms.filter(({id}) => ids.includes(id)).map((term) => ({...term, others: terms.filter((it) => it !== term)})),
    ),
  check: checkTerm,
})
