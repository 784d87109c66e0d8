import {type Action, can, canSome, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {ownAuditUnit} from '../own-unit.ts'
import {approvalRefs, proposalForm, returnedNotice} from '../paper-refs.ts'
import {readerOf} from '../reader.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {
  draftLongTermPlan,
  editLongTermPlan,
  nextLongTermEdition,
  proposeLongTermPlan,
} from './long-term-audit-plan.actions.ts'
import {longTermName, longTermPlanPage, longTermPlansPage} from './long-term-audit-plan.page.ts'
import {longTermPaper, longTermSheet} from './long-term-audit-plan.paper.ts'
import {editionsOf, visibleLongTermPlans} from './long-term-audit-plan.store.ts'
import {longTermPlanInput, longTermPlanPath, longTermPlansPath, whyNotProposed} from './long-term-audit-plan.ts'
import {longTermPlanForm} from './long-term-form.page.ts'
import {itemsOf} from './long-term-item.store.ts'
import {longTermDraftOf, longTermPlanOf} from './long-term-plan-of.routes.ts'
import {subjectOf, subjectsFor} from './long-term-subjects.store.ts'

const one = `${longTermPlansPath}/:id`

export function longTermPlanRoutes(router: Routes, deps: Deps): void {
  router.get(longTermPlansPath, (ctx) => showPlans(ctx as Ctx, deps))
  formRoute(router, {
    path: `${longTermPlansPath}/new`,
    action: longTermPlansPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showPlan(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: (ctx, formState) => showEdit(ctx, deps, formState),
    submit: (ctx) => submitEdit(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showProposal(ctx, deps, formState),
    submit: (ctx) => submitProposal(ctx, deps),
  })
  actionRoute(router, `${one}/editions`, (ctx) => submitEdition(ctx, deps))
}

const requireReader = (ctx: Ctx) => {
  if (!canSome(ctx.state.caller.ability, 'read', 'LongTermAuditPlan')) throw notFound()
}

async function showPlans(ctx: Ctx, deps: Deps): Promise<void> {
  requireReader(ctx)
  const rows = await visibleLongTermPlans(deps.db, ctx.state.caller.ability)
  show(ctx, deps, 'list', longTermPlansPage(rows, readerOf(ctx, deps)))
}

async function showPlan(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await longTermPlanOf(ctx, deps)
  const items = await itemsOf(deps.db, row.id)
  const things = await subjectsFor(deps.db, row, items)
  const trackOf = await readTrackRecords(deps.db, row.unitId)
  const read = {
    row,
    items: items.map((item) => {
      const thing = subjectOf(item, things)
      return {...item, track: thing ? trackOf(thing) : null}
    }),
    editions: await editionsOf(deps.db, row),
    papers: await approvalRefs(deps.db, 'LongTermAuditPlan', row.id),
    history: await timelineFor(deps, caller, 'LongTermAuditPlan', row.id, lang),
  }
  show(ctx, deps, 'audit/long-term-plan/show', longTermPlanPage(read, readerOf(ctx, deps)))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  requireReader(ctx)
  if (!canSome(ctx.state.caller.ability, 'draft', 'LongTermAuditPlan')) throw forbidden()
  show(ctx, deps, 'form', longTermPlanForm(null, deps.clock.today(), formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  requireReader(ctx)
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'LongTermAuditPlan')
  const {version: _, ...input} = readForm(longTermPlanInput, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    longTermPlanPath(await draftLongTermPlan(tx, unit.id, input)),
  )
  return {location, flash: {key: 'audit.said.drafted'}, created: true}
}

/** The plan named by the address, for those who may do this to it. */
async function planFor(ctx: Ctx, deps: Deps, action: Action<'LongTermAuditPlan'>) {
  const row = await longTermPlanOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'LongTermAuditPlan', row)) throw forbidden()
  return row
}

async function showEdit(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await longTermDraftOf(ctx, deps, 'draft', formState)
  show(ctx, deps, 'form', longTermPlanForm(row, deps.clock.today(), formState, translatorFor(ctx)), formState.status)
}

async function submitEdit(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await planFor(ctx, deps, 'draft')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await editLongTermPlan(tx, id, readForm(longTermPlanInput, ctx.state.body))
    return longTermPlanPath(id)
  })
  return {location, flash: {key: 'audit.said.edited'}}
}

async function showProposal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await longTermDraftOf(ctx, deps, 'propose', formState)
  const t = translatorFor(ctx)
  const back = longTermPlanPath(row.id)
  const name = longTermName(row, t)
  const above = [
    {label: t('audit.longTerm.one'), href: longTermPlansPath},
    {label: name, href: back},
  ]
  const refused = formState.refused ?? whyNotProposed(await itemsOf(deps.db, row.id))
  const form = proposalForm({name, back, above, routes: longTermPaper.routes}, {...formState, refused}, t)
  const returned = returnedNotice(await approvalRefs(deps.db, 'LongTermAuditPlan', row.id), row.state === 'draft', t)
  show(ctx, deps, 'audit/proposal', {...form, returned, against: null, panels: []}, formState.status)
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await planFor(ctx, deps, 'propose')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposeLongTermPlan(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'audit.said.proposed'}}
}

async function submitEdition(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await longTermPlanOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    longTermPlanPath(await nextLongTermEdition(tx, id)),
  )
  return {location, flash: {key: 'audit.said.drafted'}, created: true}
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await longTermPlanOf(ctx, deps)
  await showIssued(ctx, deps, longTermSheet, id)
}
