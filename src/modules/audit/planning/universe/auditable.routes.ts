import {can, canSome, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, field, parseFields, queryOf, type Routes, readerOf, show, translatorFor, withdrawalButton} from '#web'
import {anyTicked} from '#web/fields'
import {agencies, agenciesById, agencyOptions} from '../../agencies.ts'
import {ownAuditUnit} from '../../own-unit.ts'
import {draftedOfYear} from '../plan/annual-audit-plan.store.ts'
import {planPath} from '../plan/annual-audit-plan.ts'
import {plansWith} from '../plan/plan-item.store.ts'
import {basisOfYear, planningYears} from '../plan/planning-basis.store.ts'
import {boundsOf} from '../plan/planning-basis.ts'
import {assessmentOf, opinionsOf} from '../risk/risk-assessment.store.ts'
import {isConcluded} from '../risk/risk-assessment.ts'
import {
  addAuditable,
  addOfficeDuties,
  auditableWithdrawal,
  changeAuditable,
  copyFromLastYear,
  tieAudits,
} from './auditable.actions.ts'
import {auditableFields, checkMoney, hiddenYear, yearField} from './auditable.fields.ts'
import {auditablePage} from './auditable.page.ts'
import {type AuditableRow, auditablesOfYear, sameElsewhere} from './auditable.store.ts'
import {
  auditablePath,
  readUniverseFilter,
  readUniversePlace,
  type UniversePlace,
  universeOf,
  universePath,
} from './auditable.ts'
import {
  auditablesToExport,
  countAuditables,
  filtered,
  listAuditables,
  mostCounted,
  pageSize,
} from './auditable-list.store.ts'
import {type DutyGroup, dutyGroupKeys, officeDuties} from './office-duties.ts'
import {whenOf} from './track-record.page.ts'
import {auditsAt, readTrackRecords, tiesOf} from './track-record.store.ts'
import {universeFilters, universePage} from './universe.page.ts'
import {assertYearOpen, auditableForms, auditableOf, type OfYear, yearForms} from './universe-forms.ts'
import {someLeftToCopy} from './universe-import.store.ts'
import {universeSheet} from './universe-workbook.ts'

const dutiesField = field.custom({kind: 'checkboxes', label: 'audit.officeDuties.of', optional: true}, anyTicked())

/** Builds the checkboxes for one group's duties. Duties already in the audit universe are ticked and read-only. */
const widgetOf = ({agency, duties}: DutyGroup, t: Translate) => ({
  values: {name: agency.plainName},
  options: duties.map((duty) => ({
    value: duty.key,
    label: duty.name,
    ...(duty.there ? {help: t('audit.officeDuties.there'), fixed: true} : {}),
  })),
})

/**
 * Registers the form that adds several duties of the Provincial Office at once. Call this before registering the routes
 * of a single area, whose `:id` would also match this address.
 */
function officeDutyRoutes(router: Routes, deps: Deps): void {
  yearForms(router, deps)('officeDuties', {
    path: `${universePath}/duties`,
    requireOpen: (year) => assertYearOpen(deps, year),
    fields: {...yearField, ...Object.fromEntries(dutyGroupKeys.map((key) => [key, dutiesField]))},
    async widgets({unitId, fiscalYear}, t) {
      const groups = officeDuties(await agencies(deps.db), await auditablesOfYear(deps.db, unitId, fiscalYear))
      const widgets = new Map(groups.map((group) => [group.key, widgetOf(group, t)]))
      return Object.fromEntries(dutyGroupKeys.map((key) => [key, widgets.get(key) ?? null]))
    },
    async page({fiscalYear: year}, t) {
      const hasOffice = officeDuties(await agencies(deps.db), []).length > 0
      return {
        lead: t(hasOffice ? 'audit.officeDuties.lead' : 'audit.officeDuties.noOffice', {year}),
        hidden: hiddenYear(year),
      }
    },
    async run(tx, {unitId}, {year, ...groups}) {
      return {year, count: await addOfficeDuties(tx, unitId, year, new Set(Object.values<string[]>(groups).flat()))}
    },
    redirect: ({year}) => `${universeOf(year)}&kind=duty`,
    flash: ({count}) => ({key: 'audit.said.dutiesAdded', values: {count}}),
  })
}

/** Parses the filter of a request for the audit universe, and loads the unit's years and planning criteria. */
async function requestedUniverse(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Auditable')) throw notFound()
  const unit = await ownAuditUnit(deps.db, ability, 'read', 'Auditable')
  const query = queryOf(ctx)
  const filter = readUniverseFilter(query, fiscalYearOf(deps.clock.today()))
  const {years, basis} = await planningYears(deps.db, unit.id, filter.year)
  return {unit, query, filter, years, basis, asks: filtered(filter, unit.id, boundsOf(basis))}
}

const one = `${universePath}/:id`

/**
 * Registers the pages of the audit universe. Call this after registering the import routes, whose addresses `:id` would
 * also match.
 */
export function universeRoutes(router: Routes, deps: Deps): void {
  officeDutyRoutes(router, deps)
  listRoutes(router, deps, {
    path: universePath,
    view: 'audit/universe/index',
    page: (ctx) => loadPage(ctx, deps),
    filters: (ctx) => loadFilters(ctx, deps),
    sheet: (ctx) => loadSheet(ctx, deps),
  })
  formRoutes(router, deps)
  router.get(one, (ctx) => showAuditable(ctx, deps))
  trackRecordRoutes(router, deps)
}

