import type {Deps, Translate} from '#core'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {
  type Ctx,
  field,
  getPageViewerContext,
  parseFields,
  type Routes,
  show,
  translatorFor,
  withdrawalButton,
} from '#web'
import {optionalCheckboxValuesSchema} from '#web/fields'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {findDraftPlanId} from '../plan/annual-audit-plan.store.ts'
import {planPath} from '../plan/annual-audit-plan.ts'
import {listPlansAuditingArea} from '../plan/plan-item.store.ts'
import {loadPlanningBasis} from '../plan/planning-basis.store.ts'
import {findRiskAssessment, listAuditorRiskScores} from '../risk/risk-assessment.store.ts'
import {isRiskAssessmentConcluded} from '../risk/risk-assessment.ts'
import {
  addAuditable,
  addOfficeDutiesToUniverse,
  auditableWithdrawal,
  changeAuditable,
  copyUniverseFromLastYear,
  linkAuditsToArea,
} from './auditable.actions.ts'
import {
  auditableFields,
  buildHiddenYearInput,
  hiddenFiscalYearField,
  validateAuditableBudget,
} from './auditable.fields.ts'
import {auditablePage} from './auditable.page.ts'
import {type AuditableRow, listAuditableInOtherYears, listYearAuditables} from './auditable.store.ts'
import {auditablePath, universePath, universeYearPath} from './auditable.ts'
import {listOfficeDutyGroups, type OfficeDutyGroup, officeDutyGroupKeys} from './office-duties.ts'
import {formatAuditYearAndEndDate} from './track-record.page.ts'
import {listAuditAreaLinks, listAuditsAtAreaAgency, loadAuditHistoryLookup} from './track-record.store.ts'
import {universeList} from './universe.list.ts'
import {
  assertUniverseNotFrozen,
  createAuditableAreaFormGroup,
  createUniverseYearFormGroup,
  loadRequestedAuditable,
  type UniverseYear,
} from './universe-forms.ts'

const dutiesField = field.custom(
  {kind: 'checkboxes', label: 'audit.officeDuties.of', optional: true},
  optionalCheckboxValuesSchema(),
)

