// Turns the open steps of findings into tasks and briefing lines. The agency owes the response and the corrective action.
// The auditors chase those once they are overdue, and owe the other steps.
import {type Ability, type Caller, can, canSome, type Deps, hasRole} from '#core'
import {calculateDutyReminderDays} from '#modules/compliance'
import {buildOverdueByAgencyBriefing} from '#services/briefing'
import {listOverdueDeadlines, type OverdueSummary, type Task} from '#services/tasks'
import {addDays} from '#thai'
import {agenciesById} from '../../../agencies.ts'
import {type Dated, loadTeamCheck, type OpenWork, selectDeadlines, summariseByPage} from '../../../tasks/open-work.ts'
import {agencyFindingPath, agencyFindingState} from '../../auditee/notice.ts'
import {type BoardFilter, boardQueryParams, findingsBoardPath} from '../board/board.ts'
import {findingPath} from '../finding.ts'
import {urgentFindingsPath} from '../urgent/urgent.ts'
import type {UnfinishedFinding} from './step.store.ts'
import {type FindingStep, type FindingStepKind, findingStepRuleIds, listFindingSteps} from './step.ts'

/** A round of follow-up is about two months, and appears this many days before its end. */
const followUpReminderDays = calculateDutyReminderDays(2)

/** A reply that is due within this many days takes the place of following up and chasing the agency. */
const replySoonDays = 7

/** An agency that was chased is chased again after this many days. */
const chaseAgainDays = 14

const taskBase = ({finding, dueOn, duty}: FindingStep) => ({
  about: {key: 'myWork.within', values: {title: finding.title}},
  dueOn,
  record: finding.id,
  ...(duty && {duty}),
})

export const stateForAgency = (finding: UnfinishedFinding) =>
  agencyFindingState(finding, finding.waitingId === null ? null : finding)

/** What awaits the confirmation of the agency's head is the head's task, in `auditee/tasks.ts`. */
function toAgencyTask(step: FindingStep): Task | [] {
  const {kind, finding} = step
  const state = stateForAgency(finding)
  const href = agencyFindingPath(finding.id)
  const shared = {...taskBase(step), href, label: {key: `auditee.task.${state}`}, hasCalendarEntry: true}
  if (kind === 'response' && state === 'to-answer') return {...shared, form: `${href}/response`, notice: 'asked'}
  // A returned response links to the finding's page, which shows the comment of the agency's head.
  if (kind === 'response' && state === 'returned') return {...shared, notice: 'returned'}
  if (state !== 'to-act' || (kind !== 'action' && kind !== 'demand')) return []
  const demand = kind === 'demand' && {label: {key: 'auditee.task.demand'}, hasCalendarEntry: false}
  return {...shared, form: `${href}/progress`, notice: 'asked', ...demand}
}

/**
 * Whether only the agency sees a step. That is so for a revised response that it is preparing, and for a response that
 * has no date of its own, because the auditors have the reply and the corrective action as steps.
 */
const isInternalToAgency = ({kind, finding, duty}: FindingStep): boolean =>
  kind === 'response' && (finding.state !== 'issued' || (finding.responseDueOn === null && !duty))

const chaseLabels = {
  response: 'myWork.step.response',
  action: 'myWork.chaseAction',
  demand: 'myWork.chaseDemand',
}

/**
 * Builds the auditors' tasks. A finding of an engagement concerns its team and the chief audit executive, and any other
 * finding concerns every auditor.
 */
