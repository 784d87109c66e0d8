// The two forms that start a year's plan: one decides on unfinished audits, and the other drafts the plan from
// suggestions. They can be used in either order.

import {can, type Deps, type Translate} from '#core'
import {conflict, notFound, readJson} from '#lib'
import {fiscalYearOf} from '#thai'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {optionalCheckboxValuesSchema, optionalText} from '#web/fields'
import {formatAgenciesBriefly} from '../../fieldwork/agency/engagement-agency.ts'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {
  assertCombinedVersionUnchanged,
  calculateCombinedVersion,
  flattenRowValues,
  getRecordForFormRow,
  repeatFieldsPerRecord,
  sectionedFormView,
} from '../../fieldwork/stage/stage-form.ts'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {buildFixPlanItemsHint, createHasAuditorsCheck} from '../../set-up.ts'
import {carryOverPath, fiscalYearBeingPlanned, planDraftPath, planPath, plansPath} from '../plan/annual-audit-plan.ts'
import {universeYearPath} from '../universe/auditable.ts'
import {
  carryOverDecisionFields,
  draftPlanFromSuggestions,
  recordAuditCarryOverDecisions,
  validateCarryOverDecision,
} from './new-year.actions.ts'
import {
  estimateRemainingPersonDays,
  findDuplicatePlanItem,
  loadNewYearPlanData,
  type NewYearPlanData,
} from './new-year.store.ts'
import {proposeAuditMonths} from './proposed-months.store.ts'
import {suggestionSourceLabel, suggestPlanItems} from './suggestions.ts'

/** Loads the planning data for the requested year, which must be the current or the next fiscal year. */
async function loadYear(ctx: Ctx, deps: Deps): Promise<NewYearPlanData> {
  const unitId = await loadOwnAuditUnitId(deps, 'draft', 'AnnualAuditPlan')(ctx)
  const today = deps.clock.today()
  const year = Number(ctx.state.body.year || ctx.query.year || fiscalYearBeingPlanned(today))
  if (year !== fiscalYearOf(today) && year !== fiscalYearOf(today) + 1) throw notFound()
  return loadNewYearPlanData(deps.db, ctx.state.caller.ability, {unitId, year}, today)
}

const yearField = field.hidden(optionalText(4))

const newYearForms = (router: Routes, deps: Deps, messages: string) =>
  formGroup<NewYearPlanData>(router, deps, {
    messages,
    keyOf: () => messages,
    above: ({edition, year}, t) => [
      {label: t('audit.nav'), href: plansPath},
      ...(edition ? [{label: t('audit.plan.ofYear', {year}), href: planPath(edition.planId)}] : []),
    ],
  })

async function loadUnfinished(ctx: Ctx, deps: Deps) {
  const read = await loadYear(ctx, deps)
  const proposed = await proposeAuditMonths(deps.db, read)
  const audits = await Promise.all(
    read.unfinished.map(async (audit, at) => ({
      ...audit,
      number: at + 1,
      twin: findDuplicatePlanItem(read, audit),
      proposedMonths: proposed.ofUnfinished(audit.id).months,
      daysLeft: await estimateRemainingPersonDays(deps.db, audit, read),
    })),
  )
  return {...read, audits, version: calculateCombinedVersion(audits.map(({id, carried, drop}) => [id, carried, drop]))}
}
type CarryOverFormData = Awaited<ReturnType<typeof loadUnfinished>>

function buildAuditSections({audits}: CarryOverFormData, t: Translate) {
  if (audits.length === 0) return [{title: t('carryOver.all'), fields: [], note: t('carryOver.none')}]
  return [
    {title: t('carryOver.all'), fields: ['reason']},
    ...audits.map(({id, number, what, agencyName, fromYear, engagement, twin, outdatedOn}) => ({
      title: `${number}. ${what}`,
      fields: [id],
      note: [
        agencyName,
        t('audit.year', {year: fromYear}),
        t(engagement ? `engagement.state.${engagement.state}` : 'annualReport.outcome.notBegun'),
        ...(twin ? [t('carryOver.twin')] : []),
        ...(outdatedOn ? [t('carryOver.outdated')] : []),
      ].join(' · '),
      links: engagement ? [{label: t('engagement.one'), href: engagementPath(engagement.id)}] : [],
    })),
  ]
}

const withReason = <Row extends {reason: string | null}>(rows: Row[], reason: string | null = null): Row[] =>
  rows.map((row) => ({...row, reason: row.reason ?? reason}))

