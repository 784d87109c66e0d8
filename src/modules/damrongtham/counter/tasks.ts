// The tasks for consumer disputes and permit applications on the Today page. They show case numbers and steps, never
// names.

import {type Caller, can, type Deps} from '#core'
import type {RuleSubject} from '#core/rules'
import type {DeadlineList, Task, TaskLoader} from '#services/tasks'
import {summariseAsOneLine} from '#services/tasks'
import type {Day} from '#thai'
import {findDisputeWithNumber, listActiveDisputes} from '../consumer/consumer.store.ts'
import {listDisputeDeadlines} from '../consumer/consumer.ts'
import {markDiscreet} from '../deadline-wording.ts'
import {matterListPath} from '../list/list.ts'
import {matterNumber, matterPath, matterSubject} from '../matter/matter.ts'
import {mapOpenPermitRequests} from '../permission/permission.store.ts'
import {permitRequestPath, permitRequestSubject, permitRequestsPath} from '../permission/permission.ts'
import {loadServiceCounterDeadlines, serviceCounterRuleIds} from './law.ts'

type Numbered = {id: string; number: number; fiscalYear: number}

const buildDisputeTask = (key: string, matter: Numbered) => ({
  label: {key},
  about: {key: 'matter.title', values: {number: matterNumber(matter)}},
  href: matterPath(matter.id),
})

const buildPermitTask = (key: string, request: Numbered) => ({
  label: {key},
  about: {key: 'permission.title', values: {number: matterNumber(request)}},
  href: permitRequestPath(request.id),
})

const disputeStepsByRule = {
  [serviceCounterRuleIds.notices]: 'consumer.due.notices',
  [serviceCounterRuleIds.mediation]: 'consumer.due.mediation',
  [serviceCounterRuleIds.referral]: 'consumer.due.referral',
}

export const wordDisputeDeadline: RuleSubject['deadlineTask'] = async ({ruleId, subjectId}, {db}) => {
  const key = disputeStepsByRule[ruleId]
  const dispute = await findDisputeWithNumber(db, subjectId)
  if (!key || !dispute) return {}
  const {label, about} = buildDisputeTask(key, dispute)
  return markDiscreet({label, about})
}

export const wordPermitDeadline: RuleSubject['deadlineTask'] = async ({ruleId, subjectId}, {db}) => {
  const request = (await mapOpenPermitRequests(db)).get(subjectId)
  if (!request) return {}
  if (ruleId === serviceCounterRuleIds.delay) {
    const {label, about} = buildPermitTask('permission.due.delay', request)
    return markDiscreet({label, about})
  }
  if (ruleId !== serviceCounterRuleIds.permission) return {}
  const step = request.state === 'decided' ? 'telling' : 'decision'
  const task = buildPermitTask(`permission.due.${step}`, request)
  return markDiscreet({...task, form: `${task.href}/${step}`})
}

/** A step of a dispute or an application for which no rule sets the date. `record` is what permissions test. */
type CounterStep = {
  task: Task
  dueOn: Day | null
  subject: typeof matterSubject | typeof permitRequestSubject
  record: object
}

async function listDisputeSteps(deps: Deps): Promise<CounterStep[]> {
  const disputes = await listActiveDisputes(deps.db)
  if (disputes.length === 0) return []
  const law = await loadServiceCounterDeadlines(deps, deps.db)
  return disputes.flatMap((it) =>
    listDisputeDeadlines({...it, law})
      .filter(({what}) => !Object.values(disputeStepsByRule).includes(what))
      .map(({what, dueOn}) => ({
        task: buildDisputeTask(what, it.matter),
        dueOn,
        subject: matterSubject,
        record: it.matter,
      })),
  )
}

async function listCounterSteps(deps: Deps): Promise<CounterStep[]> {
  const [ofDisputes, requests] = await Promise.all([listDisputeSteps(deps), mapOpenPermitRequests(deps.db)])
  const incomplete = [...requests.values()].filter(({state}) => state === 'incomplete')
  return [
    ...ofDisputes,
    ...incomplete.map(
      (request): CounterStep => ({
        task: buildPermitTask('permission.due.papers', request),
        dueOn: request.supplyBy,
        subject: permitRequestSubject,
        record: request,
      }),
    ),
  ]
}

const selectOwnTasks = ({ability}: Caller, steps: readonly CounterStep[]): Task[] =>
  steps.filter(({subject, record}) => can(ability, 'edit', subject, record)).map(({task, dueOn}) => ({...task, dueOn}))

const briefingLists = [
  {
    subject: matterSubject,
    list: 'counter.briefing.disputes',
    href: matterListPath({state: 'ours', nature: 'consumer'}),
  },
  {subject: permitRequestSubject, list: 'counter.briefing.permits', href: permitRequestsPath},
] as const

export const counterDeadlines: DeadlineList<CounterStep & {dueOn: Day}> = {
  list: async (deps) => (await listCounterSteps(deps)).flatMap(({dueOn, ...step}) => (dueOn ? {...step, dueOn} : [])),
  toTasks: (_deps, caller, open) => selectOwnTasks(caller, open),
  summariseOverdue: (_deps, {ability}, overdue) =>
    briefingLists.flatMap(({subject, list, href}) => {
      const count = overdue.filter(
        (step) => step.subject === subject && can(ability, 'read', subject, step.record),
      ).length
      return summariseAsOneLine(list, href, count)
    }),
}

export const undatedCounterTasks: TaskLoader = async (deps, caller) =>
  selectOwnTasks(
    caller,
    (await listCounterSteps(deps)).filter(({dueOn}) => dueOn === null),
  )