async function loadPage(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {unit, query, filter, years, basis, asks} = await requestedUniverse(ctx, deps)
  const from = readUniversePlace(query)
  const yearOf = (wanted: number) => years.find(({fiscalYear}) => fiscalYear === wanted)
  const year = yearOf(filter.year)
  const narrowed = Object.keys(filter).length > 1
  const drafts = can(ability, 'draft', 'Auditable', {unitId: unit.id})
  return universePage(
    {
      rows: await listAuditables(deps.db, ability, asks, {from, limit: pageSize + 1}),
      trackOf: await readTrackRecords(deps.db, unit.id),
      filter,
      counted: narrowed ? await countAuditables(deps.db, ability, asks, mostCounted + 1) : (year?.things ?? 0),
      onFirst: from === null,
      years: years.map(({fiscalYear}) => fiscalYear),
      basis,
      agencies: await agenciesById(deps.db),
      frozen: (year?.frozenAt ?? null) !== null,
      may: {
        draft: drafts,
        copy:
          drafts &&
          (year?.frozenAt ?? null) === null &&
          (yearOf(filter.year - 1)?.things ?? 0) > 0 &&
          (await someLeftToCopy(deps.db, unit.id, filter.year)),
      },
    },
    readerOf(ctx, deps),
  )
}

async function loadFilters(ctx: Ctx, deps: Deps) {
  const {filter} = await requestedUniverse(ctx, deps)
  return universeFilters(filter, await agencies(deps.db), translatorFor(ctx))
}

async function loadSheet(ctx: Ctx, deps: Deps) {
  const {caller} = ctx.state
  const {unit, filter, asks} = await requestedUniverse(ctx, deps)
  const fetch = (from: UniversePlace | null, limit: number) =>
    auditablesToExport(deps.db, caller.ability, asks, {from, limit})
  const known = {
    agencies: await agenciesById(deps.db),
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
  return {...sheet, eventOf}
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
      concluded: isConcluded(assessment),
      history: await timelineFor(deps, caller, 'Auditable', row.id, lang),
    },
    readerOf(ctx, deps),
  )
  show(ctx, deps, 'audit/universe/show', model)
}

const formLabels = (name: 'new' | 'edit', {fiscalYear: year}: OfYear, t: Translate) => ({
  title: t(`audit.auditable.${name}`),
  lead: t(`audit.auditable.${name}Lead`, {year}),
  verb: t(`audit.auditable.${name}Submit`),
})

function formRoutes(router: Routes, deps: Deps): void {
  const yearForm = yearForms(router, deps)
  const form = auditableForms(router, deps)
  const agencyChoice = async (current: string | null) => ({
    agencyId: {options: agencyOptions(await agencies(deps.db), current)},
  })
  yearForm('copy', {
    postTo: `${universePath}/copies/:year`,
    async run(tx, {unitId}, _, {param}) {
      const {year} = parseFields(yearField, {year: param('year')})
      return {year, count: await copyFromLastYear(tx, unitId, year)}
    },
    redirect: ({year}) => universeOf(year),
    flash: ({count}) => ({key: 'audit.said.copied', values: {count}}),
  })
  yearForm('new', {
    path: `${universePath}/new`,
    postTo: universePath,
    requireOpen: (year) => assertYearOpen(deps, year),
    fields: {...auditableFields, ...yearField},
    widgets: () => agencyChoice(null),
    page: (year, t) => ({...formLabels('new', year, t), hidden: hiddenYear(year.fiscalYear)}),
    check: checkMoney,
    run: (tx, {unitId}, {year, ...input}) => addAuditable(tx, unitId, year, input),
    redirect: auditablePath,
    flash: 'audit.said.added',
    created: true,
  })
  form('edit', {
    path: `${one}/edit`,
    postTo: one,
    requireOpen: (row) => assertYearOpen(deps, row),
    fields: auditableFields,
    widgets: (row) => agencyChoice(row.agencyId),
    values: (row) => row,
    version: (row) => row.version,
    page: (row, t) => formLabels('edit', row, t),
    check: checkMoney,
    run: (tx, {id}, input, {version}) => changeAuditable(tx, id, {...input, version}),
    flash: 'audit.said.edited',
  })
  form('removal', {
    postTo: `${one}/removal`,
    ...withdrawalButton(deps, auditableWithdrawal),
    redirect: (_, row) => universeOf(row.fiscalYear),
    flash: 'audit.said.removed',
  })
}

function trackRecordRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const tiedTo = async (thing: AuditableRow) => (await tiesOf(db, thing)).map(({engagementId}) => engagementId)
  async function offeredFor(thing: AuditableRow) {
    const tied = await tiedTo(thing)
    const counted = (await readTrackRecords(db, thing.unitId))(thing).audits.map(({id}) => id)
    return (await auditsAt(db, thing, tied)).filter(({id}) => tied.includes(id) || !counted.includes(id))
  }
  auditableForms(router, deps)('track.tie', {
    path: `${one}/audits`,
    fields: {
      engagements: field.custom({kind: 'checkboxes', label: 'track.tie.engagements', optional: true}, anyTicked()),
      was: field.hidden(anyTicked()),
    },
    async widgets(thing, t) {
      const offered = await offeredFor(thing)
      return {
        engagements: {options: offered.map((audit) => ({value: audit.id, label: audit.title, help: whenOf(audit, t)}))},
      }
    },
    async values(thing) {
      const tied = await tiedTo(thing)
      return {engagements: tied, was: tied}
    },
    lead: ({name}) => ({name}),
    async model(thing, {form, page}, ctx) {
      const isEmpty = form.fields.engagements?.options.length === 0
      return {...(await page()), ...(isEmpty && {lead: translatorFor(ctx)('track.tie.none', {name: thing.name})})}
    },
    run: (tx, {id}, input) => tieAudits(tx, id, input),
    flash: 'audit.said.edited',
  })
}
