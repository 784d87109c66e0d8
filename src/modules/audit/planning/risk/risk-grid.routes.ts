import {can, type Deps} from '#core'
import {conflict} from '#lib'
import {searchText} from '#thai'
import {type Ctx, type FormState, field, formGroup, queryOf, type Routes, readerOf} from '#web'
import {ticked} from '#web/fields'
import {agenciesById} from '../../agencies.ts'
import {auditYearOf, auditYears} from '../../audit-year.store.ts'
import type {AuditableTable} from '../../tables.ts'
import {hiddenYear, yearField} from '../universe/auditable.fields.ts'
import {auditablesOfYear} from '../universe/auditable.store.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {trackText} from '../universe/track-record.ts'
import {carryScores, scoreGrid} from './risk-assessment.actions.ts'
import {assessmentOf, opinionsOfYear} from './risk-assessment.store.ts'
import {carryPath, formatRisk, gridPath, isConcluded} from './risk-assessment.ts'
import {type requestedYear, riskForms, riskPanels, yearOfForm} from './risk-forms.ts'
import {gridPage} from './risk-grid.page.ts'
import {differing, type GridFilter, gridPageSize, gridPathOf, readGridFilter, thingsSent} from './risk-grid.ts'
import {groundsOf, lastScores} from './risk-grounds.store.ts'

export function riskGridRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'risk'})('grid', {
    path: gridPath,
    load: (ctx) => yearOfForm(ctx, deps, 'draft', 'Auditable'),
    fields: yearField,
    view: 'audit/risk/grid',
    model: (requested, {state}, ctx) => gridModel(ctx, deps, requested, state),
    // The action parses the rows itself, using the year's scale once the year is locked, and skips empty rows.
    async run(tx, {unit}, {year}, {ctx}) {
      const {body} = ctx.state
      await scoreGrid(tx, unit.id, year, body)
      return readGridFilter({...queryOf(ctx), ...(typeof body.after === 'string' && {after: body.after})})
    },
    redirect: (filter, {year}) => gridPathOf(year, filter),
    flash: ({thing}) => (thing === '' ? 'audit.said.scored' : null),
  })
}

type Requested = Awaited<ReturnType<typeof requestedYear>>

async function gridModel(ctx: Ctx, deps: Deps, {unit, year, basis}: Requested, formState: FormState) {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const filter = readGridFilter(queryOf(ctx))
  const years = await auditYears(db, unit.id)
  const things = await auditablesOfYear(db, unit.id, year)
  const opinions = await opinionsOfYear(db, unit.id, year)
  const agencies = await agenciesById(db)
  const views: Record<GridFilter['show'], (thing: AuditableTable) => boolean> = {
    all: () => true,
    mine: ({id}) => !opinions.get(id)?.some(({accountId}) => accountId === actor.accountId),
    none: ({risk}) => risk === null,
    differs: ({id}) => differing(opinions.get(id) ?? []).length > 0,
  }
  const sought = filter.q.split(/\s+/).map((word) => searchText(word))
  const isSought = ({name, agencyId}: AuditableTable) =>
    filter.q === '' || sought.every((word) => searchText(name, agencies.get(agencyId)?.name ?? '').includes(word))
  const found = things
    .slice(things.findIndex(({id}) => id === filter.after) + 1)
    .filter((thing) => (filter.thing ? thing.id === filter.thing : views[filter.show](thing) && isSought(thing)))
  // A rejected grid shows the submitted rows again, even if they no longer match the filter.
  const sent = formState.values && new Set(thingsSent(formState.values))
  const shown = sent ? things.filter(({id}) => sent.has(id)) : found.slice(0, gridPageSize)
  const grid = {
    assessment: auditYearOf(years, unit.id, year),
    years: years.map(({fiscalYear}) => fiscalYear),
    basis,
    filter,
    rows: await groundsOf(db, {unitId: unit.id, fiscalYear: year, scale: basis.scale, things}, shown),
    more: found.length > gridPageSize,
    countOf: (view: GridFilter['show']) => things.filter(views[view]).length,
    opinions,
    agencies,
    scorer: can(ability, 'draft', 'Auditable', {unitId: unit.id}) ? actor.accountId : null,
  }
  const panels = await riskPanels(ctx, deps, 'RiskAssessment', unit.id)
  return {...gridPage(grid, formState, readerOf(ctx, deps)), panels}
}

/** The maximum number of areas in the carry-forward form. The remaining areas appear after these are saved. */
const maxOffered = 500

/** Loads the unscored areas that have a score from an earlier year, and counts those that were never scored. */
async function readUnscored({db}: Deps, unitId: string, year: number) {
  const unscored = (await auditablesOfYear(db, unitId, year)).filter(({risk}) => risk === null)
  const lastOf = await lastScores(db, unitId, year)
  const scoredOnce = unscored.flatMap((thing) => [lastOf(thing) ?? []].flat().map((last) => ({thing, last})))
  return {offered: scoredOnce.slice(0, maxOffered), never: unscored.length - scoredOnce.length}
}

export function riskCarryRoutes(router: Routes, deps: Deps): void {
  const form = riskForms(router, deps, 'conclude', 'RiskAssessment')
  // Caches the unscored areas, so that they load once when the form is shown and not at all when it is submitted.
  const cache = new WeakMap<object, ReturnType<typeof readUnscored>>()
  const unscoredOf = (record: {unit: {id: string}; year: number}) =>
    cache.getOrInsertComputed(record, () => readUnscored(deps, record.unit.id, record.year))
  form('risk.carry', {
    path: carryPath,
    async requireOpen({unit, year}) {
      const assessment = await assessmentOf(deps.db, unit.id, year)
      if (assessment?.frozenAt) throw conflict('audit.problem.frozen')
      if (isConcluded(assessment)) throw conflict('audit.problem.concluded')
    },
    fields: {
      ...yearField,
      things: field.custom({kind: 'checkboxes', label: 'risk.carry.things'}, ticked()),
      reason: field.textarea(2000, {label: 'audit.risk.reason', help: 'risk.carry.reasonHelp'}),
    },
    async widgets(record, t) {
      const trackOf = await readTrackRecords(deps.db, record.unit.id)
      const agencies = await agenciesById(deps.db)
      const options = (await unscoredOf(record)).offered.map(({thing, last}) => ({
        value: thing.id,
        label: `${thing.name} · ${agencies.get(thing.agencyId)?.name ?? ''}`,
        help: `${t('audit.risk.lastYear', {year: last.fiscalYear, risk: formatRisk(last.risk)})} · ${trackText(trackOf(thing), t)}`,
      }))
      return {things: {options}}
    },
    values: async (record) => ({things: (await unscoredOf(record)).offered.map(({thing}) => thing.id)}),
    async page(record, t) {
      const {offered, never} = await unscoredOf(record)
      const lead = t(offered.length > 0 ? 'risk.carry.lead' : 'risk.carry.none', {year: record.year})
      return {
        lead: never > 0 ? `${lead} ${t('risk.carry.never', {count: never})}` : lead,
        hidden: hiddenYear(record.year),
      }
    },
    async run(tx, {unit}, input) {
      await carryScores(tx, unit.id, input)
      return input.things.length
    },
    flash: (count) => ({key: 'risk.carry.said', values: {count}}),
  })
}
