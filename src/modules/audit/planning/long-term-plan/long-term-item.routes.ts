import {z} from 'zod'
import type {Deps, Translate} from '#core'
import {idPattern, notFound} from '#lib'
import {withCorrection} from '#services/approvals'
import {
  type Ctx,
  confirmButton,
  field,
  loadById,
  type Routes,
  type ShownForm,
  translatorFor,
  withdrawalButton,
} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {longTermCorrection} from '../../from-paper/approval.actions.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {type AuditableRow, visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems, filledFrom, subjectField} from '../universe/subject-choice.ts'
import {itemFields, yearsField} from './long-term-audit-plan.fields.ts'
import {longTermForms, requireDraft} from './long-term-audit-plan.routes.ts'
import {longTermPlans} from './long-term-audit-plan.store.ts'
import {itemPath, itemYears, longTermPlansPath, yearsOf} from './long-term-audit-plan.ts'
import {addLongTermItem, changeLongTermItem, longTermItemWithdrawal} from './long-term-item.actions.ts'
import {itemsOf, type LongTermItem} from './long-term-item.store.ts'
import {subjectsFor} from './long-term-subjects.store.ts'

const items = `${longTermPlansPath}/:id/items`

/** `item` is null for a new one. `auditable` is the one that a submitted form names. */
type PlanWithItem = LongTermAuditPlanTable & {item: LongTermItem | null; auditable: AuditableRow | undefined}

/** The items of a long-term plan, in its draft and in a copy from paper. */
export function longTermItemRoutes(router: Routes, deps: Deps): void {
  const form = withCorrection(longTermForms(router, deps), deps, longTermCorrection)
  const itemForm = {
    load: (ctx: Ctx) => loadItem(ctx, deps),
    requireOpen: requireDraft,
    fields: itemFields,
    adapt(plan: PlanWithItem, ctx: Ctx) {
      const body = filledFrom(plan.auditable, ctx.state.body)
      const filled = (name: 'what' | 'agencyId') =>
        field.parsedBy(
          itemFields[name],
          z.preprocess(() => body[name], itemFields[name].schema),
        )
      return {what: filled('what'), agencyId: filled('agencyId'), years: yearsField(yearsOf(plan).map(String))}
    },
    widgets: (plan: PlanWithItem, t: Translate, ctx: Ctx) => itemChoices(deps, plan, t, ctx),
    view: 'audit/long-term-plan/item',
    model: itemPage,
    check: ({agencyId}: {agencyId?: string}, {auditable}: PlanWithItem) => agencyProblems(auditable, agencyId),
  }
  form('itemNew', {
    path: `${items}/new`,
    postTo: items,
    ...itemForm,
    run: (tx, {id}, input) => addLongTermItem(tx, id, input),
    flash: 'audit.longTerm.said.itemAdded',
  })
  form('itemEdit', {
    path: `${items}/:item/edit`,
    postTo: `${items}/:item`,
    ...itemForm,
    values: ({item}) => item && {...item, years: itemYears(item)},
    version: ({item}) => item?.version,
    run: (tx, {id}, input, {version, param}) => changeLongTermItem(tx, id, param('item'), {...input, version}),
    flash: 'audit.said.edited',
  })
  form('itemRemove', {
    postTo: `${items}/:item/removal`,
    load: loadById(deps, longTermPlans, 'draft'),
    ...withdrawalButton(deps, longTermItemWithdrawal, 'item'),
    flash: 'audit.longTerm.said.itemRemoved',
  })
}

async function loadItem(ctx: Ctx, deps: Deps): Promise<PlanWithItem> {
  const plan = await loadById(deps, longTermPlans, 'draft')(ctx)
  const item = ctx.params.item ? (await itemsOf(deps.db, plan.id)).find(({id}) => id === ctx.params.item) : null
  if (item === undefined) throw notFound()
  const id = String(ctx.state.body.auditableId ?? '')
  const auditable = idPattern.test(id) ? await visibleAuditable(deps.db, ctx.state.caller.ability, id) : undefined
  return {...plan, item, auditable}
}

async function itemChoices({db}: Deps, {item, ...plan}: PlanWithItem, t: Translate, {state}: Ctx) {
  const all = await agencies(db, state.caller.ability)
  const auditables = await subjectsFor(db, plan, item ? [item] : [])
  const subject = subjectField(auditables, [item?.auditableId, state.body.auditableId], all)
  const others = all.filter(({id}) => id !== plan.unitId)
  const options = agencyOptions(others, item?.agencyId).map((option) =>
    item?.agencyClosedOn && option.value === item.agencyId
      ? {...option, label: t('audit.longTerm.item.agencyClosed', {name: option.label})}
      : option,
  )
  return {auditableId: {...subject, help: 'audit.longTerm.item.subjectHelp'}, agencyId: {options}}
}

async function itemPage({id, item}: PlanWithItem, {page}: ShownForm, ctx: Ctx) {
  const t = translatorFor(ctx)
  const button = item && {
    action: `${itemPath(id, item.id)}/removal`,
    label: t('audit.longTerm.item.remove'),
    what: t('audit.longTerm.item.removeWhat', {what: item.what}),
  }
  return {...(await page()), removal: button && confirmButton({...button, danger: true}, t)}
}
