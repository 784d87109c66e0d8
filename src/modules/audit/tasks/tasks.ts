// An auditor's tasks on the Today page.

import {can, canSome} from '#core'
import type {Task, TaskLoader} from '#services/tasks'
import {bangkokDay} from '#thai'
import {engagementPath} from '../fieldwork/engagement/engagement.ts'
import {workingPaperAuthorIds, workingPaperPath, workingPapersPath} from '../fieldwork/paper/working-paper.ts'
import {programmePath} from '../fieldwork/programme/procedure.ts'
import {teamPath} from '../fieldwork/team/team.ts'
import {findingEditionPath} from '../follow-up/finding/edition/edition.ts'
import {findingPath} from '../follow-up/finding/finding.ts'
import {listTortSummaries} from '../follow-up/tort/tort.store.ts'
import {hasDamage, tortPath, tortStages} from '../follow-up/tort/tort.ts'
import {
  type AuditorTaskContext,
  listEngagementsLedByAuditor,
  listEngagementsNeedingHandover,
  listExternalAuditorRepliesDue,
  listOwnAuditTeams,
  listOwnOpenProcedures,
  listPendingAgencyResponses,
  listProposedFindingChanges,
  listUnclearedReviewNotes,
  listUnretiredAuditors,
} from './tasks.store.ts'

export const auditorTasks: TaskLoader = async ({db, clock}, {actor, ability}) => {
  if (!canSome(ability, 'work', 'Engagement')) return []
  const {accountId, officialId} = actor
  const me = {db, ability, accountId, officialId: officialId ?? '', today: clock.today()}
  return (
    await Promise.all(
      [
        sourceReplyTasks,
        agencyResponseTasks,
        findingEditionTasks,
        reviewNoteTasks,
        procedureTasks,
        engagementTasks,
        handoverTasks,
        tortTasks,
      ].map((kind) => kind(me)),
    )
  ).flat()
}

const message = (key: string, values: Record<string, string> = {}) => ({key: `myWork.${key}`, values})

/**
 * Builds the tasks for engagements that the auditor leads. Depending on the status, the due date is the first scheduled
 * day, the last scheduled day, or the agency's response deadline.
 */
async function engagementTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (await listEngagementsLedByAuditor(me)).flatMap(
    ({id, title, state, firstDay, lastDay, responseDueOn, ...row}) => {
      const begins = state === 'planned' || state === 'notified' || state === 'programme-approved'
      const stage = begins ? 'begins' : state === 'fieldwork' || state === 'response' ? state : null
      const dueOn = (stage && {begins: firstDay, fieldwork: lastDay, response: responseDueOn}[stage]) ?? null
      const task = {
        label: message('leads'),
        about: message(`stage.${dueOn === null ? 'plain' : stage}`, {title, state}),
        href: engagementPath(id),
        dueOn,
        isAboutPublic: row.notifiedOn !== null,
      }
      // The lead auditor has something to do only if the engagement's current stage has a due date, or the report must be
      // written. While the audited agency is responding, the lead auditor acts only once that response is overdue.
      const step = dueOn === null ? (state === 'draft-report' ? 'report' : null) : stage
      const hasStep = step !== null && (step !== 'response' || (dueOn !== null && dueOn < me.today))
      const led: Task = {...task, ...(step && {verb: message(`step.${step}`)}), ...(!hasStep && {kind: 'standing'})}
      const ordered = {
        ...task,
        label: message('ordered'),
        about: message('stage.plain', {title, state}),
        dueOn: row.specialDueOn,
      }
      return [...(row.leads ? [led] : []), ...(row.specialDueOn && !row.reportSubmittedOn ? [ordered] : [])]
    },
  )
}

const isChiefAuditor = ({ability}: AuditorTaskContext) => canSome(ability, 'lead', 'Engagement')

async function handoverTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (isChiefAuditor(me) ? await listEngagementsNeedingHandover(me) : []).map(({id, title}) => ({
    label: {key: 'auditHandover.task'},
    about: message('within', {title}),
    href: teamPath(id),
  }))
}

async function procedureTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (await listOwnOpenProcedures(me)).map(
    ({id, engagementId, subject, title, dueOn, state, notifiedOn, paperId}) => ({
      label: message('procedure'),
      about: message('partOf', {title: subject, of: title}),
      href: `${programmePath(engagementId)}#procedure-${id}`,
      ...(state === 'fieldwork' && {
        form: paperId
          ? workingPaperPath({engagementId, id: paperId})
          : `${workingPapersPath(engagementId)}/new?procedure=${id}`,
      }),
      isAboutPublic: notifiedOn !== null,
      dueOn,
    }),
  )
}

/**
 * Builds the tasks for review notes. An unanswered note goes to the working paper's authors, or to the rest of the team
 * if they have left. An answered note goes to the reviewer who wrote it.
 */
