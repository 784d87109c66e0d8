import type {Deps, Reader} from '#core'
import {appraisalsEndingOn, ownBands} from '#modules/performance'
import type {SalaryRoundTable} from '../tables.ts'
import {daysOf} from './round.ts'

/** The levels of result as JSON: as announced, or else as the office has set them. A later setting changes no order. */
export async function gradesNow({clock}: Deps, db: Reader, round: SalaryRoundTable): Promise<string> {
  const {main, grades} = await appraisalsEndingOn(db, round.unitId, round.staffKind, daysOf(round).to)
  if (main?.announcedOn) return JSON.stringify(grades)
  if (round.state !== 'open') return round.grades
  return (await ownBands(db, clock.today()))[round.staffKind] ?? JSON.stringify(grades)
}