export function carryOverRoutes(router: Routes, deps: Deps): void {
  const form = newYearForms(router, deps, 'carryOver')
  form('carryOver', {
    path: carryOverPath,
    load: (ctx: Ctx) => loadUnfinished(ctx, deps),
    requireOpen({edition}) {
      if (edition?.state === 'proposed')
        throw conflict('carryOver.problem.proposed', buildFixPlanItemsHint(planPath(edition.planId)))
    },
    fields: {
      year: yearField,
      reason: field.textarea(4000, {optional: true, help: true, rows: 2}),
      decisions: repeatFieldsPerRecord(carryOverDecisionFields),
    },
    adapt: ({audits}) => ({decisions: repeatFieldsPerRecord(carryOverDecisionFields, audits)}),
    values: (read) => ({
      year: read.year,
      ...flattenRowValues<CarryOverFormData['audits'][number], unknown>(
        read.audits,
        ({carried, drop, twin, daysLeft, ...audit}) => {
          const item = carried ?? twin
          // Unfinished audits are preselected for carrying over on the first visit. If any audit already has a
          // decision, the form was saved before, so keep the remaining audits undecided.
          const isOpen = !carried && (audit.isCancelled || read.audits.some(({isDecided}) => isDecided))
          return {
            outcome: drop ? 'dropped' : isOpen ? 'open' : 'carried',
            personDays: (audit.engagement?.startedOn ? carried : item)?.personDays ?? daysLeft,
            budget: (item ?? audit.item)?.budget ?? 0,
            months: item ? readJson(item.months) : audit.proposedMonths,
            reason: carried?.why ?? drop?.reason,
          }
        },
      ),
    }),
    version: (read) => read.version,
    lead: ({year}) => ({year}),
    ...sectionedFormView(buildAuditSections),
    check: ({decisions = [], reason}, {audits}) =>
      withReason(decisions, reason).flatMap((each) =>
        validateCarryOverDecision(each, getRecordForFormRow(audits, each.key)),
      ),
    run(tx, read, {decisions, reason}, {version}) {
      assertCombinedVersionUnchanged(read, version)
      return recordAuditCarryOverDecisions(tx, read, withReason(decisions, reason))
    },
    redirect: (id) => (id ? planPath(id) : plansPath),
    flash: (id) => (id ? 'carryOver.said' : 'carryOver.unchanged'),
  })
}

async function buildSuggestionOptions({db}: Deps, read: NewYearPlanData, t: Translate) {
  const suggestions = suggestPlanItems(read)
  const proposed = await proposeAuditMonths(db, read, suggestions)
  return suggestions.map(({id, source, values, isUnfinished}) => {
    const {months, fits} = proposed.ofSuggestion(id)
    const help = [
      formatAgenciesBriefly(read.agencies.get(values.agencyId)?.name ?? '', values.otherAgencyIds.length),
      suggestionSourceLabel(source, t),
      t(`audit.kind.${values.kind}`),
      fits ? months.map((month) => t(`audit.month.${month}`)).join(' ') : t('planDraft.noRoom'),
      t('audit.plan.days', {count: values.personDays}),
      ...(isUnfinished ? [t('planDraft.unfinished')] : []),
    ]
    return {value: id, label: values.what, help: help.join(' · ')}
  })
}

export function planDraftRoutes(router: Routes, deps: Deps): void {
  const form = newYearForms(router, deps, 'planDraft')
  const reason = field.textarea(2000, {optional: true, help: true, rows: 2})
  form('planDraft', {
    path: planDraftPath,
    load: (ctx: Ctx) => loadYear(ctx, deps),
    elsewhere(read) {
      const {edition, things, year} = read
      if (edition && edition.state !== 'draft')
        return {location: planPath(edition.planId), flash: {key: 'audit.problem.notADraft'}}
      const isEmpty = things.length + suggestPlanItems(read).length === 0
      return isEmpty ? {location: universeYearPath(year), flash: {key: 'planDraft.problem.nothing'}} : null
    },
    requireOpen: createHasAuditorsCheck(deps),
    fields: {
      year: yearField,
      scoresReason: reason,
      items: field.custom({kind: 'checkboxes', help: true, optional: true}, optionalCheckboxValuesSchema()),
      omissionReason: reason,
    },
    async widgets(read, t, {state}) {
      const {unitId, scoresToCarry} = read
      const carries = scoresToCarry.length > 0 && can(state.caller.ability, 'conclude', 'RiskAssessment', {unitId})
      const options = await buildSuggestionOptions(deps, read, t)
      return {
        items: options.length > 0 ? {options} : null,
        scoresReason: carries ? {values: {number: scoresToCarry.length}} : null,
      }
    },
    values: ({year}) => ({year}),
    suggest: (read) => ({items: suggestPlanItems(read).flatMap(({id, isTicked}) => (isTicked ? id : []))}),
    lead: ({year}) => ({year}),
    run: (tx, read, input) => draftPlanFromSuggestions(tx, read, input),
    redirect: planPath,
  })
}
