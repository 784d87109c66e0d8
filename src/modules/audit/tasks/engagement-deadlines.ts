// The deadlines within an engagement: its report, its procedures and its referrals to the governor.
import {can, hasRole} from '#core'
import type {RuleSubject} from '#core/rules'
import {formatResultKey, listRuleDeadlines} from '#modules/compliance'
import type {DeadlineList, Task} from '#services/tasks'
import type {Day} from '#thai'
import {engagementPath, engagementsPath} from '../fieldwork/engagement/engagement.ts'
import {governorReferralRules, reportDeadlineRuleId} from '../fieldwork/engagement/occurrences.ts'
import {workingPaperPath, workingPapersPath} from '../fieldwork/paper/working-paper.ts'
import {programmePath} from '../fieldwork/programme/procedure.ts'
import {referralsPath} from '../follow-up/referral/referral.ts'
import {loadTeamCheck, type OpenWork, summariseByPage} from './open-work.ts'
import {
  findEngagementTitle,
  listAuditorsWithAccess,
  listOpenProcedures,
  listUnreportedEngagements,
} from './tasks.store.ts'

/** `duty` is set for the rule's deadline. Without it, the date is that of the order for a special audit. */
type ReportDeadline = Awaited<ReturnType<typeof listUnreportedEngagements>>[number] & {dueOn: Day; duty?: string}

const reportForms: Record<string, string> = {'draft-report': 'draft-report', response: 'reporting'}

/** The report is owed by the lead auditor and the chief audit executive. */
export const reportDeadlines: DeadlineList<ReportDeadline> = {
  rules: [reportDeadlineRuleId],

  async list(deps) {
    const [engagements, deadlines] = await Promise.all([
      listUnreportedEngagements(deps.db),
      listRuleDeadlines(deps, [reportDeadlineRuleId]),
    ])
    return engagements.flatMap((row) => [
      ...deadlines
        .filter(({subjectId}) => subjectId === row.id)
        .map((it) => ({...row, dueOn: it.dueOn, duty: formatResultKey(it)})),
      ...(row.specialDueOn ? [{...row, dueOn: row.specialDueOn}] : []),
    ])
  },

  async toTasks(deps, caller, open) {
    const {ability, actor} = caller
    const onTeam = await loadTeamCheck(deps, caller)
    return open.flatMap((row): Task | [] => {
      const {id, title, state, dueOn, duty} = row
      const isChief = can(ability, 'lead', 'Engagement', row)
      if (!isChief && !(onTeam(id, 'lead') && can(ability, 'work', 'Engagement', row))) return []
      const href = engagementPath(id)
      const about = {key: 'myWork.stage.plain', values: {title, state}}
      const shared = {about, href, dueOn, record: id, isAboutPublic: row.notifiedOn !== null}
      if (!duty) return {...shared, label: {key: 'myWork.ordered'}}
      return {
        ...shared,
        duty,
        label: {key: 'myWork.report'},
        ...(state === 'draft-report' && {verb: {key: 'myWork.step.report'}}),
        ...(isChief && reportForms[state] && {form: `${href}/${reportForms[state]}`}),
        // The calendar of the chief audit executive already has the coming deadlines of rules.
        hasCalendarEntry: dueOn >= deps.clock.today() && hasRole(actor, 'chief-auditor'),
      }
    })
  },

  summariseOverdue(_, {ability}, overdue) {
    const readable = overdue.filter((row) => can(ability, 'read', 'Engagement', row))
    const earliest = readable.toSorted((one, other) => other.dueOn.localeCompare(one.dueOn))
    const reports = new Map(earliest.map(({id, title, dueOn}) => [id, {title, href: engagementPath(id), dueOn}]))
    return summariseByPage('myWork.late.report', engagementsPath, [...reports.values()])
  },
}

type Procedure = Awaited<ReturnType<typeof listOpenProcedures>>[number]

const engagementOf = ({engagementId: id, unitId}: Procedure) => ({id, unitId})

export const procedureWork: OpenWork<Procedure> = {
  list: ({db}) => listOpenProcedures(db),

  /** A procedure without an auditor who can do it falls to the lead, and once it is overdue to the chief too. */
  async toTasks(deps, caller, open) {
    const {actor, ability} = caller
    const today = deps.clock.today()
    const onTeam = await loadTeamCheck(deps, caller)
    const able = await listAuditorsWithAccess(deps.db, {today})
    function isOwed(row: Procedure): boolean {
      if (row.officialId !== null && row.officialId === actor.officialId) return true
      if (able.some(({officialId}) => officialId === row.officialId)) return false
      const isOverdue = row.dueOn !== null && row.dueOn < today
      return onTeam(row.engagementId, 'lead') || (isOverdue && can(ability, 'lead', 'Engagement', engagementOf(row)))
    }
    return open
      .filter((row) => isOwed(row) && can(ability, 'work', 'Engagement', engagementOf(row)))
      .map(({id, engagementId, subject, title, dueOn, state, notifiedOn, paperId}) => ({
        label: {key: 'myWork.procedure'},
        about: {key: 'myWork.partOf', values: {title: subject, of: title}},
        href: `${programmePath(engagementId)}#procedure-${id}`,
        ...(state === 'fieldwork' && {
          form: paperId
            ? workingPaperPath({engagementId, id: paperId})
            : `${workingPapersPath(engagementId)}/new?procedure=${id}`,
        }),
        isAboutPublic: notifiedOn !== null,
        dueOn,
      }))
  },

  /** The briefing is printed, so it leaves out audits that have not been announced. */
  summariseOverdue: (_, {ability}, overdue) =>
    summariseByPage(
      'myWork.late.procedure',
      engagementsPath,
      overdue
        .filter((row) => row.notifiedOn !== null && can(ability, 'read', 'Engagement', engagementOf(row)))
        .map(({engagementId, title, dueOn}) => ({title, href: programmePath(engagementId), dueOn})),
    ),
}

/** Only the chief audit executive refers a matter to the governor. That duty outlasts a closed or cancelled audit. */
export const referralDeadlineTasks: Pick<RuleSubject, 'deadlineTask' | 'owesDeadline'> = {
  owesDeadline: ({ability}, {subjectId: id, unitId}) => can(ability, 'lead', 'Engagement', {id, unitId}),
  async deadlineTask({ruleId, subjectId: id, occurrence}, {db}) {
    const referral = governorReferralRules.find(({rule}) => rule === ruleId)
    if (!referral) return {}
    return {
      label: {key: `myWork.referral.${referral.kind}`},
      about: {key: 'myWork.within', values: {title: await findEngagementTitle(db, id)}},
      href: engagementPath(id),
      ...(occurrence && {form: `${referralsPath(id)}/${occurrence}/edit`}),
    }
  },
}
