import {canSome} from '#core'
import {idsOf} from '#lib'
import {countTask, type ReadTasks} from '#services/tasks'
import {fiscalYearOf} from '#thai'
import {certificatesPath} from './certificate/certificate.ts'
import {countDue} from './contract/contract.store.ts'
import {contractsPath, foreseenUntil} from './contract/contract.ts'
import {timelines} from './departure/departure.store.ts'
import {retiredSince} from './departure/departure.ts'
import {unreadRefusals} from './leave/leave.store.ts'
import {leavePath, leavesPath} from './leave/leave.ts'
import {waitingFor} from './leave/waiting.ts'
import {scopeOf} from './official/list/list.ts'
import {officialPath} from './official/official.ts'
import {countOrdersToNumber} from './order/list/list.store.ts'
import {ordersPath} from './order/order.ts'
import {requestsPath} from './owner/correction-request.ts'
import {countUnread, countWaiting} from './requests.store.ts'
import {retirementsPath, spanOf} from './retirement/retirement-filter.ts'
import {countAllRetirements, pastRetirement} from './retirement/retirements.store.ts'

const figure = (key: string, count: number, href: string) =>
  countTask(key, count, href, {tone: 'info', about: {key: `${key}About`}})

export const retiring: ReadTasks = async ({db, clock}, {ability}) => {
  if (scopeOf(ability, 'read').units?.length === 0) return []
  const year = fiscalYearOf(clock.today())
  const count = await countAllRetirements(db, ability, spanOf(year))
  return figure('personnel.tile.retiring', count, `${retirementsPath}?to=${year}`)
}

export const exitsToRecord: ReadTasks = async ({db, clock}, {ability}) => {
  const ids = idsOf(await pastRetirement(db, ability, clock.today()))
  const timelineOf = await timelines(db, ids, 'expected')
  const days = ids.flatMap((id) => retiredSince(timelineOf(id), clock.today()) ?? []).sort()
  return countTask('personnel.tile.exits', days.length, retirementsPath, {dueOn: days[0] ?? null})
}

export const ordersToNumber: ReadTasks = async ({db}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const count = await countOrdersToNumber(db, ability)
  return countTask('personnel.tile.toNumber', count, `${ordersPath}?state=approved`)
}

export const contractsEnding: ReadTasks = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const due = await countDue(db, ability, foreseenUntil(clock.today()))
  return figure('personnel.tile.contracts', due, contractsPath)
}

export const requestsWaiting: ReadTasks = async ({db}, {ability}) =>
  countTask('entry.waiting', await countWaiting(db, ability, 'correctionRequest'), requestsPath)

export const certificatesWaiting: ReadTasks = async ({db}, {ability}) =>
  countTask('certificate.tile', await countWaiting(db, ability, 'certificate'), certificatesPath)

export const leaveWaiting: ReadTasks = async ({db}, caller) =>
  countTask('leave.tile', (await waitingFor(db, caller)).length, leavesPath)

export const ownNews: ReadTasks = async ({db, clock}, {actor: {officialId}}) => {
  if (officialId === null) return []
  const unread = await countUnread(db, officialId, clock.now())
  return countTask('entry.owner.news', unread, `${officialPath(officialId)}/owner`, {tone: 'info'})
}

export const leaveRefused: ReadTasks = async ({db, clock}, {actor: {officialId}}) =>
  (officialId === null ? [] : await unreadRefusals(db, officialId, clock.now())).map(({subjectId, type}) => ({
    label: {key: type === 'personnel.leave.refused' ? 'leave.task.refused' : 'leave.task.cancellationRefused'},
    about: {key: 'leave.many'},
    href: leavePath(subjectId),
  }))
