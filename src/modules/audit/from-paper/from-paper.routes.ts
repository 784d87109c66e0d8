// Routes that import existing plan items and findings, and that record audits and agency letters from paper.

import type {Deps} from '#core'
import {conflict} from '#lib'
import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {createSignerWidgets} from '#services/signatures'
import {fullName} from '#thai'
import {type Ctx, createRecordByIdLoader, formGroup, type Routes, withdrawalForm} from '#web'
import {createEngagementLoader, engagementCrumbs} from '../fieldwork/engagement/engagement.routes.ts'
import type {EngagementRow} from '../fieldwork/engagement/engagement.store.ts'
import {engagementPath, isConsulting} from '../fieldwork/engagement/engagement.ts'
import {canRecordScannedReport} from '../fieldwork/engagement/gates.ts'
import {readEngagementWithRelatedRecords} from '../fieldwork/engagement/read-engagement.ts'
import {validateLetterResponse} from '../follow-up/auditee/response.fields.ts'
import {findings} from '../follow-up/finding/finding.store.ts'
import {findingPath, findingsPath} from '../follow-up/finding/finding.ts'
import {buildFindingFormCrumbs, findingsBoardCrumb} from '../follow-up/finding/finding-forms.ts'
import {assertFindingInFollowUp} from '../follow-up/finding/follow-up/follow-up.actions.ts'
import type {FindingTable} from '../follow-up/finding/tables.ts'
import {requireOwnAuditUnit} from '../own-unit.ts'
import {visibleAuditors} from '../planning/auditor/auditor.store.ts'
import {formatAnnualPlanName} from '../planning/plan/annual-audit-plan.page.ts'
import {planPath} from '../planning/plan/annual-audit-plan.ts'
import {type AnnualPlanWithEdition, assertAnnualPlanDraft, loadAnnualPlan} from '../planning/plan/plan-forms.ts'
import {createHasAuditorsCheck} from '../set-up.ts'
import {auditReportFromPaperFields} from './approval.fields.ts'
import {fieldworkFromPaperFields, recordFieldworkFromPaper} from './engagement.actions.ts'
import {buildExampleFindingRow, buildFindingsImport} from './finding-import.actions.ts'
import {findingWithdrawal, recordResponseLetter, responseLetterFields} from './letter.actions.ts'
import {maxAuditImportRows} from './opening-table.ts'
import {buildPlanItemsImport, examplePlanItemRow} from './plan-import.actions.ts'
import {recordAuditReportFromPaper} from './report.actions.ts'

const group = {messages: 'auditPaper', keyOf: (name: string) => `auditPaper.${name}`}
const fields = {file: tableUploadField('audit.import.file', maxAuditImportRows)}

/**
 * Registers the audit module's import and from-paper forms. Call this before registering the routes of a single
 * finding, whose `:id` would also match these addresses.
 */
export function fromPaperRoutes(router: Routes, deps: Deps): void {
  agencyLetterRoutes(router, deps)
  exampleRoutes(router, deps)
  reportFromPaperRoutes(router, deps)
  formGroup<AnnualPlanWithEdition>(router, deps, {
    ...group,
    load: loadAnnualPlan(deps, 'draft'),
    above: ({id, fiscalYear}, t) => [{label: formatAnnualPlanName(fiscalYear, t), href: planPath(id)}],
  })('items', {
    path: `${planPath(':id')}/import`,
    requireOpen: assertAnnualPlanDraft,
    fields,
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'plan-items', ({id}: AnnualPlanWithEdition) => ({plan: id})),
  })
  formGroup(router, deps, {...group, above: (_, t) => [findingsBoardCrumb(t)]})('findings', {
    path: `${findingsPath}/import`,
    load: ({state}: Ctx) => requireOwnAuditUnit(deps.db, state.caller.ability, 'draft', 'Finding'),
    fields,
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'earlier-findings'),
  })
  formGroup<EngagementRow>(router, deps, {
    ...group,
    load: createEngagementLoader(deps, 'lead'),
    above: engagementCrumbs,
  })('underWay', {
    path: `${engagementPath(':id')}/from-paper`,
    requireOpen(row, ctx) {
      if (row.state !== 'planned' || isConsulting(row)) throw conflict('auditPaper.problem.underWay')
      return createHasAuditorsCheck(deps)(row, ctx)
    },
    fields: fieldworkFromPaperFields,
    async widgets(row, t, ctx) {
      const auditors = await visibleAuditors(deps.db, ctx.state.caller.ability)
      return {
        ...(await createSignerWidgets(deps, 'engagement-programme-approved', 'programmeApprovedOn')(row, t, ctx)),
        leadId: {options: auditors.map((each) => ({value: each.id, label: fullName(each)}))},
      }
    },
    values: ({scope}) => ({scope}),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => recordFieldworkFromPaper(tx, deps, id, {...input, version}),
  })
}

function reportFromPaperRoutes(router: Routes, deps: Deps): void {
  formGroup<EngagementRow>(router, deps, {...group, above: engagementCrumbs})('reported', {
    path: `${engagementPath(':id')}/report/from-paper`,
    load: createEngagementLoader(deps, 'lead'),
    async requireOpen(row) {
      const file = await readEngagementWithRelatedRecords(deps.db, row, deps.clock.today())
      if (!canRecordScannedReport(file)) throw conflict('auditPaper.problem.reported')
    },
    fields: auditReportFromPaperFields,
    widgets: createSignerWidgets(deps, 'audit-report-noted'),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => recordAuditReportFromPaper(tx, deps, id, {...input, version}),
  })
}

/**
 * Serves the example workbooks. An example row names no agency, so the import rejects it if the user forgets to delete
 * it.
 */
function exampleRoutes(router: Routes, deps: Deps): void {
  router.get(`${planPath(':id')}/import/example.xlsx`, async (ctx) => {
    const {form} = await buildPlanItemsImport(deps, ctx.state.caller, {plan: String(ctx.params.id)})
    await sendExampleWorkbook(ctx, 'auditPaper.items.example', form.columns, examplePlanItemRow)
  })
  router.get(`${findingsPath}/import/example.xlsx`, async (ctx) => {
    const {form} = await buildFindingsImport(deps, ctx.state.caller)
    await sendExampleWorkbook(
      ctx,
      'auditPaper.findings.example',
      form.columns,
      await buildExampleFindingRow(deps.db, deps.clock.today()),
    )
  })
}

function agencyLetterRoutes(router: Routes, deps: Deps): void {
  const load = createRecordByIdLoader(deps, findings, 'follow-up')
  const form = formGroup<FindingTable>(router, deps, {...group, load, above: buildFindingFormCrumbs})
  form('answer', {
    path: `${findingPath(':id')}/answer-letter`,
    requireOpen: assertFindingInFollowUp,
    version: (row) => row.version,
    fields: responseLetterFields,
    widgets: createSignerWidgets(deps, 'agency-answered'),
    check: validateLetterResponse,
    run: (tx, finding, input, {version}) => recordResponseLetter(tx, deps, finding.id, {...input, version}),
  })
  form('mistake', {
    path: `${findingPath(':id')}/mistake`,
    load: createRecordByIdLoader(deps, findings, 'issue'),
    ...withdrawalForm(deps, findingWithdrawal),
    requireOpen: assertFindingInFollowUp,
  })
}
