import {can, type Deps} from '#core'
import {conflict} from '#lib'
import {buildNormalisedSearchText} from '#thai'
import {type Ctx, type FormState, field, formGroup, getPageViewerContext, parseQueryParams, type Routes} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import {loadAgenciesOfYear} from '../../agencies.ts'
import {findAuditYearOrEmpty, listAuditYears} from '../../audit-year.store.ts'
import type {AuditableTable} from '../../tables.ts'
import {buildHiddenYearInput, hiddenFiscalYearField} from '../universe/auditable.fields.ts'
import {listYearAuditables} from '../universe/auditable.store.ts'
import {loadAuditHistoryLookup} from '../universe/track-record.store.ts'
import {formatAuditHistorySummary} from '../universe/track-record.ts'
import {carryRiskScoresForward, saveRiskGrid} from './risk-assessment.actions.ts'
import {findRiskAssessment, loadYearRiskOpinions} from './risk-assessment.store.ts'
import {formatRiskScore, isRiskAssessmentConcluded, riskCarryForwardPath, riskGridPath} from './risk-assessment.ts'
import {createRiskFormGroup, type loadRequestedRiskYear, loadRiskFormYear, loadRiskPanels} from './risk-forms.ts'
import {riskGridPage} from './risk-grid.page.ts'
import {
  filteredRiskGridPath,
  listDifferentlyScoredRiskFactors,
  listSubmittedAreaIds,
  parseRiskGridFilter,
  type RiskGridFilter,
  riskGridPageSize,
} from './risk-grid.ts'
import {loadPreviousRiskScoreLookup, loadRiskScoringContexts} from './risk-grounds.store.ts'

export function riskGridRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'risk'})('grid', {
    path: riskGridPath,
    load: (ctx) => loadRiskFormYear(ctx, deps, 'draft', 'Auditable'),
    fields: hiddenFiscalYearField,
    view: 'audit/risk/grid',
    model: (requested, {state}, ctx) => gridModel(ctx, deps, requested, state),
    // The grid's rows are not declared as form fields. `saveRiskGrid` parses them after locking the year's assessment,
    // because the valid scores depend on that year's scale. Empty rows are skipped.
    async run(tx, {unit}, {year}, {ctx}) {
      const {body} = ctx.state
      await saveRiskGrid(tx, unit.id, year, body)
      return parseRiskGridFilter({...parseQueryParams(ctx), ...(typeof body.after === 'string' && {after: body.after})})
    },
    redirect: (filter, {year}) => filteredRiskGridPath(year, filter),
    flash: ({thing}) => (thing === '' ? 'audit.said.scored' : null),
  })
}

type RequestedYear = Awaited<ReturnType<typeof loadRequestedRiskYear>>

async function gridModel(ctx: Ctx, deps: Deps, {unit, year, basis}: RequestedYear, formState: FormState) {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const filter = parseRiskGridFilter(parseQueryParams(ctx))
  const years = await listAuditYears(db, unit.id)
  const things = await listYearAuditables(db, unit.id, year)
  const opinions = await loadYearRiskOpinions(db, unit.id, year)
  const agencies = await loadAgenciesOfYear(db, year)
  const views: Record<RiskGridFilter['show'], (thing: AuditableTable) => boolean> = {
    all: () => true,
    mine: ({id}) => !opinions.get(id)?.some(({accountId}) => accountId === actor.accountId),
    none: ({risk}) => risk === null,
    differs: ({id}) => listDifferentlyScoredRiskFactors(opinions.get(id) ?? []).length > 0,
  }
  const searchTerms = filter.q.split(/\s+/).map((word) => buildNormalisedSearchText(word))
  const matchesSearch = ({name, agencyId}: AuditableTable) =>
    filter.q === '' ||
    searchTerms.every((word) => buildNormalisedSearchText(name, agencies.get(agencyId)?.name ?? '').includes(word))
  const found = things
    .slice(things.findIndex(({id}) => id === filter.after) + 1)
    .filter((thing) => (filter.thing ? thing.id === filter.thing : views[filter.show](thing) && matchesSearch(thing)))
  // A rejected grid shows the submitted rows again, even if they no longer match the filter.
  const sent = formState.values && new Set(listSubmittedAreaIds(formState.values))
  const shown = sent ? things.filter(({id}) => sent.has(id)) : found.slice(0, riskGridPageSize)
  const grid = {
    assessment: findAuditYearOrEmpty(years, unit.id, year),
    years: years.map(({fiscalYear}) => fiscalYear),
    basis,
    filter,
    rows: await loadRiskScoringContexts(db, {unitId: unit.id, fiscalYear: year, scale: basis.scale, things}, shown),
    more: found.length > riskGridPageSize,
    countOf: (view: RiskGridFilter['show']) => things.filter(views[view]).length,
    opinions,
    agencies,
    scorer: can(ability, 'draft', 'Auditable', {unitId: unit.id}) ? actor.accountId : null,
  }
  const panels = await loadRiskPanels(ctx, deps, 'RiskAssessment', unit.id, year)
  return {...riskGridPage(grid, formState, getPageViewerContext(ctx, deps)), panels}
}

