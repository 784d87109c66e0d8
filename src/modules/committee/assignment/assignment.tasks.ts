// Committee assignments as tasks on the Today page. Notifications use the same tasks, so an owner is also reminded
// before and after the due date.
import {canSome} from '#core'
import type {Task, TaskLoader} from '#services/tasks'
import {
  type AssignedLetter,
  type AssignedTask,
  listLettersAwaitingAnswer,
  listOwnOpenTasks,
  listOwnUnansweredLetters,
} from './assignment.store.ts'
import {
  assignedLetterPath,
  assignedTaskPath,
  oversightLetterSubject,
  resolutionTaskSubject,
  truncateToOneLine,
} from './assignment.ts'

function taskToDo({id, what, committeeName: committee, secrecy, dueOn, heldOn}: AssignedTask): Task {
  const secret = secrecy !== 'open'
  return {
    label: {key: 'assignment.todo.task'},
    about: secret
      ? {key: 'assignment.todo.aboutSecret', values: {committee}}
      : {key: 'assignment.todo.about', values: {what: truncateToOneLine(what), committee}},
    href: assignedTaskPath(id),
    ...(!secret && {form: `${assignedTaskPath(id)}/answer`}),
    dueOn,
    cameOn: heldOn,
    notice: 'asked',
    secret,
  }
}

const letterToDo = (key: string, {id, projectName, committeeName, dueOn, sentOn, visitId}: AssignedLetter): Task => ({
  label: {key},
  about: {key: 'assignment.todo.about', values: {what: truncateToOneLine(projectName), committee: committeeName}},
  href: assignedLetterPath(id),
  dueOn,
  cameOn: sentOn,
  notice: 'asked',
  secret: visitId !== null,
})

/**
 * Lists the committee tasks and letters that the user still has to answer. A committee's secretary also sees the
 * letters whose answer is overdue, because the addressee may have no account in which to be reminded. Overdue
 * resolution tasks are reported to the secretary by another task source.
 */
export const loadAssignmentReminders: TaskLoader = async ({db, clock}, {ability}) => {
  const [tasks, letters, awaited] = await Promise.all([
    canSome(ability, 'answer', resolutionTaskSubject) ? listOwnOpenTasks(db, ability) : [],
    canSome(ability, 'answer', oversightLetterSubject) ? listOwnUnansweredLetters(db, ability) : [],
    canSome(ability, 'edit', 'OversightProject') ? listLettersAwaitingAnswer(db, ability) : [],
  ])
  const late = awaited.filter(({dueOn}) => dueOn !== null && dueOn < clock.today())
  return [
    ...tasks.map(taskToDo),
    ...letters.map((letter) => letterToDo('assignment.todo.letter', letter)),
    ...late.map((letter) => letterToDo('assignment.todo.chase', letter)),
  ]
}
