import {can, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {takeSheet} from '#services/exports'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  isFetched,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies, agenciesById} from '../agencies.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {draftedOfYear} from '../plan/annual-audit-plan.store.ts'
import {planPath} from '../plan/annual-audit-plan.ts'
import {plansWith} from '../plan/plan-item.store.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import {readerOf} from '../reader.ts'
import {assessmentOf, opinionsOf} from '../risk/risk-assessment.store.ts'
import {addAuditable, changeAuditable, copyFromLastYear, removeAuditable} from './auditable.actions.ts'
import {auditableForm, auditablePage} from './auditable.page.ts'
import {type AuditableRow, sameElsewhere, visibleAuditable} from './auditable.store.ts'
import {
  auditableChange,
  auditablePath,
  newAuditable,
  readUniverseFilter,
  readUniversePlace,
  type UniversePlace,
  universeFiltersPath,
  universePath,
  yearForm,
} from './auditable.ts'
import {auditablesToExport, countAuditables, listAuditables, mostCounted, pageSize} from './auditable-list.store.ts'
import {cachedTrackRecords, readTrackRecords} from './track-record.store.ts'
import {universeFiltersPage, universePage} from './universe.page.ts'
import {someLeftToCopy} from './universe-copy.store.ts'
import {requestedUniverse} from './universe-params.ts'
import {universeSheet} from './universe-workbook.ts'

const one = `${universePath}/:id`

/** The audit universe. Register after its import, whose addresses `:id` would match too. */
export function universeRoutes(router: Routes, deps: Deps): void {
  router.get(universePath, (ctx) => showUniverse(ctx as Ctx, deps))
  router.get(universeFiltersPath, (ctx) => showFilters(ctx as Ctx, deps))
  router.get(`${universePath}/export.xlsx`, (ctx) => sendWorkbook(ctx as Ctx, deps))
  actionRoute(router, `${universePath}/copies/:year`, (ctx) => submitCopy(ctx, deps))
  formRoute(router, {
    path: `${universePath}/new`,
    action: universePath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showAuditable(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: (ctx, formState) => showEdit(ctx, deps, formState),
    submit: (ctx) => submitEdit(ctx, deps),
  })
  actionRoute(router, `${one}/removal`, (ctx) => submitRemoval(ctx, deps))
}

async function showUniverse(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const {unit, query, filter, years, basis, asks} = await requestedUniverse(ctx, deps)
  const from = readUniversePlace(query)
  const yearOf = (wanted: number) => years.find(({fiscalYear}) => fiscalYear === wanted)
  const year = yearOf(filter.year)
  // search texts are seldom repeated, so their results are not cached
  const stamp = filter.text === undefined ? (year?.stamp ?? null) : null
  const narrowed = Object.keys(filter).length > 1
  const drafts = can(ability, 'draft', 'Auditable', {unitId: unit.id})
  const model = universePage(
    {
      rows: await listAuditables(deps.db, ability, asks, {from, limit: pageSize + 1, stamp}),
      trackOf: await cachedTrackRecords(deps.db, unit.id, years),
      filter,
      counted: narrowed
        ? await countAuditables(deps.db, ability, asks, {most: mostCounted + 1, stamp})
        : (year?.things ?? 0),
      onFirst: from === null,
      years: years.map(({fiscalYear}) => fiscalYear),
      basis,
      agencies: await agenciesById(deps.db, ability),
      frozen: (year?.frozenAt ?? null) !== null,
      may: {
        draft: drafts,
        copy:
          drafts &&
          (year?.frozenAt ?? null) === null &&
          (await someLeftToCopy(deps.db, ability, unit.id, {
            years,
            year: year ?? {fiscalYear: filter.year, things: 0, stamp: 0},
          })),
      },
    },
    readerOf(ctx, deps),
  )
  show(ctx, deps, 'audit/universe/index', model)
}

async function showFilters(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const {filter} = await requestedUniverse(ctx, deps)
  const model = universeFiltersPage(filter, await agencies(deps.db, ability), isFetched(ctx), translatorFor(ctx))
  show(ctx, deps, 'filters', model)
}

async function sendWorkbook(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller} = ctx.state
  const {unit, filter, asks} = await requestedUniverse(ctx, deps)
  const fetch = (from: UniversePlace | null, limit: number) =>
    auditablesToExport(deps.db, caller.ability, asks, {from, limit})
  const known = {
    agencies: await agenciesById(deps.db, caller.ability),
    trackOf: await readTrackRecords(deps.db, unit.id),
  }
  const sheet = universeSheet(filter.year, fetch, known, translatorFor(ctx))
  const eventOf = (count: number) => ({
    type: 'audit.universe.exported',
    subject: 'Unit',
    subjectId: unit.id,
    unitId: unit.id,
    after: {rows: count, ...filter},
  })
  const taken = await takeSheet(deps, caller, {...sheet, eventOf}, {form: 'xlsx'})
  ctx.attachment(`${sheet.name}.xlsx`)
  ctx.body = taken?.bytes
}

