import {hasRole} from '#core'
import {anyAudience, defineTaskSource, type TaskSource, whoCan} from '#services/tasks'
import {agendaChangeTasks} from './agenda/agenda-change.ts'
import {assignmentTasks} from './assignment/assignment.tasks.ts'
import {committeeTasks} from './committee/committee.tasks.ts'
import {departedInviteeTasks} from './meeting/leaver.mail.ts'
import {meetingTasks} from './meeting/meeting.tasks.ts'
import {minutesReviewTasks, unansweredRemarkTasks} from './minutes/minutes.tasks.ts'
import {offerTasks, proposalOutcomeTasks} from './offer/offer.panel.ts'
import {oversightTasks} from './oversight/oversight.tasks.ts'
import {proceedingsTasks} from './proceedings/proceedings.tasks.ts'
import {questionTasks} from './question/question.tasks.ts'
import {overdueResolutionTasks} from './register/register.tasks.ts'
import {outdatedLetterTasks} from './resolution/resolution-letter.panel.ts'

export const taskSources: TaskSource[] = [
  defineTaskSource(whoCan('read', 'Meeting'), meetingTasks),
  defineTaskSource(({actor}) => hasRole(actor, 'committee-member'), agendaChangeTasks),
  defineTaskSource(whoCan('edit', 'Minutes'), proceedingsTasks),
  defineTaskSource(whoCan('edit', 'Minutes'), unansweredRemarkTasks),
  defineTaskSource(whoCan('comment', 'Minutes'), minutesReviewTasks),
  defineTaskSource(whoCan('edit', 'Resolution'), outdatedLetterTasks),
  defineTaskSource(whoCan('place', 'AgendaOffer'), offerTasks),
  defineTaskSource(whoCan('edit', 'Committee'), committeeTasks),
  defineTaskSource(whoCan('edit', 'Resolution'), overdueResolutionTasks),
  defineTaskSource(whoCan('read', 'OversightProject'), oversightTasks),
  defineTaskSource(anyAudience(whoCan('edit', 'AgendaItem'), whoCan('answer', 'Meeting')), questionTasks),
  defineTaskSource(whoCan('read', 'MemberProposal'), proposalOutcomeTasks),
  defineTaskSource(whoCan('edit', 'Meeting'), departedInviteeTasks),
  defineTaskSource(
    anyAudience(
      whoCan('answer', 'ResolutionTask'),
      whoCan('answer', 'OversightLetter'),
      whoCan('edit', 'OversightProject'),
    ),
    assignmentTasks,
  ),
]
