import {buildTaskItemsIfSingle, type TaskLoader} from '#services/tasks'
import {countUrgentFindings} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {loadUrgentReportDeadline, urgentFindingsPath, urgentReportStatus} from './urgent.ts'

export const urgentReportTasks: TaskLoader = async (deps, {ability}) => {
  const {count, since, id, title} = await countUrgentFindings(deps.db, ability)
  if (since === null) return []
  const today = deps.clock.today()
  const clock = await loadUrgentReportDeadline(deps, deps.db, today)
  const {late, dueOn = null} = urgentReportStatus({seriousNotedOn: since, seriousReportedOn: null}, clock, today) ?? {}
  const named = buildTaskItemsIfSingle(count, {
    about: {key: 'myWork.within', values: {title}},
    form: `${findingPath(id)}/urgent-report`,
  })
  return [
    {
      label: {key: 'finding.urgent.tile'},
      count,
      href: urgentFindingsPath,
      tone: late ? 'breached' : 'due',
      dueOn,
      ...named,
    },
  ]
}
