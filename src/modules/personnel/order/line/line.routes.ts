// The pages to find officials for an order, add them, and change or remove their lines.

import type {Deps, Translate, Tx} from '#core'
import {orNotFound} from '#lib'
import {approvalKinds} from '#services/approvals'
import {fullName} from '#thai'
import {type Ctx, field, parseFields, type Routes, translatorFor} from '#web'
import {leftOut} from '../../fields.ts'
import {confirmationFields, confirmingIfAsked, isByPerson, isConfirmed} from '../../official/unusual.ts'
import {actsAs, powerOf} from '../acting/acting.ts'
import type {Reasoned} from '../correction/correction.ts'
import {answered, notKnownYet} from '../facts/facts.fields.ts'
import {orderCorrectionReason} from '../order.fields.ts'
import {actionOf, lineOf, officialsByIds} from '../order.store.ts'
import {linesShown, orderPath} from '../order.ts'
import {drafted, orderForms, requireDraft} from '../order-forms.ts'
import {lineOfRenewal, renewalOf} from '../renewal/renewal.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'
import {addLine, changeLine, removeLine, withinOffice} from './line.actions.ts'
import {actingFields, anyLineFields, checkLevel, lineFields, lineWidgets, renewalFields} from './line.fields.ts'
import {readFound} from './line.store.ts'
import {type LineInput, requestedId} from './line.ts'

/** An order with the entry being edited. `line` is null when a new entry is being added. */
type WithLine = OrderTable & {line: OrderLineTable | null}

export function orderLineRoutes(router: Routes, deps: Deps): void {
  lineForms(router, deps, {
    base: orderPath,
    isCorrection: false,
    requireOpen: requireDraft,
    write: (tx, {id, line}, input) => (line ? changeLine(tx, id, line.id, input) : addLine(tx, id, input)),
  })
  orderForms(router, deps)('removal', {
    postTo: `${orderPath(':id')}/lines/:line/removal`,
    load: (ctx: Ctx) => orderWithLine(ctx, deps),
    run: (tx, {id, line}) => removeLine(tx, id, line.id),
    redirect: backToLine,
    flash: 'order.said.lineRemoved',
  })
}

export async function orderWithLine(ctx: Ctx, deps: Deps) {
  const order = await drafted(ctx, deps)
  const line = orNotFound(await lineOf(deps.db, order.id, String(ctx.params.line)))
  return {...order, line}
}

/** Returns the URL of the order's page, at the part of a long list that contains the entry. */
export const backToLine = (_: unknown, {id, line}: WithLine): string =>
  line && line.place > linesShown ? `${orderPath(id)}?after=${line.place - 1}` : orderPath(id)

export async function nameIn({db}: Deps, {officialId}: OrderLineTable): Promise<string> {
  const official = (await officialsByIds(db, [officialId])).get(officialId)
  return official ? fullName(official) : ''
}

/** Configures the entry forms for either a draft or a correction. Only a correction needs a reason and a version. */
type Stage = {
  base(orderId: string): string
  isCorrection: boolean
  requireOpen(order: OrderTable): unknown
  write(tx: Tx, order: WithLine, input: LineInput, reasoned: Reasoned): Promise<unknown>
}

/** The forms to add a line and to change one. The kind of the order decides their fields. */
export function lineForms(router: Routes, deps: Deps, {base, isCorrection, requireOpen, write}: Stage): void {
  const linesPath = `${base(':id')}/lines`
  for (const [path, postTo, isNew] of [
    [`${linesPath}/new`, linesPath, true],
    [`${linesPath}/:line/change`, `${linesPath}/:line/change`, false],
  ] as const)
    orderForms(router, deps)('line', {
      path,
      postTo,
      load: (ctx: Ctx) => loadLine(ctx, deps, isNew),
      requireOpen,
      fields: {...anyLineFields, ...confirmationFields, reason: field.omissible(orderCorrectionReason)},
      adapt: ({fields}) => ({
        ...leftOut(anyLineFields),
        ...fields,
        // the official of a line cannot be changed
        ...(!isNew && {officialId: null}),
        ...(!isCorrection && {reason: null}),
      }),
      widgets: widgetsOf,
      async values({line, found}) {
        if (line) return valuesOf(line)
        const {officials} = await found()
        return {...notKnownYet, ...(officials.length === 1 && {officialId: officials[0]?.value})}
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
        return {...page, form: confirmingIfAsked(page.form, shown.state), search: isNew ? search : null}
      },
      check: checkLevel,
      run: async (tx, order, {reason}, {version, ctx}) =>
        write(tx, order, await lineInput(tx, deps, order, ctx), {reason: reason ?? '', version}),
      redirect: backToLine,
      flash: isNew ? 'order.said.lineAdded' : 'order.said.lineChanged',
    })
}

async function loadLine(ctx: Ctx, deps: Deps, isNew: boolean) {
  const order: WithLine = isNew ? {...(await drafted(ctx, deps)), line: null} : await orderWithLine(ctx, deps)
  const {caller, body} = ctx.state
  const does = await actionOf(deps.db, order)
  const matters = actsAs(does ?? '') && (await approvalKinds(deps.modules))
  const acting = matters && actingFields([...matters.keys()])
  const fields: object = acting ?? (does === 'renew' ? renewalFields : lineFields)
  const typed = ctx.query.q ?? body.q
  const q = typeof typed === 'string' ? typed.trim().slice(0, 100) : ''
  // searched once, and only if the form is shown
  let search: ReturnType<typeof readFound> | undefined
  const found = () =>
    (search ??= readFound(deps, caller.ability, q, requestedId(ctx.query.official ?? body.officialId)))
  return {...order, does, matters, acting, fields, q, found}
}

type Loaded = Awaited<ReturnType<typeof loadLine>>

async function widgetsOf({does, matters, found}: Loaded, t: Translate) {
  const {officials, units} = await found()
  const officialId = {options: officials}
  if (does === 'renew') return {officialId}
  if (!matters) return {officialId, ...lineWidgets(does, units)}
  const options = [...matters].map(([value, {label}]) => ({value, label: t(label)}))
  return {officialId, toUnitId: {options: units}, matters: {options}, agencies: {options: units}, consent: null}
}

async function textsOf(deps: Deps, {line, does, q}: Loaded, t: Translate) {
  if (line) {
    const title = t('order.line.change', {name: await nameIn(deps, line)})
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
  const {office = null, position = null, matters = [], limit = null, agencies = []} = powerOf(line) ?? {}
  return {
    ...line,
    ...{office, position, matters, limit, agencies},
    consent: answered(line.consent),
    politicalOrElection: answered(line.politicalOrElection),
    contractNumber: renewalOf(line)?.contractNumber,
  }
}

/** Parses the validated form again with the fields of its order type, to get a correctly typed entry. */
async function lineInput(tx: Tx, deps: Deps, {line, does, acting}: Loaded, {state}: Ctx): Promise<LineInput> {
  const body = {...state.body, ...(line && {officialId: line.officialId})}
  if (acting) return withinOffice(tx, deps, parseFields(acting, body))
  if (does === 'renew') return lineOfRenewal(parseFields(renewalFields, body))
  return {...parseFields(lineFields, body), confirmed: isConfirmed(body), byPerson: isByPerson(body)}
}
