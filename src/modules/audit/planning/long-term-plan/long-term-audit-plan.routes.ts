import {canSome, type Deps, type Translate} from '#core'
import {conflict, notFound} from '#lib'
import {approvalFields, withCorrection} from '#services/approvals'
import {showIssued} from '#services/documents'
import {offerSigners} from '#services/from-paper'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {fiscalYearOf} from '#thai'
import {type Ctx, callout, formGroup, loadById, panelsOf, type Routes, readerOf, show, translatorFor} from '#web'
import {longTermCorrection, recordLongTermApproval} from '../../from-paper/approval.actions.ts'
import {fromPaperPage} from '../../from-paper/approval.fields.ts'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {approvalRefs, auditProposal, returnedNotice} from '../../paper-refs.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {readTrackRecords} from '../universe/track-record.store.ts'
import {
  draftLongTermPlan,
  editLongTermPlan,
  nextLongTermEdition,
  proposeLongTermPlan,
} from './long-term-audit-plan.actions.ts'
import {checkSpan, planFields} from './long-term-audit-plan.fields.ts'
import {longTermName, longTermPlanList, longTermPlanPage} from './long-term-audit-plan.page.ts'
import {longTermApproval, longTermSheet} from './long-term-audit-plan.paper.ts'
import {editionsOf, longTermPlans} from './long-term-audit-plan.store.ts'
import {longTermMatter, longTermPlanPath, longTermPlansPath, whyNotProposed} from './long-term-audit-plan.ts'
import {itemsOf} from './long-term-item.store.ts'
import {subjectOf, subjectsFor} from './long-term-subjects.store.ts'

const one = `${longTermPlansPath}/:id`

const group = {messages: 'audit.longTerm', keyOf: (name: string) => `audit.longTerm.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.longTerm.one'), href: longTermPlansPath})

/** The forms of one plan and of its items. */
export const longTermForms = (router: Routes, deps: Deps) =>
  formGroup<LongTermAuditPlanTable>(router, deps, {
    ...group,
    load: loadById(deps, longTermPlans, 'draft'),
    above: (row, t) => [listCrumb(t), {label: longTermName(row, t), href: longTermPlanPath(row.id)}],
  })

export function requireDraft({state}: LongTermAuditPlanTable): void {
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
    await showIssued(ctx, deps, longTermSheet, id, {drafting: approvedOn === null})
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
    ...auditProposal<LongTermAuditPlanTable>(longTermApproval.routes, longTermName),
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
