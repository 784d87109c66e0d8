import type {Deps, Translate} from '#core'
import {notFound} from '#lib'
import {showDocument, showIssuedDocument} from '#services/documents'
import {
  type Ctx,
  correctionReason,
  field,
  getPageViewerContext,
  parseFields,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {agenciesById, loadAgenciesOfYear} from '../../agencies.ts'
import {findAuditYearOrEmpty, listAuditYears} from '../../audit-year.store.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import {listPlanningBases, loadPlanningBasis} from '../plan/planning-basis.store.ts'
import {type RiskFactorKey, riskLevelThresholds} from '../plan/planning-basis.ts'
import {buildHiddenYearInput, hiddenFiscalYearField} from '../universe/auditable.fields.ts'
import {type AuditableRow, listYearAuditables} from '../universe/auditable.store.ts'
import {universePath} from '../universe/auditable.ts'
import {buildAuditableListQuery, rankAuditables, universePageSize} from '../universe/auditable-list.store.ts'
import {loadAuditHistoryLookup} from '../universe/track-record.store.ts'
import {formatAuditHistorySummary} from '../universe/track-record.ts'
import {assertUniverseNotFrozen, createAuditableAreaFormGroup} from '../universe/universe-forms.ts'
import {
  concludeRiskAssessment,
  reopenRiskAssessment,
  scoreAuditableArea,
  setPlanningBasis,
  unlockRiskAssessmentForCorrection,
} from './risk-assessment.actions.ts'
import {mapRiskFactors, planningBasisFields, riskScoreFields, validatePlanningBasis} from './risk-assessment.fields.ts'
import {riskPage} from './risk-assessment.page.ts'
import {buildRiskMemo, riskAssessmentMemoTemplate} from './risk-assessment.paper.ts'
import {findRiskAssessment, listAuditorRiskScores, loadRiskHeatMap} from './risk-assessment.store.ts'
import {
  formatRiskScore,
  formatUnscoredAreasWarning,
  isRiskAssessmentConcluded,
  parseRiskScores,
  riskCarryForwardPath,
  riskPath,
  riskYearPath,
} from './risk-assessment.ts'
import {createRiskFormGroup, loadRequestedRiskYear, loadRiskPanels} from './risk-forms.ts'
import {findPaperAssessmentDate} from './risk-freeze.ts'
import {filteredRiskGridPath} from './risk-grid.ts'
import {loadRiskScoringContexts, type RiskScoringContext} from './risk-grounds.store.ts'

/** Registers the form in which an auditor scores one auditable area, with the previous scores shown as hints. */
function opinionRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const basisOf = (row: AuditableRow) => loadPlanningBasis(db, row.unitId, row.fiscalYear)
  createAuditableAreaFormGroup(router, deps)('opinion', {
    path: `${universePath}/:id/risk`,
    requireOpen: (row) => assertUniverseNotFrozen(deps, row),
    fields: riskScoreFields({scale: 5}),
    adapt: async (row) => riskScoreFields(await basisOf(row)),
    async widgets(row, t) {
      const {scale} = await basisOf(row)
      const things = await listYearAuditables(db, row.unitId, row.fiscalYear)
      const [grounds] = await loadRiskScoringContexts(db, {...row, scale, things}, [row])
      if (!grounds) throw notFound()
      return mapRiskFactors((key) => ({options: scoreOptions(key, scale, grounds, t)}))
    },
    async values({id}, {state}) {
      const own = (await listAuditorRiskScores(db, id)).find(
        ({accountId}) => accountId === state.caller.actor.accountId,
      )
      return own && {...own, ...parseRiskScores(own)}
    },
    async page(row, t) {
      const lead = t('audit.risk.scoreLead', {name: row.name, agency: row.agencyName, year: row.fiscalYear})
      const track = formatAuditHistorySummary((await loadAuditHistoryLookup(db, row.unitId))(row), t)
      return {title: t('audit.risk.scoreTitle'), lead: `${lead} · ${track}`, verb: t('audit.risk.scoreSubmit')}
    },
    view: 'audit/risk/opinion',
    async model({agencyId, fiscalYear}, {page}, ctx) {
      const officeId = (await agenciesById(db)).get(agencyId)?.officeId ?? agencyId
      return {...(await page()), panels: await loadRiskPanels(ctx, deps, 'AuditedAgency', officeId, fiscalYear)}
    },
    run: (tx, {id}, input) => scoreAuditableArea(tx, id, input),
    flash: 'audit.said.scored',
  })
}

