import {type Deps, recordReadAccess, type Translate} from '#core'
import {type Message, notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {buildSubmitForApprovalForm, requestDocumentName} from '#services/approvals'
import {
  buildDraftLinksNotice,
  editDocumentWordingPath,
  type SignedOriginalScanInput,
  showIssuedDocument,
  signedOriginalFields,
} from '#services/documents'
import {listFileViewsForUser} from '#services/files'
import {
  buildNumberGapWarnings,
  formatDocumentNumber,
  nextOrderNumber,
  orderRegisterCode,
  registerYear,
} from '#services/registers'
import {type Ctx, type FormViewContext, field, parseQueryParams, type Routes, translatorFor} from '#web'
import {listOrdersInBatch} from './folder.store.ts'
import {isSalaryAmendment, loadSalaryRoundHooks} from './increase/increase.ts'
import {attachOrderScan, putRecordedOrderInForce} from './order.actions.ts'
import {type OrderIssueInput, orderIssueFields, orderNumberingMethods} from './order.fields.ts'
import {findRequestApprovalDate, loadApproverSignature, orders} from './order.store.ts'
import {isDisciplinaryOrderKind, orderApprovalKindName, orderPath} from './order.ts'
import {orderForms, requireVisibleOrder} from './order-forms.ts'
import {buildOrderDifferencesNotice, loadOrderPage} from './page/page.ts'
import {loadOrderPayVisibility, orderDocumentTemplate, revealOrderNationalIds} from './paper/paper.page.ts'
import {orderApprovalKind} from './paper/paper.proposal.ts'
import {issueOrder, proposeOrder, refreshOutdatedOrder} from './proposal.actions.ts'
import {signerChangesRoutes} from './signer-changes/signer-changes.routes.ts'
import {
  buildSignerChangesPrompt,
  findRequestBeforeSignerChanges,
  findSignerChangesBlocker,
} from './signer-changes/signer-changes.ts'
import type {OrderTable} from './tables.ts'

const orderRoutePath = orderPath(':id')

export function orderRoutes(router: Routes, deps: Deps): void {
  const form = orderForms(router, deps)
  form('enforce', {
    path: orderRoutePath,
    postTo: `${orderRoutePath}/enforcement`,
    load: (ctx: Ctx) => requireVisibleOrder(ctx, deps),
    view: 'personnel/order/show',
    // The order's page already lists the validation problems of each line, so add only the reason why the request was
    // refused.
    async model(order, {state}, ctx) {
      const refused = state.refused ?? state.problems.find(({field}) => field === 'signedByName')?.message
      const page = await loadOrderPage(deps, ctx.state.caller, order, parseQueryParams(ctx), ctx.state.lang)
      if (!refused) return page
      const reason = translatorFor(ctx)(refused.key, refused.values)
      const title = state.refused ? reason : `${order.signedByName}: ${reason}`
      return {...page, notice: {tone: 'attention', text: null, items: [], ...page.notice, title}}
    },
    run: (tx, {id}, _, {version}) => putRecordedOrderInForce(tx, deps, id, {version}),
    flash: 'order.said.issued',
  })
  router.get(`${orderRoutePath}/print`, (ctx) => printOrder(ctx, deps))
  form('update', {
    postTo: `${orderRoutePath}/update`,
    run: (tx, {id}) => refreshOutdatedOrder(tx, deps, id),
    redirect: (location) => location,
    flash: 'decision.update.said',
  })
  const compared = {
    view: 'personnel/order/step',
    model: async (order: OrderTable, {page}: FormViewContext, {state}: Ctx) => ({
      ...(await page()),
      differences: await buildOrderDifferencesNotice(deps, state.caller, order, state.lang),
    }),
    suggest: () => ({together: true}),
  }
  const together = async (order: OrderTable) => ((await listOrdersInBatch(deps.db, order)).length > 1 ? {} : null)
  const proposal = buildSubmitForApprovalForm(orderApprovalKind.routes, 'order.propose')
  form('propose', {
    path: `${orderRoutePath}/proposal`,
    ...proposal,
    ...compared,
    fields: {...proposal.fields, together: field.checkbox({label: 'order.propose.together', optional: true})},
    page: (order, t) => ({callout: wordingLinks(order, t)}),
    widgets: async (order) => ({together: await together(order)}),
    run: (tx, {id}, input) => proposeOrder(tx, deps, id, input),
    flash: 'order.said.proposed',
  })
  form('issue', {
    path: `${orderRoutePath}/issue`,
    ...compared,
    fields: {
      ...orderIssueFields,
      ...signedOriginalFields,
      together: field.checkbox({label: 'order.issue.together', help: 'order.issue.togetherHelp', optional: true}),
      asSigned: field.checkbox({label: 'order.issue.asSigned', help: 'order.issue.asSignedHelp', optional: true}),
    },
    page: async (order, t) => ({callout: await buildSignerChangesPrompt(deps.db, order, t)}),
    questions: (order, input) => issueQuestions(deps, order, input),
    async widgets(order, t, _, {refused, values}) {
      const year = registerYear((await findRequestApprovalDate(deps.db, order.decisionId)) ?? deps.clock.today())
      const next = formatDocumentNumber({number: await nextOrderNumber(deps.db, order.unitId, year), year})
      const otherChanges = {label: 'order.signerChanges.other', help: 'order.signerChanges.otherHelp'}
      return {
        manner: {options: orderNumberingMethods.map((value) => ({value, label: t(`order.issue.${value}`, {next})}))},
        together: await together(order),
        signerChanges: (await findRequestBeforeSignerChanges(deps.db, order)) ? otherChanges : {},
        asSigned: refused?.key === 'decision.problem.outdated' || values?.asSigned ? {} : null,
      }
    },
    // usually the order is signed by whoever approved it, on that day
    async values({decisionId}) {
      const [name = '', ...post] = decisionId === null ? [] : await loadApproverSignature(deps.db, decisionId)
      const signedByName = name.replace(/^\((.*)\)$/, '$1')
      return {
        manner: 'next',
        orderedOn: (await findRequestApprovalDate(deps.db, decisionId)) ?? deps.clock.today(),
        signedByName,
        signedByPost: post.join(' '),
      }
    },
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => issueOrder(tx, deps, id, {...input, version}),
    flash: 'order.said.issued',
  })
  signerChangesRoutes(router, deps)
  form('scanForm', {
    path: `${orderRoutePath}/scans/new`,
    postTo: `${orderRoutePath}/scans`,
    fields: {file: field.file({label: 'order.scan', accept: buildAcceptAttribute(['pdf', 'jpg', 'png'])})},
    run: (tx, {id}, {file}) => attachOrderScan(tx, deps, id, file),
    flash: 'order.said.scanned',
  })
}

function wordingLinks({id, origin, state}: OrderTable, t: Translate) {
  if (origin !== 'own' || state !== 'draft') return null
  const callout = buildDraftLinksNotice(t, orderDocumentTemplate.name, id, `${orderPath(id)}/print`)
  const memo = {
    text: t('order.propose.rewordMemo'),
    href: editDocumentWordingPath(requestDocumentName(orderApprovalKindName), id),
  }
  return {...callout, items: [...callout.items, memo]}
}

async function issueQuestions(
  deps: Deps,
  order: OrderTable,
  {manner, number, orderedOn, signerChanges}: Omit<OrderIssueInput, 'version'> & SignedOriginalScanInput,
): Promise<Message[]> {
  const {salaryRoundId, unitId} = order
  const register = {provinceId: unitId, code: orderRegisterCode}
  return [
    ...(salaryRoundId && !isSalaryAmendment(order)
      ? await (await loadSalaryRoundHooks(deps)).questions(deps.db, salaryRoundId)
      : []),
    ...(manner === 'external' ? await buildNumberGapWarnings(deps.db, register, Number(number), orderedOn) : []),
    ...(signerChanges
      ? [
          {key: 'order.issue.appliedAsRecorded'},
          {key: (await findSignerChangesBlocker(deps.db, order)) ?? 'order.issue.correctFirst'},
        ]
      : []),
    ...(manner === 'next' && number !== null ? [{key: 'order.issue.numberIgnored', values: {number}}] : []),
  ]
}

/**
 * Shows the printable version of one of the province's own orders. Other authorities' orders exist only as scans, and a
 * disciplinary order's document is in its docket.
 */
async function printOrder(ctx: Ctx, deps: Deps): Promise<void> {
  const order = await requireVisibleOrder(ctx, deps)
  if (order.origin !== 'own' || isDisciplinaryOrderKind(order.kind)) throw notFound()
  const {caller} = ctx.state
  const fill = await revealOrderNationalIds(deps, order, caller)
  if (Object.keys(fill).length > 0)
    await recordReadAccess(deps, caller, async (tx) => orders.tell(tx, order, 'revealed'))
  const t = translatorFor(ctx)
  const scans = order.issued
    ? await listFileViewsForUser(deps, caller.ability, {subject: 'Order', id: order.id}, t)
    : []
  const since = scans.map(({href, name}) =>
    href ? {text: `${t('original.note.scan')} (${name})`, href} : {text: t('original.note.scanWithheld'), href: null},
  )
  await showIssuedDocument(ctx, deps, orderDocumentTemplate, order.id, {
    may: await loadOrderPayVisibility(deps.db, order, caller),
    fill,
    since,
  })
}
