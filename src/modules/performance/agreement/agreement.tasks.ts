import {canSome} from '#core'
import type {ReadTasks, Task} from '#services/tasks'
import {dashboardPath} from '../dashboard/reading.ts'
import {indicatorsPath} from '../indicator/result.ts'
import {recentlyOutdated, reportsMissing, reportsToVerify, resultsMissing} from '../report/report.store.ts'
import {reportPath} from '../report/report.ts'
import {agreementPath, agreementsPath} from './agreement.ts'

/** Reports that are overdue, outdated or unverified, and indicators the reader answers for that still lack a result. */
export const agreementTasks: ReadTasks = async ({db, clock}, {actor, ability}) => {
  const today = clock.today()
  const reports = canSome(ability, 'report', 'Agreement')
  const [{count, returned, agreementId}, results, unverified, outdated] = await Promise.all([
    reports || canSome(ability, 'read', 'Agreement')
      ? reportsMissing(db, ability, today, reports ? 'report' : 'read')
      : {count: 0, returned: 0, agreementId: null},
    actor.officialId === null ? 0 : resultsMissing(db, ability, today),
    canSome(ability, 'verify', 'Agreement') ? reportsToVerify(db, ability) : [],
    canSome(ability, 'reopen', 'Agreement') ? recentlyOutdated(db, ability, 'reopen', today) : [],
  ])
  const waiting = `${agreementsPath}#waiting`
  const tasks: Task[] = []
  const about =
    returned > 0
      ? {key: 'agreement.tile.returnedAbout', values: {count: returned}}
      : {key: 'agreement.tile.reportsAbout'}
  if (count > 0 && reports) {
    const href = count === 1 && agreementId ? `${agreementPath(agreementId)}#reports` : waiting
    tasks.push({label: {key: 'agreement.tile.reports'}, about, count, href})
  } else if (count > 0)
    tasks.push({label: {key: 'agreement.tile.late'}, about, count, href: `${dashboardPath}#waiting`, tone: 'info'})
  if (results > 0) tasks.push({label: {key: 'agreement.tile.results'}, count: results, href: indicatorsPath})
  for (const [key, all] of [
    ['agreement.tile.outdated', outdated],
    ['agreement.tile.verify', unverified],
  ] as const)
    for (const {agreementId: id, period} of all.slice(0, 1))
      tasks.push({label: {key}, count: all.length, href: all.length === 1 ? reportPath(id, period) : waiting})
  return tasks
}