/**
 * Builds the score options for a risk factor. Each option notes who chose that score last time, and whether it is the
 * suggested score.
 */
const scoreOptions = (key: RiskFactorKey, scale: number, {last, suggested}: RiskScoringContext, t: Translate) =>
  Array.from({length: scale}, (_, at) => {
    const score = at + 1
    const names = (last?.opinions ?? [])
      .filter((opinion) => parseRiskScores(opinion)[key] === score)
      .map(({accountName}) => accountName)
    const hints = [
      ...(names.length > 0 ? [t('audit.risk.lastScored', {names: names.join(', ')})] : []),
      ...(suggested[key] === score ? [t('risk.grid.suggested')] : []),
    ]
    return {
      value: String(score),
      label: t(`audit.score.${scale}.${score}`),
      ...(hints.length > 0 && {help: hints.join(' · ')}),
    }
  })

export function riskRoutes(router: Routes, deps: Deps): void {
  router.get(riskPath, async (ctx) => show(ctx, deps, 'audit/risk/index', await loadRiskPage(ctx, deps)))
  router.get(`${riskPath}/print`, (ctx) => showPrint(ctx, deps))
  conclusionRoutes(router, deps)
  basisRoutes(router, deps)
  opinionRoutes(router, deps)
}

function conclusionRoutes(router: Routes, deps: Deps): void {
  const form = createRiskFormGroup(router, deps, 'conclude', 'RiskAssessment')
  form('conclusion', {
    path: `${riskPath}/conclusion`,
    fields: {
      ...hiddenFiscalYearField,
      summary: field.textarea(8000, {label: 'audit.risk.summary', help: 'audit.risk.summaryHelp', rows: 6}),
      assessedOn: field.actDay({label: 'risk.assessedOn', help: 'risk.assessedOnHelp', optional: true}),
    },
    // Hides the date field if the risk assessment was made on paper and entered later. Such a date is corrected on the
    // separate record of that paper assessment.
    adapt: async ({unit, year}) =>
      (await findPaperAssessmentDate(deps.db, {unitId: unit.id, fiscalYear: year})) ? {assessedOn: null} : {},
    values: async ({unit, year}) => ({summary: (await findRiskAssessment(deps.db, unit.id, year))?.summary}),
    page: ({year}, t) => ({
      title: t('audit.risk.conclude'),
      lead: t('audit.risk.concludeLead', {year}),
      verb: t('audit.risk.conclude'),
      hidden: buildHiddenYearInput(year),
    }),
    // If areas are still unscored, the page shows a warning with links to the scoring grid and to the form that carries
    // scores forward.
    async model({unit, year}, {page}, ctx) {
      const t = translatorFor(ctx)
      const assessment = findAuditYearOrEmpty(await listAuditYears(deps.db, unit.id), unit.id, year)
      const title =
        isRiskAssessmentConcluded(assessment) || assessment.frozenAt ? null : formatUnscoredAreasWarning(assessment, t)
      const items = [
        {text: t('risk.grid.title'), href: filteredRiskGridPath(year, {show: 'none'})},
        {text: t('risk.carry.title'), href: `${riskCarryForwardPath}?year=${year}`},
      ]
      const refused = title && {tone: 'attention', title, text: t('risk.problem.notWhole'), items}
      return {...(await page()), ...(refused && {refused})}
    },
    run: (tx, {unit}, input) => concludeRiskAssessment(tx, unit.id, input),
    flash: 'audit.said.concluded',
  })
  form('auditCorrection.risk', {
    path: `${riskPath}/correction`,
    fields: {...hiddenFiscalYearField, reason: correctionReason},
    lead: ({year}) => ({year}),
    page: ({year}) => ({hidden: buildHiddenYearInput(year)}),
    run: (tx, {unit}, input) => unlockRiskAssessmentForCorrection(tx, unit.id, input),
  })
  form('reopening', {
    postTo: `${riskPath}/reopening/:year`,
    async run(tx, {unit}, _, {param}) {
      const {year} = parseFields(hiddenFiscalYearField, {year: param('year')})
      await reopenRiskAssessment(tx, unit.id, {year})
      return year
    },
    redirect: riskYearPath,
    flash: 'audit.said.reopened',
  })
}

