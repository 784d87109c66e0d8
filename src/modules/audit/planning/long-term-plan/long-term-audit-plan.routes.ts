import {z} from 'zod'
import {canSome, type Deps, type Translate} from '#core'
import {conflict, idPattern, notFound} from '#lib'
import {paperApprovalFields, withTextCorrection} from '#services/approvals'
import {showIssuedDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {createSignerWidgets} from '#services/signatures'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callout,
  confirmButton,
  createRecordByIdLoader,
  type FormViewContext,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  type Routes,
  show,
  translatorFor,
  withdrawalButton,
} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {longTermPlanTextCorrection, recordLongTermApproval} from '../../from-paper/approval.actions.ts'
import {paperApprovalPageText} from '../../from-paper/approval.fields.ts'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {
  buildAuditApprovalRequestForm,
  buildReturnedDraftNotice,
  listApprovalRequestSummaries,
} from '../../paper-refs.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {type AuditableRow, visibleAuditable} from '../universe/auditable.store.ts'
import {buildAuditableAreaSelect, fillFormFromAuditable, validateAuditableAgency} from '../universe/auditable-choice.ts'
import {loadAuditHistoryLookup} from '../universe/track-record.store.ts'
import {
  addLongTermItem,
  changeLongTermItem,
  draftLongTermPlan,
  draftNextLongTermEdition,
  editLongTermPlan,
  longTermItemWithdrawal,
  proposeLongTermPlan,
} from './long-term-audit-plan.actions.ts'
import {
  buildAuditYearsField,
  longTermItemFields,
  longTermPlanFields,
  validateLongTermPlanDuration,
} from './long-term-audit-plan.fields.ts'
import {longTermPlanList} from './long-term-audit-plan.list.ts'
import {formatLongTermPlanName, longTermPlanPage} from './long-term-audit-plan.page.ts'
import {longTermPlanApprovalKind, longTermPlanMemoTemplate} from './long-term-audit-plan.paper.ts'
import {listLongTermEditions, longTermPlans} from './long-term-audit-plan.store.ts'
import {
  findLongTermSubmissionProblem,
  listLongTermPlanYears,
  longTermItemPath,
  longTermPlanApprovalKindName,
  longTermPlanPath,
  longTermPlansPath,
  parseLongTermItemYears,
} from './long-term-audit-plan.ts'
import {
  findLongTermItemArea,
  type LongTermItem,
  listLongTermItems,
  listLongTermPlanAreas,
} from './long-term-item.store.ts'

const planRoute = `${longTermPlansPath}/:id`

