import {type ReadTasks, soleItem} from '#services/tasks'
import {countUrgent} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {urgentClock, urgentPath, urgentStanding} from './urgent.ts'

export const urgentTasks: ReadTasks = async (deps, {ability}) => {
  const {count, since, id, title} = await countUrgent(deps.db, ability)
  if (since === null) return []
  const today = deps.clock.today()
  const clock = await urgentClock(deps, deps.db, today)
  const {late, dueOn = null} = urgentStanding({seriousNotedOn: since, seriousReportedOn: null}, clock, today) ?? {}
  const named = soleItem(count, {
    about: {key: 'myWork.within', values: {title}},
    form: `${findingPath(id)}/urgent-report`,
  })
  return [
    {label: {key: 'finding.urgent.tile'}, count, href: urgentPath, tone: late ? 'breached' : 'due', dueOn, ...named},
  ]
}
