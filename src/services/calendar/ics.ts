// Formats calendar entries as iCalendar (RFC 5545). Times are written in UTC, so that clients need no time zone data.
import ical, {
  type ICalCalendarMethod,
  type ICalEventData,
  type ICalEventStatus,
  type ICalEventTransparency,
} from 'ical-generator'
import {type Deps, translator} from '#core'
import type {Message} from '#lib'
import {addDays, type Lang} from '#thai'
import type {CalendarEntry} from './entry.ts'

/** A meeting's notice gives no end time, so two hours are assumed. */
const meetingMs = 2 * 3_600_000

const prodId = '//Mukda//Calendar//TH'

/** Options for writing iCalendar text. `site` is the base URL for links; if it is null, entries have no links. */
type IcsOptions = {lang: Lang; site: string | null; now: string}

function toIcsEvent(entry: CalendarEntry, {lang, site, now}: IcsOptions): ICalEventData {
  const t = translator(lang)
  // The text is sanitised: iCalendar allows no control characters except line breaks, and some clients interpret U+2028
  // or `END:` even inside a value.
  const formatMessage = ({key, values}: Message) =>
    t(key, values)
      .replace(/\r\n?|[\u2028\u2029]/g, '\n')
      .replace(/[^\P{Cc}\n]/gu, ' ')
      .replace(/(BEGIN|END):/gi, '$1 :')
  const {day, lastDay = day, startsAt, status = 'confirmed'} = entry
  const start = new Date(startsAt ? `${day}T${startsAt}:00+07:00` : day)
  const url = site === null ? null : site + entry.href
  const label = formatMessage((lang === 'en' && entry.english) || entry.label)
  const title = entry.about ? `${label} · ${formatMessage(entry.about)}` : label
  return {
    id: `${entry.key}@mukda`,
    sequence: entry.sequence ?? 0,
    stamp: new Date(now),
    start,
    end: new Date(startsAt ? start.getTime() + meetingMs : addDays(lastDay, 1)),
    allDay: !startsAt,
    // The status is repeated in the title, because not every calendar app displays it.
    summary: `${entry.status ? `${t(`calendar.status.${status}`)} ` : entry.kind === 'deadline' ? `${t('calendar.due')} ` : ''}${title}`,
    description: [entry.note && formatMessage(entry.note), url].filter(Boolean).join('\n') || null,
    location: entry.place ? formatMessage(entry.place) : null,
    url,
    status: status.toUpperCase() as ICalEventStatus,
    transparency: (entry.kind === 'deadline' || status === 'cancelled'
      ? 'TRANSPARENT'
      : 'OPAQUE') as ICalEventTransparency,
  }
}

/** An invisible placeholder for an empty feed, because a calendar needs at least one component (RFC 5545, 3.6). */
const timeZone = [
  ...['BEGIN:VTIMEZONE', 'TZID:Asia/Bangkok', 'BEGIN:STANDARD', 'DTSTART:19700101T000000'],
  ...['TZOFFSETFROM:+0700', 'TZOFFSETTO:+0700', 'END:STANDARD', 'END:VTIMEZONE'],
].join('\r\n')

export function formatIcsFeed(entries: readonly CalendarEntry[], writing: IcsOptions): string {
  const calendar = ical({
    prodId,
    name: translator(writing.lang)('calendar.name'),
    ttl: 3600,
    x: [{key: 'X-WR-TIMEZONE', value: 'Asia/Bangkok'}],
    events: entries.map((entry) => toIcsEvent(entry, writing)),
  })
  const text = `${calendar}\r\n`
  return entries.length > 0 ? text : text.replace('END:VCALENDAR', `${timeZone}\r\n$&`)
}

/** The addresses of a mail's sender and of its one recipient. */
export type InvitationAddresses = {from: string; to: string; lang?: Lang}

/**
 * Builds the iCalendar invitation or cancellation for an email, with the same UID as in the feeds. No RSVP is
 * requested, because members reply in Mukda.
 */
export async function buildIcsInvitation(
  {config, clock}: Pick<Deps, 'config' | 'clock'>,
  entry: CalendarEntry,
  {from, to, lang = 'th'}: InvitationAddresses,
): Promise<{method: 'REQUEST' | 'CANCEL'; content: string}> {
  const method = entry.status === 'cancelled' ? 'CANCEL' : 'REQUEST'
  const event = {
    ...toIcsEvent(entry, {lang, site: config.publicUrl, now: clock.now()}),
    organizer: {name: translator(lang)('calendar.name'), email: /<(.+)>/.exec(from)?.[1] ?? from},
    attendees: [{email: to, rsvp: false}],
  }
  return {method, content: `${ical({prodId, method: method as ICalCalendarMethod, events: [event]})}\r\n`}
}
