// Parses iCalendar feeds with three parsers that share no code with Mukda's writer.
import type {ExecutionContext} from 'ava'
import ICAL from 'ical.js'
import nodeIcal, {type VEvent} from 'node-ical'
import {convertIcsCalendar} from 'ts-ics'
import type {Client} from '../app.ts'

export type ParsedCalendarEntry = {
  uid: string
  summary: string
  location: string
  /** The start of the entry: a UTC timestamp, or only a date for an all-day entry. */
  start: string
  end: string
  sequence: number
  status: string
}

const ofDate = (date: Date | undefined, isDay: boolean) => date?.toISOString().slice(0, isDay ? 10 : 24) ?? ''

function byIcalJs(text: string): (ParsedCalendarEntry & {url: string})[] {
  return new ICAL.Component(ICAL.parse(text)).getAllSubcomponents('vevent').map((component) => {
    const {uid, summary, location, startDate, endDate, sequence} = new ICAL.Event(component)
    const [start = '', end = ''] = [startDate, endDate].map((at) => (at.isDate ? `${at}` : at.toJSDate().toISOString()))
    const [status = '', url = ''] = ['status', 'url'].map((name) => String(component.getFirstPropertyValue(name) ?? ''))
    return {uid, summary, location: location ?? '', start, end, sequence, status, url}
  })
}

function byNodeIcal(text: string): ParsedCalendarEntry[] {
  const events = Object.values(nodeIcal.sync.parseICS(text)).filter((each): each is VEvent => each?.type === 'VEVENT')
  return events.map(({uid, summary, location = '', start, end, sequence, status, datetype}) => {
    // This parser returns an all-day date as midnight in the local time zone.
    const at = (date?: Date) => (datetype === 'date' ? (date?.toLocaleDateString('sv') ?? '') : ofDate(date, false))
    const labels = {summary: String(summary), location: String(location), status: String(status)}
    return {uid, ...labels, start: at(start), end: at(end), sequence: Number(sequence)}
  })
}

const byTsIcs = (text: string): ParsedCalendarEntry[] =>
  (convertIcsCalendar(undefined, text).events ?? []).map(({uid, summary, location = '', start, end, ...rest}) => ({
    uid,
    summary,
    location,
    start: ofDate(start.date, start.type === 'DATE'),
    end: ofDate(end?.date, start.type === 'DATE'),
    sequence: rest.sequence ?? 0,
    status: rest.status ?? '',
  }))

/** Parses a calendar's entries, and asserts that all three parsers agree. */
export function parseCalendarEntries(t: ExecutionContext, text: string) {
  const entries = byIcalJs(text)
  const seen = entries.map(({url: _, ...entry}) => entry)
  t.deepEqual(byNodeIcal(text), seen)
  t.deepEqual(byTsIcs(text), seen)
  return entries
}

/**
 * Creates a new calendar link for the user.
 * @returns The feed's path.
 */
export async function createCalendarLink(client: Client): Promise<string> {
  const {version} = (await client.getJson('/account/calendar')).json()
  return new URL((await client.postJson('/account/calendar', {version})).json().link).pathname
}

/** Fetches and parses a feed without a session, as a calendar app does. `text` has its lines unfolded. */
export async function fetchCalendarFeed(t: ExecutionContext, client: Client, path: string) {
  const {status, text, headers} = await client.as(null).get(path, {accept: '*/*'})
  t.deepEqual([status, headers.get('content-type')], [200, 'text/calendar; charset=utf-8'])
  return {entries: parseCalendarEntries(t, text), text: text.replaceAll('\r\n ', '')}
}
