import type {Deps} from '#core'
import {recordKinds, transact} from '#core'
import {once} from '#lib'
import {loadMailAddresses} from '#services/mail'
import {sealTrail} from '#services/seals'
import {type Ctx, correctionReason, field, formGroup, getCallerWithSubmissionId, type Routes, translatorFor} from '#web'
import {optionalCheckboxValuesSchema, optionalText} from '#web/fields'
import {buildEmailAttachmentsNotice, removeSecretEnclosures} from './attachment-plan.ts'
import {describeCoverNote, loadSenderContact} from './cover-note.ts'
import {
  buildDispatchConcurrencyToken,
  convertMailAttachmentsToPdf,
  requireDelivery,
  requireSendableDocument,
  sendDocumentByMail,
  withdrawDispatch,
} from './dispatch.actions.ts'
import {deliveryRow, isDeliveryOfEdition, listLatestDeliveryPerRecipient} from './dispatch.page.ts'
import {type Delivery, isQueuedOrSent, listRecordDeliveries} from './dispatch.store.ts'
import {type DispatchRecordRef, dispatchPath, dispatchWithdrawalPath} from './dispatch.ts'

export function dispatchRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'dispatch', keyOf: () => 'dispatch'})('send', {
    path: dispatchPath({subject: ':subject', id: ':id'}, ':paper'),
    // The document is loaded lazily, because only the page needs it here. Sending loads it again under a lock, with the
    // same checks.
    load(ctx) {
      const record = {subject: String(ctx.params.subject), id: String(ctx.params.id)}
      const name = String(ctx.params.paper)
      return {record, name, read: once(() => readDispatch(ctx, deps, record, name))}
    },
    fields: {
      accounts: field.custom({kind: 'checkboxes', optional: true}, optionalCheckboxValuesSchema()),
      addresses: field.textarea(4000, {rows: 3, optional: true}),
      stand: field.hidden(optionalText(400)),
    },
    async widgets({read}) {
      const {options, withoutAddress} = await read()
      return {
        accounts: options.length > 0 ? {options} : null,
        addresses: {
          help: `dispatch.field.${withoutAddress.length > 0 ? 'without' : 'addressesHelp'}`,
          values: {names: withoutAddress.join(', ')},
          optional: options.length > 0,
        },
      }
    },
    async values({read}) {
      const {paper, links, options} = await read()
      const reached = listLatestDeliveryPerRecipient(links, paper).filter(isQueuedOrSent)
      return {
        accounts: options
          .map(({value}) => value)
          .filter((id) => !reached.some((link) => link.accountId === id && isDeliveryOfEdition(link, paper))),
        addresses: reached
          .flatMap((link) => (link.accountId || isDeliveryOfEdition(link, paper) ? [] : link.recipient))
          .join('\n'),
      }
    },
    async page({record: {subject, id}, read}, t, ctx) {
      const {paper, links} = await read()
      const {label, edition, back, help} = paper
      const kind = recordKinds(deps).get(subject)
      const content = removeSecretEnclosures(await paper.contentFor(null))
      const cover = describeCoverNote(content, await loadSenderContact(deps, ctx.state.caller.actor), t)
      return {
        above: [{label: (await kind?.names?.(deps.db, [id], ctx.state.lang))?.get(id) ?? label, href: back}],
        lead: `${t('dispatch.lead', {label, edition})} ${t(help ?? 'dispatch.help.word')} ${cover}`,
        callout: await buildEmailAttachmentsNotice(deps, content, t),
        verb: t('dispatch.send'),
        back,
        hidden: [{name: 'stand', value: buildDispatchConcurrencyToken(paper, links)}],
      }
    },
    view: 'dispatch/form',
    async model({name, read}, shown, ctx) {
      const earlier = (await read()).links.filter((link) => link.paper === name)
      return {...(await shown.page()), ways: earlier.map((link) => deliveryRow(link, translatorFor(ctx))).reverse()}
    },
    async handle({record, name}, input, {ctx}) {
      const pdfs = await convertMailAttachmentsToPdf(deps, ctx.state.caller, record, name, input)
      return transact(
        deps,
        getCallerWithSubmissionId(ctx),
        async (tx) => (await sendDocumentByMail(tx, deps, record, name, input, pdfs)).back,
      )
    },
    redirect: (back) => back,
  })
  formGroup<Delivery>(router, deps, {
    messages: 'dispatch',
    keyOf: () => 'dispatch.withdrawal',
    above: ({label, href}) => [{label, href}],
  })('withdrawal', {
    path: dispatchWithdrawalPath({subject: ':subject', id: ':id'}, ':mail'),
    load: ({state, params: {subject = '', id = '', mail = ''}}) =>
      requireDelivery(deps, state.caller, {subject, id}, mail),
    fields: {reason: correctionReason},
    lead: ({recipient}) => ({recipient}),
    run: (tx, delivery, {reason}) => withdrawDispatch(tx, deps, delivery, reason),
  })
}

/** The document, its deliveries so far, and its recipients with and without a known address. */
async function readDispatch(ctx: Ctx, deps: Deps, record: DispatchRecordRef, name: string) {
  const document = await requireSendableDocument(deps, ctx.state.caller, record, name)
  // Create the audit trail's seal (a hash of its events so far) now. Some documents print that hash, and it cannot be
  // created inside the transaction that sends the email.
  await sealTrail(deps)
  const [recipients, links] = await Promise.all([document.recipients(), listRecordDeliveries(deps.db, record)])
  const ids = recipients.flatMap(({accountId}) => accountId ?? [])
  const known = await loadMailAddresses(deps.db, ids)
  const options = recipients.flatMap(({accountId, name: label}) =>
    accountId && known.has(accountId) ? [{value: accountId, label}] : [],
  )
  const withoutAddress = recipients.filter(({accountId}) => !known.has(accountId ?? '')).map((each) => each.name)
  return {paper: document, links, options, withoutAddress}
}
