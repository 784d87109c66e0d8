// The pages to find officials for an order, add them, and change or remove their lines.

import type {Deps, Translate, Tx} from '#core'
import {once, orNotFound} from '#lib'
import {loadDelegableMatters} from '#services/mandates'
import {fullName} from '#thai'
import {type Ctx, field, parseFields, type Routes, translatorFor} from '#web'
import {omitFormFields} from '../../fields.ts'
import {
  areUnusualValuesConfirmed,
  hideUnusedConfirmationCheckbox,
  unusualValueConfirmationFields,
} from '../../official/unusual.ts'
import {parseGrantedAuthority, toMandateKind} from '../acting/acting.ts'
import type {OrderCorrectionReason} from '../correction/correction.ts'
import {emptyOrderComplianceAnswers, toYesNoFormValue} from '../facts/facts.fields.ts'
import {orderCorrectionReason} from '../order.fields.ts'
import {findLineInOrder, listOrderLines, officialsByIds, resolveOrderAction} from '../order.store.ts'
import {type OrderAction, orderLinesPerPage, orderPath} from '../order.ts'
import {orderForms, requireDraftOrder, requireEditableOrder} from '../order-forms.ts'
import {buildRenewalOrderLine, parseRenewalDetails} from '../renewal/renewal.ts'
import {listRetirementDateQuestions} from '../retirement-date.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {addOrderLine, changeOrderLine, removeOrderLine, validateActingLineInput} from './line.actions.ts'
import {listUnrepeatableLines} from './line.copy.ts'
import {
  allOrderLineFields,
  buildActingOrderLineFields,
  contractRenewalLineFields,
  orderLineFields,
  orderLineWidgets,
  validateLineTypeAndLevel,
  validateNeededLineFields,
} from './line.fields.ts'
import {listSecondDepartureQuestions} from './line.questions.ts'
import {loadOrderLineOptions} from './line.store.ts'
import {type OrderLineInput, parseRequestedOfficialId} from './line.ts'

/** An order with the entry being edited. `line` is null when a new entry is being added. */
type OrderWithLine = OrderTable & {line: OrderLineTable | null}

export function orderLineRoutes(router: Routes, deps: Deps): void {
  registerOrderLineForms(router, deps, {
    base: orderPath,
    isCorrection: false,
    requireOpen: requireDraftOrder,
    write: (tx, {id, line}, input) => (line ? changeOrderLine(tx, id, line.id, input) : addOrderLine(tx, id, input)),
  })
  orderForms(router, deps)('removal', {
    postTo: `${orderPath(':id')}/lines/:line/removal`,
    load: (ctx: Ctx) => requireOrderWithLine(ctx, deps),
    run: (tx, {id, line}) => removeOrderLine(tx, id, line.id),
    redirect: orderPagePathShowingLine,
    flash: 'order.said.lineRemoved',
  })
}

export async function requireOrderWithLine(ctx: Ctx, deps: Deps) {
  const order = await requireEditableOrder(ctx, deps)
  const line = orNotFound(await findLineInOrder(deps.db, order.id, String(ctx.params.line)))
  return {...order, line}
}

/** Returns the URL of the order's page, at the part of a long list that contains the entry. */
export const orderPagePathShowingLine = (_: unknown, {id, line}: OrderWithLine): string =>
  line && line.place > orderLinesPerPage ? `${orderPath(id)}?after=${line.place - 1}` : orderPath(id)

export async function loadLineOfficialName({db}: Deps, {officialId}: OrderLineTable): Promise<string> {
  const official = (await officialsByIds(db, [officialId])).get(officialId)
  return official ? fullName(official) : ''
}

/** Configures the entry forms for either a draft or a correction. Only a correction needs a reason and a version. */
type LineFormConfig = {
  base(orderId: string): string
  isCorrection: boolean
  requireOpen(order: OrderTable): unknown
  write(tx: Tx, order: OrderWithLine, input: OrderLineInput, reasoned: OrderCorrectionReason): Promise<unknown>
}

/** The forms to add a line and to change one. The kind of the order decides their fields. */
export function registerOrderLineForms(
  router: Routes,
  deps: Deps,
  {base, isCorrection, requireOpen, write}: LineFormConfig,
): void {
  const linesPath = `${base(':id')}/lines`
  for (const [path, postTo, isNew] of [
    [`${linesPath}/new`, linesPath, true],
    [`${linesPath}/:line/change`, `${linesPath}/:line/change`, false],
  ] as const)
    orderForms(router, deps)(isNew ? 'line' : 'lineChange', {
      path,
      postTo,
      load: (ctx: Ctx) => loadLine(ctx, deps, isNew),
      requireOpen,
      fields: {
        ...allOrderLineFields,
        ...unusualValueConfirmationFields,
        reason: field.asRemovableField(orderCorrectionReason),
      },
      adapt: ({fields}) => ({
        ...omitFormFields(allOrderLineFields),
        ...fields,
        // Remove the field for choosing the official when an existing order line is edited, because the person cannot
        // be changed.
        ...(!isNew && {officialId: null}),
        ...(!isCorrection && {reason: null}),
      }),
      widgets: buildOrderLineFormWidgets,
      async values({line, found}) {
        if (line) return valuesOf(line)
        const {officials} = await found()
        return {...emptyOrderComplianceAnswers, ...(officials.length === 1 && {officialId: officials[0]?.value})}
      },
      version: ({version}) => (isCorrection ? version : undefined),
      page: async (order, t) => ({
        ...(await textsOf(deps, order, t)),
        ...(isCorrection && {lead: t('order.correction.lead')}),
      }),
      view: 'personnel/order/line',
      async model({id, q}, shown, ctx) {
        const page = await shown.page()
        const label = translatorFor(ctx)('order.line.search')
        const search = {action: `${base(id)}/lines/new`, q, label, placeholder: label, keep: []}
        return {...page, form: hideUnusedConfirmationCheckbox(page.form, shown.state), search: isNew ? search : null}
      },
      check(input, {kind, does}) {
        // An entry added to a correction may give only what changes.
        const mustBeComplete = !isCorrection && !(isNew && kind === 'correct')
        return [...validateLineTypeAndLevel(input), ...(mustBeComplete ? validateNeededLineFields(does, input) : [])]
      },
      questions: async ({id, kind, does, effectiveOn}, {officialId}, {state}) => [
        ...(await listSecondDepartureQuestions(deps.db, state.caller.ability, {id, kind}, officialId)),
        ...(await listRetirementDateQuestions(
          deps.db,
          state.caller.ability,
          does,
          effectiveOn,
          officialId ? [officialId] : [],
        )),
      ],
      run: async (tx, order, {reason}, {version, ctx}) =>
        write(tx, order, await parseOrderLineInput(tx, deps, order, ctx), {reason: reason ?? '', version}),
      redirect: orderPagePathShowingLine,
      flash: isNew ? 'order.said.lineAdded' : 'order.said.lineChanged',
    })
}