/** Builds the checkboxes for one group's duties. Duties already in the audit universe are ticked and read-only. */
const dutyGroupWidget = ({agency, duties}: OfficeDutyGroup, t: Translate) => ({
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
  createUniverseYearFormGroup(router, deps)('officeDuties', {
    path: `${universePath}/duties`,
    requireOpen: (year) => assertUniverseNotFrozen(deps, year),
    fields: {...hiddenFiscalYearField, ...Object.fromEntries(officeDutyGroupKeys.map((key) => [key, dutiesField]))},
    async widgets({unitId, fiscalYear}, t) {
      const groups = listOfficeDutyGroups(
        await listAuditableAgencies(deps.db),
        await listYearAuditables(deps.db, unitId, fiscalYear),
      )
      const widgets = new Map(groups.map((group) => [group.key, dutyGroupWidget(group, t)]))
      return Object.fromEntries(officeDutyGroupKeys.map((key) => [key, widgets.get(key) ?? null]))
    },
    async page({fiscalYear: year}, t) {
      const hasOffice = listOfficeDutyGroups(await listAuditableAgencies(deps.db), []).length > 0
      return {
        lead: t(hasOffice ? 'audit.officeDuties.lead' : 'audit.officeDuties.noOffice', {year}),
        hidden: buildHiddenYearInput(year),
      }
    },
    async run(tx, {unitId}, {year, ...groups}) {
      return {
        year,
        count: await addOfficeDutiesToUniverse(tx, unitId, year, new Set(Object.values<string[]>(groups).flat())),
      }
    },
    redirect: ({year}) => `${universeYearPath(year)}&kind=duty`,
    flash: ({count}) => ({key: 'audit.said.dutiesAdded', values: {count}}),
  })
}

const auditableRoute = `${universePath}/:id`

/**
 * Registers the pages of the audit universe. Call this after registering the import routes, whose addresses `:id` would
 * also match.
 */
export function universeRoutes(router: Routes, deps: Deps): void {
  officeDutyRoutes(router, deps)
  serveList(router, deps, universeList)
  formRoutes(router, deps)
  router.get(auditableRoute, (ctx) => showAuditable(ctx, deps))
  trackRecordRoutes(router, deps)
}

async function showAuditable(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await loadRequestedAuditable(ctx, deps)
  const assessment = await findRiskAssessment(deps.db, row.unitId, row.fiscalYear)
  const plans = await listPlansAuditingArea(deps.db, caller.ability, row)
  const model = auditablePage(
    {
      row,
      track: (await loadAuditHistoryLookup(deps.db, row.unitId))(row),
      drafted: await findDraftPlanId(deps.db, row.unitId, row.fiscalYear),
      opinions: await listAuditorRiskScores(deps.db, row.id),
      basis: await loadPlanningBasis(deps.db, row.unitId, row.fiscalYear),
      past: await listAuditableInOtherYears(deps.db, row),
      plans: plans.map(({planId, fiscalYear, what}) => ({fiscalYear, what, href: planPath(planId)})),
      open: !assessment?.frozenAt,
      concluded: isRiskAssessmentConcluded(assessment),
      history: await loadTimeline(deps, caller, 'Auditable', row.id, lang),
    },
    getPageViewerContext(ctx, deps),
  )
  show(ctx, deps, 'audit/universe/show', model)
}

const formLabels = (name: 'new' | 'edit', {fiscalYear: year}: UniverseYear, t: Translate) => ({
  title: t(`audit.auditable.${name}`),
  lead: t(`audit.auditable.${name}Lead`, {year}),
  verb: t(`audit.auditable.${name}Submit`),
})

function formRoutes(router: Routes, deps: Deps): void {
  const yearForm = createUniverseYearFormGroup(router, deps)
  const form = createAuditableAreaFormGroup(router, deps)
  const agencyChoice = async (current: string | null) => ({
    agencyId: {options: agencyOptions(await listAuditableAgencies(deps.db), current)},
  })
  yearForm('copy', {
    postTo: `${universePath}/copies/:year`,
    async run(tx, {unitId}, _, {param}) {
      const {year} = parseFields(hiddenFiscalYearField, {year: param('year')})
      return {year, count: await copyUniverseFromLastYear(tx, unitId, year)}
    },
    redirect: ({year}) => universeYearPath(year),
    flash: ({count}) => ({key: 'audit.said.copied', values: {count}}),
  })
  yearForm('new', {
    path: `${universePath}/new`,
    postTo: universePath,
    requireOpen: (year) => assertUniverseNotFrozen(deps, year),
    fields: {...auditableFields, ...hiddenFiscalYearField},
    widgets: () => agencyChoice(null),
    page: (year, t) => ({...formLabels('new', year, t), hidden: buildHiddenYearInput(year.fiscalYear)}),
    check: validateAuditableBudget,
    run: (tx, {unitId}, {year, ...input}) => addAuditable(tx, unitId, year, input),
    redirect: auditablePath,
    flash: 'audit.said.added',
    created: true,
  })
  form('edit', {
    path: `${auditableRoute}/edit`,
    postTo: auditableRoute,
    requireOpen: (row) => assertUniverseNotFrozen(deps, row),
    fields: auditableFields,
    widgets: (row) => agencyChoice(row.agencyId),
    values: (row) => row,
    version: (row) => row.version,
    page: (row, t) => formLabels('edit', row, t),
    check: validateAuditableBudget,
    run: (tx, {id}, input, {version}) => changeAuditable(tx, id, {...input, version}),
    flash: 'audit.said.edited',
  })
  form('removal', {
    postTo: `${auditableRoute}/removal`,
    ...withdrawalButton(deps, auditableWithdrawal),
    redirect: (_, row) => universeYearPath(row.fiscalYear),
    flash: 'audit.said.removed',
  })
}

function trackRecordRoutes(router: Routes, deps: Deps): void {
  const {db} = deps
  const listLinkedIds = async (auditable: AuditableRow) =>
    (await listAuditAreaLinks(db, auditable)).map(({engagementId}) => engagementId)
  async function offeredFor(auditable: AuditableRow) {
    const linkedIds = await listLinkedIds(auditable)
    const counted = (await loadAuditHistoryLookup(db, auditable.unitId))(auditable).audits.map(({id}) => id)
    return (await listAuditsAtAreaAgency(db, auditable, linkedIds)).filter(
      ({id}) => linkedIds.includes(id) || !counted.includes(id),
    )
  }
  createAuditableAreaFormGroup(router, deps)('track.tie', {
    path: `${auditableRoute}/audits`,
    fields: {
      engagements: field.custom(
        {kind: 'checkboxes', label: 'track.tie.engagements', optional: true},
        optionalCheckboxValuesSchema(),
      ),
      was: field.hidden(optionalCheckboxValuesSchema()),
    },
    async widgets(auditable, t) {
      const offered = await offeredFor(auditable)
      return {
        engagements: {
          options: offered.map((audit) => ({
            value: audit.id,
            label: audit.title,
            help: formatAuditYearAndEndDate(audit, t),
          })),
        },
      }
    },
    async values(auditable) {
      const linkedIds = await listLinkedIds(auditable)
      return {engagements: linkedIds, was: linkedIds}
    },
    lead: ({name}) => ({name}),
    async model(auditable, {form, page}, ctx) {
      const isEmpty = form.fields.engagements?.options.length === 0
      return {...(await page()), ...(isEmpty && {lead: translatorFor(ctx)('track.tie.none', {name: auditable.name})})}
    },
    run: (tx, {id}, input) => linkAuditsToArea(tx, id, input),
    flash: 'audit.said.edited',
  })
}
