// Committee assignments as tasks on the Today page. Notifications use the same tasks, so an owner is also reminded
// before and after the due date.
import {type Ability, can} from '#core'
import {literalMessage} from '#services/briefing'
import {buildSummaryTask, type DeadlineList, type OverdueSummary, type Task, type TaskLoader} from '#services/tasks'
import type {Day} from '#thai'
import {oversightPlanPath, projectSubject} from '../oversight/oversight.ts'
import {resolutionTaskPath, resolutionTasksPath} from '../register/register.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {
  type AssignedLetter,
  type AssignedTask,
  listUnansweredLetters,
  listUnfinishedTasks,
  selectOwnTasks,
  type UnfinishedTask,
} from './assignment.store.ts'
import {assignedLetterPath, assignedTaskPath, oversightLetterSubject, truncateToOneLine} from './assignment.ts'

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

type Dated<Row> = Row & {dueOn: Day}

const isDated = <Row extends {dueOn: Day | null}>(row: Row): row is Dated<Row> => row.dueOn !== null

/** Whether the user may see a task in the register of resolutions. A task has the unit, committee and item of its resolution. */
const canFollowTask = (ability: Ability, task: UnfinishedTask) =>
  can(ability, 'read', resolutionSubject, task) && can(ability, 'follow', resolutionSubject, task)

const canChaseTask = (ability: Ability, task: UnfinishedTask) =>
  can(ability, 'edit', resolutionSubject, task) && canFollowTask(ability, task)

const describeForSecretary = ({what, who, secrecy, committeeName: committee}: UnfinishedTask) =>
  secrecy === 'open'
    ? literalMessage(`${truncateToOneLine(what)} · ${who}`)
    : {key: 'assignment.todo.aboutSecret', values: {committee}}

const canOnProject = (ability: Ability, action: 'read' | 'edit' | 'follow', letter: AssignedLetter) =>
  can(ability, action, projectSubject, {id: letter.projectId, unitId: letter.unitId, committeeId: letter.committeeId})

/** Counts overdue assignments by committee. The briefing quotes none of them, because some are secret. */
function summariseByCommittee(list: string, href: string, rows: readonly {committeeName: string}[]): OverdueSummary {
  const lines = [...Map.groupBy(rows, ({committeeName}) => committeeName)].map(([of, {length: count}]) => ({
    text: {key: 'monday.of', values: {list, of}},
    note: {key: 'monday.count', values: {count}},
    href,
    count,
  }))
  return {count: rows.length, list, href, lines}
}

/** The tasks that resolutions assign. The owner reports on a task, and the secretary chases it once it is overdue. */
export const resolutionTaskDeadlines: DeadlineList<Dated<UnfinishedTask>> = {
  list: async ({db, clock}) => (await listUnfinishedTasks(db, clock.today())).filter(isDated),

  async toTasks({db, clock}, {ability}, open) {
    const today = clock.today()
    const own = await selectOwnTasks(db, ability, open)
    const chased = open.filter((task) => task.dueOn < today && !own.includes(task) && canChaseTask(ability, task))
    return [
      ...own.map(taskToDo),
      ...chased.map((task) => ({
        label: {key: 'resolutions.tasks.tile'},
        about: describeForSecretary(task),
        href: resolutionTaskPath(task.id),
        dueOn: task.dueOn,
        secret: task.secrecy !== 'open',
        hasCalendarEntry: true,
      })),
    ]
  },

  summariseOverdue: (_deps, {ability}, overdue) => [
    summariseByCommittee(
      'resolutions.tasks.title',
      resolutionTasksPath,
      overdue.filter((task) => canFollowTask(ability, task)),
    ),
  ],
}

/**
 * The answers that oversight letters ask for. The secretary chases an overdue answer, because the addressee may have no
 * account in which to be reminded.
 */
export const oversightLetterDeadlines: DeadlineList<Dated<AssignedLetter>> = {
  list: async ({db}) => (await listUnansweredLetters(db)).filter(isDated),

  toTasks: ({clock}, {ability}, open) =>
    open.flatMap((letter) => {
      if (can(ability, 'answer', oversightLetterSubject, letter)) return letterToDo('assignment.todo.letter', letter)
      const isChased = letter.dueOn < clock.today() && canOnProject(ability, 'edit', letter)
      return isChased ? letterToDo('assignment.todo.chase', letter) : []
    }),

  summariseOverdue(_deps, {ability}, overdue) {
    const readable = overdue.filter((it) => canOnProject(ability, 'read', it) && canOnProject(ability, 'follow', it))
    return [...Map.groupBy(readable, ({committeeId}) => committeeId)].map(([committeeId, letters]) =>
      summariseByCommittee('assignment.letter', oversightPlanPath(committeeId), letters),
    )
  },
}

/** Lists the tasks and letters without a due date that the user still has to answer. */
export const undatedAssignmentTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const [tasks, letters] = await Promise.all([listUnfinishedTasks(db, clock.today()), listUnansweredLetters(db)])
  const undated = tasks.filter((task) => !isDated(task))
  return [
    ...(await selectOwnTasks(db, ability, undated)).map(taskToDo),
    ...letters
      .filter((letter) => !isDated(letter) && can(ability, 'answer', oversightLetterSubject, letter))
      .map((letter) => letterToDo('assignment.todo.letter', letter)),
  ]
}

/** Asks the secretary to find a new owner for each task whose owner has left, unless the task is overdue and chased. */
export const orphanedResolutionTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const today = clock.today()
  const items = (await listUnfinishedTasks(db, today))
    .filter((task) => task.hasOwnerLeft && (task.dueOn ?? today) >= today && canChaseTask(ability, task))
    .map((task) => ({about: describeForSecretary(task), form: `${resolutionTaskPath(task.id)}/correction`}))
  return buildSummaryTask('resolutions.tasks.tile', items.length, resolutionTasksPath, {items})
}
