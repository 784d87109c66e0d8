import {can, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {type Ctx, callerOf, changing, type Done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {committeeOf, readerOf} from '../committee/committee.routes.ts'
import {committees} from '../committee/committee.store.ts'
import {membersOn} from '../committee/member.store.ts'
import type {CommitteeTable} from '../tables.ts'
import {type Half, halfYearSheet} from './half-year.paper.ts'
import {lettersOf} from './letter.store.ts'
import {changeProject, changeVisit, chooseProject, recordVisit} from './oversight.actions.ts'
import {keepsWork, planPage, projectPage} from './oversight.page.ts'
import {plannedYears, projectsOf, visibleProject, visitsOf} from './oversight.store.ts'
import {oversees, planPath, projectForm, projectPath, projectSubject, visitForm, visitSubject} from './oversight.ts'
import {changeForm, choiceForm, visitFormPage} from './oversight-form.page.ts'
import type {OversightProjectTable} from './tables.ts'

const plan = planPath(':id')
const one = projectPath(':id')
/** Changes the project of the address and leads back to its page. */
export const changeOfProject = changing(projectOf, projectPath, 'oversight.said.')

export function oversightRoutes(router: Routes, deps: Deps): void {
  router.get(plan, (ctx) => showPlan(ctx as Ctx, deps))
  formRoute(router, {
    path: `${plan}/new`,
    action: plan,
    show: async (ctx, formState) => {
      const committee = await overseerOf(ctx, deps)
      const reader = readerOf(ctx, deps)
      if (!keepsWork(committee, reader)) throw forbidden()
      show(ctx, deps, 'form', choiceForm(committee, requestedYear(ctx, deps), formState, reader), formState.status)
    },
    submit: (ctx) => submitChoice(ctx, deps),
  })
  router.get(`${plan}/report`, (ctx) => showHalfYear(ctx as Ctx, deps))
  router.get(one, (ctx) => showProject(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, formState) => {
      const page = changeForm(await editableProjectOf(ctx, deps), formState, readerOf(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      changeOfProject(ctx, deps, 'changed', (tx, id) => changeProject(tx, id, readForm(projectForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/visits/new`,
    action: `${one}/visits`,
    show: (ctx, formState) => showVisit(ctx, deps, formState),
    submit: async (ctx) => {
      const input = await visitInput(ctx, deps)
      return changeOfProject(ctx, deps, 'visited', (tx, id) => recordVisit(tx, id, input, picturesOf(ctx)))
    },
  })
  formRoute(router, {
    path: `${one}/visits/:visit`,
    show: (ctx, formState) => showVisit(ctx, deps, formState),
    submit: async (ctx) => {
      const input = await visitInput(ctx, deps)
      const {visit} = ctx.params
      return changeOfProject(ctx, deps, 'visitChanged', (tx, id) =>
        changeVisit(tx, id, String(visit), input, picturesOf(ctx)),
      )
    },
  })
}

const picturesOf = (ctx: Ctx) => ctx.state.uploads.filter((upload) => upload.field === 'pictures')

/** The committee of the address, if it is one of good governance and the reader may see its work. */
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

async function showPlan(ctx: Ctx, deps: Deps): Promise<void> {
  const committee = await overseerOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const year = requestedYear(ctx, deps)
  const planned = await plannedYears(deps.db, reader.ability, committee.id)
  const years = [...new Set([year, fiscalYearOf(reader.today), ...planned])].sort((a, b) => b - a)
  const projects = await projectsOf(deps.db, reader.ability, {committeeId: committee.id, fiscalYear: year})
  const ids = projects.map(({id}) => id)
  const visits = await visitsOf(deps.db, reader.ability, ids)
  const letters = await lettersOf(deps.db, ids)
  show(ctx, deps, 'committee/oversight/index', planPage({committee, year, years, projects, visits, letters}, reader))
}

async function showHalfYear(ctx: Ctx, deps: Deps): Promise<void> {
  const committee = await overseerOf(ctx, deps)
  const {ability} = ctx.state.caller
  const half: Half = ctx.query.half === '2' ? 2 : 1
  const projects = await projectsOf(deps.db, ability, {committeeId: committee.id, fiscalYear: null})
  const ids = projects.map(({id}) => id)
  const members = await membersOn(deps.db, [committee.id], deps.clock.today())
  const read = {
    committee,
    year: requestedYear(ctx, deps),
    half,
    projects,
    visits: await visitsOf(deps.db, ability, ids),
    letters: await lettersOf(deps.db, ids),
    chair: members.find(({capacity}) => capacity === 'chair')?.name ?? null,
  }
  await showDocument(ctx, deps, 'committee/oversight/half-year', halfYearSheet(read))
}

async function submitChoice(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await overseerOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    projectPath(await chooseProject(tx, id, readForm(projectForm, ctx.state.body))),
  )
  return {location, flash: {key: 'oversight.said.chosen'}, created: true}
}

/** The project of the address, if the reader may see it. */
async function projectOf(ctx: Ctx, deps: Deps): Promise<OversightProjectTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleProject(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function projectWithCommittee(ctx: Ctx, deps: Deps) {
  const project = await projectOf(ctx, deps)
  const committee = await committees.one(deps.db, ctx.state.caller.ability, project.committeeId)
  if (!committee) throw notFound()
  return {project, committee}
}

/** The same, for the forms of whoever keeps it. */
export async function editableProjectOf(ctx: Ctx, deps: Deps) {
  const of = await projectWithCommittee(ctx, deps)
  if (!keepsWork(of.committee, ctx.state.caller)) throw forbidden()
  return of
}

async function showProject(ctx: Ctx, deps: Deps): Promise<void> {
  const of = await projectWithCommittee(ctx, deps)
  const reader = readerOf(ctx, deps)
  const visits = await visitsOf(deps.db, reader.ability, [of.project.id])
  const ids = visits.map(({id}) => id)
  const read = {
    ...of,
    visits,
    letters: await lettersOf(deps.db, [of.project.id]),
    pictures: await filesForMany(deps, visitSubject, ids, reader.t),
    history: await timelineFor(deps, ctx.state.caller, projectSubject, of.project.id, reader.lang),
  }
  show(ctx, deps, 'committee/oversight/show', projectPage(read, reader))
}

/** The names of today's members. */
async function namesOf(deps: Deps, committeeId: string): Promise<string[]> {
  const members = await membersOn(deps.db, [committeeId], deps.clock.today())
  return [...new Set(members.flatMap(({name}) => name ?? []))]
}

async function visitInput(ctx: Ctx, deps: Deps) {
  const {committee} = await editableProjectOf(ctx, deps)
  return readForm(visitForm(await namesOf(deps, committee.id), deps.clock.today()), ctx.state.body)
}

async function showVisit(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const of = await editableProjectOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {visit: id} = ctx.params
  const visit = id ? (await visitsOf(deps.db, reader.ability, [of.project.id])).find((each) => each.id === id) : null
  if (visit === undefined) throw notFound()
  const page = visitFormPage({...of, members: await namesOf(deps, of.committee.id), visit}, formState, reader)
  show(ctx, deps, 'form', page, formState.status)
}
