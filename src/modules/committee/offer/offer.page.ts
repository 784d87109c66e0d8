import type {Offer, OfferKind} from '#services/agenda-offers'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {parts} from '../agenda/agenda-item.ts'
import type {CommitteeRef, MeetingRow} from '../meeting/meeting.store.ts'
import {meetingsPath} from '../meeting/meeting.ts'
import {type MeetingReader, meetingName} from '../meeting/meeting-reading.ts'
import type {OfferRow} from './offer.store.ts'
import {concernedIn, offerPath, offersPath} from './offer.ts'

const above = ({t}: MeetingReader) => [{label: t('meeting.many'), href: meetingsPath}]

/** `/meetings/offers`: matters that wait for the secretary to put them on an agenda. */
export function offersPage(rows: readonly OfferRow[], kinds: ReadonlyMap<string, OfferKind>, reader: MeetingReader) {
  const {t} = reader
  const title = t('offer.many')
  return {
    title,
    crumbs: [...above(reader), {label: title, href: null}],
    lead: t('offer.lead', {count: rows.length}),
    items: rows.map((row) => ({
      id: row.id,
      title: row.title,
      kind: t(kinds.get(row.subject)?.label ?? 'offer.one'),
      background: row.background,
      note: row.note,
      committee: row.committeeName,
      by: row.recordedByName,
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
  back: string
}

/** `/meetings/offers/new`: the form by which other departments put records before a committee. */
export function offeringPage(of: Offering, formState: FormState, reader: MeetingReader) {
  const {t} = reader
  const {subject, kind, kinds, offers, id, committees, back} = of
  const fields: FieldDefinition[] = [
    {
      name: 'ids',
      kind: 'checkboxes',
      label: kind.label,
      options: offers.map(({id: value, title, background}) => ({
        value,
        label: title,
        ...(background ? {help: background} : {}),
      })),
    },
    {
      name: 'committeeId',
      kind: 'radios',
      label: 'offer.field.committee',
      options: committees.map(({id: value, name}) => ({value, label: name})),
    },
    {
      name: 'note',
      kind: 'textarea',
      label: 'offer.field.note',
      help: kind.note?.help ?? 'offer.field.noteHelp',
      optional: true,
      max: 4000,
    },
  ]
  if (kind.sharesFiles)
    fields.push({
      name: 'withFiles',
      kind: 'checkbox',
      label: 'offer.field.withFiles',
      help: 'offer.field.withFilesHelp',
      optional: true,
    })
  const place = {
    title: t('offer.make.title'),
    lead: t(kind.sharesFiles ? 'offer.make.leadWithFiles' : 'offer.make.lead'),
    verb: t('offer.make.submit'),
    above: [],
    action: offersPath,
    back,
    hidden: [{name: 'subject', value: subject}],
  }
  return {
    ...formPage(place, fields, formState, t, {ids: id === null ? [] : [id], withFiles: 'yes'}),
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

const placeOf = (offer: OfferRow, form: 'placing' | 'refusal', reader: MeetingReader) => ({
  title: reader.t(`offer.${form}.title`),
  lead: offer.title,
  verb: reader.t(`offer.${form}.submit`),
  above: [...above(reader), {label: reader.t('offer.many'), href: offersPath}],
  action: `${offerPath(offer.id)}/${form}`,
  back: offersPath,
  version: offer.version,
})

export function placingPage(
  offer: OfferRow,
  meetings: readonly MeetingRow[],
  formState: FormState,
  reader: MeetingReader,
) {
  const {t} = reader
  const names = concernedIn(offer).map(({name}) => name)
  const [next] = meetings
  const fields: FieldDefinition[] = [
    {
      name: 'meetingId',
      kind: 'radios',
      label: 'offer.field.meeting',
      options: meetings.map((row) => ({
        value: row.id,
        label: `${meetingName(row, t)} ${t('meeting.onDay', {day: row.heldOn})}`,
      })),
    },
    {
      name: 'part',
      kind: 'radios',
      label: 'agenda.field.part',
      ...(names.length > 0 ? {help: 'offer.field.recusalHelp'} : {}),
      options: parts.map((value) => ({value, label: `${value} ${t(`agenda.part.${value}`)}`})),
    },
  ]
  return formPage(placeOf(offer, 'placing', reader), fields, formState, t, {meetingId: next?.id ?? '', part: '4'})
}

export const refusalPage = (offer: OfferRow, formState: FormState, reader: MeetingReader) =>
  formPage(
    placeOf(offer, 'refusal', reader),
    [{name: 'reason', kind: 'textarea', label: 'offer.field.reason', max: 2000}],
    formState,
    reader.t,
  )
