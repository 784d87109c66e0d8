import {hasRole} from '#core'
import {
  audienceWithPermission,
  combineTaskAudiences,
  defineDeadlineSource,
  defineTaskSource,
  type TaskSource,
} from '#services/tasks'
import {agendaChangeTasks} from './agenda/agenda-change.ts'
import {
  orphanedResolutionTasks,
  oversightLetterDeadlines,
  resolutionTaskDeadlines,
  undatedAssignmentTasks,
} from './assignment/assignment.tasks.ts'
import {committeeTasks} from './committee/committee.tasks.ts'
import {loadFormerMemberNoticeTasks} from './meeting/leaver.mail.ts'
import {meetingTasks} from './meeting/meeting.tasks.ts'
import {
  minutesReviewTasks,
  pendingAdoptionTasks,
  unansweredRemarkTasks,
  updatedMinutesTasks,
} from './minutes/minutes.tasks.ts'
import {loadPendingAgendaOfferTasks, proposalOutcomeTasks} from './offer/offer.panel.ts'
import {unreportedVisitTasks} from './oversight/oversight.tasks.ts'
import {proceedingsTasks} from './proceedings/proceedings.tasks.ts'
import {loadAgendaQuestionTasks} from './question/question.tasks.ts'
import {loadResolutionOrderTasks} from './register/citation.ts'
import {loadOutdatedLetterTasks} from './resolution/resolution-letter.panel.ts'

const taskOwners = audienceWithPermission('answer', 'ResolutionTask')
const letterAddressees = audienceWithPermission('answer', 'OversightLetter')

export const taskSources: TaskSource[] = [
  defineTaskSource(audienceWithPermission('read', 'Meeting'), meetingTasks),
  defineTaskSource(
    combineTaskAudiences(({actor}) => hasRole(actor, 'committee-member'), audienceWithPermission('edit', 'Meeting')),
    agendaChangeTasks,
  ),
  defineTaskSource(audienceWithPermission('edit', 'Minutes'), proceedingsTasks),
  defineTaskSource(audienceWithPermission('edit', 'Minutes'), unansweredRemarkTasks),
  defineTaskSource(audienceWithPermission('edit', 'Minutes'), pendingAdoptionTasks),
  defineTaskSource(audienceWithPermission('edit', 'Minutes'), updatedMinutesTasks),
  defineTaskSource(audienceWithPermission('comment', 'Minutes'), minutesReviewTasks),
  defineTaskSource(audienceWithPermission('edit', 'Resolution'), loadOutdatedLetterTasks),
  defineTaskSource(audienceWithPermission('draft', 'Order'), loadResolutionOrderTasks),
  defineTaskSource(audienceWithPermission('place', 'AgendaOffer'), loadPendingAgendaOfferTasks),
  defineTaskSource(audienceWithPermission('edit', 'Committee'), committeeTasks),
  defineTaskSource(audienceWithPermission('edit', 'Resolution'), orphanedResolutionTasks),
  defineTaskSource(audienceWithPermission('edit', 'OversightProject'), unreportedVisitTasks),
  defineTaskSource(
    combineTaskAudiences(audienceWithPermission('edit', 'AgendaItem'), audienceWithPermission('answer', 'Meeting')),
    loadAgendaQuestionTasks,
  ),
  defineTaskSource(audienceWithPermission('read', 'MemberProposal'), proposalOutcomeTasks),
  defineTaskSource(audienceWithPermission('edit', 'Meeting'), loadFormerMemberNoticeTasks),
  defineDeadlineSource(
    combineTaskAudiences(taskOwners, audienceWithPermission('edit', 'Resolution')),
    resolutionTaskDeadlines,
  ),
  defineDeadlineSource(
    combineTaskAudiences(letterAddressees, audienceWithPermission('edit', 'OversightProject')),
    oversightLetterDeadlines,
  ),
  defineTaskSource(combineTaskAudiences(taskOwners, letterAddressees), undatedAssignmentTasks),
]
