import {canSome, type Reader} from '#core'
import {loadTaskItems, maxTaskItems, type Task, type TaskItem, type TaskLoader} from '#services/tasks'
import {indicatorResultPath, indicatorsPath} from '../indicator/result.ts'
import {
  countMissingResults,
  listMissingIndicatorResults,
  listRecentOutdatedReports,
  listReportsToVerify,
  loadAgreementTitleParts,
} from '../report/report.store.ts'
import {agreementReportPath} from '../report/report.ts'
import {nameReport} from './agreement.deadlines.ts'
import {agreementsPath} from './agreement.ts'

type Report = {agreementId: string; period: number}

/**
 * Builds a task item for each report, labelled by agreement and period. It links to the report's page, where the report
 * is submitted and verified.
 */
async function reportItems(db: Reader, reports: readonly Report[]): Promise<TaskItem[]> {
  const names = await loadAgreementTitleParts(
    db,
    reports.map(({agreementId}) => agreementId),
  )
  return reports.flatMap(({agreementId, period}) =>
    names
      .filter(({id}) => id === agreementId)
      .map((agreement) => ({
        about: nameReport({...agreement, period}),
        form: agreementReportPath(agreementId, period),
      })),
  )
}

/**
 * Lists the user's undated tasks on agreements: outdated or unverified reports, and missing results of the indicators
 * that the user is responsible for.
 */
export const agreementTasks: TaskLoader = async ({db, clock}, {actor, ability}) => {
  const today = clock.today()
  const [results, unverified, outdated] = await Promise.all([
    actor.officialId === null ? 0 : countMissingResults(db, ability, today),
    canSome(ability, 'verify', 'Agreement') ? listReportsToVerify(db, ability) : [],
    canSome(ability, 'reopen', 'Agreement') ? listRecentOutdatedReports(db, ability, 'reopen', today) : [],
  ])
  const waiting = `${agreementsPath}#waiting`
  const tasks: Task[] = []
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
