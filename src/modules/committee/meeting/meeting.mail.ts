// Emails a meeting's invitation, postponement, cancellation and minutes. Each email omits secret items, and items in
// which its recipient takes no part.

import {type Ability, can, type Deps, type Reader, translator} from '#core'
import type {DispatchContent, DispatchSource, OutgoingDocument} from '#services/dispatch'
import {findLastEditionNumber, loadIssuedEnclosure, loadLastEditionModel, renderEnclosure} from '#services/documents'
import {listAllAgendaItems, listVisibleAgendaItems} from '../agenda/agenda-item.store.ts'
import {numberAgendaItems} from '../agenda/agenda-item.ts'
import {findMismatchedVotes} from '../correction/mismatched-votes.ts'
import {loadMinutesAuditTrailSeal, minutesConfirmationStatus} from '../minutes/minutes.paper.ts'
import {countMinutesReopenings, visibleMinutes} from '../minutes/minutes.store.ts'
import {minutesPath, minutesSubject} from '../minutes/minutes.ts'
import {parseStoredMinutes} from '../minutes/minutes-document.ts'
import {findRestrictedItemIds} from '../ties.store.ts'
import {buildMeetingHeading, highestSecrecyLabel, loadAgendaViewOptions} from './agenda.paper.ts'
import {findInvitationSecrecy} from './invitation.paper.ts'
import {buildInvitationWithdrawnMail, buildMailCalendarEntry} from './leaver.mail.ts'
import {type MeetingRow, visibleMeeting} from './meeting.store.ts'
import {isInquiryCommittee, isPostponementLetterPending, meetingPath, meetingSubject} from './meeting.ts'
import {formatMeetingName} from './meeting-reading.ts'
import {listSeatsOnDate} from './seat.store.ts'

const thai = translator('th')

export const meetingEmailSource: DispatchSource = {
  async papers(deps, {ability}, id) {
    const row = await visibleMeeting(deps.db, ability, id)
    if (!row?.noticeSentOn || !can(ability, 'edit', meetingSubject, row)) return []
    const documents = [await buildInvitationMail(deps, row, ability), await buildMinutesMail(deps, row, ability)]
    const recipients = () => listSeatsOnDate(deps.db, row.committeeId, row.heldOn)
    const forMembers = documents.flatMap((document) =>
      document ? {...document, unitId: row.unitId, back: meetingPath(id), recipients} : [],
    )
    const release = await buildInvitationWithdrawnMail(deps, row)
    return release ? [...forMembers, release] : forMembers
  },
}

type MeetingDocument = Omit<OutgoingDocument, 'unitId' | 'back' | 'recipients'>

/**
 * Returns the IDs of the non-secret agenda items that may be emailed to a recipient. `reader` is null for an email
 * address without an account. Such an address could belong to any member, so it gets only items that the sender may
 * read and from which no member is excluded.
 */
async function findMailableItemIds(
  db: Reader,
  row: MeetingRow,
  sender: Ability,
  reader: Ability | null,
): Promise<Set<string>> {
  const items = (await listVisibleAgendaItems(db, reader ?? sender, row.id)).filter(({secrecy}) => secrecy === 'open')
  const open = new Set(items.map((item) => item.id))
  return reader ? open : open.difference(await findRestrictedItemIds(db, row))
}

