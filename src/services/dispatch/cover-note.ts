// The subject and text of the email that carries a document.
import {type Deps, type Translate, translator} from '#core'
import {buildAbsoluteMailUrl, loadMailAddresses} from '#services/mail'
import {readSetting} from '#services/settings'
import type {DispatchContent} from './dispatch.ts'

const thai = translator('th')

export const getMailFromAddress = ({config}: Deps): string => config.mail?.from.address ?? 'mukda@localhost'

/** Loads how a recipient reaches the sender. Replies go to the office's address, or else to the sender's own. */
export async function loadSenderContact(deps: Deps, {name, accountId}: {name: string; accountId: string | null}) {
  const {db, clock} = deps
  const today = clock.today()
  const own = accountId && (await loadMailAddresses(db, [accountId])).get(accountId)
  return {
    sender: name,
    office: await readSetting(db, 'office.name', today),
    phone: await readSetting(db, 'office.phone', today),
    replyTo: (await readSetting(db, 'office.email', today)) || own || getMailFromAddress(deps),
  }
}
type SenderContact = Awaited<ReturnType<typeof loadSenderContact>>

type Recipient = {name: string; accountId: string | null; content: DispatchContent}

/** Builds an email's subject and text. The salutation is the letter's own, or else names the recipient. */
export function buildCoverNote(
  deps: Deps,
  {name, accountId, content: {enclosures, text, href, ...content}}: Recipient,
  {sender, office, phone, replyTo}: SenderContact,
  attachmentCount: number,
) {
  const [first] = enclosures
  const subject = first?.editedSubject ?? content.subject
  const to = first?.to || (accountId ? name : thai('dispatch.text.anyone'))
  const foot = [
    office,
    thai('dispatch.text.sender', {sender}),
    phone && thai('dispatch.text.phone', {phone}),
    thai('dispatch.text.replyTo', {replyTo}),
  ]
  const paragraphs = [
    thai('dispatch.text.head', {subject, to}),
    text,
    attachmentCount > 0 && thai('dispatch.text.enclosed', {office, count: attachmentCount}),
    accountId && href && `${thai('dispatch.text.open')}\n${buildAbsoluteMailUrl(deps, href)}`,
    foot.filter(Boolean).join('\n'),
  ]
  return {
    subject: first?.urgency ? `${first.urgency} ${subject}` : subject,
    text: paragraphs.filter(Boolean).join('\n\n'),
    replyTo,
  }
}

/** Tells the sender whom the letter addresses and where replies go, and warns if the telephone number is missing. */
export function describeCoverNote(content: DispatchContent | null, {phone, replyTo}: SenderContact, t: Translate) {
  const to = content?.enclosures[0]?.to
  return [
    to && t('dispatch.cover.to', {to}),
    t('dispatch.cover.replyTo', {replyTo}),
    !phone && t('dispatch.cover.noPhone'),
  ]
    .filter(Boolean)
    .join(' ')
}
