// The tables of opening balances, and an audit that was under way before it was typed.
import type {Deps} from '#core'
import {conflict} from '#lib'
import {receiving, tableUpload} from '#services/imports'
import {fullName} from '#thai'
import {type Ctx, formGroup, type Routes} from '#web'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {engagementCrumbs, loadEngagement} from '../engagement/engagement.routes.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, isConsulting} from '../engagement/engagement.ts'
import {findingsPath} from '../finding/finding.ts'
import {boardCrumb} from '../finding/finding-forms.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {nameOf} from '../plan/annual-audit-plan.page.ts'
import {planPath} from '../plan/annual-audit-plan.ts'
import {type LoadedPlan, loadPlan, requireDraft} from '../plan/plan-forms.ts'
import {recordUnderWay, underWayFields} from './engagement.actions.ts'
import {mostOpeningRows} from './opening-table.ts'

const group = {messages: 'auditPaper', keyOf: (name: string) => `auditPaper.${name}`}
const fields = {file: tableUpload('audit.import.file', mostOpeningRows)}

/** Register before the routes of a single finding, whose `:id` would match these addresses too. */
export function fromPaperRoutes(router: Routes, deps: Deps): void {
  formGroup<LoadedPlan>(router, deps, {
    ...group,
    load: loadPlan(deps, 'draft'),
    above: ({id, fiscalYear}, t) => [{label: nameOf(fiscalYear, t), href: planPath(id)}],
  })('items', {
    path: `${planPath(':id')}/import`,
    requireOpen: requireDraft,
    fields,
    ...receiving(deps, 'plan-items', ({id}: LoadedPlan) => ({plan: id})),
  })
  formGroup(router, deps, {...group, above: (_, t) => [boardCrumb(t)]})('findings', {
    path: `${findingsPath}/import`,
    load: ({state}: Ctx) => ownAuditUnit(deps.db, state.caller.ability, 'draft', 'Finding'),
    fields,
    ...receiving(deps, 'earlier-findings'),
  })
  formGroup<EngagementRow>(router, deps, {...group, load: loadEngagement(deps, 'lead'), above: engagementCrumbs})(
    'underWay',
    {
      path: `${engagementPath(':id')}/from-paper`,
      requireOpen(row) {
        if (row.state !== 'planned' || isConsulting(row)) throw conflict('auditPaper.problem.underWay')
      },
      fields: underWayFields,
      async widgets(_, __, {state}) {
        const auditors = await visibleAuditors(deps.db, state.caller.ability)
        return {leadId: {options: auditors.map((each) => ({value: each.id, label: fullName(each)}))}}
      },
      values: ({scope}) => ({scope}),
      version: (row) => row.version,
      run: (tx, {id}, input, {version}) => recordUnderWay(tx, deps, id, {...input, version}),
    },
  )
}
