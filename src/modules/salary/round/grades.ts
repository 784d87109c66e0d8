import type {Deps, Reader} from '#core'
import {deadlines} from '#modules/compliance'
import {appraisalsEndingOn, ownBands} from '#modules/performance'
import type {SalaryRoundTable} from '../tables.ts'
import {hasRoundOf} from './round.store.ts'
import {daysOf, type RoundKey} from './round.ts'

/** The levels of result as JSON: as announced, or else as the office has set them. A later setting changes no order. */
export async function gradesNow(
  {clock}: Deps,
  db: Reader,
  round: RoundKey & Pick<SalaryRoundTable, 'unitId' | 'state' | 'grades'>,
): Promise<string> {
  const {main, grades} = await appraisalsEndingOn(db, round.unitId, round.staffKind, daysOf(round).to)
  if (main?.announcedOn) return JSON.stringify(grades)
  if (round.state !== 'open') return round.grades
  return (await ownBands(db, clock.today()))[round.staffKind] ?? JSON.stringify(grades)
}

/** No text was read for the bands of government employees or the score that an increase needs, so HR confirms them. */
export async function firstRoundQuestions(deps: Deps, round: RoundKey & {unitId: string}) {
  if (await hasRoundOf(deps.db, round)) return []
  const grades: {grade: string; from: number}[] = JSON.parse(
    await gradesNow(deps, deps.db, {...round, state: 'open', grades: ''}),
  )
  const bands = grades.map(({grade, from}) => `${grade} ${from / 100}`).join(', ')
  const {number} = await deadlines(
    deps,
    deps.db,
    {},
    {least: {rule: 'civil-service/employee-rise', name: 'leastScore'}},
  )
  return [{key: 'salaryRound.confirmBands', values: {bands, least: number('least', round.effectiveOn)}}]
}
