// Helpers for the audit module's sources of deadlines.
import type {Caller, Deps} from '#core'
import {
  type DeadlineList,
  defineDeadlineSource,
  defineTaskSource,
  type OverdueSummary,
  type TaskLoader,
  type TaskSource,
} from '#services/tasks'
import type {Day} from '#thai'
import {listOwnAuditTeams} from './tasks.store.ts'

export type Dated<Row> = Row & {dueOn: Day}

/** A kind of work whose rows usually, but not always, have a due date. */
export type OpenWork<Row extends {dueOn: Day | null}> = Pick<DeadlineList<Dated<Row>>, 'rules' | 'summariseOverdue'> & {
  list(deps: Deps): Promise<readonly Row[]>
  toTasks(deps: Deps, caller: Parameters<TaskLoader>[1], open: readonly Row[]): ReturnType<TaskLoader>
}

export const selectDeadlines = <Row extends {dueOn: Day | null}>(work: OpenWork<Row>): DeadlineList<Dated<Row>> => ({
  ...work,
  list: async (deps) => (await work.list(deps)).filter((row): row is Dated<Row> => row.dueOn !== null),
})

/** Puts the rows with a due date on the list of deadlines, and the others in a queue. */
export function defineOpenWorkSources<Row extends {dueOn: Day | null}>(
  concerns: TaskSource['concerns'],
  work: OpenWork<Row>,
): TaskSource[] {
  return [
    defineDeadlineSource(concerns, selectDeadlines(work)),
    defineTaskSource(concerns, async (deps, caller) => {
      const undated = (await work.list(deps)).filter(({dueOn}) => dueOn === null)
      return undated.length > 0 ? work.toTasks(deps, caller, undated) : []
    }),
  ]
}

/**
 * Returns a function that checks whether the user is on an engagement's team, or has the given role in it. The function
 * returns true for null, because a finding without an engagement concerns every auditor.
 */
export async function loadTeamCheck({db, clock}: Pick<Deps, 'db' | 'clock'>, {actor: {officialId}}: Caller) {
  const teams = officialId === null ? [] : await listOwnAuditTeams(db, {officialId, today: clock.today()})
  return (id: string | null, role?: 'lead'): boolean =>
    id === null || teams.some((team) => team.engagementId === id && (!role || team.role === role))
}

/** Summarises overdue work for the briefing, with one line for each page. `list` is the message key of its name. */
export function summariseByPage(
  list: string,
  href: string,
  overdue: readonly {title: string; href: string; dueOn: Day}[],
): OverdueSummary[] {
  const oldestFirst = overdue.toSorted((one, other) => one.dueOn.localeCompare(other.dueOn))
  const lines = [...Map.groupBy(oldestFirst, (row) => row.href).values()].flatMap(
    ([first, ...others]): OverdueSummary['lines'][number] | [] => {
      if (!first) return []
      const count = others.length + 1
      return {
        text: {key: 'monday.of', values: {list, of: first.title}},
        note: count > 1 ? {key: 'monday.count', values: {count}} : {key: 'myWork.late.due', values: {day: first.dueOn}},
        href: first.href,
        count,
      }
    },
  )
  return lines.length > 0 ? [{count: overdue.length, list, href, lines}] : []
}
