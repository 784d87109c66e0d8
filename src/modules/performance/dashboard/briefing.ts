import {canSome, type Module} from '#core'
import {agreementSubject} from '../agreement/agreement.ts'
import {listRecentOutdatedReports} from '../report/report.store.ts'
import {agreementReportPath} from '../report/report.ts'
import {loadProvinceAgreementScores} from './province-scores.ts'
import {dashboardPath as href} from './year-context.ts'

/**
 * Builds the Monday briefing's items on agreements: outdated reports, and the number of
 * provincial indicators that were weak when last reported.
 */
export const agreementBriefingItems: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  if (!canSome(ability, 'read', agreementSubject)) return []
  const [{present, lastYear}, outdated] = await Promise.all([
    loadProvinceAgreementScores(db, ability, from),
    listRecentOutdatedReports(db, ability, 'read', from),
  ])
  const weak = [...lastYear, ...present].flatMap(({measured}) => measured).filter(({weakness}) => weakness)
  const count = weak.length
  const periods = new Set(weak.flatMap(({results}) => results.at(-1)?.period ?? []))
  const note = {key: 'dashboard.weakIn', values: {count, period: [...periods].sort((a, b) => a - b).join(', ')}}
  const list = 'monday.list.indicators'
  const year = lastYear[0]?.agreement.fiscalYear
  const row = year
    ? {text: {key: 'monday.ofYear', values: {list, year}}, note, href: `${href}?year=${year}`, count}
    : {text: {key: list}, note, href, count}
  const lines = outdated.map(({agreementId, period}) => ({
    text: {key: 'agreement.outdated.list'},
    note: {key: 'dashboard.period', values: {period}},
    href: agreementReportPath(agreementId, period),
  }))
  return [
    {part: 'risks', count: lines.length, list: 'agreement.outdated.list', href, lines},
    {part: 'risks', count, list, href: row.href, lines: [row]},
  ]
}
