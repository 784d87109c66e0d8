import {canSome, type Module} from '#core'
import {lateByAgency} from '#services/briefing'
import {fiscalYearOf} from '#thai'
import {agreementSubject} from '../agreement/agreement.ts'
import {overdueByUnit, recentlyOutdated} from '../report/report.store.ts'
import {reportPath} from '../report/report.ts'
import {dashboardPath as href} from './reading.ts'
import {scoredAgreements} from './standing.ts'
import {readAgreements} from './year.store.ts'

/** Who is late with a report, and how many of the province's indicators were weak when last reported. */
export const briefingNews: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  if (!canSome(ability, 'read', agreementSubject)) return []
  const [overdue, agreements, outdated] = await Promise.all([
    overdueByUnit(db, ability, from),
    readAgreements(db, ability, {year: fiscalYearOf(from), levels: ['province']}),
    recentlyOutdated(db, ability, 'read', from),
  ])
  const late = overdue.map(({name, count}) => ({agency: name, count: Number(count), href}))
  const weak = scoredAgreements(agreements, from)
    .flatMap(({measured}) => measured)
    .filter(({weakness}) => weakness)
  const count = weak.length
  const periods = new Set(weak.flatMap(({results}) => results.at(-1)?.period ?? []))
  const note = {key: 'dashboard.weakIn', values: {count, period: [...periods].sort((a, b) => a - b).join(', ')}}
  const list = 'monday.list.indicators'
  const row = {text: {key: list}, note, href, count}
  const lines = outdated.map(({agreementId, period}) => ({
    text: {key: 'agreement.outdated.list'},
    note: {key: 'dashboard.period', values: {period}},
    href: reportPath(agreementId, period),
  }))
  return [
    lateByAgency('monday.list.agreements', href, late),
    {part: 'risks', count: lines.length, list: 'agreement.outdated.list', href, lines},
    {part: 'risks', count, list, href, lines: [row]},
  ]
}
