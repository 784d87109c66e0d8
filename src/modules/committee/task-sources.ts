import {hasRole} from '#core'
import {anyOf, type TaskSource, tasksFor, whoCan} from '#services/tasks'
import {changeTasks} from './agenda/agenda-change.ts'
import {assignmentTasks} from './assignment/assignment.tasks.ts'
import {committeeTasks} from './committee/committee.tasks.ts'
import {leaverTasks} from './meeting/leaver.mail.ts'
import {meetingTasks} from './meeting/meeting.tasks.ts'
import {minutesToRead, remarksToAnswer} from './minutes/minutes.tasks.ts'
import {offerTasks, proposalTasks} from './offer/offer.panel.ts'
import {oversightTasks} from './oversight/oversight.tasks.ts'
import {proceedingsTasks} from './proceedings/proceedings.tasks.ts'
import {questionTasks} from './question/question.tasks.ts'
import {registerTasks} from './register/register.tasks.ts'
import {letterTasks} from './resolution/resolution-letter.panel.ts'

export const taskSources: TaskSource[] = [
  tasksFor(whoCan('read', 'Meeting'), meetingTasks),
  tasksFor(({actor}) => hasRole(actor, 'committee-member'), changeTasks),
  tasksFor(whoCan('edit', 'Minutes'), proceedingsTasks),
  tasksFor(whoCan('edit', 'Minutes'), remarksToAnswer),
  tasksFor(whoCan('comment', 'Minutes'), minutesToRead),
  tasksFor(whoCan('edit', 'Resolution'), letterTasks),
  tasksFor(whoCan('place', 'AgendaOffer'), offerTasks),
  tasksFor(whoCan('edit', 'Committee'), committeeTasks),
  tasksFor(whoCan('edit', 'Resolution'), registerTasks),
  tasksFor(whoCan('read', 'OversightProject'), oversightTasks),
  tasksFor(anyOf(whoCan('edit', 'AgendaItem'), whoCan('answer', 'Meeting')), questionTasks),
  tasksFor(whoCan('read', 'MemberProposal'), proposalTasks),
  tasksFor(whoCan('edit', 'Meeting'), leaverTasks),
  tasksFor(
    anyOf(whoCan('answer', 'ResolutionTask'), whoCan('answer', 'OversightLetter'), whoCan('edit', 'OversightProject')),
    assignmentTasks,
  ),
]
