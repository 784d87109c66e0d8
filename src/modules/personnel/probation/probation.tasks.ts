import {canSome} from '#core'
import {asText} from '#services/briefing'
import type {ReadTasks, Task} from '#services/tasks'
import {fullName} from '#thai'
import {officialPath} from '../official/official.ts'
import {begunOn, probationCounts} from './probation.store.ts'
import {evaluationPath, evaluationsOf, type OnProbation, probationLaw, probationsPath, standingOf} from './probation.ts'

const mostNamed = 3

/** Overdue evaluations: a few by name, more as one count with the earliest day. */
export const probationTasks: ReadTasks = async (deps, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const [counts, law] = await Promise.all([probationCounts(deps.db, ability), probationLaw(deps)])
  const overdue = <Row extends OnProbation>(rows: Row[]) =>
    rows
      .map((row) => ({...row, ...evaluationsOf(row, law)}))
      .filter((row) => standingOf(row, deps.clock.today()) === 'overdue')
  const groups = overdue(counts)
  const count = groups.reduce((sum, group) => sum + Number(group.count), 0)
  if (count === 0) return []
  const [dueOn = null] = groups.map(({next}) => next).sort()
  const label = {key: 'personnel.tile.probation'}
  const all = {label, count, href: `${probationsPath}?tab=overdue`, dueOn}
  if (count > mostNamed) return [all]
  const days = groups.flatMap(({onProbationSince}) => onProbationSince ?? [])
  const named = overdue(await begunOn(deps.db, ability, days)).map(
    (row): Task => ({
      label,
      about: asText(fullName(row)),
      href: officialPath(row.id),
      form: evaluationPath(row.id),
      dueOn: row.next,
    }),
  )
  return [{...all, notice: 'none'}, ...named]
}