async function loadLine(ctx: Ctx, deps: Deps, isNew: boolean) {
  const order: OrderWithLine = isNew
    ? {...(await requireEditableOrder(ctx, deps)), line: null}
    : await requireOrderWithLine(ctx, deps)
  const {caller, body} = ctx.state
  const form = await loadOrderLineForm(deps, await resolveOrderAction(deps.db, order))
  const typed = ctx.query.q ?? body.q
  const q = typeof typed === 'string' ? typed.trim().slice(0, 100) : ''
  // Search for officials lazily and at most once, because the results are needed only when the form is displayed.
  const found = once(async () => {
    if (order.line) return loadOrderLineOptions(deps, caller.ability, '', order.line.officialId)
    const id = parseRequestedOfficialId(ctx.query.official ?? body.officialId)
    const lines = listUnrepeatableLines(order, await listOrderLines(deps.db, order.id))
    return loadOrderLineOptions(deps, caller.ability, q, id, lines, form.does === 'promote')
  })
  return {...order, ...form, q, found}
}

/** Chooses the fields of an entry for the action that its order performs. */
export async function loadOrderLineForm(deps: Deps, does: OrderAction | null) {
  const matters = toMandateKind(does ?? '') && (await loadDelegableMatters(deps.modules))
  const acting = matters && buildActingOrderLineFields([...matters.keys()])
  const fields: object = acting ?? (does === 'renew' ? contractRenewalLineFields : orderLineFields)
  return {does, matters, acting, fields}
}

type OrderLineForm = Awaited<ReturnType<typeof loadOrderLineForm>>

type Loaded = Awaited<ReturnType<typeof loadLine>>

export async function buildOrderLineFormWidgets(
  {does, matters, found}: OrderLineForm & Pick<Loaded, 'found'>,
  t: Translate,
) {
  const {officials, units, sole} = await found()
  const officialId = {options: officials}
  if (does === 'renew') return {officialId}
  if (!matters) return {officialId, ...orderLineWidgets(does, units, sole)}
  const options = [...matters].map(([value, {label}]) => ({value, label: t(label)}))
  return {officialId, toUnitId: {options: units}, matters: {options}, agencies: {options: units}, consent: null}
}

async function textsOf(deps: Deps, {line, does, q}: Loaded, t: Translate) {
  if (line) {
    const title = t('order.line.change', {name: await loadLineOfficialName(deps, line)})
    return {title, lead: t('order.line.changeLead'), verb: t('order.line.save')}
  }
  return {
    hidden: [{name: 'q', value: q}],
    ...(does === 'renew' && {title: t('order.renewal.title'), lead: t('order.renewal.lead')}),
    ...(does === 'move-out' && {lead: t('order.line.leadMoveOut')}),
    ...(does === 'move-in' && {lead: t('order.line.leadMoveIn')}),
    ...(does === 'resign' && {lead: t('order.line.leadResign')}),
  }
}

function valuesOf(line: OrderLineTable) {
  const {office = null, position = null, matters = [], limit = null, agencies = []} = parseGrantedAuthority(line) ?? {}
  return {
    ...line,
    ...{office, position, matters, limit, agencies},
    consent: toYesNoFormValue(line.consent),
    politicalOrElection: toYesNoFormValue(line.politicalOrElection),
    contractNumber: parseRenewalDetails(line)?.contractNumber,
  }
}

/** Parses the validated form again with the fields of its order type, to get a correctly typed entry. */
export async function parseOrderLineInput(
  tx: Tx,
  deps: Deps,
  {line, does, acting}: OrderLineForm & {line?: OrderLineTable | null},
  {state}: Ctx,
): Promise<OrderLineInput> {
  const body = {...state.body, ...(line && {officialId: line.officialId})}
  if (acting) return validateActingLineInput(tx, deps, parseFields(acting, body))
  if (does === 'renew') return buildRenewalOrderLine(parseFields(contractRenewalLineFields, body))
  return {...parseFields(orderLineFields, body), confirmed: areUnusualValuesConfirmed(body)}
}