async function reviewNoteTasks(me: AuditorTaskContext): Promise<Task[]> {
  const open = await listUnclearedReviewNotes(me)
  if (open.length === 0) return []
  const [present, onTeam] = await Promise.all([listUnretiredAuditors(me.db, {today: me.today}), loadTeamCheck(me)])
  return open.flatMap((note) => {
    const {id, paperId, engagementId, reference, title, notedAt, answeredAt} = note
    const wrote = note.notedBy === me.accountId
    const authorIds = workingPaperAuthorIds(note)
    const isOrphan = !present.some(({accountId}) => authorIds.includes(accountId ?? ''))
    const isResponsible = authorIds.includes(me.accountId) || (isOrphan && onTeam(engagementId))
    if (answeredAt === null ? wrote || !isResponsible : !wrote) return []
    return {
      label: message(answeredAt === null ? 'note' : 'noteAnswered'),
      about: message('partOf', {title: `${reference} ${title}`, of: note.engagementTitle}),
      href: `${workingPaperPath({engagementId, id: paperId})}#note-${id}`,
      cameOn: bangkokDay(answeredAt ?? notedAt),
      ...(answeredAt === null && {notice: 'returned'}),
    }
  })
}

/**
 * Returns a function that checks whether the auditor is on an engagement's team. It returns true for null, because a
 * finding without an engagement concerns every auditor.
 */
async function loadTeamCheck(me: AuditorTaskContext): Promise<(engagementId: string | null) => boolean> {
  const teams = await listOwnAuditTeams(me)
  return (id) => id === null || teams.some(({engagementId}) => engagementId === id)
}

async function agencyResponseTasks(me: AuditorTaskContext): Promise<Task[]> {
  const [responses, onTeam] = await Promise.all([listPendingAgencyResponses(me), loadTeamCheck(me)])
  return responses
    .filter(({engagementId}) => onTeam(engagementId))
    .map(({id, title, source, engagementTitle, stance, confirmedOn}) => ({
      label: message(stance === 'agree' ? 'answer' : 'objection'),
      about:
        engagementTitle === null
          ? message('fromSource', {title, source})
          : message('partOf', {title, of: engagementTitle}),
      href: `${findingPath(id)}#follow-up`,
      cameOn: confirmedOn ?? me.today,
    }))
}

async function findingEditionTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (await listProposedFindingChanges(me)).map(({id, kind, title, engagementTitle, proposedOn}) => ({
    label: message(kind),
    about: message('partOf', {title, of: engagementTitle}),
    href: findingEditionPath(id),
    kind: 'request',
    cameOn: proposedOn,
    notice: 'decide',
  }))
}

/** Builds the tasks for replies owed to other audit bodies. Every auditor in the unit gets them. */
async function sourceReplyTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (await listExternalAuditorRepliesDue(me)).map(({id, title, source, sourceLetter, replyDueOn}) => ({
    label: message('reply'),
    about: message('letter', {title, source, letter: sourceLetter ?? ''}),
    href: `${findingPath(id)}#letter`,
    form: `${findingPath(id)}/source-reply`,
    dueOn: replyDueOn,
  }))
}

/**
 * Builds the tasks for tort liability cases. A case's task is shown to the auditor in charge. If the case has not been
 * opened yet, the task is shown to the team that raised the finding, or to all auditors if the finding has no
 * engagement. The chief audit executive also sees cases that are unassigned or overdue, or whose auditor has a conflict
 * of interest or has left.
 */
async function tortTasks(me: AuditorTaskContext): Promise<Task[]> {
  const [open, onTeam] = await Promise.all([listTortSummaries(me.db, me.ability, 'open', me.today), loadTeamCheck(me)])
  const hasOthers = isChiefAuditor(me) && open.some(({auditorId}) => auditorId && auditorId !== me.officialId)
  const present = hasOthers ? await listUnretiredAuditors(me.db, {today: me.today}) : null
  return open.flatMap((tort) => {
    const {auditorId, due} = tort
    const watches = can(me.ability, 'settle', 'TortCase', tort) && (auditorId === null || (due && due.on < me.today))
    const isOwn = tort.caseId === null ? onTeam(tort.engagementId) : auditorId === me.officialId
    const reassigns = can(me.ability, 'reassign', 'TortCase', {unitId: tort.unitId, findingId: tort.id})
    const hasLeft = auditorId !== null && present?.every(({id}) => id !== auditorId)
    if (!isOwn && !watches && !reassigns && !hasLeft) return []
    const [step, ...otherSteps] = tort.next && hasDamage(tort) ? tortStages[tort.next] : []
    // A tort case that has not been opened yet has no auditor in charge. Whoever makes its first entry takes charge, so
    // check the permission as if this user already were in charge.
    const inCharge = {unitId: tort.unitId, findingId: tort.id, auditorId: tort.caseId ? auditorId : me.officialId}
    const records = isOwn && !reassigns && can(me.ability, 'edit', 'TortCase', inCharge)
    return {
      label: message('tort'),
      about: hasLeft
        ? {key: 'auditHandover.tort', values: {title: tort.title}}
        : message(reassigns ? 'tortReassign' : 'tortNext', {title: tort.title, next: tort.next ?? 'closing'}),
      href: tortPath(tort.id),
      ...(records && step && otherSteps.length === 0 && {form: `${tortPath(tort.id)}/steps/new/${step}`}),
      dueOn: due?.on ?? null,
      secret: true,
    }
  })
}
