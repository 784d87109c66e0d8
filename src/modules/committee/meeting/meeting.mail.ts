// Emails a meeting's invitation, postponement, cancellation and minutes. Each email omits secret items, and items in
// which its recipient takes no part.

import {type Ability, can, type Deps, type Reader, translator} from '#core'
import type {Content, Dispatching, Outgoing} from '#services/dispatch'
import {drawnEnclosure, issuedEnclosure, lastEdition} from '#services/documents'
import {allItems, visibleItems} from '../agenda/agenda-item.store.ts'
import {itemNumbers} from '../agenda/agenda-item.ts'
import {mismatchedVotes} from '../correction/mismatched-votes.ts'
import {confirmationStatus, sealOfMinutes} from '../minutes/minutes.paper.ts'
import {timesReopened, visibleMinutes} from '../minutes/minutes.store.ts'
import {minutesPath, minutesSubject} from '../minutes/minutes.ts'
import {confirmedMinutes} from '../minutes/minutes-document.ts'
import {restrictedItems} from '../ties.store.ts'
import {agendaReading, documentHead, secrecyMark} from './agenda.paper.ts'
import {mailedEntry, releaseOf} from './leaver.mail.ts'
import {type MeetingRow, visibleMeeting} from './meeting.store.ts'
import {awaitsLetterNumber, isInquiry, meetingPath, meetingSubject} from './meeting.ts'
import {meetingName} from './meeting-reading.ts'
import {seatsOn} from './seat.store.ts'

const thai = translator('th')

export const meetingMail: Dispatching = {
  async papers(deps, {ability}, id) {
    const row = await visibleMeeting(deps.db, ability, id)
    if (!row?.noticeSentOn || !can(ability, 'edit', meetingSubject, row)) return []
    const documents = [await invitationOf(deps, row, ability), await minutesOf(deps, row, ability)]
    const recipients = () => seatsOn(deps.db, row.committeeId, row.heldOn)
    const forMembers = documents.flatMap((document) =>
      document ? {...document, unitId: row.unitId, back: meetingPath(id), recipients} : [],
    )
    const release = await releaseOf(deps, row)
    return release ? [...forMembers, release] : forMembers
  },
}

type MeetingDocument = Omit<Outgoing, 'unitId' | 'back' | 'recipients'>

/**
 * Returns the IDs of the non-secret items that a recipient may receive. An external address (`reader` is null) could
 * belong to any member, so it gets only items that the sender may read and from which no member is excluded.
 */
async function openItems(db: Reader, row: MeetingRow, sender: Ability, reader: Ability | null): Promise<Set<string>> {
  const items = (await visibleItems(db, reader ?? sender, row.id)).filter(({secrecy}) => secrecy === 'open')
  const open = new Set(items.map((item) => item.id))
  return reader ? open : open.difference(await restrictedItems(db, row))
}

async function invitationOf(deps: Deps, row: MeetingRow, sender: Ability): Promise<MeetingDocument | null> {
  const {db} = deps
  const {id, state} = row
  const edition = await lastEdition(db, 'invitation', id)
  if (edition === 0) return null
  const kind = state === 'cancelled' ? 'cancellation' : row.postponedFrom === null ? 'invitation' : 'postponement'
  const label = thai(`dispatch.paper.${kind}`)
  const isBare = state === 'cancelled' || isInquiry(row)
  const isMarked = secrecyMark(await allItems(db, id)) !== null
  async function contentFor(reader: Ability | null): Promise<Content | null> {
    const entry = await mailedEntry(db, id)
    if (!entry || (reader && !can(reader, 'read', meetingSubject, row))) return null
    const reading = await agendaReading(db, await openItems(db, row, sender, reader))
    const {when} = documentHead(row)
    const letters = isBare ? [] : isMarked ? ['agenda'] : ['invitation', 'agenda']
    return {
      subject: isInquiry(row) ? label : `${label} ${meetingName(row, thai)}`,
      text: [when, entry.place && thai(entry.place.key, entry.place.values)].filter(Boolean).join('\n'),
      enclosures: await Promise.all(letters.map((kind) => issuedEnclosure(deps, kind, id, reading))),
      entry,
      discreet: isInquiry(row),
      href: meetingPath(id),
    }
  }
  const help = `dispatch.help.${isBare ? 'entry' : isMarked ? 'marked' : 'invitation'}`
  const over = (state !== 'called' && state !== 'cancelled') || awaitsLetterNumber(row)
  return {name: 'invitation', label, edition, over, help, contentFor}
}

/** Builds the email of the minutes. Minutes are sent twice: first for the members' comments, then as confirmed. */
async function minutesOf(deps: Deps, row: MeetingRow, sender: Ability): Promise<MeetingDocument | null> {
  const {db} = deps
  const minutes = await visibleMinutes(db, sender, row.id)
  if (!minutes?.document || minutes.state === 'draft' || !can(sender, 'edit', minutesSubject, minutes)) return null
  const {document, state} = minutes
  const status = confirmationStatus(minutes)
  const seal = () => sealOfMinutes(deps, minutes)
  const label = thai(`dispatch.paper.minutes.${state}`)
  async function contentFor(reader: Ability | null): Promise<Content | null> {
    if (reader && !(await visibleMinutes(db, reader, row.id))) return null
    const open = await openItems(db, row, sender, reader)
    const items = await allItems(db, row.id)
    const numbers = itemNumbers(items)
    const confirmed = confirmedMinutes(document, open)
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
    const subject = `${label} ${meetingName(row, thai)}`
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
      enclosures: [{...drawnEnclosure(deps, 'committee/minutes/print', sheet), imprint: await seal()}],
      href: minutesPath(row.id),
    }
  }
  const edition = (state === 'sent' ? 1 : 2) + (await timesReopened(db, minutes.id))
  const over = state === 'sent' && (await mismatchedVotes(deps, db, row.id)).ids.length > 0
  return {name: 'minutes', label, edition, over, secret: isInquiry(row), help: 'dispatch.help.minutes', contentFor}
}
