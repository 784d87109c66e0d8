import {type Ability, canSome, type Reader} from '#core'
import {pluckIds, sumCounts} from '#lib'
import {literalMessage} from '#services/briefing'
import {buildSummaryTask, maxTaskItems, type Task, type TaskLoader} from '#services/tasks'
import {type Day, fullName} from '#thai'
import {officialPath} from '../official/official.ts'
import {findPendingOrdersByOfficial} from '../order/list/list.store.ts'
import {countProbationersByProgress, listProbationersByStartDate} from './probation.store.ts'
import {
  calculateProbationSchedule,
  loadProbationRules,
  type ProbationProgress,
  type ProbationTab,
  probationEvaluationPath,
  probationsPath,
  resolveProbationStatus,
} from './probation.ts'

/** Up to this many overdue evaluations get one notification each. A larger number is notified as one count. */
const maxNotified = 3

/** The officials with one probation status. `named` is empty if there are too many to list on the Today page. */
type Group = {count: number; dueOn: Day | null; named: {id: string; name: string; next: Day | null}[]}

/**
 * Lists HR's tasks about officials on probation. They cover overdue evaluations, and officials who have been fully
 * evaluated but still need an order that states the result.
 */
export const probationTasks: TaskLoader = async (deps, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const [counts, law] = await Promise.all([countProbationersByProgress(deps.db, ability), loadProbationRules(deps)])
  async function readGroup(status: ProbationTab): Promise<Group> {
    const select = <Row extends ProbationProgress>(rows: Row[]) =>
      rows
        .map((row) => ({...row, ...calculateProbationSchedule(row, law)}))
        .filter((row) => resolveProbationStatus(row, deps.clock.today()) === status)
    const alike = select(counts)
    const count = sumCounts(alike.map((each) => Number(each.count)))
    const [dueOn = null] = alike.map(({next}) => next).sort()
    const days = alike.flatMap(({onProbationSince}) => onProbationSince ?? [])
    const rows =
      count === 0 || count > maxTaskItems ? [] : select(await listProbationersByStartDate(deps.db, ability, days))
    return {count, dueOn, named: rows.map((row) => ({id: row.id, name: fullName(row), next: row.next}))}
  }
  const [overdue, evaluated] = await Promise.all([readGroup('overdue'), readGroup('evaluated')])
  return [...evaluationTasks(overdue), ...(await resultOrderTasks(deps.db, ability, evaluated))]
}

function evaluationTasks({count, dueOn, named}: Group): Task[] {
  if (count === 0) return []
  const label = {key: 'personnel.tile.probation'}
  const all = {label, count, href: `${probationsPath}?tab=overdue`, dueOn}
  const itemOf = ({id, name, next}: Group['named'][number]) => ({
    about: literalMessage(name),
    form: probationEvaluationPath(id),
    dueOn: next,
  })
  if (count > maxNotified) return [{...all, items: named.map(itemOf)}]
  return [{...all, notice: 'none'}, ...named.map((row) => ({label, href: officialPath(row.id), ...itemOf(row)}))]
}

/**
 * Builds the tasks for officials who await the order on their probation result. Evaluations do not record whether the
 * official passed, so the tasks open the probation list, where HR can draft either a pass or a fail order.
 */
async function resultOrderTasks(db: Reader, ability: Ability, {count, named}: Group): Promise<Task[]> {
  const key = 'personnel.tile.probationOrder'
  const list = `${probationsPath}?tab=evaluated`
  if (named.length === 0) return buildSummaryTask(key, count, list)
  const orders = await findPendingOrdersByOfficial(db, ability, pluckIds(named), [
    'probation-passed',
    'probation-failed',
  ])
  return named
    .filter(({id}) => !orders.has(id))
    .map(({id, name}) => ({
      label: {key},
      about: literalMessage(name),
      href: officialPath(id),
      form: list,
      isNextStep: true,
    }))
}
