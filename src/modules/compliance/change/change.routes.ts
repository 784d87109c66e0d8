import {type Ability, canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {proposalFor, requestDocumentName} from '#services/approvals'
import {draftCallout} from '#services/documents'
import {listRoutes, plainList} from '#services/lists'
import {formGroup, loadById, type Routes} from '#web'
import {crumbsTo, paths} from '../addresses.ts'
import {catalogueOf} from '../catalogue.ts'
import {addRoutes} from './add.routes.ts'
import {askForImpact, draftChange, proposeChange, withdrawChange} from './change.actions.ts'
import {reason} from './change.fields.ts'
import {changeBadge, changePage, changesCrumbs} from './change.page.ts'
import {changeApproval} from './change.paper.ts'
import {changesOfRule, ruleChanges} from './change.store.ts'
import {changeMatter, summaryOf, unrevoked} from './change.ts'
import {editRoutes} from './edit.routes.ts'
import {typedIn} from './keeping.ts'
import {toReadList} from './review.ts'
import {zipOfRules} from './rule-files.ts'
import type {RuleChangeTable} from './tables.ts'

const one = paths.change(':id')
const reads = (ability: Ability) => canSome(ability, 'read', 'RuleChange')
const keeps = (ability: Ability) => canSome(ability, 'edit', 'RuleChange')

const changeList = (deps: Deps) =>
  plainList(deps, {
    path: paths.changes,
    messages: 'ruleChange',
    lead: 'ruleChange.lead',
    todo: 'ruleChange.todo',
    head: 'compliance.rule.one',
    allows: reads,
    above: (t) => crumbsTo(t('compliance.rule.list.title'), t, paths.rules),
    async items({ability, lang, t}, {offset, limit}) {
      const rows = await ruleChanges.all(deps.db, ability).orderBy('id', 'desc').limit(limit).offset(offset).execute()
      return rows.map((row) => ({
        href: paths.change(row.id),
        name: summaryOf(row, lang).title,
        under: t(`ruleChange.kind.${row.kind}`),
        fromDay: row.fromDay,
        badge: changeBadge(deps, row, t),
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
      {label: 'ruleChange.field.state', arranged: {name: 'state'}, of: ({badge}) => badge},
    ],
    perPage: 50,
    add: {path: paths.change('new'), label: 'ruleChange.form.add.title', allows: keeps},
    place: ({ability, t}) => ({
      otherAdd: keeps(ability) ? {label: t('ruleChange.form.import.title'), href: paths.change('import')} : null,
    }),
  })

export function changeRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, toReadList(deps))
  listRoutes(router, deps, changeList(deps))
  addRoutes(router, deps)
  editRoutes(router, deps)
  router.get(paths.change('rules.zip'), (ctx) => {
    if (!reads(ctx.state.caller.ability)) throw notFound()
    const changed = unrevoked(deps.officeLaw.changes).map(({ruleId}) => ruleId)
    ctx.attachment('rules.zip')
    ctx.body = zipOfRules([...catalogueOf(deps).rules.values()].filter(({id}) => changed.includes(id)))
  })
  listRoutes(router, deps, {
    path: one,
    view: 'compliance/change/show',
    page: async (ctx) => changePage(ctx, deps, await loadById(deps, ruleChanges, 'read')(ctx)),
  })
  const form = formGroup<RuleChangeTable>(router, deps, {
    messages: 'ruleChange',
    load: loadById(deps, ruleChanges, 'edit'),
    above: ({id, kind}, t) => [...changesCrumbs(t), {label: t(`ruleChange.kind.${kind}`), href: paths.change(id)}],
  })
  form('impact', {postTo: `${one}/impact`, run: (tx, {id}) => askForImpact(tx, id), flash: null})
  form('propose', {
    path: `${one}/proposal`,
    ...proposalFor(changeApproval.routes, 'ruleChange.field'),
    // The submission date cannot be backdated, because the impact figures are calculated now.
    widgets: () => ({proposedOn: null}),
    page: ({id, state, impactOn}, t) => ({
      callout: state === 'draft' && impactOn ? draftCallout(t, requestDocumentName(changeMatter), id) : null,
    }),
    run: (tx, {id}, input) => proposeChange(tx, deps, id, input),
  })
  form('withdraw', {path: `${one}/withdrawal`, run: (tx, {id}) => withdrawChange(tx, id)})
  form('revoke', {
    path: `${one}/revocation`,
    fields: {reason},
    async run(tx, {id, unitId, keeper, ruleId, fromDay}, {reason}, {ctx}) {
      if (unrevoked(await changesOfRule(tx.db, ruleId)).at(-1)?.id !== id)
        throw conflict('ruleChange.problem.notLatest')
      return draftChange(tx, deps, {
        unitId,
        keeper,
        ruleId,
        fromDay,
        reason,
        edit: {kind: 'revoke'},
        typed: typedIn(ctx),
      })
    },
    redirect: paths.change,
    flash: 'ruleChange.drafted',
    created: true,
  })
}
