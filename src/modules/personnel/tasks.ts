import {can, canSome} from '#core'
import {pluckIds} from '#lib'
import {literalMessage} from '#services/briefing'
import {buildSummaryTask, loadTaskItems, maxTaskItems, type TaskLoader} from '#services/tasks'
import {fiscalYearOf, fullName} from '#thai'
import {certificatesPath} from './certificate/certificate.ts'
import {countDueContracts} from './contract/contract.store.ts'
import {contractsPath, getContractRenewalCutoff} from './contract/contract.ts'
import {loadServiceTimelines} from './departure/departure.store.ts'
import {findReachedRetirementDate} from './departure/departure.ts'
import {listUnreadLeaveRejections} from './leave/leave.store.ts'
import {leavePath, leavesPath, officialLeavePath} from './leave/leave.ts'
import {hasLeavePermission, listLeaveAwaitingUser} from './leave/waiting.ts'
import {resolveOfficialScope} from './official/list/list.ts'
import {officialPath} from './official/official.ts'
import {countOrdersAwaitingNumber, listOrdersAwaitingNumber} from './order/list/list.store.ts'
import {orderPath, ordersPath} from './order/order.ts'
import {correctionRequestsPath} from './owner/correction-request.ts'
import {
  countUnreadHrRequestReplies,
  listPendingCertificateRequests,
  listPendingCorrectionRequests,
} from './requests.store.ts'
import {retirementDateRange, retirementsPath} from './retirement/retirement-filter.ts'
import {countAllRetirements, listOverdueRetirements} from './retirement/retirements.store.ts'

const infoCountTask = (key: string, count: number, href: string) =>
  buildSummaryTask(key, count, href, {tone: 'info', about: {key: `${key}About`}})

export const retirementCountTasks: TaskLoader = async ({db, clock}, {ability}) => {
  if (resolveOfficialScope(ability, 'read').units?.length === 0) return []
  const year = fiscalYearOf(clock.today())
  const count = await countAllRetirements(db, ability, retirementDateRange(year))
  return infoCountTask('personnel.tile.retiring', count, `${retirementsPath}?to=${year}`)
}

export const unrecordedRetirementTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const rows = await listOverdueRetirements(db, ability, clock.today())
  const timelineOf = await loadServiceTimelines(db, pluckIds(rows), 'expected')
  // Link to the personnel file, where the user can record either the departure or an extension of service.
  const items = rows.flatMap((row) => {
    const dueOn = findReachedRetirementDate(timelineOf(row.id), clock.today())
    return dueOn ? [{about: literalMessage(fullName(row)), form: officialPath(row.id), dueOn}] : []
  })
  const [dueOn = null] = items.map((item) => item.dueOn).sort()
  return buildSummaryTask('personnel.tile.exits', items.length, retirementsPath, {dueOn, items})
}

export const orderNumberingTasks: TaskLoader = async ({db}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const count = await countOrdersAwaitingNumber(db, ability)
  const named = await loadTaskItems(count, async () =>
    (await listOrdersAwaitingNumber(db, ability, maxTaskItems)).map((order) => ({
      about: literalMessage(order.subject),
      form: can(ability, 'draft', 'Order', order) ? `${orderPath(order.id)}/issue` : orderPath(order.id),
    })),
  )
  return buildSummaryTask('personnel.tile.toNumber', count, `${ordersPath}?state=approved`, {
    isFromPaper: true,
    ...named,
  })
}

export const expiringContractTasks: TaskLoader = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const due = await countDueContracts(db, ability, getContractRenewalCutoff(clock.today()))
  return infoCountTask('personnel.tile.contracts', due, contractsPath).map((task) => ({...task, kind: 'note' as const}))
}

export const correctionRequestTasks: TaskLoader = async ({db}, {ability}) => {
  const rows = await listPendingCorrectionRequests(db, ability)
  const items = rows.map((row) => ({
    about: literalMessage(fullName(row)),
    form: `${correctionRequestsPath}#request-${row.id}`,
  }))
  return buildSummaryTask('entry.waiting', rows.length, correctionRequestsPath, {kind: 'request', items})
}

export const certificateRequestTasks: TaskLoader = async ({db}, {ability}) => {
  const rows = await listPendingCertificateRequests(db, ability)
  const items = rows.map((row) => ({
    about: {
      key: row.withSalary === 1 ? 'certificate.task.withSalary' : 'certificate.task.withoutSalary',
      values: {request: [fullName(row), row.purpose].filter(Boolean).join(' · '), at: row.askedAt},
    },
    form: `${certificatesPath}/${row.id}/issue`,
  }))
  return buildSummaryTask('certificate.tile', rows.length, certificatesPath, {kind: 'request', items})
}

export const pendingLeaveTasks: TaskLoader = async ({db}, caller) => {
  const items = (await listLeaveAwaitingUser(db, caller)).map((row) => ({
    about: {
      key: row.cancelFrom === null ? 'leave.task.about' : 'leave.task.aboutCancellation',
      values: {name: fullName(row), day: row.cancelFrom ?? row.fromDay},
    },
    form: `${leavePath(row.id)}/decision`,
    isFromPaper: hasLeavePermission(caller.ability, 'record', row),
  }))
  return buildSummaryTask('leave.tile', items.length, leavesPath, {kind: 'request', items})
}

export const unreadHrAnswerTasks: TaskLoader = async ({db, clock}, {actor: {officialId}}) => {
  if (officialId === null) return []
  const unread = await countUnreadHrRequestReplies(db, officialId, clock.now())
  return buildSummaryTask('entry.owner.news', unread, `${officialPath(officialId)}/owner`, {
    tone: 'info',
    kind: 'request',
    verb: {key: 'entry.owner.readNews'},
  })
}

export const leaveBalanceShortcutTasks: TaskLoader = async (_, {actor: {officialId}}) =>
  officialId === null
    ? []
    : [{label: {key: 'leave.task.balance'}, href: officialLeavePath(officialId), tone: 'neutral', kind: 'note'}]

export const rejectedLeaveTasks: TaskLoader = async ({db, clock}, {actor: {officialId}}) =>
  (officialId === null ? [] : await listUnreadLeaveRejections(db, officialId, clock.now())).map(
    ({subjectId, type}) => ({
      label: {key: type === 'personnel.leave.refused' ? 'leave.task.refused' : 'leave.task.cancellationRefused'},
      about: {key: 'leave.many'},
      href: leavePath(subjectId),
    }),
  )
