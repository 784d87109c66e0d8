// Tasks about findings and document requests: for the auditors, and as figures for the governor.
import {can} from '#core'
import {countTask, type ReadTasks} from '#services/tasks'
import {agenciesById} from '../../../agencies.ts'
import {countOwed} from '../../../fieldwork/request/document-request.store.ts'
import {requestsPath} from '../../../fieldwork/request/document-request.ts'
import {countReplies} from '../others/others.store.ts'
import {findingCounts, firstDueOn} from './board.counts.store.ts'
import {unitsInspected} from './board.store.ts'
import {type BoardFilter, boardFields, boardPath} from './board.ts'

/** How many agencies are named. */
const maxAgencies = 5

export const followUpTasks: ReadTasks = async ({db, clock}, {ability}) => {
  const units = await unitsInspected(db, ability)
  if (units.length === 0) return []
  const today = clock.today()
  const [counts, dueOn, replies, late] = await Promise.all([
    findingCounts(db, units, today),
    firstDueOn(db, units, today),
    countReplies(db, ability, today),
    countOwed(db, ability, 'ask', today),
  ])
  const board = (more: Omit<BoardFilter, 'order'>) => boardPath(boardFields({order: 'due', ...more}))
  const works = units.some((unitId) => can(ability, 'follow-up', 'Finding', {unitId}))
  if (!works) {
    const agencies = await agenciesById(db)
    // only the JSON of the page names the agencies
    const overdue = counts.overdueOf.slice(0, maxAgencies).flatMap(({agencyId, count}) =>
      countTask('followUp.tile.overdueOf', count, board({what: 'overdue', agency: agencyId}), {
        label: {key: 'followUp.tile.overdueOf', values: {agency: agencies.get(agencyId)?.name ?? ''}},
        notice: 'none',
      }),
    )
    return [
      ...countTask('followUp.tile.overdueAll', counts.overdue, board({what: 'overdue'}), {tone: 'info'}),
      ...countTask('others.tile.late', replies.late, board({what: 'reply'}), {tone: 'info'}),
      ...overdue,
    ]
  }
  return [
    ...countTask('followUp.tile.verification', counts.verification, board({what: 'verification'})),
    ...(units.some((unitId) => can(ability, 'extend', 'Finding', {unitId}))
      ? countTask('followUp.tile.extension', counts.extension, board({what: 'extension'}))
      : []),
    ...countTask('followUp.tile.closure', counts.closure, board({what: 'closure'})),
    ...countTask('followUp.tile.answered', counts.answered, board({state: 'responded'}), {tone: 'info'}),
    ...late.byEngagement.flatMap(({engagementId, title, count, firstDueOn}) =>
      countTask('followUp.tile.requestsLate', Number(count), requestsPath(engagementId), {
        about: {key: 'myWork.within', values: {title}},
        dueOn: firstDueOn,
      }),
    ),
    ...countTask('followUp.tile.overdue', counts.overdue, board({what: 'overdue'}), {dueOn}),
  ]
}
