// The agency owes the documents. The team and the chief audit executive chase them once they are overdue.
import {can, canSome} from '#core'
import type {DeadlineList, Task} from '#services/tasks'
import {agencyRequestPath} from '../../follow-up/auditee/notice.ts'
import {loadTeamCheck, summariseByPage} from '../../tasks/open-work.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {listAllUndeliveredRequests} from './document-request.store.ts'
import {documentRequestsPath} from './document-request.ts'

type Request = Awaited<ReturnType<typeof listAllUndeliveredRequests>>[number]

export const documentRequestDeadlines: DeadlineList<Request> = {
  list: ({db}) => listAllUndeliveredRequests(db),

  async toTasks(deps, caller, open) {
    const {ability} = caller
    const today = deps.clock.today()
    const onTeam = canSome(ability, 'ask', 'DocumentRequest') ? await loadTeamCheck(deps, caller) : null
    return open.flatMap((row): Task | [] => {
      const {id, unitId, engagementId, what: title, dueOn} = row
      if (can(ability, 'deliver', 'DocumentRequest', row))
        return {
          label: {key: 'auditee.task.request'},
          about: {key: 'myWork.within', values: {title}},
          href: agencyRequestPath(id),
          dueOn,
          hasCalendarEntry: true,
          notice: 'asked',
        }
      if (!onTeam || dueOn >= today || !can(ability, 'ask', 'DocumentRequest', row)) return []
      if (!onTeam(engagementId) && !can(ability, 'lead', 'Engagement', {id: engagementId, unitId})) return []
      return {
        label: {key: 'followUp.tile.requestsLate'},
        about: {key: 'myWork.partOf', values: {title, of: row.engagementTitle}},
        href: documentRequestsPath(engagementId),
        dueOn,
      }
    })
  },

  summariseOverdue: (_, {ability}, overdue) =>
    summariseByPage(
      'myWork.late.request',
      engagementsPath,
      overdue
        .filter(
          (row) =>
            can(ability, 'read', 'DocumentRequest', row) &&
            can(ability, 'read', 'Engagement', {id: row.engagementId, unitId: row.unitId}),
        )
        .map(({engagementId, engagementTitle: title, dueOn}) => ({
          title,
          href: documentRequestsPath(engagementId),
          dueOn,
        })),
    ),
}
