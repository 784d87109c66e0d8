import {can, canSome} from '#core'
import {idsOf} from '#lib'
import {asText} from '#services/briefing'
import {countTask, maxItems, type ReadTasks, readItems} from '#services/tasks'
import {fiscalYearOf, fullName} from '#thai'
import {certificatesPath} from './certificate/certificate.ts'
import {countDue} from './contract/contract.store.ts'
import {contractsPath, foreseenUntil} from './contract/contract.ts'
import {timelines} from './departure/departure.store.ts'
import {retiredSince} from './departure/departure.ts'
import {unreadRefusals} from './leave/leave.store.ts'
import {leaveOfPath, leavePath, leavesPath} from './leave/leave.ts'
import {may, waitingFor} from './leave/waiting.ts'
import {scopeOf} from './official/list/list.ts'
import {officialPath} from './official/official.ts'
import {countOrdersToNumber, listOrdersToNumber} from './order/list/list.store.ts'
import {orderPath, ordersPath} from './order/order.ts'
import {requestsPath} from './owner/correction-request.ts'
import {countUnread, waitingCertificates, waitingCorrections} from './requests.store.ts'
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
  const rows = await pastRetirement(db, ability, clock.today())
  const timelineOf = await timelines(db, idsOf(rows), 'expected')
  // Link to the personnel file, where the user can record either the departure or an extension of service.
  const items = rows.flatMap((row) => {
    const dueOn = retiredSince(timelineOf(row.id), clock.today())
    return dueOn ? [{about: asText(fullName(row)), form: officialPath(row.id), dueOn}] : []
  })
  const [dueOn = null] = items.map((item) => item.dueOn).sort()
  return countTask('personnel.tile.exits', items.length, retirementsPath, {dueOn, items})
}

export const ordersToNumber: ReadTasks = async ({db}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const count = await countOrdersToNumber(db, ability)
  const named = await readItems(count, async () =>
    (await listOrdersToNumber(db, ability, maxItems)).map((order) => ({
      about: asText(order.subject),
      form: can(ability, 'draft', 'Order', order) ? `${orderPath(order.id)}/issue` : orderPath(order.id),
    })),
  )
  return countTask('personnel.tile.toNumber', count, `${ordersPath}?state=approved`, {isFromPaper: true, ...named})
}

export const contractsEnding: ReadTasks = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const due = await countDue(db, ability, foreseenUntil(clock.today()))
  return figure('personnel.tile.contracts', due, contractsPath).map((task) => ({...task, kind: 'note' as const}))
}

export const requestsWaiting: ReadTasks = async ({db}, {ability}) => {
  const rows = await waitingCorrections(db, ability)
  const items = rows.map((row) => ({about: asText(fullName(row)), form: `${requestsPath}#request-${row.id}`}))
  return countTask('entry.waiting', rows.length, requestsPath, {kind: 'request', items})
}

export const certificatesWaiting: ReadTasks = async ({db}, {ability}) => {
  const rows = await waitingCertificates(db, ability)
  const items = rows.map((row) => ({
    about: {
      key: row.withSalary === 1 ? 'certificate.task.withSalary' : 'certificate.task.withoutSalary',
      values: {request: [fullName(row), row.purpose].filter(Boolean).join(' · '), at: row.askedAt},
    },
    form: `${certificatesPath}/${row.id}/issue`,
  }))
  return countTask('certificate.tile', rows.length, certificatesPath, {kind: 'request', items})
}

export const leaveWaiting: ReadTasks = async ({db}, caller) => {
  const items = (await waitingFor(db, caller)).map((row) => ({
    about: {
      key: row.cancelFrom === null ? 'leave.task.about' : 'leave.task.aboutCancellation',
      values: {name: fullName(row), day: row.cancelFrom ?? row.fromDay},
    },
    form: `${leavePath(row.id)}/decision`,
    isFromPaper: may(caller.ability, 'record', row),
  }))
  return countTask('leave.tile', items.length, leavesPath, {kind: 'request', items})
}

export const ownNews: ReadTasks = async ({db, clock}, {actor: {officialId}}) => {
  if (officialId === null) return []
  const unread = await countUnread(db, officialId, clock.now())
  return countTask('entry.owner.news', unread, `${officialPath(officialId)}/owner`, {
    tone: 'info',
    kind: 'request',
    verb: {key: 'entry.owner.readNews'},
  })
}

export const leaveBalanceLink: ReadTasks = async (_, {actor: {officialId}}) =>
  officialId === null
    ? []
    : [{label: {key: 'leave.task.balance'}, href: leaveOfPath(officialId), tone: 'neutral', kind: 'note'}]

export const leaveRefused: ReadTasks = async ({db, clock}, {actor: {officialId}}) =>
  (officialId === null ? [] : await unreadRefusals(db, officialId, clock.now())).map(({subjectId, type}) => ({
    label: {key: type === 'personnel.leave.refused' ? 'leave.task.refused' : 'leave.task.cancellationRefused'},
    about: {key: 'leave.many'},
    href: leavePath(subjectId),
  }))
