// Takes out of a recorded answer what is random, and no more. Times stay: the demo's clock stands still.
import {idPattern} from './routes.ts'

/** Each is replaced by its second element. */
const random: [RegExp, string][] = [
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '{uuid}'],
  // An asset is recorded itself, so that a change in it is not reported for every page.
  [/(\/assets\/[\w./-]+)\.[0-9a-f]{12}\./g, '$1.'],
  [/(\/(?:links|calendar)\/|token(?:=|&#x3D;))[\w-]{43}/g, '$1{token}'],
  [/(name="ticket" value="|ticket: ")[\w-]+/g, '$1{ticket}'],
  // The key of an authenticator app, and QR codes, which hold that key or the port of the demo.
  [/(?<=secret=)[A-Z2-7]{32}|\b[A-Z2-7]{4}(?: [A-Z2-7]{4}){7}\b/g, '{key}'],
  [/data:image\/gif;base64,[\w+/=&#;]+/g, '{qr}'],
]

/** Some records are called by the last eight signs of their ids. Ids made at one instant count up, so these begin alike. */
export const codeStarts = (texts: Iterable<string>): Set<string> =>
  new Set([...texts].flatMap((text) => text.match(idPattern) ?? []).map((id) => id.slice(-8, -4)))

/** The lines of an answer. Ids are numbered as they appear in it, so a link that leads to another record still shows. */
export function normalise(text: string, starts: ReadonlySet<string>): string[] {
  const numbers = new Map<string, number>()
  const numberOf = (code: string) => numbers.getOrInsert(code, numbers.size + 1)
  let plain = layOut(text).replace(idPattern, (id) => `{id${numberOf(id.slice(-8))}}`)
  if (starts.size > 0)
    plain = plain.replace(
      new RegExp(`(?:${[...starts].join('|')})[0-9A-Z]{4}\\b`, 'g'),
      (code) => `{code${numberOf(code)}}`,
    )
  for (const [pattern, replacement] of random) plain = plain.replace(pattern, replacement)
  return plain.split('\n')
}

/** JSON gets a line for each value, in the order of its keys; HTML loses its indentation and empty lines. */
function layOut(text: string): string {
  const end = text.indexOf('\n\n') + 2
  const head = text.slice(0, end)
  const body = text.slice(end)
  if (head.includes('content-type: application/json')) return head + jsonLines(JSON.parse(body), '').join('\n')
  return head.includes('content-type: text/html') ? head + body.replace(/\n\s+/g, '\n').trim() : text
}

function jsonLines(value: unknown, path: string, lines: string[] = []): string[] {
  const isEmpty = typeof value !== 'object' || value === null || Object.keys(value).length === 0
  if (isEmpty) lines.push(`${path}: ${JSON.stringify(value)}`)
  else if (Array.isArray(value)) for (const [at, item] of value.entries()) jsonLines(item, `${path}[${at}]`, lines)
  else for (const key of Object.keys(value).sort()) jsonLines(Reflect.get(value, key), `${path}.${key}`, lines)
  return lines
}
