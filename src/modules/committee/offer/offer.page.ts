import type {Translate} from '#core'
import type {Offer, OfferKind} from '#services/agenda-offers'
import {type PersonalReader, pageHead} from '#web'
import type {CommitteeRef} from '../meeting/meeting.store.ts'
import {meetingsPath} from '../meeting/meeting.ts'
import type {OfferRow} from './offer.store.ts'
import {offerPath, offersPath} from './offer.ts'

/** `/meetings/offers`: matters that wait for the secretary to put them on an agenda. */
export function offersPage(rows: readonly OfferRow[], kinds: ReadonlyMap<string, OfferKind>, reader: PersonalReader) {
  const {t} = reader
  return {
    ...pageHead(t('offer.many'), {label: t('meeting.many'), href: meetingsPath}),
    lead: t('offer.lead', {count: rows.length}),
    items: rows.map((row) => ({
      id: row.id,
      title: row.title,
      kind: t(kinds.get(row.subject)?.label ?? (row.memberName ? 'memberProposal.one' : 'offer.one')),
      background: row.background,
      proposal: row.memberName ? row.proposal : null,
      note: row.note,
      committee: row.committeeName,
      by: row.memberName ?? row.recordedByName,
      at: row.recordedAt,
      place: `${offerPath(row.id)}/placing`,
      refuse: `${offerPath(row.id)}/refusal`,
    })),
    next: null,
    total: rows.length,
    empty: {why: t('offer.none'), todo: t('offer.noneTodo'), action: null},
  }
}

export type Offering = {
  subject: string
  kind: OfferKind
  /** Other kinds of record that this reader may offer. */
  kinds: readonly (readonly [string, OfferKind])[]
  offers: readonly Offer[]
  /** The record from whose page he came. */
  id: string | null
  committees: readonly Pick<CommitteeRef, 'id' | 'name'>[]
}

export const offeringWidgets = ({kind, offers, committees}: Offering) => ({
  ids: {
    label: kind.label,
    options: offers.map(({id, title, background}) => ({
      value: id,
      label: title,
      ...(background ? {help: background} : {}),
    })),
  },
  committeeId: {options: committees.map(({id, name}) => ({value: id, label: name}))},
  note: kind.note?.help ? {help: kind.note.help} : {},
  withFiles: kind.sharesFiles ? {} : null,
})

/** `/meetings/offers/new`: around the form by which other departments put records before a committee. */
export function offeringHead({subject, kinds, offers, committees}: Offering, t: Translate) {
  return {
    tabsLabel: t('offer.make.title'),
    tabs: (kinds.length > 1 ? kinds : []).map(([name, {label}]) => ({
      label: t(label),
      href: `${offersPath}/new?subject=${name}`,
      current: name === subject,
    })),
    empty:
      offers.length === 0 || committees.length === 0
        ? {why: t(offers.length === 0 ? 'offer.make.nothing' : 'offer.make.noCommittee'), todo: null, action: null}
        : null,
  }
}
