// The forms that draft a new order or record another office's order. Opened from a personnel file, they also take that
// official's entry, and ask only the questions of the chosen type of order.

import {z} from 'zod'
import {canSome, type Deps, type Translate, type Tx, translator} from '#core'
import {forbidden, invalidField, notFound, once} from '#lib'
import {fullName} from '#thai'
import {type Ctx, type FormViewContext, field, formGroup, type Routes, withQuery} from '#web'
import {omitFormFields} from '../../fields.ts'
import {officialPath} from '../../official/official.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {isNotAppointed, leftServiceStatus} from '../../official/official-status.ts'
import {hideUnusedConfirmationCheckbox, unusualValueConfirmationFields} from '../../official/unusual.ts'
import {findUndoingProblem} from '../correction/correction.ts'
import {emptyOrderComplianceAnswers} from '../facts/facts.fields.ts'
import {addFirstOfficialToOrder, addOrderLine} from '../line/line.actions.ts'
import {allOrderLineFields, validateLineTypeAndLevel, validateNeededLineFields} from '../line/line.fields.ts'
import {listRestoredOrderQuestions, listSecondDepartureQuestions} from '../line/line.questions.ts'
import {buildOrderLineFormWidgets, loadOrderLineForm, parseOrderLineInput} from '../line/line.routes.ts'
import {findOfficialForOrder, loadOrderLineOptions} from '../line/line.store.ts'
import {parseRequestedOfficialId} from '../line/line.ts'
import {findProvinceForDraftingOrders, orders} from '../order.store.ts'
import {
  appointmentOrderActions,
  isDepartureAction,
  type OrderAction,
  type OrderKind,
  type OrderOrigin,
  orderActions,
  orderKinds,
  orderPath,
  ordersPath,
  undoesAnotherOrder,
} from '../order.ts'
import {loadOrderHeadingWidgets, orderCrumbs} from '../order-forms.ts'
import {formatOrderKind} from '../reinstatement.ts'
import {listRetirementDateQuestions} from '../retirement-date.ts'
import type {OrderTable} from '../tables.ts'
import {draftOrder, draftOrderFromExternalOriginal} from './draft.actions.ts'
import {
  copyOriginalField,
  orderHeadingFields,
  orderKindField,
  pickOrderHeadingValues,
  proposedSubjectField,
  recordedOrderFields,
  toRecordedOrderColumns,
  validateCorrectedOrderChoice,
  validateOrderNumberYear,
} from './draft.fields.ts'
import {buildHeadingWidgets, proposeOrderHeading} from './draft.proposal.ts'
import {listResolutionsForOrder} from './draft.resolutions.ts'

const entryFields = {...allOrderLineFields, ...unusualValueConfirmationFields}
const hiddenOfficialId = field.hidden(z.unknown().transform(parseRequestedOfficialId))

/** With `officialId`, the form takes that official's entry. With `official`, the entry's own form follows. */
const newFields = {
  kind: orderKindField,
  ...{subject: orderHeadingFields.subject, effectiveOn: orderHeadingFields.effectiveOn},
  ...entryFields,
  resolutionId: field.reference({kind: 'radios', label: 'order.resolutionCited', optional: true}),
  ...orderHeadingFields,
  official: hiddenOfficialId,
  copyOriginal: copyOriginalField,
}

