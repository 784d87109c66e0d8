import {canSome, type Reader} from '#core'
import {loadTaskItems, maxTaskItems, type Task, type TaskItem, type TaskLoader} from '#services/tasks'
import {dashboardPath} from '../dashboard/year-context.ts'
import {indicatorResultPath, indicatorsPath} from '../indicator/result.ts'
import {
  countMissingResults,
  countOverdueAgreementReports,
  listMissingIndicatorResults,
  listOverdueAgreementReports,
  listRecentOutdatedReports,
  listReportsToVerify,
  loadAgreementTitleParts,
} from '../report/report.store.ts'
import {agreementReportPath} from '../report/report.ts'
import {agreementPath, agreementsPath} from './agreement.ts'

type Report = {agreementId: string; period: number; returnReason?: string | null}

/**
 * Builds a task item for each report, labelled by agreement and period. It links to the report's page, where the report
 * is submitted and verified.
 */
async function reportItems(db: Reader, reports: readonly Report[]): Promise<TaskItem[]> {
  const names = await loadAgreementTitleParts(
    db,
    reports.map(({agreementId}) => agreementId),
  )
  return reports.flatMap(({agreementId, period, returnReason}) =>
    names
      .filter(({id}) => id === agreementId)
      .map(({officialId, makerName, unitName, fiscalYear}) => ({
        about: {
          key: returnReason ? 'agreement.tile.returnedItem' : 'agreement.tile.item',
          values: {name: officialId === null ? unitName : makerName, months: period, year: String(fiscalYear)},
        },
        form: agreementReportPath(agreementId, period),
      })),
  )
}

/**
 * Lists the user's tasks on agreements: overdue, outdated or unverified reports, and missing results of the indicators
 * that the user is responsible for.
 */
export const agreementTasks: TaskLoader = async ({db, clock}, {actor, ability}) => {
  const today = clock.today()
  const reports = canSome(ability, 'report', 'Agreement')
  const [{count, returned, agreementId}, results, unverified, outdated] = await Promise.all([
    reports || canSome(ability, 'read', 'Agreement')
      ? countOverdueAgreementReports(db, ability, today, reports ? 'report' : 'read')
      : {count: 0, returned: 0, agreementId: null},
    actor.officialId === null ? 0 : countMissingResults(db, ability, today),
    canSome(ability, 'verify', 'Agreement') ? listReportsToVerify(db, ability) : [],
    canSome(ability, 'reopen', 'Agreement') ? listRecentOutdatedReports(db, ability, 'reopen', today) : [],
  ])
  const waiting = `${agreementsPath}#waiting`
  const tasks: Task[] = []
  const about =
    returned > 0
      ? {key: 'agreement.tile.returnedAbout', values: {count: returned}}
      : {key: 'agreement.tile.reportsAbout'}
  if (count > 0 && reports) {
    const href = count === 1 && agreementId ? `${agreementPath(agreementId)}#reports` : waiting
    const named = await loadTaskItems(count, async () =>
      reportItems(db, await listOverdueAgreementReports(db, ability, today, 'report')),
    )
    tasks.push({label: {key: 'agreement.tile.reports'}, about, count, href, ...named})
  } else if (count > 0)
    tasks.push({label: {key: 'agreement.tile.late'}, about, count, href: `${dashboardPath}#waiting`, tone: 'info'})
  if (results > 0) {
    const named = await loadTaskItems(results, async () =>
      (await listMissingIndicatorResults(db, ability, today, maxTaskItems)).map(({id, name, period, fiscalYear}) => ({
        about: {key: 'agreement.tile.item', values: {name, months: period, year: String(fiscalYear)}},
        form: indicatorResultPath(id, period),
      })),
    )
    tasks.push({label: {key: 'agreement.tile.results'}, count: results, href: indicatorsPath, ...named})
  }
  for (const [key, all] of [
    ['agreement.tile.outdated', outdated],
    ['agreement.tile.verify', unverified],
  ] as const)
    for (const {agreementId: id, period} of all.slice(0, 1))
      tasks.push({
        label: {key},
        count: all.length,
        href: all.length === 1 ? agreementReportPath(id, period) : waiting,
        ...(await loadTaskItems(all.length, () => reportItems(db, all))),
      })
  return tasks
}
