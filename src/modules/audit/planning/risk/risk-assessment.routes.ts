import type {Deps, Translate} from '#core'
import {notFound} from '#lib'
import {showDocument, showIssued} from '#services/documents'
import {listRoutes} from '#services/lists'
import {type Ctx, correctionReason, field, parseFields, type Routes, readerOf, translatorFor} from '#web'
import {agenciesById} from '../../agencies.ts'
import {auditYearOf, auditYears} from '../../audit-year.store.ts'
import {recordNotes} from '../../signer-notes.ts'
import {basesOf, basisOfYear} from '../plan/planning-basis.store.ts'
import {boundsOf, type FactorKey} from '../plan/planning-basis.ts'
import {hiddenYear, yearField} from '../universe/auditable.fields.ts'
import {type AuditableRow, auditablesOfYear} from '../universe/auditable.store.ts'
import {universePath} from '../universe/auditable.ts'
import {filtered, pageSize, rankAuditables} from '../universe/auditable-list.store.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {trackText} from '../universe/track-record.ts'
import {assertYearOpen, auditableForms} from '../universe/universe-forms.ts'
import {
  beginCorrection,
  concludeAssessment,
  giveOpinion,
  reopenAssessment,
  settleBasis,
} from './risk-assessment.actions.ts'
import {basisFields, byFactor, checkBasis, opinionFields} from './risk-assessment.fields.ts'
import {riskPage} from './risk-assessment.page.ts'
import {drawRiskMemo, riskMemo} from './risk-assessment.paper.ts'
import {assessmentOf, heatOf, opinionsOf} from './risk-assessment.store.ts'
import {carryPath, formatRisk, isConcluded, notWhole, riskOfYear, riskPath, scoresOf} from './risk-assessment.ts'
import {requestedYear, riskForms, riskPanels} from './risk-forms.ts'
import {assessedOnPaper} from './risk-freeze.ts'
import {gridPathOf} from './risk-grid.ts'
import {type Grounded, groundsOf} from './risk-grounds.store.ts'

/** Registers the form in which an auditor scores one auditable area, with the previous scores shown as hints. */
function opinionRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const basisOf = (row: AuditableRow) => basisOfYear(db, row.unitId, row.fiscalYear)
  auditableForms(router, deps)('opinion', {
    path: `${universePath}/:id/risk`,
    requireOpen: (row) => assertYearOpen(deps, row),
    fields: opinionFields({scale: 5}),
    adapt: async (row) => opinionFields(await basisOf(row)),
    async widgets(row, t) {
      const {scale} = await basisOf(row)
      const things = await auditablesOfYear(db, row.unitId, row.fiscalYear)
      const [grounds] = await groundsOf(db, {...row, scale, things}, [row])
      if (!grounds) throw notFound()
      return byFactor((key) => ({options: scoreOptions(key, scale, grounds, t)}))
    },
    async values({id}, {state}) {
      const own = (await opinionsOf(db, id)).find(({accountId}) => accountId === state.caller.actor.accountId)
      return own && {...own, ...scoresOf(own)}
    },
    async page(row, t) {
      const lead = t('audit.risk.scoreLead', {name: row.name, agency: row.agencyName, year: row.fiscalYear})
      const track = trackText((await readTrackRecords(db, row.unitId))(row), t)
      return {title: t('audit.risk.scoreTitle'), lead: `${lead} · ${track}`, verb: t('audit.risk.scoreSubmit')}
    },
    view: 'audit/risk/opinion',
    async model({agencyId}, {page}, ctx) {
      const officeId = (await agenciesById(db)).get(agencyId)?.officeId ?? agencyId
      return {...(await page()), panels: await riskPanels(ctx, deps, 'AuditedAgency', officeId)}
    },
    run: (tx, {id}, input) => giveOpinion(tx, id, input),
    flash: 'audit.said.scored',
  })
}

/**
 * Builds the score options for a risk factor. Each option notes who chose that score last time, and whether it is the
 * suggested score.
 */
