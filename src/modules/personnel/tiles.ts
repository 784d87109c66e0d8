import {canSome, type Module} from '#core'
import {type Tile, tilesOf} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {certificatesPath} from './certificate/certificate.ts'
import {countDue} from './contract/contract.store.ts'
import {contractsPath, foreseenUntil} from './contract/contract.ts'
import {firstSteps} from './first-steps.ts'
import {keyingTiles} from './liaison/tasks.ts'
import {scopeOf} from './official/list/list.ts'
import {officialPath} from './official/official.ts'
import {countOrdersToNumber} from './order/list/list.store.ts'
import {ordersPath} from './order/order.ts'
import {requestsPath} from './owner/correction-request.ts'
import {probationCounts} from './probation/probation.store.ts'
import {evaluationsOf, probationLaw, probationsPath, standingOf} from './probation/probation.ts'
import {countUnread, countWaiting} from './requests.store.ts'
import {retirementsPath, spanOf} from './retirement/retirement-filter.ts'
import {countAllRetirements} from './retirement/retirements.store.ts'

type Tiles = NonNullable<Module['tiles']>

const counted = (key: string, count: number, href: string, tone: Tile['tone'] = 'due'): Tile[] =>
  count > 0 ? [{label: {key}, count, href, tone}] : []

const retiring: Tiles = async ({db, clock}, {ability}) => {
  if (scopeOf(ability, 'read').units?.length === 0) return []
  const year = fiscalYearOf(clock.today())
  const count = await countAllRetirements(db, ability, spanOf(year))
  return counted('personnel.tile.retiring', count, `${retirementsPath}?to=${year}`, 'info')
}

const ordersToNumber: Tiles = async ({db}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const count = await countOrdersToNumber(db, ability)
  return counted('personnel.tile.toNumber', count, `${ordersPath}?state=approved`)
}

const contractsEnding: Tiles = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const due = await countDue(db, ability, foreseenUntil(clock.today()))
  return counted('personnel.tile.contracts', due, contractsPath, 'info')
}

const probationsOverdue: Tiles = async (deps, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const [counts, law] = await Promise.all([probationCounts(deps.db, ability), probationLaw(deps)])
  const today = deps.clock.today()
  const overdue = counts.filter((each) => standingOf(evaluationsOf(each, law), today) === 'overdue')
  const sum = overdue.reduce((before, {count}) => before + Number(count), 0)
  return counted('personnel.tile.probation', sum, `${probationsPath}?tab=overdue`)
}

const requestsWaiting: Tiles = async ({db}, {ability}) =>
  canSome(ability, 'answer', 'CorrectionRequest')
    ? counted('entry.waiting', await countWaiting(db, ability, 'correctionRequest'), requestsPath)
    : []

const certificatesWaiting: Tiles = async ({db}, {ability}) =>
  canSome(ability, 'issue', 'Certificate')
    ? counted('certificate.tile', await countWaiting(db, ability, 'certificate'), certificatesPath)
    : []

const ownNews: Tiles = async ({db, clock}, {actor: {officialId}}) => {
  if (officialId === null) return []
  const unread = await countUnread(db, officialId, clock.now())
  return counted('entry.owner.news', unread, `${officialPath(officialId)}/owner`, 'info')
}

/** The tiles on the home page, in this order. */
export const tiles = tilesOf(
  firstSteps,
  retiring,
  ordersToNumber,
  contractsEnding,
  probationsOverdue,
  requestsWaiting,
  certificatesWaiting,
  keyingTiles,
  ownNews,
)
