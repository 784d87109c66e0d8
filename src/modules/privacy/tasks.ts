// A user's pending tasks for data subject requests and data breaches.

import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {formatResultKey, listRuleDeadlines, type RuleDeadline} from '#modules/compliance'
import type {DeadlineList, Task, TaskLoader} from '#services/tasks'
import {summariseAsOneLine} from '#services/tasks'
import {bangkokDay} from '#thai'
import {listBreachesWithRisk} from './breach/breach.store.ts'
import {type BreachTable, breachPath, breachSubject, listPendingBreachNotices} from './breach/breach.ts'
import {breachNoticeRuleId, dataRequestRuleIds} from './law.ts'
import {listAllOpenDataRequests} from './request/request.store.ts'
import {
  dataRequestPath,
  isDataCopyDownloadable,
  type RequestTable,
  requestSubject,
  requestsPath,
} from './request/request.ts'

const requestRules = Object.values(dataRequestRuleIds)

const buildRequestTask = (row: RequestTable, action: 'answer' | 'copy'): Task => ({
  label: {key: `dataRequest.task.${action}`},
  about: {key: 'privacy.about', values: {name: row.applicant}},
  href: dataRequestPath(row.id),
  ...(action === 'answer' && {kind: 'request', form: `${dataRequestPath(row.id)}/answer`}),
  cameOn: row.answeredOn ?? row.receivedOn,
})

/**
 * The deadlines for answering requests. Who owes one depends on the request: nobody answers their own, and the head of
 * HR answers letters that ask for a correction.
 */
export const dataRequestDeadlines: DeadlineList<RuleDeadline & {request: RequestTable}> = {
  rules: requestRules,

  async list(deps) {
    const [deadlines, requests] = await Promise.all([
      listRuleDeadlines(deps, requestRules),
      listAllOpenDataRequests(deps.db),
    ])
    return deadlines.flatMap((deadline) => {
      const request = requests.find(({id, state}) => id === deadline.subjectId && state === 'waiting')
      return request ? {...deadline, request} : []
    })
  },

  toTasks: (_deps, {ability}, open) =>
    open
      .filter(({request}) => can(ability, 'answer', requestSubject, request))
      .map((it) => ({...buildRequestTask(it.request, 'answer'), dueOn: it.dueOn, duty: formatResultKey(it)})),

  summariseOverdue(_deps, {ability}, overdue) {
    const count = overdue.filter(({request}) => can(ability, 'read', requestSubject, request)).length
    return summariseAsOneLine('dataRequest.many', requestsPath, count)
  },
}

/** Lists the copies that the user can download, and the unanswered requests that have no open deadline. */
export const dataRequestTasks: TaskLoader = async (deps, {ability}) => {
  const today = deps.clock.today()
  const requests = (await listAllOpenDataRequests(deps.db)).filter((row) =>
    row.state === 'waiting'
      ? can(ability, 'answer', requestSubject, row)
      : isDataCopyDownloadable(row, today) && can(ability, 'copy', requestSubject, row),
  )
  if (requests.length === 0) return []
  const deadlines = await listRuleDeadlines(deps, requestRules)
  return requests
    .filter(({id, state}) => state !== 'waiting' || !deadlines.some(({subjectId}) => subjectId === id))
    .map((row) => buildRequestTask(row, row.state === 'waiting' ? 'answer' : 'copy'))
}

const buildBreachTask = (row: BreachTable, step: string): Task => ({
  label: {key: `dataBreach.task.${step}`, values: {at: row.dueAt}},
  about: {key: 'privacy.about', values: {name: row.title}},
  href: breachPath(row.id),
  form: `${breachPath(row.id)}/${step}`,
  ...(step === 'notice' && {dueAt: row.dueAt}),
})

/** Words a breach's deadline as the first notice that is still to be sent. */
export const wordBreachDeadline: RuleSubject['deadlineTask'] = async ({ruleId, subjectId}, {db}) => {
  const row = (await listBreachesWithRisk(db)).find(({id}) => id === subjectId)
  const [step] = row && ruleId === breachNoticeRuleId ? listPendingBreachNotices(row) : []
  return row && step ? buildBreachTask(row, step) : {}
}

/** Lists the notices that the breach's deadline does not stand for: those after the first, or all if it is not open. */
export const furtherBreachNoticeTasks: TaskLoader = async (deps, {ability}) => {
  const rows = (await listBreachesWithRisk(deps.db)).filter(
    (row) => listPendingBreachNotices(row).length > 0 && can(ability, 'edit', breachSubject, row),
  )
  if (rows.length === 0) return []
  const deadlines = await listRuleDeadlines(deps, [breachNoticeRuleId])
  return rows.flatMap((row) =>
    listPendingBreachNotices(row)
      .slice(deadlines.some(({subjectId}) => subjectId === row.id) ? 1 : 0)
      .map((step) => ({...buildBreachTask(row, step), cameOn: bangkokDay(row.knownAt)})),
  )
}
