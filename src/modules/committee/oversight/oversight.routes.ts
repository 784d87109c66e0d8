import {type Ability, can, type Deps, type Translate, translator} from '#core'
import {forbidden, idsOf, notFound, orNotFound} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {showDocument} from '#services/documents'
import {filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  earlierWork,
  field,
  formGroup,
  idParam,
  type Routes,
  readerOf,
  show,
  withdrawalForm,
} from '#web'
import {committeeOf} from '../committee/committee.routes.ts'
import {committees} from '../committee/committee.store.ts'
import {committeeCrumbs} from '../committee/committee.ts'
import {membersOn} from '../committee/member.store.ts'
import type {CommitteeTable} from '../tables.ts'
import {type Half, halfYearSheet} from './half-year.paper.ts'
import {withoutAnswer} from './letter.page.ts'
import {draftWithDocument} from './letter.paper.ts'
import {lettersAndDraftsOf, lettersOf} from './letter.store.ts'
import {isDraftLetter} from './letter.ts'
import {withDocuments} from './letter-document.ts'
import {
  changeVisit,
  chooseProject,
  projectCorrection,
  projectWithdrawal,
  recordVisit,
  removeLetter,
  removePicture,
  removeVisit,
} from './oversight.actions.ts'
import {checkVisit, membersField, projectFields, visitFields} from './oversight.fields.ts'
import {mayEditOversight, openProjects, planPage, projectPage, remarksShown} from './oversight.page.ts'
import {plannedYears, projectsOf, readsAnswers, visibleProject, visitsOf} from './oversight.store.ts'
import {namesIn, oversees, planPath, projectPath, projectSubject, visitSubject, yearPath} from './oversight.ts'
import type {OversightLetterTable} from './tables.ts'

const plan = planPath(':id')
const one = projectPath(':id')

const keyOf = (name: string) => `oversight.${name}`

const planCrumbs = (committee: CommitteeTable, year: number, t: Translate) => [
  ...committeeCrumbs(committee, t),
  {label: t('oversight.title'), href: yearPath(committee.id, year)},
]

/** Creates the form group for the forms under an oversight project's path. */
export const projectForms = (router: Routes, deps: Deps) =>
  formGroup(router, deps, {
    messages: 'oversight',
    keyOf,
    load: (ctx) => editableProjectOf(ctx, deps),
    above: (project, t) => [
      ...planCrumbs(project.committee, project.fiscalYear, t),
      {label: project.name, href: projectPath(project.id)},
    ],
  })

export function oversightRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: plan, view: 'committee/oversight/index', page: (ctx) => loadPlan(ctx, deps)})
  const planForm = formGroup(router, deps, {
    messages: 'oversight',
    keyOf,
    load: (ctx) => editablePlanOf(ctx, deps),
    above: ({committee, year}, t) => planCrumbs(committee, year, t),
  })
  planForm('choose', {
    path: `${plan}/new`,
    postTo: plan,
    fields: projectFields,
    values: ({year}) => ({fiscalYear: year}),
    run: (tx, {committee}, input) => chooseProject(tx, committee.id, input),
    redirect: projectPath,
    flash: 'oversight.said.chosen',
    created: true,
  })
  router.get(`${plan}/report`, (ctx) => showHalfYear(ctx, deps))
  router.get(one, (ctx) => showProject(ctx, deps))
  const form = projectForms(router, deps)
  form('change', {
    path: `${one}/edit`,
    ...correctionForm(deps, projectCorrection),
    fields: projectFields,
    flash: 'oversight.said.changed',
  })
  for (const [name, path, postTo, flash] of [
    ['visit', `${one}/visits/new`, `${one}/visits`, 'oversight.said.visited'],
    ['visitChange', `${one}/visits/:visit`, `${one}/visits/:visit`, 'oversight.said.visitChanged'],
  ] as const)
    form(name, {
      path,
      postTo,
      load: (ctx) => projectWithVisit(ctx, deps),
      fields: {...visitFields, pictures: field.files({accept: acceptedFiles()})},
      adapt: ({members}) => ({members: membersField(members)}),
      widgets: ({members}) => (members.length > 0 ? {} : {members: null}),
      values({visit, members}) {
        if (!visit) return {}
        const visitors = namesIn(visit.visitors)
        const others = visitors.filter((name) => !members.includes(name)).join('\n')
        return {...visit, members: visitors.filter((name) => members.includes(name)), others}
      },
      version: ({visit}) => visit?.version,
      check: (input) => checkVisit(input, deps.clock.today()),
      run: (tx, {id, visit}, {pictures, ...input}, {version}) =>
        visit ? changeVisit(tx, id, visit.id, {...input, version}, pictures) : recordVisit(tx, id, input, pictures),
      flash,
    })

  // The following forms remove projects, visits, letters and attachments that were added by mistake.
  form('removal', {
    path: `${one}/removal`,
    ...withdrawalForm(deps, projectWithdrawal),
    fields: {reason: field.textarea(2000, {label: 'oversight.removal.reason'})},
    redirect: (_, {committee}) => planPath(committee.id),
    flash: 'oversight.said.removed',
  })
  for (const [name, remove] of [
    ['visit', removeVisit],
    ['letter', removeLetter],
  ] as const)
    form(`${name}Removal`, {
      path: `${one}/${name}s/:${name}/removal`,
      fields: {reason: correctionReason},
      page: () => ({grave: true}),
      run: (tx, project, {reason}, {param}) => remove(tx, project.id, param(name), reason),
    })
  form('pictureRemoval', {
    postTo: `${one}/visits/:visit/pictures/:file/removal`,
    run: (tx, project, _, {param}) => removePicture(tx, project.id, param('visit'), param('file')),
    flash: 'oversight.said.pictureRemoved',
  })
}