/** The thing named by the address, if this reader may see it. */
export async function auditableOf(ctx: Ctx, deps: Deps): Promise<AuditableRow> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleAuditable(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showAuditable(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await auditableOf(ctx, deps)
  const assessment = await assessmentOf(deps.db, row.unitId, row.fiscalYear)
  const plans = await plansWith(deps.db, caller.ability, row)
  const model = auditablePage(
    {
      row,
      track: (await readTrackRecords(deps.db, row.unitId))(row),
      drafted: await draftedOfYear(deps.db, row.unitId, row.fiscalYear),
      opinions: await opinionsOf(deps.db, row.id),
      basis: await basisOfYear(deps.db, row.unitId, row.fiscalYear),
      past: await sameElsewhere(deps.db, row),
      plans: plans.map(({planId, fiscalYear, what}) => ({fiscalYear, what, href: planPath(planId)})),
      open: !assessment?.frozenAt,
      concluded: Boolean(assessment?.completedOn),
      history: await timelineFor(deps, caller, 'Auditable', row.id, lang),
    },
    readerOf(ctx, deps),
  )
  show(ctx, deps, 'audit/universe/show', model)
}

type OfYear = {unitId: string; fiscalYear: number}

/**
 * Refuses to open a form for items once the plan of the year is proposed. A form that was refused is shown again with
 * what was typed.
 * @throws Refusal conflict
 */
export async function assertYearOpen({db}: Deps, {unitId, fiscalYear}: OfYear, {values}: FormState): Promise<void> {
  if (values === null && (await assessmentOf(db, unitId, fiscalYear))?.frozenAt) throw conflict('audit.problem.frozen')
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const asksFor = {...(ctx.query as Record<string, string>), ...ctx.state.body} as Record<string, string>
  const {year} = readUniverseFilter(asksFor, fiscalYearOf(deps.clock.today()))
  const unit = await ownAuditUnit(deps.db, ability, 'draft', 'Auditable')
  await assertYearOpen(deps, {unitId: unit.id, fiscalYear: year}, formState)
  const page = auditableForm(null, year, await agencies(deps.db, ability), formState, translatorFor(ctx))
  show(ctx, deps, 'form', page, formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Auditable')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const {year, ...input} = readForm(newAuditable, ctx.state.body)
    return auditablePath(await addAuditable(tx, unit.id, year, input))
  })
  return {location, flash: {key: 'audit.said.added'}, created: true}
}

async function showEdit(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const row = await auditableOf(ctx, deps)
  if (!can(ability, 'draft', 'Auditable', row)) throw forbidden()
  await assertYearOpen(deps, row, formState)
  const page = auditableForm(row, row.fiscalYear, await agencies(deps.db, ability), formState, translatorFor(ctx))
  show(ctx, deps, 'form', page, formState.status)
}

async function submitEdit(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await auditableOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await changeAuditable(tx, id, readForm(auditableChange, ctx.state.body))
    return auditablePath(id)
  })
  return {location, flash: {key: 'audit.said.edited'}}
}

async function submitRemoval(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id, fiscalYear} = await auditableOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await removeAuditable(tx, id)
    return `${universePath}?year=${fiscalYear}`
  })
  return {location, flash: {key: 'audit.said.removed'}}
}

async function submitCopy(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Auditable')
  let count = 0
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const {year} = readForm(yearForm, {year: String(ctx.params.year)})
    count = await copyFromLastYear(tx, unit.id, year)
    return `${universePath}?year=${year}`
  })
  return {location, flash: {key: 'audit.said.copied', values: {count}}}
}