const group = {messages: 'audit.longTerm', keyOf: (name: string) => `audit.longTerm.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.longTerm.one'), href: longTermPlansPath})

/** Creates the form group for editing a long-term audit plan and its items. */
const longTermForms = (router: Routes, deps: Deps) =>
  formGroup<LongTermAuditPlanTable>(router, deps, {
    ...group,
    load: createRecordByIdLoader(deps, longTermPlans, 'draft'),
    above: (row, t) => [listCrumb(t), {label: formatLongTermPlanName(row, t), href: longTermPlanPath(row.id)}],
  })

function requireDraft({state}: LongTermAuditPlanTable): void {
  if (state !== 'draft') throw conflict('audit.problem.notADraft')
}

export function longTermPlanRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, longTermPlanList)
  formGroup(router, deps, {...group, above: (_, t) => [listCrumb(t)]})('new', {
    path: `${longTermPlansPath}/new`,
    postTo: longTermPlansPath,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'read', 'LongTermAuditPlan')) throw notFound()
      return loadOwnAuditUnitId(deps, 'draft', 'LongTermAuditPlan')(ctx)
    },
    fields: longTermPlanFields,
    values() {
      const fromYear = fiscalYearOf(deps.clock.today()) + 1
      return {fromYear, toYear: fromYear + 4}
    },
    check: validateLongTermPlanDuration,
    run: (tx, unitId, input) => draftLongTermPlan(tx, unitId, input),
    redirect: longTermPlanPath,
    flash: 'audit.said.drafted',
    created: true,
  })
  router.get(planRoute, (ctx) => showPlan(ctx, deps))
  router.get(`${planRoute}/print`, async (ctx) => {
    const {id, approvedOn} = await createRecordByIdLoader(deps, longTermPlans, 'read')(ctx)
    const drafting = approvedOn === null
    const since = drafting ? await loadRecordWarningNotes(ctx, deps, 'LongTermAuditPlan', id) : []
    await showIssuedDocument(ctx, deps, longTermPlanMemoTemplate, id, {drafting, since})
  })
  const form = longTermForms(router, deps)
  const correctable = withTextCorrection(form, deps, longTermPlanTextCorrection)
  correctable<LongTermAuditPlanTable, typeof longTermPlanFields>('edit', {
    path: `${planRoute}/edit`,
    postTo: planRoute,
    load: createRecordByIdLoader(deps, longTermPlans, 'draft'),
    requireOpen: requireDraft,
    fields: longTermPlanFields,
    values: (row) => row,
    version: (row) => row.version,
    check: validateLongTermPlanDuration,
    run: (tx, {id}, input, {version}) => editLongTermPlan(tx, id, {...input, version}),
    flash: 'audit.said.edited',
  })
  form('fromPaper', {
    path: `${planRoute}/from-paper`,
    load: createRecordByIdLoader(deps, longTermPlans, 'propose'),
    requireOpen: requireDraft,
    fields: paperApprovalFields,
    widgets: createSignerWidgets(deps, `${longTermPlanApprovalKindName}-approved`),
    version: (row) => row.version,
    page: paperApprovalPageText,
    run: (tx, {id}, input, {version}) => recordLongTermApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${planRoute}/proposal`,
    load: createRecordByIdLoader(deps, longTermPlans, 'propose'),
    requireOpen: requireDraft,
    ...buildAuditApprovalRequestForm<LongTermAuditPlanTable>(
      longTermPlanApprovalKind,
      longTermPlanMemoTemplate.name,
      formatLongTermPlanName,
    ),
    view: 'audit/proposal',
    async model({id, state}, shown, ctx) {
      const t = translatorFor(ctx)
      const page = await shown.page()
      const why = findLongTermSubmissionProblem(await listLongTermItems(deps.db, id))
      const refused = page.refused ?? (why && callout('attention', t(why.key, why.values)))
      const returned = buildReturnedDraftNotice(
        await listApprovalRequestSummaries(deps.db, 'LongTermAuditPlan', id),
        state === 'draft',
        t,
      )
      return {...page, refused, returned, against: null, panels: []}
    },
    run: (tx, {id}, input) => proposeLongTermPlan(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
  form('nextEdition', {
    postTo: `${planRoute}/editions`,
    run: (tx, {id}) => draftNextLongTermEdition(tx, id),
    redirect: longTermPlanPath,
    flash: 'audit.said.drafted',
    created: true,
  })
}

async function showPlan(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await createRecordByIdLoader(deps, longTermPlans, 'read')(ctx)
  const items = await listLongTermItems(deps.db, row.id)
  const areas = await listLongTermPlanAreas(deps.db, row, items)
  const trackOf = await loadAuditHistoryLookup(deps.db, row.unitId)
  const data = {
    row,
    items: items.map((item) => {
      const area = findLongTermItemArea(item, areas)
      return {...item, track: area ? trackOf(area) : null}
    }),
    editions: await listLongTermEditions(deps.db, row),
    papers: await listApprovalRequestSummaries(deps.db, 'LongTermAuditPlan', row.id),
    panels: await loadRecordPanels(deps, caller, {subject: 'LongTermAuditPlan', id: row.id}, lang),
    history: await loadTimeline(deps, caller, 'LongTermAuditPlan', row.id, lang),
  }
  show(ctx, deps, 'audit/long-term-plan/show', longTermPlanPage(data, getPageViewerContext(ctx, deps)))
}

const items = `${planRoute}/items`

/**
 * The record of the item form. `item` is null for a new item, and `auditable` is the auditable area chosen in the
 * submitted form.
 */
type PlanWithItem = LongTermAuditPlanTable & {item: LongTermItem | null; auditable: AuditableRow | undefined}

/** Registers the forms for a long-term plan's items. They edit a draft, and also correct a plan recorded from paper. */
export function longTermItemRoutes(router: Routes, deps: Deps): void {
  const form = withTextCorrection(longTermForms(router, deps), deps, longTermPlanTextCorrection)
  const itemForm = {
    load: (ctx: Ctx) => loadItem(ctx, deps),
    requireOpen: requireDraft,
    fields: longTermItemFields,
    adapt(plan: PlanWithItem, ctx: Ctx) {
      const body = fillFormFromAuditable(plan.auditable, ctx.state.body)
      const filled = (name: 'what' | 'agencyId') =>
        field.withSchema(
          longTermItemFields[name],
          z.preprocess(() => body[name], longTermItemFields[name].schema),
        )
      return {
        what: filled('what'),
        agencyId: filled('agencyId'),
        years: buildAuditYearsField(listLongTermPlanYears(plan).map(String)),
      }
    },
    widgets: (plan: PlanWithItem, t: Translate, ctx: Ctx) => itemChoices(deps, plan, t, ctx),
    view: 'audit/long-term-plan/item',
    model: itemPage,
    check: ({agencyId}: {agencyId?: string}, {auditable}: PlanWithItem) => validateAuditableAgency(auditable, agencyId),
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
    values: ({item}) => item && {...item, years: parseLongTermItemYears(item)},
    version: ({item}) => item?.version,
    run: (tx, {id}, input, {version, param}) => changeLongTermItem(tx, id, param('item'), {...input, version}),
    flash: 'audit.said.edited',
  })
  form('itemRemove', {
    postTo: `${items}/:item/removal`,
    load: createRecordByIdLoader(deps, longTermPlans, 'draft'),
    ...withdrawalButton(deps, longTermItemWithdrawal, 'item'),
    flash: 'audit.longTerm.said.itemRemoved',
  })
}

