// Routes that import existing plan items and findings, and that record audits and agency letters from paper.

import type {Deps} from '#core'
import {conflict} from '#lib'
import {offerSigners} from '#services/from-paper'
import {receiving, sendExample, tableUpload} from '#services/imports'
import {fullName} from '#thai'
import {type Ctx, formGroup, loadById, type Routes, withdrawalForm} from '#web'
import {engagementCrumbs, loadEngagement} from '../fieldwork/engagement/engagement.routes.ts'
import type {EngagementRow} from '../fieldwork/engagement/engagement.store.ts'
import {engagementPath, isConsulting} from '../fieldwork/engagement/engagement.ts'
import {mayReportFromPaper} from '../fieldwork/engagement/gates.ts'
import {readEngagementFile} from '../fieldwork/engagement/read-engagement.ts'
import {checkResponse} from '../follow-up/auditee/response.fields.ts'
import {suggestedRemedy, withoutSuggestion} from '../follow-up/auditee/response.ts'
import {findings} from '../follow-up/finding/finding.store.ts'
import {findingPath, findingsPath} from '../follow-up/finding/finding.ts'
import {boardCrumb, crumbsFromBoard} from '../follow-up/finding/finding-forms.ts'
import {assertFollowedUp} from '../follow-up/finding/follow-up/follow-up.actions.ts'
import type {FindingTable} from '../follow-up/finding/tables.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {visibleAuditors} from '../planning/auditor/auditor.store.ts'
import {nameOf} from '../planning/plan/annual-audit-plan.page.ts'
import {type LoadedPlan, loadPlan, requireDraft} from '../planning/plan/annual-audit-plan.routes.ts'
import {planPath} from '../planning/plan/annual-audit-plan.ts'
import {requireAuditors} from '../set-up.ts'
import {reportedFields} from './approval.fields.ts'
import {recordUnderWay, underWayFields} from './engagement.actions.ts'
import {exampleFinding, findingsIntake} from './finding-import.actions.ts'
import {answerFields, findingWithdrawal, progressFields, recordAnswer, recordProgress} from './letter.actions.ts'
import {mostOpeningRows} from './opening-table.ts'
import {exampleItem, planItemsIntake} from './plan-import.actions.ts'
import {recordReported} from './report.actions.ts'

const group = {messages: 'auditPaper', keyOf: (name: string) => `auditPaper.${name}`}
const fields = {file: tableUpload('audit.import.file', mostOpeningRows)}

/**
 * Registers the audit module's import and from-paper forms. Call this before registering the routes of a single
 * finding, whose `:id` would also match these addresses.
 */
export function fromPaperRoutes(router: Routes, deps: Deps): void {
  letterRoutes(router, deps)
  exampleRoutes(router, deps)
  reportedRoutes(router, deps)
  formGroup<LoadedPlan>(router, deps, {
    ...group,
    load: loadPlan(deps, 'draft'),
    above: ({id, fiscalYear}, t) => [{label: nameOf(fiscalYear, t), href: planPath(id)}],
  })('items', {
    path: `${planPath(':id')}/import`,
    requireOpen: requireDraft,
    fields,
    view: 'table-upload',
    ...receiving(deps, 'plan-items', ({id}: LoadedPlan) => ({plan: id})),
  })
  formGroup(router, deps, {...group, above: (_, t) => [boardCrumb(t)]})('findings', {
    path: `${findingsPath}/import`,
    load: ({state}: Ctx) => ownAuditUnit(deps.db, state.caller.ability, 'draft', 'Finding'),
    fields,
    view: 'table-upload',
    ...receiving(deps, 'earlier-findings'),
  })
  formGroup<EngagementRow>(router, deps, {...group, load: loadEngagement(deps, 'lead'), above: engagementCrumbs})(
    'underWay',
    {
      path: `${engagementPath(':id')}/from-paper`,
      requireOpen(row, ctx) {
        if (row.state !== 'planned' || isConsulting(row)) throw conflict('auditPaper.problem.underWay')
        return requireAuditors(deps)(row, ctx)
      },
      fields: underWayFields,
      async widgets(row, t, ctx) {
        const auditors = await visibleAuditors(deps.db, ctx.state.caller.ability)
        return {
          ...(await offerSigners(deps, 'engagement-programme-approved', 'programmeApprovedOn')(row, t, ctx)),
          leadId: {options: auditors.map((each) => ({value: each.id, label: fullName(each)}))},
        }
      },
      values: ({scope}) => ({scope}),
      version: (row) => row.version,
      run: (tx, {id}, input, {version}) => recordUnderWay(tx, deps, id, {...input, version}),
    },
  )
}

function reportedRoutes(router: Routes, deps: Deps): void {
  formGroup<EngagementRow>(router, deps, {...group, above: engagementCrumbs})('reported', {
    path: `${engagementPath(':id')}/report/from-paper`,
    load: loadEngagement(deps, 'lead'),
    async requireOpen(row) {
      const file = await readEngagementFile(deps.db, row, deps.clock.today())
      if (!mayReportFromPaper(file)) throw conflict('auditPaper.problem.reported')
    },
    fields: reportedFields,
    widgets: offerSigners(deps, 'audit-report-noted'),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => recordReported(tx, deps, id, {...input, version}),
  })
}

/**
 * Serves the example workbooks. An example row names no agency, so the import rejects it if the user forgets to delete
 * it.
 */
function exampleRoutes(router: Routes, deps: Deps): void {
  router.get(`${planPath(':id')}/import/example.xlsx`, async (ctx) => {
    const {form} = await planItemsIntake(deps, ctx.state.caller, {plan: String(ctx.params.id)})
    await sendExample(ctx, 'auditPaper.items.example', form.columns, exampleItem)
  })
  router.get(`${findingsPath}/import/example.xlsx`, async (ctx) => {
    const {form} = await findingsIntake(deps, ctx.state.caller)
    await sendExample(
      ctx,
      'auditPaper.findings.example',
      form.columns,
      await exampleFinding(deps.db, deps.clock.today()),
    )
  })
}

function letterRoutes(router: Routes, deps: Deps): void {
  const load = loadById(deps, findings, 'follow-up')
  const form = formGroup<FindingTable>(router, deps, {...group, load, above: crumbsFromBoard})
  const common = {requireOpen: assertFollowedUp, version: (row: FindingTable) => row.version}
  form('answer', {
    ...common,
    path: `${findingPath(':id')}/answer-letter`,
    fields: answerFields,
    widgets: offerSigners(deps, 'agency-answered'),
    suggest: (finding) => suggestedRemedy(finding),
    check: checkResponse,
    run: (tx, finding, input, {version}) =>
      recordAnswer(tx, deps, finding.id, {...withoutSuggestion(input, finding), version}),
  })
  form('progress', {
    ...common,
    path: `${findingPath(':id')}/progress-letter`,
    fields: progressFields,
    widgets: offerSigners(deps, 'agency-progressed'),
    run: (tx, {id}, input, {version}) => recordProgress(tx, deps, id, {...input, version}),
  })
  form('mistake', {
    path: `${findingPath(':id')}/mistake`,
    load: loadById(deps, findings, 'issue'),
    ...withdrawalForm(deps, findingWithdrawal),
    requireOpen: assertFollowedUp,
  })
}
