// The card of a unit's performance agreement, with the scores of its work groups.
import {can} from '#core'
import {isSubunitWithinOffice, type UnitCardsLoader, unitDirectory} from '#modules/personnel'
import {buildNoDataCard, buildOverviewCard} from '#services/briefing'
import {fiscalYearOf} from '#thai'
import {agreementPath, agreementSubject, agreementsPath} from '../agreement/agreement.ts'
import {formatScore} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {agreementCard} from './dashboard.page.ts'
import {loadOfficeAgreementScores} from './province-scores.ts'
import {isScoredAgreementSigned} from './scoring.ts'

export const loadUnitCards: UnitCardsLoader = async ({unit, covers}, {deps: {db}, ability, today, lang, t}) => {
  const isProvince = unit.kind === 'province'
  const scoresOf = async (year: number) =>
    (await loadOfficeAgreementScores(db, ability, year, today)).filter(({agreement}) =>
      isProvince ? agreement.level === 'province' : covers(agreement.unitId),
    )
  const year = fiscalYearOf(today)
  const present = await scoresOf(year)
  // A year's final report arrives after it ends, so its score stays until a report of the new year is due or sent.
  const hasBegun = present.some(({ended, period}) => ended !== null || period !== null)
  const lastYear = hasBegun ? [] : (await scoresOf(year - 1)).filter(isScoredAgreementSigned)
  const shown = lastYear.length > 0 ? lastYear : present
  const title = t('unitCard.agreement.title', {year: lastYear.length > 0 ? year - 1 : year})
  const heading = {id: 'agreement', title, href: `${agreementsPath}?year=${shown[0]?.agreement.fiscalYear ?? year}`}
  if (shown.length === 0) {
    const mayRead = can(ability, 'read', agreementSubject, {unitId: unit.id, level: isProvince ? 'province' : 'agency'})
    const isExpected = !isSubunitWithinOffice(unit) && unit.closedOn === null
    return mayRead && isExpected ? [buildNoDataCard(heading, t('unitCard.agreement.none'), t)] : []
  }
  const directory = await unitDirectory(db)
  const own = shown.find(({agreement}) => agreement.unitId === unit.id)
  const rows = shown
    .filter((each) => each !== own)
    .map(({agreement: {id, unitId, framework}, score}) => ({
      label: unitId === unit.id ? frameworkName(framework, lang) : (directory.get(unitId)?.name ?? ''),
      note: score === null ? t('dashboard.notScored') : formatScore(score),
      href: agreementPath(id),
      isLate: false,
      icon: 'chart',
    }))
  if (!own) return [buildOverviewCard({...heading, rows})]
  return [{...agreementCard(own, agreementPath(own.agreement.id), t), title, chart: null, rows}]
}
