// The pages and forms for a task that a committee assigned or a letter that it sent. They are used by the person who
// must answer, and by the committee.

import {type Ability, can, type Deps, type Translate} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {findAccountActor} from '#services/accounts'
import {listRecipientsByRole} from '#services/dispatch'
import {listFileViews} from '#services/files'
import {serveList} from '#services/lists'
import {buildScanOptions} from '#services/signatures'
import {type Ctx, formGroup, getPageViewerContext, type PageViewerContext, type Routes, show} from '#web'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {agendaItemById} from '../agenda/papers.store.ts'
import {hasConfidentialSource} from '../follow-up/follow-up.ts'
import {redactLetterAnswer} from '../oversight/letter.page.ts'
import {addArchivedLetterDetails} from '../oversight/letter-document.ts'
import {canReadLetterAnswers} from '../oversight/oversight.store.ts'
import {projectSubject} from '../oversight/oversight.ts'
import {findVisibleResolutionTask} from '../register/register.store.ts'
import {resolutionDateOrder} from '../resolution/resolution.invariants.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {formatResolutionText} from '../resolution/resolution-wording.ts'
import {answerAssignedLetter, answerResolutionTask} from './assignment.actions.ts'
import {letterAnswerFields, taskAnswerFields} from './assignment.fields.ts'
import {assignmentList} from './assignment.list.ts'
import {
  type AssignedLetterPageData,
  type AssignedTaskPageData,
  assignedLetterPage,
  assignedTaskPage,
  assignmentCrumbs,
} from './assignment.page.ts'
import {
  type AssignedTask,
  assignedTaskById,
  findOwnAssignedLetter,
  findOwnAssignedTask,
  findVisibleOversightLetter,
  listTaskOwnerAccounts,
  loadResolutionText,
} from './assignment.store.ts'
import {
  assignedLetterPath,
  assignedTaskPath,
  assignmentUnitRoles,
  isLetterClosed,
  isTaskClosed,
  oversightLetterSubject,
  resolutionTaskSubject,
  truncateToOneLine,
} from './assignment.ts'

type Person = {accountId: string | null; name: string}

/**
 * Lists the names of the people who can see an assignment. `find` runs with each person's own permissions, because
 * secrecy or a recusal may hide the assignment.
 */
async function listNamesWithAccess(
  deps: Deps,
  people: readonly Person[],
  find: (ability: Ability) => Promise<unknown>,
) {
  const names: string[] = []
  for (const {accountId, name} of people) {
    const actor = await findAccountActor(deps.db, accountId ?? '', deps.clock.today())
    if (actor && (await find(await deps.abilityOf(actor)))) names.push(name)
  }
  return names
}

async function listTaskRecipients(deps: Deps, task: AssignedTask): Promise<string[]> {
  const people = await listTaskOwnerAccounts(deps, task)
  return listNamesWithAccess(deps, people, (ability) => findOwnAssignedTask(deps.db, ability, task.id))
}

/**
 * Loads the resolution behind a task. An owner without committee access gets it only if the item is not secret and
 * concerns no particular person.
 */
async function loadVisibleResolution({db}: Deps, task: AssignedTask, readsRecord: boolean, t: Translate) {
  const item = await agendaItemById(db, task.itemId)
  const isGeneral =
    item.secrecy === 'open' && !hasConfidentialSource(item) && (await listAgendaItemParties(db, [item.id])).length === 0
  if (!readsRecord && !isGeneral) return null
  return {title: item.title, text: formatResolutionText(await loadResolutionText(db, task.resolutionId), t)}
}

/**
 * Loads the data of a task's page, for its owner or a reader of its resolution.
 * @throws Refusal not-found
 */
async function readTask(deps: Deps, ability: Ability, id: string, t: Translate): Promise<AssignedTaskPageData> {
  const {db} = deps
  const own = await findOwnAssignedTask(db, ability, id)
  const readsRecord = (await findVisibleResolutionTask(db, ability, id)) !== undefined
  const task = own ?? (readsRecord ? await assignedTaskById(db, id) : undefined)
  if (!task) throw notFound()
  return {
    task,
    isOwner: own !== undefined,
    readsRecord,
    resolution: await loadVisibleResolution(deps, task, readsRecord, t),
    reached: can(ability, 'edit', resolutionSubject, task) ? await listTaskRecipients(deps, task) : null,
    files: await listFileViews(deps, resolutionTaskSubject, id, t),
  }
}

/**
 * Loads the data of an oversight letter's page, for its addressee or a reader of its project.
 * @throws Refusal not-found
 */
