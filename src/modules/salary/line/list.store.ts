// Reads the results of salary rounds that issued orders have put in force.
import {type Ability, type Reader, visible} from '#core'
import type {Day} from '#thai'

const selectOrderedLines = (db: Reader, ability: Ability) =>
  db
    .selectFrom('salaryLine')
    .where('salaryLine.state', '=', 'ordered')
    .where(visible(ability, 'inspect', 'SalaryLine', 'salaryLine'))

/** Lists the dates from which such results apply, the latest first. */
export async function listOrderedRoundDates(db: Reader, ability: Ability): Promise<Day[]> {
  const rows = await db
    .selectFrom('salaryRound')
    .select('effectiveOn')
    .distinct()
    .where(({exists, ref}) =>
      exists(selectOrderedLines(db, ability).select('salaryLine.id').where('roundId', '=', ref('salaryRound.id'))),
    )
    .orderBy('effectiveOn', 'desc')
    .execute()
  return rows.map(({effectiveOn}) => effectiveOn)
}

export type OrderedLine = Awaited<ReturnType<typeof listOrderedLines>>[number]

/** Lists the results that apply from a date, or those of all rounds if it is null, sorted by name. */
export const listOrderedLines = (
  db: Reader,
  ability: Ability,
  effectiveOn: Day | null,
  offset: number,
  limit: number,
) =>
  selectOrderedLines(db, ability)
    .innerJoin('salaryRound', 'salaryRound.id', 'salaryLine.roundId')
    .innerJoin('salaryPool', 'salaryPool.id', 'salaryLine.poolId')
    .innerJoin('official', 'official.id', 'salaryLine.officialId')
    .select(['salaryLine.id', 'salaryLine.unitId', 'salaryLine.salary', 'verdict', 'grade', 'percent', 'raised'])
    .select(['specialPay', 'retires', 'effectiveOn', 'staffKind', 'salaryPool.name as pool'])
    .select(['salaryLine.officialId', 'title', 'firstName', 'surname'])
    .$if(effectiveOn !== null, (all) => all.where('effectiveOn', '=', effectiveOn ?? ''))
    .orderBy('official.sortKey')
    .orderBy('salaryLine.id')
    .limit(limit)
    .offset(offset)
    .execute()
