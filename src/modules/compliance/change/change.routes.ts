import {canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {buildSubmitForApprovalForm, requestDocumentName} from '#services/approvals'
import {buildDraftLinksNotice} from '#services/documents'
import {serveList} from '#services/lists'
import {createRecordByIdLoader, formGroup, type Routes, show} from '#web'
import {compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import {addRuleRoutes} from './add.routes.ts'
import {draftRuleChange, proposeRuleChange, scheduleImpactJob, withdrawRuleChange} from './change.actions.ts'
import {changeReasonField} from './change.fields.ts'
import {ruleChangeList} from './change.list.ts'
import {ruleChangePage, ruleChangesCrumbs} from './change.page.ts'
import {ruleChangeApproval} from './change.paper.ts'
import {listChangesOfRule, ruleChanges} from './change.store.ts'
import {ruleChangeApprovalKey, withoutRevokedChanges} from './change.ts'
import {editRuleRoutes} from './edit.routes.ts'
import {rulesToReviewList} from './review.ts'
import {buildRulesZip} from './rule-files.ts'
import {captureSubmittedForm} from './rule-ownership.ts'
import type {RuleChangeTable} from './tables.ts'

const changeRoute = compliancePaths.change(':id')

export function ruleChangeRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, rulesToReviewList)
  serveList(router, deps, ruleChangeList)
  addRuleRoutes(router, deps)
  editRuleRoutes(router, deps)
  router.get(compliancePaths.change('rules.zip'), (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'read', 'RuleChange')) throw notFound()
    const changed = withoutRevokedChanges(deps.officeLaw.changes).map(({ruleId}) => ruleId)
    ctx.attachment('rules.zip')
    ctx.body = buildRulesZip([...currentRuleCatalogue(deps).rules.values()].filter(({id}) => changed.includes(id)))
  })
  router.get(changeRoute, async (ctx) => {
    const change = await createRecordByIdLoader(deps, ruleChanges, 'read')(ctx)
    show(ctx, deps, 'compliance/change/show', await ruleChangePage(ctx, deps, change))
  })
  const form = formGroup<RuleChangeTable>(router, deps, {
    messages: 'ruleChange',
    load: createRecordByIdLoader(deps, ruleChanges, 'edit'),
    above: ({id, kind}, t) => [
      ...ruleChangesCrumbs(t),
      {label: t(`ruleChange.kind.${kind}`), href: compliancePaths.change(id)},
    ],
  })
  form('impact', {postTo: `${changeRoute}/impact`, run: (tx, {id}) => scheduleImpactJob(tx, id), flash: null})
  form('propose', {
    path: `${changeRoute}/proposal`,
    ...buildSubmitForApprovalForm(ruleChangeApproval.routes, 'ruleChange.field'),
    // Hide the submission date field, so that a rule change cannot be backdated. Its impact on compliance results is
    // calculated from today's data.
    widgets: () => ({proposedOn: null}),
    page: ({id, state, impactOn}, t) => ({
      callout:
        state === 'draft' && impactOn ? buildDraftLinksNotice(t, requestDocumentName(ruleChangeApprovalKey), id) : null,
    }),
    run: (tx, {id}, input) => proposeRuleChange(tx, deps, id, input),
  })
  form('withdraw', {path: `${changeRoute}/withdrawal`, run: (tx, {id}) => withdrawRuleChange(tx, id)})
  form('revoke', {
    path: `${changeRoute}/revocation`,
    fields: {reason: changeReasonField},
    async run(tx, {id, unitId, keeper, ruleId, fromDay}, {reason}, {ctx}) {
      if (withoutRevokedChanges(await listChangesOfRule(tx.db, ruleId)).at(-1)?.id !== id)
        throw conflict('ruleChange.problem.notLatest')
      return draftRuleChange(tx, deps, {
        unitId,
        keeper,
        ruleId,
        fromDay,
        reason,
        edit: {kind: 'revoke'},
        typed: captureSubmittedForm(ctx),
      })
    },
    redirect: compliancePaths.change,
    flash: 'ruleChange.drafted',
    created: true,
  })
}
