import {type Deps, type Reader, recordReadAccess, type Translate} from '#core'
import {notFound} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {
  buildApprovalScanNotes,
  buildSubmitForApprovalForm,
  offerRequestSigners,
  requestDocumentName,
} from '#services/approvals'
import {buildDraftLinksNotice, editDocumentWordingPath, showIssuedDocument, signedCopyFields} from '#services/documents'
import {listFileViewsForUser} from '#services/files'
import {buildSignerWidget, optionalSignerField} from '#services/signatures'
import {isSameName} from '#thai'
import {type Ctx, type FormViewContext, field, parseQueryParams, type Routes, translatorFor} from '#web'
import {buildFieldError, requiredText} from '#web/fields'
import {acceptResolutionText} from './draft/draft.acceptance.ts'
import {listOrdersInBatch} from './folder.store.ts'
import {buildOrderNumberingOptions, listOrderIssueQuestions} from './numbering.ts'
import {attachOrderScan, canDraftOrders, putRecordedOrderInForce} from './order.actions.ts'
import {orderIssueFields} from './order.fields.ts'
import {findRequestApprovalDate, loadOrderApprover, orders} from './order.store.ts'
import {isDisciplinaryOrderKind, orderApprovalKindName, orderPath} from './order.ts'
import {listOrderSigners, orderForms, requireVisibleOrder} from './order-forms.ts'
import {buildCommitteeNotice, buildOrderDifferencesNotice, loadOrderPage} from './page/page.load.ts'
import {loadOrderPayVisibility, orderDocumentTemplate, revealOrderNationalIds} from './paper/paper.page.ts'
import {orderApprovalKind} from './paper/paper.proposal.ts'
import {issueOrder, proposeOrder, refreshOutdatedOrder} from './proposal.actions.ts'
import {describeOrderToSign} from './signer.actions.ts'
import {signerChangesRoutes} from './signer-changes/signer-changes.routes.ts'
import {
  buildSignerChangesPrompt,
  findRequestBeforeSignerChanges,
  findSignerChangesBlocker,
} from './signer-changes/signer-changes.ts'
import type {OrderTable} from './tables.ts'

const orderRoutePath = orderPath(':id')

type StatedSigner = Partial<Record<'signedByName' | 'signedByPost' | 'orderedOn', string | null | undefined>>

/** Returns the signer whom the numbering form states. It is the approver unless somebody else is named. */
async function readStatedSigner(deps: Deps, db: Reader, order: OrderTable, input: StatedSigner) {
  const approver = await loadOrderApprover(db, order.decisionId)
  const signedByName = input.signedByName ?? approver.signedByName
  const signers = await listOrderSigners(deps, db, order, input.orderedOn ?? deps.clock.today())
  const listed = signers.find(({name}) => isSameName(name, signedByName))
  const signedByPost = input.signedByPost ?? listed?.lines.slice(1).join(' ') ?? ''
  return {approver, isOther: !isSameName(signedByName, approver.signedByName), signedByName, signedByPost}
}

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
  form('acceptance', {
    postTo: `${orderRoutePath}/acceptance`,
    fields: {textHash: field.hidden(requiredText(20))},
    run: (tx, {id}, {textHash}) => acceptResolutionText(tx, deps, id, textHash),
    flash: 'order.acceptance.said',
  })
  const compared = {
    view: 'personnel/order/step',
    model: async (order: OrderTable, {page}: FormViewContext, ctx: Ctx) => ({
      ...(await page()),
      differences: await buildOrderDifferencesNotice(deps, ctx.state.caller, order, ctx.state.lang),
      committeeNotice: await buildCommitteeNotice(deps.db, order, translatorFor(ctx)),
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
      signedByName: optionalSignerField,
      signedByPost: field.text(200, {label: 'order.signedByPost', optional: true}),
      ...signedCopyFields,
      together: field.checkbox({label: 'order.issue.together', help: 'order.issue.togetherHelp', optional: true}),
      asSigned: field.checkbox({label: 'order.issue.asSigned', help: 'order.issue.asSignedHelp', optional: true}),
    },
    page: async (order, t) => ({callout: await buildSignerChangesPrompt(deps.db, order, t)}),
    async check(input, order) {
      const stated = await readStatedSigner(deps, deps.db, order, input)
      return stated.isOther && !stated.signedByPost ? [buildFieldError('signedByPost', 'form.required')] : []
    },
    async questions(order, input) {
      const {approver, isOther, signedByName: name} = await readStatedSigner(deps, deps.db, order, input)
      return [
        ...(await listOrderIssueQuestions(deps, order, input)),
        ...(isOther ? [{key: 'order.issue.otherSigner', values: {name, approver: approver.signedByName}}] : []),
        ...(input.signerChanges
          ? [{key: (await findSignerChangesBlocker(deps.db, order)) ?? 'order.issue.correctFirst'}]
          : []),
      ]
    },
    async widgets(order, t, {state}, {refused, values}) {
      const scans = await buildApprovalScanNotes(deps, state.caller.ability, order.decisionId, t)
      const day = (await findRequestApprovalDate(deps.db, order.decisionId)) ?? deps.clock.today()
      const signers = await listOrderSigners(deps, deps.db, order, day)
      const otherNames = signers.slice(1).map(({name}) => name)
      const otherChanges = {label: 'order.signerChanges.other', help: 'order.signerChanges.otherHelp'}
      return {
        manner: {options: await buildOrderNumberingOptions(deps.db, order.unitId, day, t)},
        signedByName: {...buildSignerWidget(signers, true), optional: false},
        signedByPost: {optional: false, shownIf: {field: 'signedByName', is: ['']}},
        scan: scans.length > 0 ? {shownIf: {field: 'signedByName', is: ['', ...otherNames]}} : {},
        together: await together(order),
        signerChanges: (await findRequestBeforeSignerChanges(deps.db, order)) ? otherChanges : {},
        asSigned: refused?.key === 'decision.problem.outdated' || values?.asSigned ? {} : null,
      }
    },
    // usually the order is signed by whoever approved it, on that day
    values: async ({decisionId}) => ({
      manner: 'next',
      orderedOn: (await findRequestApprovalDate(deps.db, decisionId)) ?? deps.clock.today(),
      signedByName: (await loadOrderApprover(deps.db, decisionId)).signedByName,
    }),
    version: ({version}) => version,
    async run(tx, order, input, {version}) {
      const {signedByName, signedByPost} = await readStatedSigner(deps, tx.db, order, input)
      await issueOrder(tx, deps, order.id, {...input, signedByName, signedByPost, version})
    },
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
  const mayChoose =
    (order.state === 'draft' || order.state === 'proposed') && canDraftOrders(caller.ability, order.unitId)
  const signers = mayChoose ? await offerRequestSigners(ctx, deps, await describeOrderToSign(deps.db, order)) : []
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
    since:
      order.issued && scans.length === 0
        ? await buildApprovalScanNotes(deps, caller.ability, order.decisionId, t)
        : [...since, ...signers],
  })
}
