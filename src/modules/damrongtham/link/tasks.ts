import {canSome, type Module} from '#core'
import {buildOverdueByAgencyBriefing} from '#services/briefing'
import {buildSummaryTask, loadTaskItems, maxTaskItems, type Task, type TaskLoader, type TaskTone} from '#services/tasks'
import {countOverdueReferralsByAgency, loadReferralApprovalOutcomes, type ReferralListFilter} from './link.store.ts'
import {isReferralOverdue, referralPath, referralSubject, serviceLinksPath} from './link.ts'
import {countActiveReferralsByState, listReferralsAwaitingAction, listReferralsNeedingFollowUp} from './tasks.store.ts'

/** The maximum number of referrals shown as tasks. The rest appear only in the list of referrals. */
const maxTasks = 30

export const referralTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const waiting = (action: 'answer' | 'edit') =>
    canSome(ability, action, referralSubject) ? listReferralsAwaitingAction(db, ability, action, maxTasks) : []
  const rows = (await Promise.all([waiting('answer'), waiting('edit')])).flat()
  const endings = await loadReferralApprovalOutcomes(db, rows)
  return rows.map((link): Task => {
    const {state, title, agencyName, lastNewsOn} = link
    const href = referralPath(link.id)
    if (state !== 'sent') {
      const about = {key: 'link.task.about', values: {title, of: agencyName}}
      if (state === 'returned' && !endings.has(link.id)) return {label: {key: 'link.task.draft'}, about, href}
      const more = {...(lastNewsOn && {cameOn: lastNewsOn}), ...(state === 'returned' && {notice: state})}
      return {label: {key: `link.task.${state}`}, about, href, ...more}
    }
    const taskKind = link.reminders > 0 ? 'reminded' : link.receivedOn === null ? 'receipt' : 'answer'
    const about = {key: 'link.task.about', values: {title, of: link.letter ?? ''}}
    // A new referral is listed by its arrival date, so that it gets attention now instead of near its due date.
    const isNew = taskKind === 'receipt' && !isReferralOverdue(link, clock.today())
    const days = isNew ? {cameOn: link.sentOn ?? clock.today()} : {dueOn: link.dueOn}
    return {
      label: {key: `link.task.${taskKind}`},
      about,
      href,
      ...days,
      ...(taskKind !== 'answer' && {notice: 'asked'}),
    }
  })
}

export const loadReferralSummaryTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const counts = await countActiveReferralsByState(db, ability, clock.today())
  const sent = counts.find(({state}) => state === 'sent')
  const proposed = counts.find(({state}) => state === 'proposed')
  const task = (bucket: ReferralListFilter, count: number | undefined, tone: TaskTone): Task[] =>
    buildSummaryTask(`link.tile.${bucket}`, Number(count), `${serviceLinksPath}?show=${bucket}`, {tone})
  const canEdit = canSome(ability, 'edit', referralSubject)
  const toChase = {label: {key: 'link.tile.chase'}, tone: 'breached', dueOn: sent?.firstDueOn ?? null} as const
  const itemsOf = (bucket: 'overdue' | 'reminded') =>
    loadTaskItems(canEdit ? Number(sent?.[bucket] ?? 0) : 0, async () =>
      (await listReferralsNeedingFollowUp(db, ability, bucket, clock.today(), maxTaskItems)).map(
        ({id, title, agencyName, dueOn}) => ({
          about: {key: 'link.task.about', values: {title, of: agencyName}},
          form: referralPath(id),
          ...(bucket === 'overdue' && {dueOn}),
        }),
      ),
    )
  const [overdue, reminded] = await Promise.all([itemsOf('overdue'), itemsOf('reminded')])
  return [
    ...task('overdue', sent?.overdue, 'info').map((it) => (canEdit ? {...it, ...toChase, ...overdue} : it)),
    ...(canEdit
      ? [
          ...task('reminded', sent?.reminded, 'due').map((it) => ({...it, ...reminded})),
          ...task('proposed', proposed?.links, 'info'),
        ]
      : []),
    ...task('sent', sent?.links, 'info'),
  ]
}

/** Lists the agencies with overdue answers for the Monday briefing, without any details of the matters. */
export const overdueReferralsBriefing: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  if (!canSome(ability, 'open', referralSubject)) return []
  const href = `${serviceLinksPath}?show=overdue`
  const late = (await countOverdueReferralsByAgency(db, ability, from)).map(({agency, late}) => ({
    agency,
    count: Number(late),
    href,
  }))
  return [buildOverdueByAgencyBriefing('monday.list.links', href, late)]
}
