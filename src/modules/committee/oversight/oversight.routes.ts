import {type Ability, type Deps, type Translate, translator} from '#core'
import {forbidden, notFound, orNotFound, pluckIds} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {showDocument} from '#services/documents'
import {listFileViewsByRecord} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  field,
  formGroup,
  getPageViewerContext,
  idParam,
  type Routes,
  show,
  withdrawalForm,
} from '#web'
import {choiceFilter, readFilters, readYearFilter} from '#web/fields'
import {committees} from '../committee/committee.store.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {listCommitteeMembersOn} from '../committee/member.store.ts'
import type {CommitteeTable} from '../tables.ts'
import {buildHalfYearReport, type FiscalYearHalf} from './half-year.paper.ts'
import {redactLetterAnswer} from './letter.page.ts'
import {addAddresseeToDraftLetter} from './letter.paper.ts'
import {listLettersAndDrafts, listSentOversightLetters} from './letter.store.ts'
import {isDraftLetter} from './letter.ts'
import {withLetterDocuments} from './letter-document.ts'
import {
  addOversightProject,
  changeOversightVisit,
  projectCorrection,
  projectWithdrawal,
  recordOversightVisit,
  removeOversightLetter,
  removeOversightVisit,
  removeVisitPicture,
} from './oversight.actions.ts'
import {
  buildVisitingMembersField,
  oversightVisitFields,
  projectFields,
  validateOversightVisit,
} from './oversight.fields.ts'
import {oversightDateOrder} from './oversight.invariants.ts'
import {oversightProjectList, requireOversightCommittee} from './oversight.list.ts'
import {loadVisitRemarkViews, mayEditOversight, projectPage} from './oversight.page.ts'
import {canReadLetterAnswers, listOversightProjects, listOversightVisits, visibleProject} from './oversight.store.ts'
import {
  oversightPlanPath,
  oversightYearPath,
  projectPath,
  projectSubject,
  splitVisitorNames,
  visitSubject,
} from './oversight.ts'
import type {OversightLetterTable} from './tables.ts'

const planRoute = oversightPlanPath(':id')
const projectRoute = projectPath(':id')

const keyOf = (name: string) => `oversight.${name}`

const planCrumbs = (committee: CommitteeTable, year: number, t: Translate) => [
  ...committeeCrumbs(committee, t),
  {label: t('oversight.title'), href: oversightYearPath(committee.id, year)},
]

/** Creates the form group for the forms under an oversight project's path. */
export const createOversightProjectFormGroup = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'oversight',
    keyOf,
    load: (ctx) => requireEditableProject(ctx, deps),
    above: (project, t) => [
      ...planCrumbs(project.committee, project.fiscalYear, t),
      {label: project.name, href: projectPath(project.id)},
    ],
  })

export function oversightRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, oversightProjectList)
  const planForm = formGroup(router, deps, {
    messages: 'oversight',
    keyOf,
    load: (ctx) => requireEditablePlan(ctx, deps),
    above: ({committee, year}, t) => planCrumbs(committee, year, t),
  })
  planForm('choose', {
    path: `${planRoute}/new`,
    postTo: planRoute,
    fields: projectFields,
    values: ({year}) => ({fiscalYear: year}),
    run: (tx, {committee}, input) => addOversightProject(tx, committee.id, input),
    redirect: projectPath,
    flash: 'oversight.said.chosen',
    created: true,
  })
  router.get(`${planRoute}/report`, (ctx) => showHalfYear(ctx, deps))
  router.get(projectRoute, (ctx) => showProject(ctx, deps))
  const form = createOversightProjectFormGroup(router, deps)
  form('change', {
    path: `${projectRoute}/edit`,
    ...correctionForm(deps, projectCorrection),
    fields: projectFields,
    flash: 'oversight.said.changed',
  })
  for (const [name, path, postTo, flash] of [
    ['visit', `${projectRoute}/visits/new`, `${projectRoute}/visits`, 'oversight.said.visited'],
    ['visitChange', `${projectRoute}/visits/:visit`, `${projectRoute}/visits/:visit`, 'oversight.said.visitChanged'],
  ] as const)
    form(name, {
      path,
      postTo,
      load: (ctx) => loadVisitFormData(ctx, deps),
      fields: {...oversightVisitFields, pictures: field.files({accept: buildAcceptAttribute()})},
      adapt: ({members}) => ({members: buildVisitingMembersField(members)}),
      widgets: ({members}) => (members.length > 0 ? {} : {members: null}),
      values({visit, members}) {
        if (!visit) return {}
        const visitors = splitVisitorNames(visit.visitors)
        const others = visitors.filter((name) => !members.includes(name)).join('\n')
        return {...visit, members: visitors.filter((name) => members.includes(name)), others}
      },
      version: ({visit}) => visit?.version,
      check: (input) => [
        ...oversightDateOrder.listProblems(deps.clock.today(), {visits: [input], letters: []}),
        ...validateOversightVisit(input),
      ],
      run: (tx, {id, visit}, {pictures, ...input}, {version}) =>
        visit
          ? changeOversightVisit(tx, id, visit.id, {...input, version}, pictures)
          : recordOversightVisit(tx, id, input, pictures),
      flash,
    })

  // The following forms remove projects, visits, letters and attachments that were added by mistake.
  form('removal', {
    path: `${projectRoute}/removal`,
    ...withdrawalForm(deps, projectWithdrawal),
    fields: {reason: field.textarea(2000, {label: 'oversight.removal.reason'})},
    redirect: (_, {committee}) => oversightPlanPath(committee.id),
    flash: 'oversight.said.removed',
  })
  for (const [name, remove] of [
    ['visit', removeOversightVisit],
    ['letter', removeOversightLetter],
  ] as const)
    form(`${name}Removal`, {
      path: `${projectRoute}/${name}s/:${name}/removal`,
      fields: {reason: correctionReason},
      page: () => ({grave: true}),
      run: (tx, project, {reason}, {param}) => remove(tx, project.id, param(name), reason),
    })
  form('pictureRemoval', {
    postTo: `${projectRoute}/visits/:visit/pictures/:file/removal`,
    run: (tx, project, _, {param}) => removeVisitPicture(tx, project.id, param('visit'), param('file')),
    flash: 'oversight.said.pictureRemoved',
  })
}

