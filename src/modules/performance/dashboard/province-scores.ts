import type {Ability, Reader} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {isScoredAgreementSigned, type ScoredAgreement, scoreAgreements} from './scoring.ts'
import {loadAgreementScoringData} from './year.store.ts'

const officeLevels = ['province', 'agency', 'group'] as const

/** Loads the scored agreements of a year that offices have made, those of the province first. */
export async function loadOfficeAgreementScores(db: Reader, ability: Ability, year: number, today: Day) {
  const found = await loadAgreementScoringData(db, ability, {year, levels: officeLevels})
  return scoreAgreements(found, today).sort(
    (a, b) => officeLevels.indexOf(a.agreement.level as never) - officeLevels.indexOf(b.agreement.level as never),
  )
}

/**
 * Loads the province's scored agreements of the current fiscal year. Until a report on this year is due or submitted,
 * `lastYear` holds the previous year's signed agreements, because a year's final report arrives after it ends. Pass
 * `known` if this year's agreements are already loaded.
 */
export async function loadProvinceAgreementScores(
  db: Reader,
  ability: Ability,
  today: Day,
  known?: readonly ScoredAgreement[],
) {
  const scoresOf = async (year: number) =>
    scoreAgreements(await loadAgreementScoringData(db, ability, {year, levels: ['province']}), today)
  const present =
    known?.filter(({agreement}) => agreement.level === 'province') ?? (await scoresOf(fiscalYearOf(today)))
  if (present.some(({ended, period}) => ended !== null || period !== null)) return {present, lastYear: []}
  return {present, lastYear: (await scoresOf(fiscalYearOf(today) - 1)).filter(isScoredAgreementSigned)}
}