/**
 * Loads the committee in the URL. Throws not-found unless it is a good governance committee whose projects the user may
 * read.
 */
async function overseerOf(ctx: Ctx, deps: Deps): Promise<CommitteeTable> {
  const committee = await committeeOf(ctx, deps)
  const {id: committeeId, unitId} = committee
  if (!oversees(committee) || !can(ctx.state.caller.ability, 'read', projectSubject, {committeeId, unitId}))
    throw notFound()
  return committee
}

function requestedYear(ctx: Ctx, deps: Deps): number {
  const {year} = ctx.query
  return typeof year === 'string' && /^2[567]\d\d$/.test(year) ? Number(year) : fiscalYearOf(deps.clock.today())
}

async function loadPlan(ctx: Ctx, deps: Deps) {
  const committee = await overseerOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const year = requestedYear(ctx, deps)
  const planned = await plannedYears(deps.db, reader.ability, committee.id)
  const years = [...new Set([year, fiscalYearOf(reader.today), ...planned])].sort((a, b) => b - a)
  const all = await projectsOf(deps.db, reader.ability, {committeeId: committee.id, fiscalYear: null})
  const withWork = async (projects: typeof all) => ({
    projects,
    visits: await visitsOf(deps.db, reader.ability, idsOf(projects)),
    letters: await lettersOf(deps.db, idsOf(projects)),
  })
  const plan = await withWork(all.filter(({fiscalYear}) => fiscalYear === year))
  const earlier = await earlierWork(year, reader, async () =>
    openProjects(await withWork(all.filter(({fiscalYear}) => fiscalYear < year)), reader.t),
  )
  return {...planPage({committee, year, years, ...plan}, reader), earlier}
}

const lettersAsReadBy = (ability: Ability, letters: readonly OversightLetterTable[], t: Translate) =>
  letters.map((letter) => (readsAnswers(ability, letter.projectId) ? letter : withoutAnswer(letter, t)))

async function showHalfYear(ctx: Ctx, deps: Deps): Promise<void> {
  const committee = await overseerOf(ctx, deps)
  const {ability} = ctx.state.caller
  const half: Half = ctx.query.half === '2' ? 2 : 1
  const projects = await projectsOf(deps.db, ability, {committeeId: committee.id, fiscalYear: null})
  const ids = idsOf(projects)
  const members = await membersOn(deps.db, [committee.id], deps.clock.today())
  const details = {
    committee,
    year: requestedYear(ctx, deps),
    half,
    today: deps.clock.today(),
    projects,
    visits: await visitsOf(deps.db, ability, ids),
    letters: await withDocuments(deps.db, lettersAsReadBy(ability, await lettersOf(deps.db, ids), translator('th'))),
    chair: members.find(({capacity}) => capacity === 'chair')?.name ?? null,
  }
  await showDocument(ctx, deps, 'committee/oversight/half-year', halfYearSheet(details))
}

async function editablePlanOf(ctx: Ctx, deps: Deps) {
  const committee = await overseerOf(ctx, deps)
  if (!mayEditOversight(committee, ctx.state.caller)) throw forbidden()
  return {committee, year: requestedYear(ctx, deps)}
}

/** Loads the project in the URL with its committee. Throws not-found unless the user may read the project. */
export async function projectWithCommittee(ctx: Ctx, deps: Deps) {
  const project = orNotFound(await visibleProject(deps.db, ctx.state.caller.ability, idParam(ctx)))
  const committee = orNotFound(await committees.one(deps.db, ctx.state.caller.ability, project.committeeId))
  return {project, committee}
}

/** Loads the project in the URL with its committee, and requires permission to edit the project. */
export async function editableProjectOf(ctx: Ctx, deps: Deps) {
  const {project, committee} = await projectWithCommittee(ctx, deps)
  if (!mayEditOversight(committee, ctx.state.caller)) throw forbidden()
  return {...project, committee}
}

async function showProject(ctx: Ctx, deps: Deps): Promise<void> {
  const {project, committee} = await projectWithCommittee(ctx, deps)
  const reader = readerOf(ctx, deps)
  const visits = await visitsOf(deps.db, reader.ability, [project.id])
  const ids = idsOf(visits)
  const written = lettersAsReadBy(reader.ability, await lettersAndDraftsOf(deps.db, [project.id]), reader.t)
  const details = {
    project,
    committee,
    visits,
    letters: await withDocuments(
      deps.db,
      written.filter((letter) => !isDraftLetter(letter)),
    ),
    drafts: await Promise.all(written.filter(isDraftLetter).map((draft) => draftWithDocument(deps, draft, project))),
    pictures: await filesForMany(deps, visitSubject, ids, reader.t),
    remarksOn: await remarksShown(deps, committee, project.id, reader),
    history: await timelineFor(deps, ctx.state.caller, projectSubject, project.id, reader.lang),
  }
  show(ctx, deps, 'committee/oversight/show', projectPage(details, reader))
}

/**
 * Loads the data of the visit form. `members` holds the names of the current members, and `visit` is null for a new
 * visit.
 */
async function projectWithVisit(ctx: Ctx, deps: Deps) {
  const project = await editableProjectOf(ctx, deps)
  const {visit: id} = ctx.params
  const visit = id
    ? (await visitsOf(deps.db, ctx.state.caller.ability, [project.id])).find((each) => each.id === id)
    : null
  if (visit === undefined) throw notFound()
  const members = await membersOn(deps.db, [project.committeeId], deps.clock.today())
  return {...project, visit, members: [...new Set(members.flatMap(({name}) => name ?? []))]}
}