async function buildInvitationMail(deps: Deps, row: MeetingRow, sender: Ability): Promise<MeetingDocument | null> {
  const {db} = deps
  const {id, state} = row
  const edition = await findLastEditionNumber(db, 'invitation', id)
  if (edition === 0) return null
  const kind = state === 'cancelled' ? 'cancellation' : row.postponedFrom === null ? 'invitation' : 'postponement'
  const label = thai(`dispatch.paper.${kind}`)
  const isBare = state === 'cancelled' || isInquiryCommittee(row)
  const issued = await loadLastEditionModel<{secrecy: string | null}>(db, 'invitation', id)
  const isMarked = Boolean(issued?.secrecy || (await findInvitationSecrecy(db, row, issued ?? {})))
  async function contentFor(reader: Ability | null): Promise<DispatchContent | null> {
    const entry = await buildMailCalendarEntry(db, id)
    if (!entry || (reader && !can(reader, 'read', meetingSubject, row))) return null
    const reading = await loadAgendaViewOptions(db, await findMailableItemIds(db, row, sender, reader))
    const {when} = buildMeetingHeading(row)
    const letters = isBare ? [] : isMarked ? ['agenda'] : ['invitation', 'agenda']
    const enclosures = await Promise.all(letters.map((kind) => loadIssuedEnclosure(deps, kind, id, reading)))
    // The letter may have been scanned together with the papers of a secret item, so its scan must stay in the office.
    const hasSecretItem = highestSecrecyLabel(await listAllAgendaItems(db, id)) !== null
    return {
      subject: isInquiryCommittee(row) ? label : `${label} ${formatMeetingName(row, thai)}`,
      text: [when, entry.place && thai(entry.place.key, entry.place.values)].filter(Boolean).join('\n'),
      enclosures: enclosures.map((each) => (hasSecretItem ? {...each, isRedacted: true} : each)),
      entry,
      discreet: isInquiryCommittee(row),
      href: meetingPath(id),
    }
  }
  const help = `dispatch.help.${isBare ? 'entry' : isMarked ? 'marked' : 'invitation'}`
  const over = (state !== 'called' && state !== 'cancelled') || isPostponementLetterPending(row)
  return {name: 'invitation', label, edition, over, help, contentFor}
}

/** Builds the email of the minutes. Minutes are sent twice: first for the members' comments, then as confirmed. */
async function buildMinutesMail(deps: Deps, row: MeetingRow, sender: Ability): Promise<MeetingDocument | null> {
  const {db} = deps
  const minutes = await visibleMinutes(db, sender, row.id)
  if (!minutes?.document || minutes.state === 'draft' || !can(sender, 'edit', minutesSubject, minutes)) return null
  const {document, state} = minutes
  const status = minutesConfirmationStatus(minutes)
  const seal = () => loadMinutesAuditTrailSeal(deps, minutes)
  const label = thai(`dispatch.paper.minutes.${state}`)
  async function contentFor(reader: Ability | null): Promise<DispatchContent | null> {
    if (reader && !(await visibleMinutes(db, reader, row.id))) return null
    const open = await findMailableItemIds(db, row, sender, reader)
    const items = await listAllAgendaItems(db, row.id)
    const numbers = numberAgendaItems(items)
    const confirmed = parseStoredMinutes(document, open)
    const agenda = confirmed.parts.map((part, at) => {
      const left = items.filter((item) => item.part === at + 1 && item.state !== 'withdrawn' && !open.has(item.id))
      const named = left.map((item) => numbers.get(item.id)).join(', ')
      const withheld = left.length > 0 ? thai('dispatch.leftOut', {numbers: named}) : null
      return {
        ...part,
        items: part.items.map((item) => ({...item, withheldBefore: null})),
        withheld,
        withheldAfter: withheld,
      }
    })
    const subject = `${label} ${formatMeetingName(row, thai)}`
    const sheet = {
      ...confirmed,
      ...status,
      parts: agenda,
      heading: confirmed.title,
      title: subject,
      secrecy: null,
      crumbs: [],
      back: '',
    }
    return {
      subject,
      enclosures: [{...(await renderEnclosure(deps, 'committee/minutes/print', sheet)), imprint: await seal()}],
      href: minutesPath(row.id),
    }
  }
  const edition = (state === 'sent' ? 1 : 2) + (await countMinutesReopenings(db, minutes.id))
  const over = state === 'sent' && (await findMismatchedVotes(deps, db, row.id)).ids.length > 0
  return {
    name: 'minutes',
    label,
    edition,
    over,
    secret: isInquiryCommittee(row),
    help: 'dispatch.help.minutes',
    contentFor,
  }
}
