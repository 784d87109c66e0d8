// The pages and forms of a task or a letter, for its owner or for somebody of the committee.
import {type Ability, can, canSome, type Deps, type Translate} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {actorOfAccount} from '#services/accounts'
import {holdersOver} from '#services/dispatch'
import {filesFor} from '#services/files'
import {scanChoice} from '#services/from-paper'
import {listRoutes, plainList} from '#services/lists'
import {type Ctx, formGroup, type PageReader, type Routes, readerOf, show} from '#web'
import {partiesOf} from '../agenda/agenda-item.store.ts'
import {itemById} from '../agenda/papers.store.ts'
import {isDiscreet} from '../follow-up/follow-up.ts'
import {withoutAnswer} from '../oversight/letter.page.ts'
import {withDocument} from '../oversight/letter-document.ts'
import {readsAnswers} from '../oversight/oversight.store.ts'
import {projectSubject} from '../oversight/oversight.ts'
import {visibleTask} from '../register/register.store.ts'
import {decidedIn} from '../resolution/decided.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {answerLetter, answerTask} from './assignment.actions.ts'
import {checkTaskAnswer, letterAnswerFields, taskAnswerFields} from './assignment.fields.ts'
import {
  type LetterRead,
  letterBadge,
  letterPage,
  ownCrumbs,
  type TaskRead,
  taskBadge,
  taskPage,
} from './assignment.page.ts'
import {
  type AssignedTask,
  accountsOfOfficial,
  ownLetter,
  ownLetters,
  ownTask,
  ownTasks,
  resolutionText,
  taskById,
  visibleLetter,
} from './assignment.store.ts'
import {
  assignedLetterPath,
  assignedTaskPath,
  assignmentsPath,
  isLetterClosed,
  isTaskClosed,
  letterSubject,
  shortened,
  taskSubject,
  unitRoles,
} from './assignment.ts'

type Person = {accountId: string | null; name: string}

/**
 * Lists the names of the people who can see an assignment. `find` runs with each person's own permissions, because
 * secrecy or a recusal may hide the assignment.
 */
async function whoFinds(deps: Deps, people: readonly Person[], find: (ability: Ability) => Promise<unknown>) {
  const names: string[] = []
  for (const {accountId, name} of people) {
    const actor = await actorOfAccount(deps.db, accountId ?? '', deps.clock.today())
    if (actor && (await find(await deps.abilityOf(actor)))) names.push(name)
  }
  return names
}

async function reachedByTask(deps: Deps, {id, ownerUnitId, ownerOfficialId}: AssignedTask): Promise<string[]> {
  const people = [
    ...(ownerUnitId ? await holdersOver(deps, [...unitRoles], ownerUnitId) : []),
    ...(ownerOfficialId ? await accountsOfOfficial(deps.db, ownerOfficialId) : []),
  ]
  return whoFinds(deps, people, (ability) => ownTask(deps.db, ability, id))
}

/**
 * Loads the resolution behind a task. An owner without committee access gets it only if the item is not secret and
 * concerns no particular person.
 */
async function resolutionFor({db}: Deps, task: AssignedTask, readsRecord: boolean, t: Translate) {
  const item = await itemById(db, task.itemId)
  const isGeneral = item.secrecy === 'open' && !isDiscreet(item) && (await partiesOf(db, [item.id])).length === 0
  if (!readsRecord && !isGeneral) return null
  return {title: item.title, text: decidedIn(await resolutionText(db, task.resolutionId), t)}
}

/**
 * Loads the data of a task's page, for its owner or a reader of its resolution.
 * @throws Refusal not-found
 */
async function readTask(deps: Deps, ability: Ability, id: string, t: Translate): Promise<TaskRead> {
  const {db} = deps
  const own = await ownTask(db, ability, id)
  const readsRecord = (await visibleTask(db, ability, id)) !== undefined
  const task = own ?? (readsRecord ? await taskById(db, id) : undefined)
  if (!task) throw notFound()
  return {
    task,
    isOwner: own !== undefined,
    readsRecord,
    resolution: await resolutionFor(deps, task, readsRecord, t),
    reached: can(ability, 'edit', resolutionSubject, task) ? await reachedByTask(deps, task) : null,
    files: await filesFor(deps, taskSubject, id, t),
  }
}

/**
 * Loads the data of an oversight letter's page, for its addressee or a reader of its project.
 * @throws Refusal not-found
 */
async function readLetter(deps: Deps, ability: Ability, id: string, t: Translate): Promise<LetterRead> {
  const own = await ownLetter(deps.db, ability, id)
  const inProject = await visibleLetter(deps.db, ability, id)
  const letter = orNotFound(own ?? inProject)
  const canEdit = can(ability, 'edit', projectSubject, letter) && readsAnswers(ability, letter.projectId)
  const isAnswerWithheld = !own && !readsAnswers(ability, letter.projectId)
  const {ownerUnitId} = letter
  const people = canEdit && ownerUnitId ? await holdersOver(deps, [...unitRoles, 'governor'], ownerUnitId) : []
  return {
    letter: await withDocument(deps.db, isAnswerWithheld ? withoutAnswer(letter, t) : letter),
    isOwner: own !== undefined,
    readsRecord: inProject !== undefined,
    reached: canEdit ? await whoFinds(deps, people, (theirs) => ownLetter(deps.db, theirs, id)) : null,
    files: isAnswerWithheld ? [] : await filesFor(deps, letterSubject, id, t),
  }
}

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
      {label: 'resolution.task.dueOn', arranged: {name: 'dueOn'}, of: (it) => it.dueOn, isDay: true, as: 'nowrap'},
      {label: 'assignment.field.state', arranged: {name: 'state'}, of: (it) => it.badge},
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

/**
 * Lists the user's tasks and letters, open ones first. Completed assignments are included, so that their answers can be
 * corrected.
 */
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