export function newOrderRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<NewOrderContext>(router, deps, {
    messages: 'order',
    keyOf: (name) => `order.${name}`,
    load: (ctx) => loadNewOrderContext(ctx, deps),
    above: (_, t) => orderCrumbs(t),
  })
  const newAt = (postTo: string, origin: OrderOrigin) => ({
    path: `${postTo}/new`,
    postTo,
    adapt: ({entry}: NewOrderContext): object => ({
      ...omitFormFields(allOrderLineFields),
      ...(entry
        ? {...entry.fields, officialId: hiddenOfficialId, correctsOrderId: null, copyOriginal: null}
        : omitFormFields(unusualValueConfirmationFields)),
    }),
    widgets: async (context: NewOrderContext, t: Translate, ctx: Ctx): Promise<object> => ({
      ...(await loadOrderHeadingWidgets(deps, context.province.id, ctx, context.original)),
      ...(context.entry && (await buildEntryWidgets(context.entry, t))),
      ...(origin === 'own' && (await buildProposalWidgets(deps, context, t))),
      resolutionId: await buildResolutionWidget(context, t),
    }),
    values: (context: NewOrderContext) => loadInitialValues(deps, context, origin),
    suggest: ({kind, official}: NewOrderContext) => (kind === 'retire' ? {effectiveOn: official?.retiresOn} : null),
    page: (context: NewOrderContext, t: Translate) => buildEntryPageOptions(context, origin, t),
    async model(_: NewOrderContext, shown: FormViewContext) {
      const page = await shown.page()
      return {...page, form: hideUnusedConfirmationCheckbox(page.form, shown.state)}
    },
    questions: async (
      {kind, official}: NewOrderContext,
      {effectiveOn, ...heading}: Pick<OrderTable, 'kind' | 'correctsOrderId' | 'effectiveOn'>,
      {state}: Ctx,
    ) => [
      ...(await listRestoredOrderQuestions(deps.db, state.caller.ability, heading)),
      ...(await listSecondDepartureQuestions(deps.db, state.caller.ability, {kind}, official?.id)),
      ...(await listRetirementDateQuestions(
        deps.db,
        state.caller.ability,
        kind,
        effectiveOn,
        official ? [official.id] : [],
      )),
    ],
    redirect: (location: string) => location,
    created: true as const,
  })

  async function citeResolution(tx: Tx, id: string | null) {
    if (id === null) return {}
    const [found] = await listResolutionsForOrder(deps, tx, {id, officialId: null})
    if (!found) throw invalidField('resolutionId', 'form.choiceUnknown')
    return {resolutionId: id, resolutionCited: found.words}
  }

  /** Adds the first entry to the new order. @returns the path to redirect to */
  async function addEntry(tx: Tx, orderId: string, {entry}: NewOrderContext, officialId: string | null, ctx: Ctx) {
    if (!entry) return addFirstOfficialToOrder(tx, orderId, officialId)
    await addOrderLine(tx, orderId, await parseOrderLineInput(tx, deps, entry, ctx))
    return orderPath(orderId)
  }

  form('draft', {
    ...newAt(ordersPath, 'own'),
    fields: {...newFields, subject: proposedSubjectField},
    check: (input, {entry}) => [
      ...validateCorrectedOrderChoice(input),
      ...validateNeededLineFields(entry?.action, input),
      ...validateLineTypeAndLevel(input),
    ],
    async run(tx, context, input, {ctx}) {
      const id = await draftOrder(tx, context.province.id, context.province.name, {
        kind: input.kind,
        copyOriginal: input.copyOriginal,
        ...pickOrderHeadingValues({...input, subject: input.subject ?? ''}),
        personnelType: context.official?.personnelType,
        ...(await citeResolution(tx, input.resolutionId)),
      })
      return addEntry(tx, id, context, input.official, ctx)
    },
    flash: 'order.said.drafted',
  })
  form('record', {
    ...newAt(`${ordersPath}/recorded`, 'recorded'),
    fields: {...recordedOrderFields, ...newFields},
    check: (input, {entry}) => [
      ...validateCorrectedOrderChoice(input),
      ...validateNeededLineFields(entry?.action, input),
      ...validateLineTypeAndLevel(input),
      ...validateOrderNumberYear(input),
    ],
    async run(tx, context, input, {ctx}) {
      const id = await draftOrderFromExternalOriginal(tx, deps, context.province.id, {
        kind: input.kind,
        copyOriginal: input.copyOriginal,
        ...pickOrderHeadingValues(input),
        ...toRecordedOrderColumns(input),
        ...(await citeResolution(tx, input.resolutionId)),
      })
      return addEntry(tx, id, context, input.official, ctx)
    },
    flash: 'order.said.recorded',
  })
}

/**
 * Loads what the form's address, or the submitted form, says about the new order. An address that names an official
 * whom the user may not add to an order opens the empty form.
 */
async function loadNewOrderContext(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const province = canSome(ability, 'draft', 'Order') && (await findProvinceForDraftingOrders(db, ability))
  if (!province) throw forbidden()
  const isSubmitted = ctx.method === 'POST'
  const sent: Record<string, unknown> = isSubmitted ? ctx.state.body : ctx.query
  const kind = orderKinds.find((each) => each === sent.kind) ?? null
  const action = sent.officialId ? orderActions.find((each) => each === kind) : undefined
  const officialId = kind && parseRequestedOfficialId(action ? sent.officialId : sent.official)
  const official = officialId === null ? null : await findOfficialForOrder(db, ability, officialId)
  if (isSubmitted && action && !official) throw notFound()
  const entry = action &&
    official && {
      ...(await loadOrderLineForm(deps, action)),
      action,
      official,
      found: once(() => loadOrderLineOptions(deps, ability, '', official.id)),
    }
  const undoing = kind && undoesAnotherOrder(kind) ? kind : null
  const chosen =
    undoing && typeof sent.correctsOrderId === 'string' && (await orders.one(db, ability, sent.correctsOrderId))
  const original = chosen && !findUndoingProblem(undoing, chosen) ? chosen : undefined
  const resolutionId = typeof sent.resolutionId === 'string' && sent.resolutionId ? sent.resolutionId : null
  const resolutions = once(() =>
    listResolutionsForOrder(
      deps,
      {db, ability, actor, today: deps.clock.today()},
      {id: resolutionId, officialId: official?.id ?? null},
    ),
  )
  return {province, kind, official, entry, original, resolutionId, resolutions}
}