async function readLetter(deps: Deps, ability: Ability, id: string, t: Translate): Promise<AssignedLetterPageData> {
  const own = await findOwnAssignedLetter(deps.db, ability, id)
  const inProject = await findVisibleOversightLetter(deps.db, ability, id)
  const letter = orNotFound(own ?? inProject)
  const canEdit = can(ability, 'edit', projectSubject, letter) && canReadLetterAnswers(ability, letter.projectId)
  const isAnswerWithheld = !own && !canReadLetterAnswers(ability, letter.projectId)
  const {ownerUnitId} = letter
  const people =
    canEdit && ownerUnitId ? await listRecipientsByRole(deps, [...assignmentUnitRoles, 'governor'], ownerUnitId) : []
  return {
    letter: await addArchivedLetterDetails(deps.db, isAnswerWithheld ? redactLetterAnswer(letter, t) : letter),
    isOwner: own !== undefined,
    readsRecord: inProject !== undefined,
    reached: canEdit
      ? await listNamesWithAccess(deps, people, (theirs) => findOwnAssignedLetter(deps.db, theirs, id))
      : null,
    files: isAnswerWithheld ? [] : await listFileViews(deps, oversightLetterSubject, id, t),
  }
}

const view = 'committee/assignment/show'

export function assignmentRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, assignmentList)
  router.get(assignedTaskPath(':id'), async (ctx) => {
    const reader = getPageViewerContext(ctx, deps)
    show(
      ctx,
      deps,
      view,
      assignedTaskPage(await readTask(deps, reader.ability, String(ctx.params.id), reader.t), reader),
    )
  })
  router.get(assignedLetterPath(':id'), async (ctx) => {
    const reader = getPageViewerContext(ctx, deps)
    show(
      ctx,
      deps,
      view,
      assignedLetterPage(await readLetter(deps, reader.ability, String(ctx.params.id), reader.t), reader),
    )
  })
  answerRoutes(router, deps)
}

function answerRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {messages: 'assignment', above: (_, t) => assignmentCrumbs(t)})
  form('task', {
    path: `${assignedTaskPath(':id')}/answer`,
    load: (ctx) => requireOwnAssignment(ctx, deps, findOwnAssignedTask),
    requireOpen(task) {
      if (isTaskClosed(task)) throw conflict('assignment.problem.recorded')
    },
    fields: taskAnswerFields,
    widgets: async ({id}, t) => ({
      wrongScans: buildScanOptions(await listFileViews(deps, resolutionTaskSubject, id, t)),
    }),
    values: ({doneOn, outcome}) => ({doneOn, outcome, state: doneOn ? 'done' : outcome && 'underway'}),
    version: (task) => task.version,
    page: ({id, what}) => ({lead: truncateToOneLine(what, 400), back: assignedTaskPath(id)}),
    check: ({state, doneOn}, task) =>
      resolutionDateOrder.listProblems(
        deps.clock.today(),
        {resolvedOn: task.heldOn, tasks: state === 'done' ? [{doneOn}] : []},
        {resolvedOn: task.heldOn, tasks: [{doneOn: task.doneOn}]},
      ),
    run: (tx, {id}, input, {version}) => answerResolutionTask(tx, deps, id, {...input, version}),
    redirect: (_, {id}) => assignedTaskPath(id),
  })
  form('letter', {
    path: `${assignedLetterPath(':id')}/answer`,
    load: (ctx) => requireOwnAssignment(ctx, deps, findOwnAssignedLetter),
    requireOpen(letter) {
      if (isLetterClosed(letter)) throw conflict('assignment.problem.recorded')
    },
    fields: letterAnswerFields,
    widgets: async ({id}, t) => ({
      wrongScans: buildScanOptions(await listFileViews(deps, oversightLetterSubject, id, t)),
    }),
    values: ({answer, answerLetter}) => ({answer, answerLetter}),
    version: (letter) => letter.version,
    page: ({id, letter, projectName}) => ({lead: `${letter} · ${projectName}`, back: assignedLetterPath(id)}),
    run: (tx, {id}, input, {version}) => answerAssignedLetter(tx, id, {...input, version}),
    redirect: (_, {id}) => assignedLetterPath(id),
  })
}

type Find<Row> = (db: Deps['db'], ability: PageViewerContext['ability'], id: string) => Promise<Row | undefined>

async function requireOwnAssignment<Row>(ctx: Ctx, {db}: Deps, find: Find<Row>): Promise<Row> {
  return orNotFound(await find(db, ctx.state.caller.ability, String(ctx.params.id)))
}
