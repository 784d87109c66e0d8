import {canSome, type Module} from '#core'
import {type Tile, tilesOf} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {certificatesPath} from './certificate/certificate.ts'
import {countDue} from './contract/contract.store.ts'
import {contractsPath, foreseenUntil} from './contract/contract.ts'
import {firstSteps} from './first-steps.ts'
import {unreadRefusals} from './leave/leave.store.ts'
import {leavePath, leavesPath} from './leave/leave.ts'
import {waitingFor} from './leave/waiting.ts'
import {keyingTiles, letterTasks} from './liaison/tasks.ts'
import {lostRoleTasks} from './official/forthcoming/index.ts'
import {scopeOf} from './official/list/list.ts'
import {officialPath} from './official/official.ts'
import {countOrdersToNumber} from './order/list/list.store.ts'
import {ordersPath} from './order/order.ts'
import {requestsPath} from './owner/correction-request.ts'
import {probationTiles} from './probation/probation.tiles.ts'
import {countUnread, countWaiting} from './requests.store.ts'
import {retirementsPath, spanOf} from './retirement/retirement-filter.ts'
import {countAllRetirements} from './retirement/retirements.store.ts'

type Tiles = NonNullable<Module['tiles']>

const counted = (key: string, count: number, href: string, more: Partial<Tile> = {}): Tile[] =>
  count > 0 ? [{label: {key}, count, href, tone: 'due', ...more}] : []

const figure = (key: string, count: number, href: string) =>
  counted(key, count, href, {tone: 'info', about: {key: `${key}About`}})

const retiring: Tiles = async ({db, clock}, {ability}) => {
  if (scopeOf(ability, 'read').units?.length === 0) return []
  const year = fiscalYearOf(clock.today())
  const count = await countAllRetirements(db, ability, spanOf(year))
  return figure('personnel.tile.retiring', count, `${retirementsPath}?to=${year}`)
}

const ordersToNumber: Tiles = async ({db}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const count = await countOrdersToNumber(db, ability)
  return counted('personnel.tile.toNumber', count, `${ordersPath}?state=approved`)
}

const contractsEnding: Tiles = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const due = await countDue(db, ability, foreseenUntil(clock.today()))
  return figure('personnel.tile.contracts', due, contractsPath)
}

const requestsWaiting: Tiles = async ({db}, {ability}) =>
  canSome(ability, 'answer', 'CorrectionRequest')
    ? counted('entry.waiting', await countWaiting(db, ability, 'correctionRequest'), requestsPath)
    : []

const certificatesWaiting: Tiles = async ({db}, {ability}) =>
  canSome(ability, 'issue', 'Certificate')
    ? counted('certificate.tile', await countWaiting(db, ability, 'certificate'), certificatesPath)
    : []

const leaveWaiting: Tiles = async ({db}, caller) =>
  counted('leave.tile', (await waitingFor(db, caller)).length, leavesPath)

const ownNews: Tiles = async ({db, clock}, {actor: {officialId}}) => {
  if (officialId === null) return []
  const unread = await countUnread(db, officialId, clock.now())
  return counted('entry.owner.news', unread, `${officialPath(officialId)}/owner`, {tone: 'info'})
}

/** The tiles on the home page, in this order. */
export const tiles = tilesOf(
  firstSteps,
  retiring,
  ordersToNumber,
  contractsEnding,
  probationTiles,
  requestsWaiting,
  certificatesWaiting,
  leaveWaiting,
  keyingTiles,
  ownNews,
)

const leaveRefused: NonNullable<Module['tasks']> = async ({db, clock}, {actor: {officialId}}) =>
  (officialId === null ? [] : await unreadRefusals(db, officialId, clock.now())).map(({subjectId, type}) => ({
    label: {key: type === 'personnel.leave.refused' ? 'leave.task.refused' : 'leave.task.cancellationRefused'},
    about: {key: 'leave.many'},
    href: leavePath(subjectId),
    dueOn: null,
  }))

export const tasks: NonNullable<Module['tasks']> = async (deps, caller) =>
  (await Promise.all([letterTasks(deps, caller), lostRoleTasks(deps, caller), leaveRefused(deps, caller)])).flat()
