import {z} from 'zod'
import {canSome, type Deps, type Translate} from '#core'
import {conflict, idPattern, notFound} from '#lib'
import {approvalFields, withCorrection} from '#services/approvals'
import {showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callout,
  confirmButton,
  field,
  formGroup,
  loadById,
  panelsOf,
  type Routes,
  readerOf,
  type ShownForm,
  show,
  translatorFor,
  withdrawalButton,
} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {longTermCorrection, recordLongTermApproval} from '../../from-paper/approval.actions.ts'
import {fromPaperPage} from '../../from-paper/approval.fields.ts'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {approvalRefs, auditProposal, returnedNotice} from '../../paper-refs.ts'
import {recordNotes} from '../../signer-notes.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {type AuditableRow, visibleAuditable} from '../universe/auditable.store.ts'
import {agencyProblems, filledFrom, subjectField} from '../universe/subject-choice.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {
  addLongTermItem,
  changeLongTermItem,
  draftLongTermPlan,
  editLongTermPlan,
  longTermItemWithdrawal,
  nextLongTermEdition,
  proposeLongTermPlan,
} from './long-term-audit-plan.actions.ts'
import {checkSpan, itemFields, planFields, yearsField} from './long-term-audit-plan.fields.ts'
import {longTermName, longTermPlanList, longTermPlanPage} from './long-term-audit-plan.page.ts'
import {longTermApproval, longTermSheet} from './long-term-audit-plan.paper.ts'
import {editionsOf, longTermPlans} from './long-term-audit-plan.store.ts'
import {
  itemPath,
  itemYears,
  longTermMatter,
  longTermPlanPath,
  longTermPlansPath,
  whyNotProposed,
  yearsOf,
} from './long-term-audit-plan.ts'
import {itemsOf, type LongTermItem, subjectOf, subjectsFor} from './long-term-item.store.ts'

const one = `${longTermPlansPath}/:id`

const group = {messages: 'audit.longTerm', keyOf: (name: string) => `audit.longTerm.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.longTerm.one'), href: longTermPlansPath})

/** The forms of one plan and of its items. */
const longTermForms = (router: Routes, deps: Deps) =>
  formGroup<LongTermAuditPlanTable>(router, deps, {
    ...group,
    load: loadById(deps, longTermPlans, 'draft'),
    above: (row, t) => [listCrumb(t), {label: longTermName(row, t), href: longTermPlanPath(row.id)}],
  })

function requireDraft({state}: LongTermAuditPlanTable): void {
  if (state !== 'draft') throw conflict('audit.problem.notADraft')
}

export function longTermPlanRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, longTermPlanList(deps))
  formGroup(router, deps, {...group, above: (_, t) => [listCrumb(t)]})('new', {
    path: `${longTermPlansPath}/new`,
    postTo: longTermPlansPath,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'read', 'LongTermAuditPlan')) throw notFound()
      return loadOwnUnit(deps, 'draft', 'LongTermAuditPlan')(ctx)
    },
    fields: planFields,
    values() {
      const fromYear = fiscalYearOf(deps.clock.today()) + 1
      return {fromYear, toYear: fromYear + 4}
    },
    check: checkSpan,
    run: (tx, unitId, input) => draftLongTermPlan(tx, unitId, input),
    redirect: longTermPlanPath,
    flash: 'audit.said.drafted',
    created: true,
  })
  router.get(one, (ctx) => showPlan(ctx, deps))
  router.get(`${one}/print`, async (ctx) => {
    const {id, approvedOn} = await loadById(deps, longTermPlans, 'read')(ctx)
    const drafting = approvedOn === null
    const since = drafting ? await recordNotes(ctx, deps, 'LongTermAuditPlan', id) : []
    await showIssued(ctx, deps, longTermSheet, id, {drafting, since})
  })
  const form = longTermForms(router, deps)
  const correctable = withCorrection(form, deps, longTermCorrection)
  correctable<LongTermAuditPlanTable, typeof planFields>('edit', {
    path: `${one}/edit`,
    postTo: one,
    load: loadById(deps, longTermPlans, 'draft'),
    requireOpen: requireDraft,
    fields: planFields,
    values: (row) => row,
    version: (row) => row.version,
    check: checkSpan,
    run: (tx, {id}, input, {version}) => editLongTermPlan(tx, id, {...input, version}),
    flash: 'audit.said.edited',
  })
  form('fromPaper', {
    path: `${one}/from-paper`,
    load: loadById(deps, longTermPlans, 'propose'),
    requireOpen: requireDraft,
    fields: approvalFields,
    widgets: offerSigners(deps, `${longTermMatter}-approved`),
    version: (row) => row.version,
    page: fromPaperPage,
    run: (tx, {id}, input, {version}) => recordLongTermApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${one}/proposal`,
    load: loadById(deps, longTermPlans, 'propose'),
    requireOpen: requireDraft,
    ...auditProposal<LongTermAuditPlanTable>(longTermApproval, longTermSheet.name, longTermName),
    view: 'audit/proposal',
    async model({id, state}, shown, ctx) {
      const t = translatorFor(ctx)
      const page = await shown.page()
      const why = whyNotProposed(await itemsOf(deps.db, id))
      const refused = page.refused ?? (why && callout('attention', t(why.key, why.values)))
      const returned = returnedNotice(await approvalRefs(deps.db, 'LongTermAuditPlan', id), state === 'draft', t)
      return {...page, refused, returned, against: null, panels: []}
    },
    run: (tx, {id}, input) => proposeLongTermPlan(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
  form('nextEdition', {
    postTo: `${one}/editions`,
    run: (tx, {id}) => nextLongTermEdition(tx, id),
    redirect: longTermPlanPath,
    flash: 'audit.said.drafted',
    created: true,
  })
}

async function showPlan(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await loadById(deps, longTermPlans, 'read')(ctx)
  const items = await itemsOf(deps.db, row.id)
  const things = await subjectsFor(deps.db, row, items)
  const trackOf = await readTrackRecords(deps.db, row.unitId)
  const data = {
    row,
    items: items.map((item) => {
      const thing = subjectOf(item, things)
      return {...item, track: thing ? trackOf(thing) : null}
    }),
    editions: await editionsOf(deps.db, row),
    papers: await approvalRefs(deps.db, 'LongTermAuditPlan', row.id),
    panels: await panelsOf(deps, caller, {subject: 'LongTermAuditPlan', id: row.id}, lang),
    history: await timelineFor(deps, caller, 'LongTermAuditPlan', row.id, lang),
  }
  show(ctx, deps, 'audit/long-term-plan/show', longTermPlanPage(data, readerOf(ctx, deps)))
}

const items = `${one}/items`

/**
 * The record of the item form. `item` is null for a new item, and `auditable` is the auditable area chosen in the
 * submitted form.
 */
type PlanWithItem = LongTermAuditPlanTable & {item: LongTermItem | null; auditable: AuditableRow | undefined}

/** Registers the forms for a long-term plan's items. They edit a draft, and also correct a plan recorded from paper. */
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
    merges: true,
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
  const all = await agencies(db)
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
