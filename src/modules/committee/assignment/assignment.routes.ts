import {canSome, type Deps} from '#core'
import {conflict, orNotFound} from '#lib'
import {filesFor} from '#services/files'
import {scanChoice} from '#services/from-paper'
import {listRoutes, plainList} from '#services/lists'
import {type Ctx, formGroup, type PageReader, type Routes, readerOf, show} from '#web'
import {answerLetter, answerTask} from './assignment.actions.ts'
import {checkTaskAnswer, letterAnswerFields, taskAnswerFields} from './assignment.fields.ts'
import {letterBadge, letterPage, ownCrumbs, taskBadge, taskPage} from './assignment.page.ts'
import {ownLetter, ownLetters, ownTask, ownTasks} from './assignment.store.ts'
import {
  assignedLetterPath,
  assignedTaskPath,
  assignmentsPath,
  isLetterClosed,
  isTaskClosed,
  letterSubject,
  shortened,
  taskSubject,
} from './assignment.ts'
import {readLetter, readTask} from './assignment-reading.ts'

const view = 'committee/assignment/show'
const most = 200

export function assignmentRoutes(router: Routes, deps: Deps): void {
  const list = plainList(deps, {
    path: assignmentsPath,
    messages: 'assignment',
    lead: 'assignment.lead',
    todo: 'assignment.noneTodo',
    allows: (ability) => canSome(ability, 'answer', taskSubject) || canSome(ability, 'answer', letterSubject),
    items: (reader) => ownAssignments(deps, reader),
    columns: [
      {label: 'resolution.task.dueOn', of: (it) => it.dueOn, isDay: true, as: 'nowrap'},
      {label: 'assignment.field.state', of: (it) => it.badge},
    ],
  })
  listRoutes(router, deps, list)
  router.get(assignedTaskPath(':id'), async (ctx) => {
    const reader = readerOf(ctx, deps)
    show(ctx, deps, view, taskPage(await readTask(deps, reader.ability, String(ctx.params.id), reader.t), reader))
  })
  router.get(assignedLetterPath(':id'), async (ctx) => {
    const reader = readerOf(ctx, deps)
    show(ctx, deps, view, letterPage(await readLetter(deps, reader.ability, String(ctx.params.id), reader.t), reader))
  })
  answerRoutes(router, deps)
}

function answerRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'assignment', above: (_, t) => ownCrumbs(t)})
  form('task', {
    path: `${assignedTaskPath(':id')}/answer`,
    load: (ctx) => owned(ctx, deps, ownTask),
    requireOpen(task) {
      if (isTaskClosed(task)) throw conflict('assignment.problem.recorded')
    },
    fields: taskAnswerFields,
    widgets: async ({id}, t) => ({wrongScans: scanChoice(await filesFor(deps, taskSubject, id, t))}),
    values: ({doneOn, outcome}) => ({doneOn, outcome, state: doneOn ? 'done' : outcome && 'underway'}),
    version: (task) => task.version,
    page: ({id, what}) => ({lead: shortened(what, 400), back: assignedTaskPath(id)}),
    check: (input, {heldOn}) => checkTaskAnswer(input, heldOn, deps.clock.today()),
    run: (tx, {id}, input, {version}) => answerTask(tx, deps, id, {...input, version}),
    redirect: (_, {id}) => assignedTaskPath(id),
  })
  form('letter', {
    path: `${assignedLetterPath(':id')}/answer`,
    load: (ctx) => owned(ctx, deps, ownLetter),
    requireOpen(letter) {
      if (isLetterClosed(letter)) throw conflict('assignment.problem.recorded')
    },
    fields: letterAnswerFields,
    widgets: async ({id}, t) => ({wrongScans: scanChoice(await filesFor(deps, letterSubject, id, t))}),
    values: ({answer, answerLetter}) => ({answer, answerLetter}),
    version: (letter) => letter.version,
    page: ({id, letter, projectName}) => ({lead: `${letter} · ${projectName}`, back: assignedLetterPath(id)}),
    run: (tx, {id}, input, {version}) => answerLetter(tx, id, {...input, version}),
    redirect: (_, {id}) => assignedLetterPath(id),
  })
}

type Find<Row> = (db: Deps['db'], ability: PageReader['ability'], id: string) => Promise<Row | undefined>

async function owned<Row>(ctx: Ctx, {db}: Deps, find: Find<Row>): Promise<Row> {
  return orNotFound(await find(db, ctx.state.caller.ability, String(ctx.params.id)))
}

/** Those that are done stay in the list, so that their answer can be found and corrected. */
async function ownAssignments({db}: Deps, reader: PageReader) {
  const {ability, t} = reader
  const tasks = (await ownTasks(db, ability, most)).map((task) => ({
    href: assignedTaskPath(task.id),
    name: task.secrecy === 'open' ? shortened(task.what) : t('assignment.secretTask'),
    under: t('meeting.named', {committee: task.committeeName, number: task.number, year: task.year}),
    dueOn: task.dueOn,
    isDone: task.doneOn !== null,
    badge: taskBadge(task, reader),
  }))
  const letters = (await ownLetters(db, ability, most)).map((letter) => ({
    href: assignedLetterPath(letter.id),
    name: letter.projectName,
    under: `${letter.committeeName} · ${letter.letter}`,
    dueOn: letter.dueOn,
    isDone: letter.answeredOn !== null,
    badge: letterBadge(letter, reader),
  }))
  return [...tasks, ...letters].sort((one, other) => Number(one.isDone) - Number(other.isDone))
}
