// The referrals on the Today page and in the briefing.
import {type Ability, cached, can, canSome, type Reader} from '#core'
import type {RuleSubject} from '#core/rules'
import {formatResultKey} from '#modules/compliance'
import {buildOverdueByAgencyBriefing} from '#services/briefing'
import type {DeadlineList, Task, TaskLoader} from '#services/tasks'
import {compareThaiText, type Day} from '#thai'
import {loadIdsWithDeadline, markDiscreet} from '../deadline-wording.ts'
import {referralDeadlineRuleIds} from './clock.ts'
import {loadReferralApprovalOutcomes, type ReferralListFilter} from './link.store.ts'
import {
  isReferralOverdue,
  referralPath,
  referralStatesAwaitingCentre,
  referralSubject,
  serviceLinksPath,
} from './link.ts'
import {type ActiveReferral, listActiveReferrals} from './tasks.store.ts'

type SentReferral = ActiveReferral & {dueOn: Day}

const referralListPath = (filter: ReferralListFilter) => `${serviceLinksPath}?show=${filter}`
export const overdueReferralsPath = referralListPath('overdue')

const describeForCentre = ({id, title, agencyName}: ActiveReferral) => ({
  about: {key: 'link.task.about', values: {title, of: agencyName}},
  href: referralPath(id),
})

/** Maps the ID of each referral with which the centre must take the next step to the task for that step. */
const mapCentreSteps = cached(async (db) => {
  const links = (await listActiveReferrals(db)).filter(({state}) => state !== 'sent')
  const endings = await loadReferralApprovalOutcomes(db, links)
  const steps = links.map((link): [string, Task] => {
    const step = link.state === 'returned' && !endings.has(link.id) ? 'draft' : link.state
    const label = {key: `link.task.${step}`}
    return [link.id, {label, ...describeForCentre(link), ...(step === 'returned' && {notice: step})}]
  })
  return new Map(steps)
})

/** Words the centre's own deadlines: sending a referral, and reminding an agency that has not responded. */
export const wordReferralDeadline: RuleSubject['deadlineTask'] = async ({ruleId, subjectId}, {db}) => {
  if (ruleId === referralDeadlineRuleIds.sending) return markDiscreet((await mapCentreSteps(db)).get(subjectId) ?? {})
  const link = (await listActiveReferrals(db)).find(({id}) => id === subjectId)
  if (!link || ruleId !== referralDeadlineRuleIds.reminder) return {}
  const form = `${referralPath(link.id)}/reminded`
  return markDiscreet({label: {key: 'link.task.remind'}, ...describeForCentre(link), form})
}

/** Lists the centre's steps that have no deadline, such as reviewing an agency's answer. */
export const referralTasks: TaskLoader = async (deps, {ability}) => {
  const [links, steps, withDeadline] = await Promise.all([
    listActiveReferrals(deps.db),
    mapCentreSteps(deps.db),
    loadIdsWithDeadline(deps, referralDeadlineRuleIds.sending),
  ])
  return links.flatMap((link) => {
    const task = referralStatesAwaitingCentre.includes(link.state) && !withDeadline.has(link.id) && steps.get(link.id)
    if (!task || !can(ability, 'edit', referralSubject, link)) return []
    return {...task, ...(link.lastNewsOn && {cameOn: link.lastNewsOn})}
  })
}

function buildAgencyTask(link: SentReferral, today: Day): Task {
  const step = link.reminders > 0 ? 'reminded' : link.receivedOn === null ? 'receipt' : 'answer'
  return {
    label: {key: `link.task.${step}`},
    about: {key: 'link.task.about', values: {title: link.title, of: link.letter ?? ''}},
    href: referralPath(link.id),
    // A new referral is a request, so that it gets attention now instead of near its due date.
    ...(step === 'receipt' && !isReferralOverdue(link, today) && {kind: 'request'}),
    ...(step !== 'answer' && {notice: 'asked'}),
  }
}

function buildChasingTask(link: SentReferral, today: Day): Task | null {
  if (isReferralOverdue(link, today)) return {label: {key: 'link.tile.chase'}, ...describeForCentre(link)}
  return link.reminders > 0 ? {label: {key: 'link.tile.reminded'}, ...describeForCentre(link)} : null
}

/** Counts the referrals that the user may open by agency. The agency with the most comes first. */
function countByAgency(ability: Ability, links: readonly ActiveReferral[]) {
  const readable = links.filter((link) => can(ability, 'open', referralSubject, link))
  return [...Map.groupBy(readable, ({agencyName}) => agencyName)]
    .map(([agency, {length: count}]) => ({agency, count}))
    .sort((one, other) => other.count - one.count || compareThaiText(one.agency, other.agency))
}

const listAwaitedAnswers = async (db: Reader) =>
  (await listActiveReferrals(db)).filter((link): link is SentReferral => link.state === 'sent' && link.dueOn !== null)

export const countOverdueReferralsByAgency = async (db: Reader, ability: Ability, today: Day) =>
  countByAgency(
    ability,
    (await listAwaitedAnswers(db)).filter((link) => isReferralOverdue(link, today)),
  )

/**
 * The answers that agencies owe. The date is the referral's own, because the centre sets a new one when it asks for
 * more after the first answer has met the rule. An agency may not read the rule's results.
 */
export const referralAnswerDeadlines: DeadlineList<SentReferral> = {
  rules: [referralDeadlineRuleIds.report],
  list: ({db}) => listAwaitedAnswers(db),

  toTasks({clock}, {ability}, open) {
    const today = clock.today()
    const isAtCentre = canSome(ability, 'edit', referralSubject)
    return open.flatMap((link) => {
      const task = can(ability, 'answer', referralSubject, link)
        ? buildAgencyTask(link, today)
        : isAtCentre && can(ability, 'edit', referralSubject, link) && buildChasingTask(link, today)
      const result = {subject: 'service-link', subjectId: link.id, ruleId: referralDeadlineRuleIds.report}
      return task ? {...task, dueOn: link.dueOn, duty: formatResultKey({...result, occurrence: ''})} : []
    })
  },

  summariseOverdue(_deps, {ability}, overdue) {
    const agencies = countByAgency(ability, overdue).map((each) => ({...each, href: overdueReferralsPath}))
    return [buildOverdueByAgencyBriefing('monday.list.links', overdueReferralsPath, agencies)]
  },
}