function requestedYear(ctx: Ctx, deps: Deps): number {
  return readYearFilter(ctx.query) ?? fiscalYearOf(deps.clock.today())
}

const redactUnreadableAnswers = (ability: Ability, letters: readonly OversightLetterTable[], t: Translate) =>
  letters.map((letter) => (canReadLetterAnswers(ability, letter.projectId) ? letter : redactLetterAnswer(letter, t)))

async function showHalfYear(ctx: Ctx, deps: Deps): Promise<void> {
  const committee = await requireOversightCommittee(ctx, deps)
  const {ability} = ctx.state.caller
  const half: FiscalYearHalf = readFilters(ctx.query, {half: choiceFilter([1, 2])}).half ?? 1
  const projects = await listOversightProjects(deps.db, ability, {committeeId: committee.id, fiscalYear: null})
  const ids = pluckIds(projects)
  const members = await listCommitteeMembersOn(deps.db, [committee.id], deps.clock.today())
  const details = {
    committee,
    year: requestedYear(ctx, deps),
    half,
    today: deps.clock.today(),
    projects,
    visits: await listOversightVisits(deps.db, ability, ids),
    letters: await withLetterDocuments(
      deps.db,
      redactUnreadableAnswers(ability, await listSentOversightLetters(deps.db, ids), translator('th')),
    ),
    chair: members.find(({capacity}) => capacity === 'chair')?.name ?? null,
  }
  await showDocument(ctx, deps, 'committee/oversight/half-year', buildHalfYearReport(details))
}

async function requireEditablePlan(ctx: Ctx, deps: Deps) {
  const committee = await requireOversightCommittee(ctx, deps)
  if (!mayEditOversight(committee, ctx.state.caller)) throw forbidden()
  return {committee, year: requestedYear(ctx, deps)}
}

/** Loads the project in the URL with its committee. Throws not-found unless the user may read the project. */
export async function loadProjectWithCommittee(ctx: Ctx, deps: Deps) {
  const project = orNotFound(await visibleProject(deps.db, ctx.state.caller.ability, idParam(ctx)))
  const committee = orNotFound(await committees.one(deps.db, ctx.state.caller.ability, project.committeeId))
  return {project, committee}
}

/** Loads the project in the URL with its committee, and requires permission to edit the project. */
export async function requireEditableProject(ctx: Ctx, deps: Deps) {
  const {project, committee} = await loadProjectWithCommittee(ctx, deps)
  if (!mayEditOversight(committee, ctx.state.caller)) throw forbidden()
  return {...project, committee}
}

async function showProject(ctx: Ctx, deps: Deps): Promise<void> {
  const {project, committee} = await loadProjectWithCommittee(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const visits = await listOversightVisits(deps.db, reader.ability, [project.id])
  const ids = pluckIds(visits)
  const written = redactUnreadableAnswers(reader.ability, await listLettersAndDrafts(deps.db, [project.id]), reader.t)
  const details = {
    project,
    committee,
    visits,
    letters: await withLetterDocuments(
      deps.db,
      written.filter((letter) => !isDraftLetter(letter)),
    ),
    drafts: await Promise.all(
      written.filter(isDraftLetter).map((draft) => addAddresseeToDraftLetter(deps, draft, project)),
    ),
    pictures: await listFileViewsByRecord(deps, visitSubject, ids, reader.t),
    remarksOn: await loadVisitRemarkViews(deps, committee, project.id, reader),
    history: await loadTimeline(deps, ctx.state.caller, projectSubject, project.id, reader.lang),
  }
  show(ctx, deps, 'committee/oversight/show', projectPage(details, reader))
}

/**
 * Loads the data of the visit form. `members` holds the names of the current members, and `visit` is null for a new
 * visit.
 */
async function loadVisitFormData(ctx: Ctx, deps: Deps) {
  const project = await requireEditableProject(ctx, deps)
  const {visit: id} = ctx.params
  const visit = id
    ? (await listOversightVisits(deps.db, ctx.state.caller.ability, [project.id])).find((each) => each.id === id)
    : null
  if (visit === undefined) throw notFound()
  const members = await listCommitteeMembersOn(deps.db, [project.committeeId], visit?.visitedOn ?? deps.clock.today())
  return {...project, visit, members: [...new Set(members.flatMap(({name}) => name ?? []))]}
}