/** The maximum number of areas in the carry-forward form. The remaining areas appear after these are saved. */
const maxOffered = 500

/** Loads the unscored areas that have a score from an earlier year, and counts those that were never scored. */
async function readUnscored({db}: Deps, unitId: string, year: number) {
  const unscored = (await listYearAuditables(db, unitId, year)).filter(({risk}) => risk === null)
  const lastOf = await loadPreviousRiskScoreLookup(db, unitId, year)
  const scoredOnce = unscored.flatMap((thing) => [lastOf(thing) ?? []].flat().map((last) => ({thing, last})))
  return {offered: scoredOnce.slice(0, maxOffered), never: unscored.length - scoredOnce.length}
}

export function riskScoreCarryForwardRoutes(router: Routes, deps: Deps): void {
  const form = createRiskFormGroup(router, deps, 'conclude', 'RiskAssessment')
  // Caches the unscored areas, so that they load once when the form is shown and not at all when it is submitted.
  const cache = new WeakMap<object, ReturnType<typeof readUnscored>>()
  const unscoredOf = (record: {unit: {id: string}; year: number}) =>
    cache.getOrInsertComputed(record, () => readUnscored(deps, record.unit.id, record.year))
  form('risk.carry', {
    path: riskCarryForwardPath,
    async requireOpen({unit, year}) {
      const assessment = await findRiskAssessment(deps.db, unit.id, year)
      if (assessment?.frozenAt) throw conflict('audit.problem.frozen')
      if (isRiskAssessmentConcluded(assessment)) throw conflict('audit.problem.concluded')
    },
    fields: {
      ...hiddenFiscalYearField,
      things: field.custom({kind: 'checkboxes', label: 'risk.carry.things'}, requiredCheckboxIdsSchema()),
      reason: field.textarea(2000, {label: 'audit.risk.reason', help: 'risk.carry.reasonHelp'}),
    },
    async widgets(record, t) {
      const trackOf = await loadAuditHistoryLookup(deps.db, record.unit.id)
      const agencies = await loadAgenciesOfYear(deps.db, record.year)
      const options = (await unscoredOf(record)).offered.map(({thing, last}) => ({
        value: thing.id,
        label: `${thing.name} · ${agencies.get(thing.agencyId)?.name ?? ''}`,
        help: `${t('audit.risk.lastYear', {year: last.fiscalYear, risk: formatRiskScore(last.risk)})} · ${formatAuditHistorySummary(trackOf(thing), t)}`,
      }))
      return {things: {options}}
    },
    values: async (record) => ({things: (await unscoredOf(record)).offered.map(({thing}) => thing.id)}),
    async page(record, t) {
      const {offered, never} = await unscoredOf(record)
      const lead = t(offered.length > 0 ? 'risk.carry.lead' : 'risk.carry.none', {year: record.year})
      return {
        lead: never > 0 ? `${lead} ${t('risk.carry.never', {count: never})}` : lead,
        hidden: buildHiddenYearInput(record.year),
      }
    },
    async run(tx, {unit}, input) {
      await carryRiskScoresForward(tx, unit.id, input)
      return input.things.length
    },
    flash: (count) => ({key: 'risk.carry.said', values: {count}}),
  })
}
