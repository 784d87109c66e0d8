import {can, inWork, type Parts} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {filesForMany} from '#services/files'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {type Ctx, callerOf, changing, type Done, formRoute, type Given, type Routes, show} from '#web'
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
import {
  oversees,
  planAddress,
  projectAddress,
  projectForm,
  projectSubject,
  visitForm,
  visitSubject,
} from './oversight.ts'
import {changeForm, choiceForm, visitFormPage} from './oversight-form.page.ts'
import type {OversightProjectTable} from './tables.ts'

const plan = planAddress(':id')
const one = projectAddress(':id')
/** Changes the project of the address and leads back to its page. */
export const changeOfProject = changing(projectOf, projectAddress, 'oversight.said.')

export function oversightRoutes(router: Routes, parts: Parts): void {
  router.get(plan, (ctx) => showPlan(ctx as Ctx, parts))
  formRoute(router, {
    path: `${plan}/new`,
    action: plan,
    show: async (ctx, given) => {
      const committee = await overseerOf(ctx, parts)
      const reader = readerOf(ctx, parts)
      if (!keepsWork(committee, reader)) throw forbidden()
      show(ctx, parts, 'form', choiceForm(committee, yearAsked(ctx, parts), given, reader), given.status)
    },
    submit: (ctx) => submitChoice(ctx, parts),
  })
  router.get(`${plan}/report`, (ctx) => showHalfYear(ctx as Ctx, parts))
  router.get(one, (ctx) => showProject(ctx as Ctx, parts))
  formRoute(router, {
    path: `${one}/edit`,
    show: async (ctx, given) => {
      const page = changeForm(await keptProjectOf(ctx, parts), given, readerOf(ctx, parts))
      show(ctx, parts, 'form', page, given.status)
    },
    submit: (ctx) =>
      changeOfProject(ctx, parts, 'changed', (work, id) =>
        changeProject(work, id, readForm(projectForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/visits/new`,
    action: `${one}/visits`,
    show: (ctx, given) => showVisit(ctx, parts, given),
    submit: async (ctx) => {
      const given = await visitGiven(ctx, parts)
      return changeOfProject(ctx, parts, 'visited', (work, id) => recordVisit(work, id, given, picturesOf(ctx)))
    },
  })
  formRoute(router, {
    path: `${one}/visits/:visit`,
    show: (ctx, given) => showVisit(ctx, parts, given),
    submit: async (ctx) => {
      const given = await visitGiven(ctx, parts)
      const {visit} = ctx.params
      return changeOfProject(ctx, parts, 'visitChanged', (work, id) =>
        changeVisit(work, id, String(visit), given, picturesOf(ctx)),
      )
    },
  })
}

const picturesOf = (ctx: Ctx) => ctx.state.uploads.filter((upload) => upload.field === 'pictures')

/** The committee of the address, if it is one of good governance and the reader may see its work. */
async function overseerOf(ctx: Ctx, parts: Parts): Promise<CommitteeTable> {
  const committee = await committeeOf(ctx, parts)
  const {id: committeeId, unitId} = committee
  if (!oversees(committee) || !can(ctx.state.caller.ability, 'read', projectSubject, {committeeId, unitId}))
    throw notFound()
  return committee
}

function yearAsked(ctx: Ctx, parts: Parts): number {
  const {year} = ctx.query
  return typeof year === 'string' && /^2[567]\d\d$/.test(year) ? Number(year) : fiscalYearOf(parts.clock.today())
}

async function showPlan(ctx: Ctx, parts: Parts): Promise<void> {
  const committee = await overseerOf(ctx, parts)
  const reader = readerOf(ctx, parts)
  const year = yearAsked(ctx, parts)
  const planned = await plannedYears(parts.db, reader.ability, committee.id)
  const years = [...new Set([year, fiscalYearOf(reader.today), ...planned])].sort((a, b) => b - a)
  const projects = await projectsOf(parts.db, reader.ability, {committeeId: committee.id, fiscalYear: year})
  const ids = projects.map(({id}) => id)
  const visits = await visitsOf(parts.db, reader.ability, ids)
  const letters = await lettersOf(parts.db, ids)
  show(ctx, parts, 'committee/oversight/index', planPage({committee, year, years, projects, visits, letters}, reader))
}

async function showHalfYear(ctx: Ctx, parts: Parts): Promise<void> {
  const committee = await overseerOf(ctx, parts)
  const {ability} = ctx.state.caller
  const half: Half = ctx.query.half === '2' ? 2 : 1
  const projects = await projectsOf(parts.db, ability, {committeeId: committee.id, fiscalYear: null})
  const ids = projects.map(({id}) => id)
  const members = await membersOn(parts.db, [committee.id], parts.clock.today())
  const read = {
    committee,
    year: yearAsked(ctx, parts),
    half,
    projects,
    visits: await visitsOf(parts.db, ability, ids),
    letters: await lettersOf(parts.db, ids),
    chair: members.find(({capacity}) => capacity === 'chair')?.name ?? null,
  }
  await showDocument(ctx, parts, 'committee/oversight/half-year', halfYearSheet(read))
}

async function submitChoice(ctx: Ctx, parts: Parts): Promise<Done> {
  const {id} = await overseerOf(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    projectAddress(await chooseProject(work, id, readForm(projectForm, ctx.state.body))),
  )
  return {location, said: {key: 'oversight.said.chosen'}, created: true}
}

/** The project of the address, if the reader may see it. */
async function projectOf(ctx: Ctx, parts: Parts): Promise<OversightProjectTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleProject(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function projectWithCommittee(ctx: Ctx, parts: Parts) {
  const project = await projectOf(ctx, parts)
  const committee = await committees.one(parts.db, ctx.state.caller.ability, project.committeeId)
  if (!committee) throw notFound()
  return {project, committee}
}

/** The same, for the forms of whoever keeps it. */
export async function keptProjectOf(ctx: Ctx, parts: Parts) {
  const of = await projectWithCommittee(ctx, parts)
  if (!keepsWork(of.committee, ctx.state.caller)) throw forbidden()
  return of
}

async function showProject(ctx: Ctx, parts: Parts): Promise<void> {
  const of = await projectWithCommittee(ctx, parts)
  const reader = readerOf(ctx, parts)
  const visits = await visitsOf(parts.db, reader.ability, [of.project.id])
  const ids = visits.map(({id}) => id)
  const read = {
    ...of,
    visits,
    letters: await lettersOf(parts.db, [of.project.id]),
    pictures: await filesForMany(parts, visitSubject, ids, reader.t),
    history: await timelineFor(parts, ctx.state.caller, projectSubject, of.project.id, reader.lang),
  }
  show(ctx, parts, 'committee/oversight/show', projectPage(read, reader))
}

/** The names of today's members. */
async function namesOf(parts: Parts, committeeId: string): Promise<string[]> {
  const members = await membersOn(parts.db, [committeeId], parts.clock.today())
  return [...new Set(members.flatMap(({name}) => name ?? []))]
}

async function visitGiven(ctx: Ctx, parts: Parts) {
  const {committee} = await keptProjectOf(ctx, parts)
  return readForm(visitForm(await namesOf(parts, committee.id), parts.clock.today()), ctx.state.body)
}

async function showVisit(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const of = await keptProjectOf(ctx, parts)
  const reader = readerOf(ctx, parts)
  const {visit: id} = ctx.params
  const visit = id ? (await visitsOf(parts.db, reader.ability, [of.project.id])).find((each) => each.id === id) : null
  if (visit === undefined) throw notFound()
  const page = visitFormPage({...of, members: await namesOf(parts, of.committee.id), visit}, given, reader)
  show(ctx, parts, 'form', page, given.status)
}
