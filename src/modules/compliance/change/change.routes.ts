import {type Ability, canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {buildSubmitForApprovalForm, requestDocumentName} from '#services/approvals'
import {buildDraftLinksNotice} from '#services/documents'
import {defineSimpleListPage, listRoutes} from '#services/lists'
import {createRecordByIdLoader, formGroup, type Routes} from '#web'
import {complianceCrumbs, compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue} from '../catalogue.ts'
import {addRuleRoutes} from './add.routes.ts'
import {draftRuleChange, proposeRuleChange, scheduleImpactJob, withdrawRuleChange} from './change.actions.ts'
import {changeReasonField} from './change.fields.ts'
import {ruleChangeBadge, ruleChangePage, ruleChangesCrumbs} from './change.page.ts'
import {ruleChangeApproval} from './change.paper.ts'
import {listChangesOfRule, ruleChanges} from './change.store.ts'
import {parseChangeSummary, ruleChangeApprovalKey, withoutRevokedChanges} from './change.ts'
import {editRuleRoutes} from './edit.routes.ts'
import {rulesToReviewList} from './review.ts'
import {buildRulesZip} from './rule-files.ts'
import {captureSubmittedForm} from './rule-ownership.ts'
import type {RuleChangeTable} from './tables.ts'

const changeRoute = compliancePaths.change(':id')
const canReadChanges = (ability: Ability) => canSome(ability, 'read', 'RuleChange')
const canEditChanges = (ability: Ability) => canSome(ability, 'edit', 'RuleChange')

const changeList = (deps: Deps) =>
  defineSimpleListPage(deps, {
    path: compliancePaths.changes,
    messages: 'ruleChange',
    lead: 'ruleChange.lead',
    todo: 'ruleChange.todo',
    exportEvent: {type: 'compliance.rule-changes.exported'},
    head: 'compliance.rule.one',
    allows: canReadChanges,
    above: (t) => complianceCrumbs(t('compliance.rule.list.title'), t, compliancePaths.rules),
    async items({ability, lang, t}, {offset, limit}) {
      const rows = await ruleChanges.all(deps.db, ability).orderBy('id', 'desc').limit(limit).offset(offset).execute()
      return rows.map((row) => ({
        href: compliancePaths.change(row.id),
        name: parseChangeSummary(row, lang).title,
        under: t(`ruleChange.kind.${row.kind}`),
        fromDay: row.fromDay,
        badge: ruleChangeBadge(deps, row, t),
      }))
    },
    columns: [
      {
        label: 'ruleChange.field.fromDay',
        arranged: {name: 'fromDay'},
        of: ({fromDay}) => fromDay,
        isDay: true,
        as: 'nowrap',
      },
      {
        label: 'ruleChange.field.state',
        arranged: {name: 'state'},
        ranks: ['draft', 'proposed', 'approved', 'broken', 'revoked', 'withdrawn'].map(
          (name) => `ruleChange.state.${name}`,
        ),
        of: ({badge}) => badge,
      },
    ],
    perPage: 50,
    add: {path: compliancePaths.change('new'), label: 'ruleChange.form.add.title', allows: canEditChanges},
    place: ({ability, t}) => ({
      otherAdd: canEditChanges(ability)
        ? {label: t('ruleChange.form.import.title'), href: compliancePaths.change('import')}
        : null,
    }),
  })

export function ruleChangeRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, rulesToReviewList(deps))
  listRoutes(router, deps, changeList(deps))
  addRuleRoutes(router, deps)
  editRuleRoutes(router, deps)
  router.get(compliancePaths.change('rules.zip'), (ctx) => {
    if (!canReadChanges(ctx.state.caller.ability)) throw notFound()
    const changed = withoutRevokedChanges(deps.officeLaw.changes).map(({ruleId}) => ruleId)
    ctx.attachment('rules.zip')
    ctx.body = buildRulesZip([...currentRuleCatalogue(deps).rules.values()].filter(({id}) => changed.includes(id)))
  })
  listRoutes(router, deps, {
    path: changeRoute,
    view: 'compliance/change/show',
    page: async (ctx) => ruleChangePage(ctx, deps, await createRecordByIdLoader(deps, ruleChanges, 'read')(ctx)),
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
