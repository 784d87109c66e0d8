// An auditor's tasks on the Today page.

import {canSome} from '#core'
import type {Task, TaskLoader} from '#services/tasks'
import {bangkokDay} from '#thai'
import {workingPaperAuthorIds, workingPaperPath} from '../fieldwork/paper/working-paper.ts'
import {distributionPath} from '../fieldwork/report/distribution.ts'
import {teamPath} from '../fieldwork/team/team.ts'
import {findingEditionPath} from '../follow-up/finding/edition/edition.ts'
import {findingPath} from '../follow-up/finding/finding.ts'
import {loadTeamCheck} from './open-work.ts'
import {
  type AuditorTaskContext,
  listEngagementsNeedingHandover,
  listEngagementsWithUnsentFindings,
  listPendingAgencyResponses,
  listProposedFindingChanges,
  listUnclearedReviewNotes,
  listUnretiredAuditors,
} from './tasks.store.ts'

type TeamCheck = Awaited<ReturnType<typeof loadTeamCheck>>

export const auditorTasks: TaskLoader = async (deps, caller) => {
  const {actor, ability} = caller
  if (!canSome(ability, 'work', 'Engagement')) return []
  const {accountId, officialId} = actor
  const me = {db: deps.db, ability, accountId, officialId: officialId ?? '', today: deps.clock.today()}
  const onTeam = await loadTeamCheck(deps, caller)
  const kinds = [agencyResponseTasks, findingEditionTasks, reviewNoteTasks, handoverTasks, draftLetterTasks]
  return (await Promise.all(kinds.map((kind) => kind(me, onTeam)))).flat()
}

const message = (key: string, values: Record<string, string> = {}) => ({key: `myWork.${key}`, values})

const isChiefAuditor = ({ability}: AuditorTaskContext) => canSome(ability, 'lead', 'Engagement')

async function handoverTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (isChiefAuditor(me) ? await listEngagementsNeedingHandover(me) : []).map(({id, title}) => ({
    label: {key: 'auditHandover.task'},
    about: message('within', {title}),
    href: teamPath(id),
  }))
}

async function draftLetterTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (isChiefAuditor(me) ? await listEngagementsWithUnsentFindings(me) : []).map(({id, title}) => ({
    label: {key: 'agencyLetter.task'},
    about: message('within', {title}),
    href: `${distributionPath(id)}#draft-report`,
  }))
}

/**
 * Builds the tasks for review notes. An unanswered note goes to the working paper's authors, or to the rest of the team
 * if they have left. An answered note goes to the reviewer who wrote it.
 */
async function reviewNoteTasks(me: AuditorTaskContext, onTeam: TeamCheck): Promise<Task[]> {
  const open = await listUnclearedReviewNotes(me)
  if (open.length === 0) return []
  const present = await listUnretiredAuditors(me.db, {today: me.today})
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

async function agencyResponseTasks(me: AuditorTaskContext, onTeam: TeamCheck): Promise<Task[]> {
  return (await listPendingAgencyResponses(me))
    .filter(({engagementId}) => onTeam(engagementId))
    .map(({id, title, source, engagementTitle, stance, confirmedOn}) => ({
      label: message(stance === 'agree' ? 'answer' : 'objection'),
      about:
        engagementTitle === null
          ? message('fromSource', {title, source})
          : message('partOf', {title, of: engagementTitle}),
      href: `${findingPath(id)}#follow-up`,
      cameOn: confirmedOn ?? me.today,
      record: id,
    }))
}

async function findingEditionTasks(me: AuditorTaskContext): Promise<Task[]> {
  return (await listProposedFindingChanges(me)).map(({id, findingId, kind, title, engagementTitle, proposedOn}) => ({
    label: message(kind),
    about: message('partOf', {title, of: engagementTitle}),
    href: findingEditionPath(id),
    kind: 'request',
    cameOn: proposedOn,
    record: findingId,
    notice: 'decide',
  }))
}