const scoreOptions = (key: FactorKey, scale: number, {last, suggested}: Grounded, t: Translate) =>
  Array.from({length: scale}, (_, at) => {
    const score = at + 1
    const names = (last?.opinions ?? [])
      .filter((opinion) => scoresOf(opinion)[key] === score)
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
  listRoutes(router, deps, {path: riskPath, view: 'audit/risk/index', page: (ctx) => loadRisk(ctx, deps)})
  router.get(`${riskPath}/print`, (ctx) => showPrint(ctx, deps))
  conclusionRoutes(router, deps)
  basisRoutes(router, deps)
  opinionRoutes(router, deps)
}

function conclusionRoutes(router: Routes, deps: Deps): void {
  const form = riskForms(router, deps, 'conclude', 'RiskAssessment')
  form('conclusion', {
    path: `${riskPath}/conclusion`,
    fields: {
      ...yearField,
      summary: field.textarea(8000, {label: 'audit.risk.summary', help: 'audit.risk.summaryHelp', rows: 6}),
      assessedOn: field.actDay({label: 'risk.assessedOn', help: 'risk.assessedOnHelp', optional: true}),
    },
    // Hides the date if it was recorded from paper, because it is then corrected on its paper entry.
    adapt: async ({unit, year}) =>
      (await assessedOnPaper(deps.db, {unitId: unit.id, fiscalYear: year})) ? {assessedOn: null} : {},
    values: async ({unit, year}) => ({summary: (await assessmentOf(deps.db, unit.id, year))?.summary}),
    page: ({year}, t) => ({
      title: t('audit.risk.conclude'),
      lead: t('audit.risk.concludeLead', {year}),
      verb: t('audit.risk.conclude'),
      hidden: hiddenYear(year),
    }),
    // If areas are still unscored, the page shows a warning with links to the scoring grid and to the form that carries
    // scores forward.
    async model({unit, year}, {page}, ctx) {
      const t = translatorFor(ctx)
      const assessment = auditYearOf(await auditYears(deps.db, unit.id), unit.id, year)
      const title = isConcluded(assessment) || assessment.frozenAt ? null : notWhole(assessment, t)
      const items = [
        {text: t('risk.grid.title'), href: gridPathOf(year, {show: 'none'})},
        {text: t('risk.carry.title'), href: `${carryPath}?year=${year}`},
      ]
      const refused = title && {tone: 'attention', title, text: t('risk.problem.notWhole'), items}
      return {...(await page()), ...(refused && {refused})}
    },
    run: (tx, {unit}, input) => concludeAssessment(tx, unit.id, input),
    flash: 'audit.said.concluded',
  })
  form('auditCorrection.risk', {
    path: `${riskPath}/correction`,
    fields: {...yearField, reason: correctionReason},
    lead: ({year}) => ({year}),
    page: ({year}) => ({hidden: hiddenYear(year)}),
    run: (tx, {unit}, input) => beginCorrection(tx, unit.id, input),
  })
  form('reopening', {
    postTo: `${riskPath}/reopening/:year`,
    async run(tx, {unit}, _, {param}) {
      const {year} = parseFields(yearField, {year: param('year')})
      await reopenAssessment(tx, unit.id, {year})
      return year
    },
    redirect: riskOfYear,
    flash: 'audit.said.reopened',
  })
}

function basisRoutes(router: Routes, deps: Deps): void {
  const form = riskForms(router, deps, 'settle', 'PlanningBasis')
  form('audit.basis', {
    path: `${riskPath}/basis`,
    fields: basisFields,
    values: ({year, basis}) => ({
      ...basis,
      ...Object.fromEntries(basis.factors.map(({key, weight}) => [key, formatRisk(weight)])),
      fromYear: year,
      highFrom: formatRisk(basis.highFrom),
    }),
    page: async ({unit}, t) =>
      (await basesOf(deps.db, unit.id)).length > 0 ? {} : {lead: t('audit.basis.leadShipped')},
    check: checkBasis,
    async run(tx, {unit}, input) {
      await settleBasis(tx, unit.id, input)
      return input.fromYear
    },
    redirect: riskOfYear,
    flash: 'audit.said.settled',
  })
}

/** Parses the ranking's paging cursor: a risk score, an ID, and the number of preceding rows. */
function readRank(after: unknown) {
  const [, risk, id, before] = /^(\d{1,4})\.([0-9A-HJKMNP-TV-Z]{26})\.(\d{1,7})$/.exec(String(after ?? '')) ?? []
  return risk && id ? {risk: Number(risk), id, before: Number(before)} : null
}

async function loadRisk(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {unit, year, basis} = await requestedYear(ctx, deps)
  const from = readRank(ctx.query.after)
  const where = filtered({year}, unit.id, boundsOf(basis))
  const years = await auditYears(deps.db, unit.id)
  const current = auditYearOf(years, unit.id, year)
  const model = riskPage(
    {
      unitId: unit.id,
      year,
      basis,
      years: years.map(({fiscalYear}) => fiscalYear),
      assessment: current,
      heat: await heatOf(deps.db, current),
      agencies: await agenciesById(deps.db),
      rows: await rankAuditables(deps.db, ability, where, {from, limit: pageSize + 1}),
      before: from?.before ?? 0,
    },
    readerOf(ctx, deps),
  )
  return {...model, panels: await riskPanels(ctx, deps, 'RiskAssessment', unit.id)}
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {unit, year} = await requestedYear(ctx, deps)
  const assessment = await assessmentOf(deps.db, unit.id, year)
  if (assessment) {
    const since = await recordNotes(ctx, deps, 'RiskAssessment', assessment.id)
    return showIssued(ctx, deps, riskMemo, assessment.id, {since, drafting: !isConcluded(assessment)})
  }
  // A year without auditable areas has no assessment record, so its memorandum is shown without editable wording.
  await showDocument(ctx, deps, riskMemo.view, (await drawRiskMemo(deps, deps.db, unit.id, year)).model)
}