type NewOrderContext = Awaited<ReturnType<typeof loadNewOrderContext>>

/** Names an order about one official, such as 'Promotion' followed by the name. */
const describeOrder = (kind: OrderKind, official: OfficialRow, t: Translate): string =>
  `${formatOrderKind(kind, kind === 'instate' && official.status === leftServiceStatus && !isNotAppointed(official), t)} ${fullName(official)}`

const proposeHeading = ({db}: Deps, {province, official, original}: NewOrderContext, kind: OrderKind) =>
  proposeOrderHeading(db, province.id, {kind, personnelType: official?.personnelType, original})

async function buildProposalWidgets({db}: Deps, {province, official, original, entry}: NewOrderContext, t: Translate) {
  const about = {personnelType: official?.personnelType, original}
  const {kind, cites} = await buildHeadingWidgets(db, province.id, entry ? [entry.action] : orderKinds, about, t)
  return entry ? {cites} : {kind, cites}
}

/** Proposes what an order that corrects or cancels the original shares with it. */
const proposeUndoingHeading = (kind: OrderKind, original: OrderTable) => ({
  correctsOrderId: original.id,
  ...(kind === 'correct' && {effectiveOn: original.effectiveOn}),
  issuer: original.issuer,
  orderedBy: original.orderedBy,
  secret: original.secret === 1,
})

async function loadInitialValues(deps: Deps, context: NewOrderContext, origin: OrderOrigin) {
  const {kind, official, entry, original, resolutionId, resolutions} = context
  const proposed = kind && (await proposeHeading(deps, context, kind))
  const cited = (await resolutions()).find(({id, awaitedKind}) =>
    resolutionId === null ? awaitedKind === kind : id === resolutionId,
  )
  return {
    ...emptyOrderComplianceAnswers,
    copyOriginal: 'yes',
    ...(proposed && {kind, subject: proposed.subject, cites: origin === 'own' ? proposed.cites : null}),
    ...(kind && original && proposeUndoingHeading(kind, original)),
    ...(kind &&
      official && {
        // The subject is printed on the order, which is in Thai for every reader.
        subject: describeOrder(kind, official, translator('th')),
        [entry ? 'officialId' : 'official']: official.id,
      }),
    resolutionId: cited?.id,
    ...(cited?.isSecret && {secret: true}),
  }
}

/** The actions that can move an official to a lower level, which needs the official's consent. */
const actionsNeedingConsent: readonly OrderAction[] = ['relocate', 'transfer', 'move-in']

async function buildEntryWidgets(entry: NonNullable<NewOrderContext['entry']>, t: Translate) {
  const {action} = entry
  return {
    ...(await buildOrderLineFormWidgets(entry, t)),
    kind: {kind: 'hidden'},
    ...(isDepartureAction(action) && {effectiveOn: {help: 'order.departureOnHelp'}}),
    ...(!actionsNeedingConsent.includes(action) && {consent: null}),
    ...(!appointmentOrderActions.includes(action) && {delegationCited: null, cites: {help: 'order.citesOtherHelp'}}),
  }
}

async function buildResolutionWidget({resolutions}: NewOrderContext, t: Translate) {
  const options = (await resolutions()).map(({id, words, about}) => ({value: id, label: words, help: about}))
  return options.length === 0 ? null : {options: [...options, {value: '', label: t('order.noResolution')}]}
}

function buildEntryPageOptions({entry, resolutionId}: NewOrderContext, origin: OrderOrigin, t: Translate) {
  if (!entry) return {}
  const {action, official} = entry
  const page = {title: describeOrder(action, official, t), back: officialPath(official.id)}
  if (origin === 'recorded') return page
  const recorded = withQuery(`${ordersPath}/recorded/new`, {
    kind: action,
    officialId: official.id,
    resolutionId: resolutionId ?? '',
  })
  const items = [{text: t('order.record.title'), href: recorded}]
  const callout = {tone: 'info', title: t('order.draft.issuedElsewhere'), text: null, items}
  return {...page, lead: t('order.draft.leadForOfficial'), callout}
}
