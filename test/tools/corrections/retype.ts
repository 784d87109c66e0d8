// Changes a rendered form as somebody who has second thoughts would, and submits it.
import {addDays, type Day, formatDay} from '#thai'
import {type CrawlUser, jsonMimeType, sendPost} from '../compare/client.ts'
import type {ParsedField, ParsedForm} from '../compare/html.ts'
import type {StoryRandom} from '../simulation/dice.ts'

type Typist = {random: StoryRandom; today: Day; html: string; form: ParsedForm}

const shifts = [-400, -120, -45, -20, -7, -3, -1, 0, 1, 3, 10, 30, 120]
const thaiDay = /^(\d{1,2})\/(\d{1,2})\/(25\d\d)$/

function parseDay(value: string): Day | undefined {
  const [, day, month, year] = thaiDay.exec(value) ?? []
  return year && `${Number(year) - 543}-${month?.padStart(2, '0')}-${day?.padStart(2, '0')}`
}

/** Returns another value for a field: a nearby date or number, another choice, or a longer text. */
function chooseValue({random, today, html, form}: Typist, name: string, value: string, turn = 0): string {
  const choices = form.controls.flatMap((control) => (control.name === name ? control.choices : [])).filter(Boolean)
  const input = html.slice(html.indexOf(` name="${name}"`)).slice(0, 400)
  const isText = /^[^>]* type="text"/.test(input)
  if (choices.length > 0 && !isText) return random.pick(choices)
  if (isText && /^[^>]*>\s*<button[^>]* data-calendar/.test(input)) {
    const from = (turn === 0 && parseDay(value)) || today
    return formatDay(addDays(from, turn > 1 ? 0 : random.pick(shifts)), 'th', 'numeric')
  }
  if (/^[\d,]+(\.\d+)?$/.test(value) && turn === 0)
    return String(Math.round(Number(value.replaceAll(',', '')) * random.pick([0.5, 0.9, 1.1, 2])))
  if (/^[^>]* inputmode="decimal"/.test(input) || turn > 1) return String(random.pick([1, 2, 5, 100, 10_000]))
  return `${turn === 0 ? value : ''} แก้ไขครั้งที่ ${random.between(1, 999)}`.trim()
}

function retype(typist: Typist, fields: ParsedField[], names: string[], turn = 0): ParsedField[] {
  const typed = names.map((name) => {
    const value = fields.find((field) => field.name === name)?.value ?? ''
    return {name, value: chooseValue(typist, name, value, turn), fixed: false}
  })
  return [...fields.filter(({name}) => !names.includes(name)), ...typed]
}

export type Outcome = {status: number; location: string | undefined; message: string; typed: string}

/**
 * Changes up to `changes` fields, and submits the form. It then answers the form's questions and retypes the refused
 * fields a few times, as long as the page offers them.
 */
export async function submitWithChanges(user: CrawlUser, typist: Typist, changes: number): Promise<Outcome> {
  const {random, form} = typist
  const names = [...new Set(form.controls.map(({name}) => name))].filter((name) => name !== 'files' && name !== 'file')
  const dates = form.fields.filter(({value, fixed}) => !fixed && thaiDay.test(value)).map(({name}) => name)
  const chosen = Array.from({length: names.length > 0 ? changes : 0}, () =>
    random.pick(dates.length > 0 && random.chance(0.5) ? dates : names),
  )
  const differences = names.filter((name) => name.startsWith('difference:'))
  let fields = retype(typist, form.fields, [...new Set([...chosen, ...differences])])
  for (let turn = 0; ; turn++) {
    const {status, body, headers} = await sendPost(user, {...form, fields}, turn % 2 ? undefined : jsonMimeType)
    const isJson = headers['content-type']?.startsWith(jsonMimeType) === true
    const error = isJson && status >= 400 ? JSON.parse(String(body)).error : undefined
    const page = isJson ? '' : String(body)
    const digest = /name="confirmed" value="(?!none)(\w+)"/.exec(page)?.[1]
    const refused = Object.keys(error?.fields ?? {}).filter((name) => names.includes(name))
    const canGoOn = isJson ? status === 409 || refused.length > 0 : digest !== undefined || status === 422
    if (status < 400 || !canGoOn || turn >= 6) {
      const typed = fields.filter((field) => !form.fields.includes(field) && !field.fixed)
      const summary = typed.map(({name, value}) => `${name}=${value.slice(-40)}`).join(', ')
      return {status, location: headers.location, message: String(error?.message ?? ''), typed: summary}
    }
    if (digest) fields = fields.map((field) => (field.name === 'confirmed' ? {...field, value: digest} : field))
    fields = retype(typist, fields, refused, 1 + Math.floor(turn / 2))
  }
}
