// The tasks of gift declarations. The next step has a deadline if the gift is above the customary limit.
import {type Action, type Caller, can, canSome, type Deps} from '#core'
import {formatResultKey, listRuleDeadlines} from '#modules/compliance'
import type {WaitingDocument} from '#services/approvals'
import {
  audienceWithPermission,
  defineDeadlineSource,
  defineTaskSource,
  summariseAsOneLine,
  type Task,
} from '#services/tasks'
import {listOpenGifts} from './gift.store.ts'
import {giftName, giftPath, giftSubject, giftsPath, isGiftReportIncomplete} from './gift.ts'
import {giftRuleId} from './law.ts'
import type {GiftTable} from './tables.ts'

async function listGiftsWithDeadlines(deps: Deps) {
  const deadlines = new Map((await listRuleDeadlines(deps, [giftRuleId])).map((each) => [each.subjectId, each]))
  const gifts = await listOpenGifts(deps.db, [...deadlines.keys()])
  return gifts.map((gift) => ({gift, deadline: deadlines.get(gift.id)}))
}

const buildGiftTask = (gift: GiftTable, key: string, form?: string): Task => ({
  label: {key: `gift.task.${key}`},
  about: {key: 'gift.task.about', values: {reporter: gift.reporter, what: giftName(gift)}},
  href: giftPath(gift.id),
  cameOn: gift.decidedOn ?? gift.sentUpOn ?? gift.reportedOn,
  ...(form && {form: `${giftPath(gift.id)}/${form}`}),
  ...(key === 'decide' && {notice: key, kind: 'request'}),
})

/**
 * Lists the user's part in deciding on a gift or returning it. If the step has a deadline, HR also chases it, because
 * the governor or the official may have no account.
 */
function listStepTasks({ability}: Caller, gift: GiftTable, hasDeadline: boolean): Task[] {
  const may = (action: Action<'Gift'>) => can(ability, action, giftSubject, gift)
  const task = (key: string, form?: string) => [buildGiftTask(gift, key, form)]
  if (gift.state === 'decided') {
    if (may('report')) return task(gift.ruling ?? '', 'settlement')
    return hasDeadline && may('record') ? task('chase', 'settlement') : []
  }
  if (gift.state !== 'reported') return []
  if (may('decide')) return task('decide', 'decision')
  if (!(hasDeadline || gift.ofGovernor === 1) || !may('record')) return []
  return gift.ofGovernor === 1 && !gift.sentUpOn ? task('sendUp') : task('answer', 'paper-decision')
}

export async function listGiftsAwaitingRuling(deps: Deps, caller: Caller): Promise<WaitingDocument[]> {
  if (!canSome(caller.ability, 'record', giftSubject)) return []
  return (await listGiftsWithDeadlines(deps)).flatMap(({gift, deadline}) => {
    const form = `${giftPath(gift.id)}/paper-decision`
    const [task] = listStepTasks(caller, gift, deadline !== undefined && !isGiftReportIncomplete(gift))
    if (task?.form !== form || !task.about) return []
    const at = gift.ofGovernor === 1 ? 'gift.withSuperior' : 'decision.office.governor'
    const since = gift.sentUpOn ?? gift.reportedOn
    return {id: gift.id, title: task.about, kind: 'gift.one', at, since, awaits: 'signature', href: task.href, form}
  })
}

const giftReaders = audienceWithPermission('read', giftSubject)

export const giftDeadlines = defineDeadlineSource(giftReaders, {
  rules: [giftRuleId],
  list: async (deps) =>
    (await listGiftsWithDeadlines(deps)).flatMap(({gift, deadline}) =>
      deadline ? {gift, dueOn: deadline.dueOn, duty: formatResultKey(deadline)} : [],
    ),
  toTasks: (_, caller, open) =>
    open.flatMap(({gift, dueOn, duty}) => {
      if (!isGiftReportIncomplete(gift))
        return listStepTasks(caller, gift, true).map((task) => ({...task, dueOn, duty}))
      const mayComplete = can(caller.ability, 'record', giftSubject, gift)
      return mayComplete ? {...buildGiftTask(gift, 'complete', 'completeness'), dueOn, duty} : []
    }),
  summariseOverdue: (_, {ability}, overdue) =>
    summariseAsOneLine(
      'gift.many',
      giftsPath,
      overdue.filter(({gift}) => can(ability, 'read', giftSubject, gift)).length,
    ),
})

/** The steps without a deadline. While a report is incomplete, its deadline is for completing it. */
export const undatedGiftTasks = defineTaskSource(giftReaders, async (deps, caller) =>
  (await listGiftsWithDeadlines(deps)).flatMap(({gift, deadline}) =>
    deadline && !isGiftReportIncomplete(gift) ? [] : listStepTasks(caller, gift, false),
  ),
)
