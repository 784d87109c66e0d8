// The rows of `awaits` that count tasks which also have rows of their own. They remain in the JSON for API compatibility.
import {type Caller, canSome} from '#core'
import {buildSummaryTask, type Task} from '#services/tasks'
import {type Day, fiscalYearOf} from '#thai'

export function buildLegacySummaries(tasks: readonly Task[], {ability}: Caller, today: Day): Task[] {
  const withLabel = (...keys: string[]) => tasks.filter(({label}) => keys.includes(label.key))
  const isOverdue = ({dueOn}: Task) => Boolean(dueOn && dueOn < today)
  const summarise = (key: string, counted: readonly Task[], href: string) => {
    const [dueOn = null] = counted.flatMap((task) => task.dueOn ?? []).sort()
    return buildSummaryTask(key, counted.length, href, {dueOn, notice: 'none'})
  }
  const unstarted = tasks.filter(({verb, dueOn}) => verb?.key === 'myWork.step.begins' && dueOn && dueOn <= today)
  const onlyUnstarted = unstarted.length === 1 ? unstarted[0] : undefined
  const probations = canSome(ability, 'draft', 'Order') ? withLabel('personnel.tile.probation') : []
  return [
    ...summarise('auditee.tile.requests', withLabel('auditee.task.request'), '/audits#requests'),
    ...summarise(
      'auditee.tile.toAnswer',
      withLabel('auditee.task.to-answer', 'auditee.task.returned'),
      '/audits#findings',
    ),
    ...summarise('auditee.tile.overdue', withLabel('auditee.task.to-act').filter(isOverdue), '/audits#findings'),
    ...summarise('schedule.tile.late', unstarted, onlyUnstarted?.href ?? `/audit/schedule?year=${fiscalYearOf(today)}`),
    ...summarise(
      'personnel.tile.probation',
      probations.filter(isOverdue),
      '/personnel/officials/probations?tab=overdue',
    ),
  ]
}
