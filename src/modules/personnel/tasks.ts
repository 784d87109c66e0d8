import {type Caller, can, canSome, type Deps} from '#core'
import {formatResultKey} from '#core/rules'
import {readJson} from '#lib'
import {isFormerOfficial} from '#services/accounts'
import type {WaitingDocument} from '#services/approvals'
import {literalMessage} from '#services/briefing'
import {
  audienceWithPermission,
  buildSummaryTask,
  defineDeadlineSource,
  loadTaskItems,
  maxTaskItems,
  summariseAsOneLine,
  type TaskLoader,
} from '#services/tasks'
import {fullName} from '#thai'
import {certificatesPath} from './certificate/certificate.ts'
import {countUnrenewedContracts} from './contract/contract.store.ts'
import {contractsPath, getContractRenewalCutoff} from './contract/contract.ts'
import {withCurrentApprovers} from './leave/approver.ts'
import {type LeaveRow, listUndecidedLeave, listUnreadLeaveRejections} from './leave/leave.store.ts'
import {leavePath, leavesPath, officialLeavePath} from './leave/leave.ts'
import {listLeaveAwaitingUser} from './leave/pending.ts'
import {hasLeavePermission} from './leave/waiting.ts'
import {officialPath} from './official/official.ts'
import {officialSubjectDefinition} from './official/rule-subject/rule-subject.ts'
import {countOrdersAwaitingNumber, listHeldOrders, listOrdersAwaitingNumber} from './order/list/list.store.ts'
import {orderPath, ordersPath} from './order/order.ts'
import {correctionRequestsPath} from './owner/correction-request.ts'
import {
  countUnreadHrRequestReplies,
  listPendingCertificateRequests,
  listPendingCorrectionRequests,
} from './requests.store.ts'
import {retirementsPath} from './retirement/retirement-filter.ts'
import {listUnrecordedRetirements} from './retirement/retirements.store.ts'

const retirementDateRule = {subject: officialSubjectDefinition.name, ruleId: 'civil-service/retirement-date'}

export const retirementDeadlines = defineDeadlineSource(audienceWithPermission('correct', 'Official'), {
  list: ({db, clock}) => listUnrecordedRetirements(db, clock.today()),
  toTasks: (_, {ability}, open) =>
    open
      .filter((row) => can(ability, 'correct', 'Official', row))
      .map((row) => ({
        label: {key: 'personnel.tile.exits'},
        about: literalMessage(fullName(row)),
        // On the personnel file, the user can record either the departure or an extension of service.
        href: officialPath(row.id),
        dueOn: row.dueOn,
        // If the file's retirement date also breaches the rule, Today shows one row for both.
        duty: formatResultKey({...retirementDateRule, subjectId: row.id}),
      })),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseAsOneLine(
      'personnel.tile.unrecordedRetirements',
      retirementsPath,
      overdue.filter((row) => can(ability, 'read', 'Official', row, 'retiresOn')).length,
    ),
})

export const orderNumberingTasks: TaskLoader = async ({db}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const count = await countOrdersAwaitingNumber(db, ability)
  const named = await loadTaskItems(count, async () =>
    (await listOrdersAwaitingNumber(db, ability, maxTaskItems)).map((order) => ({
      about: literalMessage(order.subject),
      form: can(ability, 'draft', 'Order', order) ? `${orderPath(order.id)}/issue` : orderPath(order.id),
    })),
  )
  return buildSummaryTask('personnel.tile.toNumber', count, `${ordersPath}?state=approved`, named)
}

export async function listOrdersToNumber({db}: Deps, {ability}: Caller): Promise<WaitingDocument[]> {
  const orders = canSome(ability, 'draft', 'Order') ? await listOrdersAwaitingNumber(db, ability) : []
  return orders
    .filter((order) => can(ability, 'draft', 'Order', order))
    .map(({id, subject, approvedOn}) => ({
      id,
      title: literalMessage(subject),
      kind: 'order.one',
      at: 'order.withHr',
      since: approvedOn,
      awaits: 'number',
      href: orderPath(id),
      form: `${orderPath(id)}/issue`,
    }))
}

export const heldOrderTasks: TaskLoader = async ({db}, {ability}) => {
  const orders = await listHeldOrders(db, ability)
  const items = orders.map(({id, subject, heldUp}) => {
    const {key, values} = (heldUp && readJson(heldUp)[0]?.problems[0]) || {key: 'order.problem.heldUp'}
    return {about: {key: 'order.heldBecause', values: {...values, subject, problem: key}}, form: orderPath(id)}
  })
  return buildSummaryTask('personnel.tile.heldOrders', orders.length, `${ordersPath}?state=in-force`, {items})
}

export const missingContractTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const none = await countUnrenewedContracts(db, ability, 'none', getContractRenewalCutoff(clock.today()))
  return buildSummaryTask('personnel.tile.missingContracts', none, `${contractsPath}?tab=none`)
}

export const expiringContractTasks: TaskLoader = async ({db, clock}, {ability}) => {
  if (!canSome(ability, 'draft', 'Order')) return []
  const due = await countUnrenewedContracts(db, ability, 'due', getContractRenewalCutoff(clock.today()))
  return buildSummaryTask('personnel.tile.contracts', due, contractsPath, {
    about: {key: 'personnel.tile.contractsAbout'},
    tone: 'info',
    kind: 'note',
  })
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

const describeLeave = (row: LeaveRow) => ({
  key: row.cancelFrom === null ? 'leave.task.about' : 'leave.task.aboutCancellation',
  values: {name: fullName(row), day: row.cancelFrom ?? row.fromDay},
})

export async function listLeaveFormsToRecord(deps: Deps, {ability}: Caller): Promise<WaitingDocument[]> {
  const undecided = canSome(ability, 'record', 'OfficialLeave') ? await listUndecidedLeave(deps.db, ability) : []
  const rows = undecided.filter((row) => hasLeavePermission(ability, 'record', row))
  return (await withCurrentApprovers(deps, deps.db, rows)).map((row) => ({
    id: row.id,
    title: describeLeave(row),
    kind: 'leave.one',
    at: `leave.approver.${row.approver}`,
    // The date on which a cancellation was requested is not stored.
    since: row.cancelFrom === null ? row.askedOn : null,
    awaits: 'signature',
    href: leavePath(row.id),
    form: `${leavePath(row.id)}/decision`,
  }))
}

export const pendingLeaveTasks: TaskLoader = async (deps, caller) => {
  const items = (await listLeaveAwaitingUser(deps, caller)).map((row) => ({
    about: describeLeave(row),
    form: `${leavePath(row.id)}/decision`,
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

export const leaveBalanceShortcutTasks: TaskLoader = async (_, {ability, actor: {officialId}}) =>
  officialId === null || isFormerOfficial(ability)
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
