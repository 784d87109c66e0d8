import type {Ability, Reader} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {isSigned, type ScoredAgreement, scoredAgreements} from './standing.ts'
import {readAgreements} from './year.store.ts'

/**
 * The province's agreements of the present year. A year's last report is sent after it has ended, so `lastYear` has
 * the signed ones of the year before, until a report on the present year is due or sent.
 * `known`: the present year's agreements, if the caller has read them.
 */
export async function provinceScores(db: Reader, ability: Ability, today: Day, known?: readonly ScoredAgreement[]) {
  const scoresOf = async (year: number) =>
    scoredAgreements(await readAgreements(db, ability, {year, levels: ['province']}), today)
  const present =
    known?.filter(({agreement}) => agreement.level === 'province') ?? (await scoresOf(fiscalYearOf(today)))
  if (present.some(({ended, period}) => ended !== null || period !== null)) return {present, lastYear: []}
  return {present, lastYear: (await scoresOf(fiscalYearOf(today) - 1)).filter(isSigned)}
}