async function loadItem(ctx: Ctx, deps: Deps): Promise<PlanWithItem> {
  const plan = await createRecordByIdLoader(deps, longTermPlans, 'draft')(ctx)
  const item = ctx.params.item
    ? (await listLongTermItems(deps.db, plan.id)).find(({id}) => id === ctx.params.item)
    : null
  if (item === undefined) throw notFound()
  const id = String(ctx.state.body.auditableId ?? '')
  const auditable = idPattern.test(id) ? await visibleAuditable(deps.db, ctx.state.caller.ability, id) : undefined
  return {...plan, item, auditable}
}

async function itemChoices({db}: Deps, {item, ...plan}: PlanWithItem, t: Translate, {state}: Ctx) {
  const all = await listAuditableAgencies(db)
  const auditables = await listLongTermPlanAreas(db, plan, item ? [item] : [])
  const subject = buildAuditableAreaSelect(auditables, [item?.auditableId, state.body.auditableId], all)
  const others = all.filter(({id}) => id !== plan.unitId)
  const options = agencyOptions(others, item?.agencyId).map((option) =>
    item?.agencyClosedOn && option.value === item.agencyId
      ? {...option, label: t('audit.longTerm.item.agencyClosed', {name: option.label})}
      : option,
  )
  return {auditableId: {...subject, help: 'audit.longTerm.item.subjectHelp'}, agencyId: {options}}
}

async function itemPage({id, item}: PlanWithItem, {page}: FormViewContext, ctx: Ctx) {
  const t = translatorFor(ctx)
  const button = item && {
    action: `${longTermItemPath(id, item.id)}/removal`,
    label: t('audit.longTerm.item.remove'),
    what: t('audit.longTerm.item.removeWhat', {what: item.what}),
  }
  return {...(await page()), removal: button && confirmButton({...button, danger: true}, t)}
}