function basisRoutes(router: Routes, deps: Deps): void {
  const form = createRiskFormGroup(router, deps, 'settle', 'PlanningBasis')
  form('audit.basis', {
    path: `${riskPath}/basis`,
    fields: planningBasisFields,
    values: ({year, basis}) => ({
      ...basis,
      ...Object.fromEntries(basis.factors.map(({key, weight}) => [key, formatRiskScore(weight)])),
      fromYear: year,
      highFrom: formatRiskScore(basis.highFrom),
    }),
    page: async ({unit}, t) =>
      (await listPlanningBases(deps.db, unit.id)).length > 0 ? {} : {lead: t('audit.basis.leadShipped')},
    check: validatePlanningBasis,
    async run(tx, {unit}, input) {
      await setPlanningBasis(tx, unit.id, input)
      return input.fromYear
    },
    redirect: riskYearPath,
    flash: 'audit.said.settled',
  })
}

/** Parses the ranking's paging cursor: a risk score, an ID, and the number of preceding rows. */
function parseRankingCursor(after: unknown) {
  const [, risk, id, before] = /^(\d{1,4})\.([0-9A-HJKMNP-TV-Z]{26})\.(\d{1,7})$/.exec(String(after ?? '')) ?? []
  return risk && id ? {risk: Number(risk), id, before: Number(before)} : null
}

async function loadRiskPage(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {unit, year, basis} = await loadRequestedRiskYear(ctx, deps)
  const from = parseRankingCursor(ctx.query.after)
  const where = buildAuditableListQuery({year}, unit.id, riskLevelThresholds(basis))
  const years = await listAuditYears(deps.db, unit.id)
  const current = findAuditYearOrEmpty(years, unit.id, year)
  const model = riskPage(
    {
      unitId: unit.id,
      year,
      basis,
      years: years.map(({fiscalYear}) => fiscalYear),
      assessment: current,
      heat: await loadRiskHeatMap(deps.db, current),
      agencies: await loadAgenciesOfYear(deps.db, year),
      rows: await rankAuditables(deps.db, ability, where, {from, limit: universePageSize + 1}),
      before: from?.before ?? 0,
    },
    getPageViewerContext(ctx, deps),
  )
  return {...model, panels: await loadRiskPanels(ctx, deps, 'RiskAssessment', unit.id, year)}
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {unit, year} = await loadRequestedRiskYear(ctx, deps)
  const assessment = await findRiskAssessment(deps.db, unit.id, year)
  if (assessment) {
    const since = await loadRecordWarningNotes(ctx, deps, 'RiskAssessment', assessment.id)
    return showIssuedDocument(ctx, deps, riskAssessmentMemoTemplate, assessment.id, {
      since,
      drafting: !isRiskAssessmentConcluded(assessment),
    })
  }
  // A year without auditable areas has no assessment record, so its memorandum is shown without editable wording.
  await showDocument(
    ctx,
    deps,
    riskAssessmentMemoTemplate.view,
    (await buildRiskMemo(deps, deps.db, unit.id, year)).model,
  )
}
