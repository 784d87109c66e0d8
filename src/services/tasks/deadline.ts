// The list of open deadlines. Each kind of deadline has one source, which lists its rows once for all users. Who owes a
// row, and whether the row is late, are worked out when the list is read. Today, the navigation's counts, the briefing,
// calendars and mail all read the same tasks.
//
// A deadline is stored once. A rule's deadline is stored in `rule_result`, and a deadline that somebody typed is a
// column of its record.
//
// To add a deadline:
// - A rule with `dueOn` needs no code. Its open results go to the users who may read the record and pass the subject's
//   `mayMend`, except the province's leaders, who find overdue results in the briefing. The rule's subject can change
//   the wording with `deadlineTask`, and the owner with `owesDeadline`.
// - For a typed deadline, list a `defineDeadlineSource` in the module's `tasks`. A queue without a due date, such as
//   signatures, uses `defineTaskSource` instead.
// - A source can also present a rule, for example because the owner cannot read the record. That source names the rule
//   in `rules` and takes its rows from `listRuleDeadlines`. It gives each task the result's `formatResultKey` as its
//   `duty`, by which `test/sweeps/duties/scenarios.ts` finds the row.
// - A card that counts overdue work reads the same source with `listOverdueDeadlines`.
import {type Caller, type Deps, listEnabledModules} from '#core'
import {hasExpiredToday} from './collect.ts'
import type {CallerWithAccount, Deadline, DeadlineList, OverdueSummary, TaskAudience, TaskSource} from './source.ts'
import type {Task} from './task.ts'

export function defineDeadlineSource<Row extends Deadline>(
  concerns: TaskAudience,
  deadlines: DeadlineList<Row>,
): TaskSource {
  async function read(deps: Deps, caller: CallerWithAccount): Promise<Task[]> {
    const open = await deadlines.list(deps)
    return open.length > 0 ? deadlines.toTasks(deps, caller, open) : []
  }
  return {concerns, read, deadlines}
}

/** Lists the overdue deadlines of one source. A deadline is still in time on its last day, unless it is counted in hours. */
export async function listOverdueDeadlines<Row extends Deadline>(
  deps: Deps,
  deadlines: Pick<DeadlineList<Row>, 'list'>,
): Promise<Row[]> {
  const today = deps.clock.today()
  return (await deadlines.list(deps)).filter((each) => each.dueOn < today || hasExpiredToday(each, deps.clock))
}

/** Summarises every kind of overdue deadline that the user may read. The kind with the oldest deadline comes first. */
export async function summariseOverdueDeadlines(deps: Deps, caller: Caller): Promise<OverdueSummary[]> {
  const lists = listEnabledModules(deps, caller).flatMap(({tasks = []}) => tasks.flatMap((it) => it.deadlines ?? []))
  const summaries = lists.map(async (deadlines) => {
    if (!deadlines.summariseOverdue) return []
    const overdue = await listOverdueDeadlines(deps, deadlines)
    const [oldest] = overdue.map(({dueOn}) => dueOn).sort()
    return oldest ? {oldest, own: await deadlines.summariseOverdue(deps, caller, overdue)} : []
  })
  return (await Promise.all(summaries))
    .flat()
    .sort((one, other) => one.oldest.localeCompare(other.oldest))
    .flatMap(({own}) => own)
}

/** Summarises overdue deadlines as a count that names no record. `list` is the message key that names them. */
export const summariseAsOneLine = (list: string, href: string, count: number): OverdueSummary[] =>
  count > 0
    ? [{count, list, href, lines: [{text: {key: list}, note: {key: 'monday.count', values: {count}}, href, count}]}]
    : []
