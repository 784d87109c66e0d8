// Tiles about findings and document requests: for the agency, for the auditors, and as figures for the governor.
import {can, canSome, type Module} from '#core'
import {type Tile, tilesOf} from '#services/tasks'
import {agenciesById} from '../../agencies.ts'
import {agencyCounts} from '../../auditee/notice.store.ts'
import {noticesPath} from '../../auditee/notice.ts'
import {countOwed} from '../../request/document-request.store.ts'
import {requestsPath} from '../../request/document-request.ts'
import {countReplies} from '../others/others.store.ts'
import {findingCounts, firstDueOn} from './board.counts.store.ts'
import {unitsInspected} from './board.store.ts'
import {type BoardFilter, boardFields, boardPath} from './board.ts'

type Tiles = NonNullable<Module['tiles']>

/** How many agencies are named. */
const mostAgencies = 5

const counted = (key: string, count: number, href: string, tone: Tile['tone'], more?: Partial<Tile>): Tile[] =>
  count > 0 ? [{label: {key}, count, href, tone, ...more}] : []

const agencyTiles: Tiles = async ({db, clock}, {ability, actor}) => {
  if (actor.kind !== 'account' || !canSome(ability, 'read', 'AuditNotice')) return []
  const [owed, counts] = await Promise.all([
    countOwed(db, ability, 'deliver'),
    agencyCounts(db, ability, clock.today(), canSome(ability, 'confirm', 'Finding')),
  ])
  const findings = `${noticesPath}#findings`
  const tile = (name: string, count: number, href: string, notice: 'none' | 'decide') =>
    counted(`auditee.tile.${name}`, count, href, 'due', {notice})
  return [
    ...tile('requests', owed.count, `${noticesPath}#requests`, 'none'),
    ...tile('toAnswer', counts.toAnswer, findings, 'none'),
    ...tile('toConfirm', counts.toConfirm, findings, 'decide'),
    ...tile('doneToConfirm', counts.doneToConfirm, findings, 'decide'),
    ...tile('overdue', counts.overdue, findings, 'none'),
  ]
}

const auditTiles: Tiles = async ({db, clock}, {ability, actor}) => {
  if (actor.kind !== 'account') return []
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
    const agencies = await agenciesById(db, ability)
    // only the JSON of the page names the agencies
    const overdue = counts.overdueOf.slice(0, mostAgencies).flatMap(({agencyId, count}) =>
      counted('followUp.tile.overdueOf', count, board({what: 'overdue', agency: agencyId}), 'due', {
        label: {key: 'followUp.tile.overdueOf', values: {agency: agencies.get(agencyId)?.name ?? ''}},
        notice: 'none',
      }),
    )
    return [
      ...counted('followUp.tile.overdueAll', counts.overdue, board({what: 'overdue'}), 'info'),
      ...counted('others.tile.late', replies.late, board({what: 'reply'}), 'info'),
      ...overdue,
    ]
  }
  return [
    ...counted('followUp.tile.verification', counts.verification, board({what: 'verification'}), 'due'),
    ...(units.some((unitId) => can(ability, 'extend', 'Finding', {unitId}))
      ? counted('followUp.tile.extension', counts.extension, board({what: 'extension'}), 'due')
      : []),
    ...counted('followUp.tile.closure', counts.closure, board({what: 'closure'}), 'due'),
    ...counted('followUp.tile.answered', counts.answered, board({state: 'responded'}), 'info'),
    ...counted(
      'followUp.tile.requestsLate',
      late.count,
      late.longest ? requestsPath(late.longest.engagementId) : boardPath([]),
      'due',
      {dueOn: late.longest?.firstDueOn ?? null},
    ),
    ...counted('followUp.tile.overdue', counts.overdue, board({what: 'overdue'}), 'due', {dueOn}),
  ]
}

export const followUpTiles = tilesOf(agencyTiles, auditTiles)