async function listAuditorTasks(deps: Deps, caller: Caller, open: readonly FindingStep[]): Promise<Task[]> {
  const {ability, actor} = caller
  const today = deps.clock.today()
  const onTeam = await loadTeamCheck(deps, caller)
  const replySoonOn = addDays(today, replySoonDays)
  const followUpSoonOn = addDays(today, followUpReminderDays)
  // Chasing can go on for months. Today has one row for a finding, and that row must not hide the auditors' own letter.
  const toReply = new Set(
    open.filter(({kind, dueOn}) => kind === 'reply' && dueOn && dueOn <= replySoonOn).map(({finding}) => finding),
  )
  function toTask(step: FindingStep): Task | false {
    const {kind, finding, dueOn} = step
    const {id, title, source, sourceLetter} = finding
    const href = findingPath(id)
    // The calendar of the chief audit executive already has the coming deadlines of rules.
    const hasCalendarEntry = step.duty !== undefined && (dueOn ?? '') >= today && hasRole(actor, 'chief-auditor')
    const task = (key: string, more: Partial<Task>): Task => ({
      ...taskBase(step),
      label: {key},
      href,
      hasCalendarEntry,
      ...more,
    })
    if (kind === 'urgentReport')
      return (
        can(ability, 'issue', 'Finding', finding) &&
        task('finding.urgent.tile', {
          href: urgentFindingsPath,
          form: `${href}/urgent-report`,
          ...(dueOn && dueOn < today && {tone: 'breached'}),
        })
      )
    if (kind === 'reply') {
      const about = {key: 'myWork.letter', values: {title, source, letter: sourceLetter ?? ''}}
      return task('myWork.reply', {
        about,
        href: `${href}#letter`,
        form: `${href}/source-reply`,
        hasCalendarEntry: false,
      })
    }
    if (toReply.has(finding)) return false
    const form = `${href}/follow-ups`
    if (kind === 'followUp') return dueOn !== null && dueOn <= followUpSoonOn && task('myWork.followUp', {form})
    if (dueOn === null || dueOn >= today) return false
    const {followedUpOn} = finding
    if (followedUpOn === null || followedUpOn <= dueOn) return task(chaseLabels[kind], {form})
    // The task's date is now the auditors' own, so its words name the agency's date too.
    return task(chaseLabels[kind], {
      form,
      dueOn: addDays(followedUpOn, chaseAgainDays),
      verb: {key: 'myWork.chaseAgain', values: {days: chaseAgainDays}},
      lateLabel: 'myWork.chaseLate',
      about: {key: 'myWork.lateSince', values: {title, day: dueOn}},
    })
  }
  const isConcerned = ({finding}: FindingStep) =>
    can(ability, 'follow-up', 'Finding', finding) &&
    (onTeam(finding.engagementId) || can(ability, 'issue', 'Finding', finding))
  return open.filter((step) => !isInternalToAgency(step) && isConcerned(step)).flatMap((step) => toTask(step) || [])
}

export const findingsListPath = (filter: Omit<BoardFilter, 'order'>) =>
  findingsBoardPath(boardQueryParams({order: 'due', ...filter}))

const filterInspectable = <Step extends FindingStep>(ability: Ability, steps: readonly Step[]) =>
  steps.filter((step) => !isInternalToAgency(step) && can(ability, 'inspect', 'Finding', step.finding))

/** Counts the overdue corrective actions of each agency, highest first. */
async function countOverdueActionsByAgency({db}: Deps, overdue: readonly FindingStep[]) {
  const actions = overdue.filter(({kind}) => kind === 'action')
  const agencies = await agenciesById(db)
  return [...Map.groupBy(actions, ({finding}) => finding.agencyId)]
    .map(([agency, {length: count}]) => ({
      agency: agencies.get(agency)?.name ?? '',
      count,
      href: findingsListPath({what: 'overdue', agency}),
    }))
    .sort((one, other) => other.count - one.count)
}

async function summariseOverdue(
  deps: Deps,
  {ability}: Caller,
  all: readonly Dated<FindingStep>[],
): Promise<OverdueSummary[]> {
  const overdue = filterInspectable(ability, all)
  if (overdue.length === 0) return []
  const named = (kind: FindingStepKind, href: string) =>
    summariseByPage(
      `myWork.late.${kind}`,
      href,
      overdue
        .filter((step) => step.kind === kind)
        .map(({finding, dueOn}) => ({title: finding.title, href: findingPath(finding.id), dueOn})),
    )
  const byAgency = await countOverdueActionsByAgency(deps, overdue)
  return [
    ...named('urgentReport', urgentFindingsPath),
    ...named('reply', findingsListPath({what: 'reply'})),
    ...named('demand', findingsListPath({origin: 'others'})),
    buildOverdueByAgencyBriefing('monday.list.findings', findingsListPath({what: 'overdue'}), byAgency),
    ...named('response', findingsListPath({what: 'response'})),
    ...named('followUp', findingsListPath({})),
  ]
}

export const findingSteps: OpenWork<FindingStep> = {
  rules: findingStepRuleIds,
  list: listFindingSteps,
  async toTasks(deps, caller, open) {
    const {ability} = caller
    const owed = canSome(ability, 'answer', 'Finding')
      ? open.filter(({finding}) => can(ability, 'answer', 'Finding', finding))
      : []
    const asAuditor = canSome(ability, 'follow-up', 'Finding') ? await listAuditorTasks(deps, caller, open) : []
    return [...owed.flatMap(toAgencyTask), ...asAuditor]
  },
  summariseOverdue,
}

/** Lists the overdue steps of the findings that the user may inspect. */
export const listOverdueFindingSteps = async (deps: Deps, ability: Ability) =>
  filterInspectable(ability, await listOverdueDeadlines(deps, selectDeadlines(findingSteps)))
