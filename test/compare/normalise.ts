// Takes out of a recorded answer what is random, and no more. Times stay: the demo's clock stands still.
import {idPattern} from './routes.ts'

const uuidPattern = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g

/** Each is replaced by its second element. */
const random: [RegExp, string][] = [
  [uuidPattern, '{uuid}'],
  // An asset is recorded itself, so that a change in it is not reported for every page.
  [/(\/assets\/[\w./-]+)\.[0-9a-f]{12}\./g, '$1.'],
  [/(\/(?:links|calendar)\/|token(?:=|&#x3D;))[\w-]{43}/g, '$1{token}'],
  [/(name="ticket" value="|ticket: ")[\w-]+/g, '$1{ticket}'],
  // The key of an authenticator app, and QR codes, which hold that key or the port of the demo.
  [/(?<=secret=|secret&#x3D;)[A-Z2-7]{32}|\b[A-Z2-7]{4}(?: [A-Z2-7]{4}){7}\b/g, '{key}'],
  [/data:image\/gif;base64,[\w+/=&#;]+/g, '{qr}'],
  [/webcal:\/\/127\.0\.0\.1:\d+/g, 'webcal://demo'],
  // Check codes are made over ids or with a random key, and a workbook's packed size depends on the ids in it.
  [/\b(?:[0-9a-f]{64}|[0-9a-f]{16})\b/g, '{digest}'],
  [/\b[0-9a-f]{8}(?: [0-9a-f]{8}){3,7}\b/g, '{digest}'],
  [/(\/verify\/|^key: |^signature: )[\w-]{40,}/gm, '$1{code}'],
  // The id of a duty in one period, and the version of a form over several records, are made from ids.
  [/\b(20\d{4})[0-9A-Z]{12}(?=\{code)/g, '$1'],
  [/(name="version" value="|\.version: )\d{10,}/g, '$1{digest}'],
  [/(XLSX · ขนาด \(ไบต์\): )[\d,]+/g, '$1{size}'],
]

/** Some records are called by the last eight signs of their ids. Ids made at one instant count up, so these begin alike. */
export const codeStarts = (texts: Iterable<string>): Set<string> =>
  new Set([...texts].flatMap((text) => text.match(idPattern) ?? []).map((id) => id.slice(-8, -4)))

/** A quick look that settles most answers: whether they are the same byte for byte, apart from their ids. */
export function sameApartFromIds(one: Buffer, other: Buffer): boolean {
  const plain = (bytes: Buffer) => {
    const numbers = new Map<string, number>()
    return bytes
      .toString('latin1')
      .replace(idPattern, (id) => `{id${numbers.getOrInsert(id, numbers.size)}}`)
      .replace(uuidPattern, '{uuid}')
  }
  return one.length === other.length && (one.equals(other) || plain(one) === plain(other))
}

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
  plain = plain.replace(
    /((?:after|before)(?:=|&#x3D;|%3D))([\w-]{35,})/g,
    (_, name, cursor) => name + cursorText(cursor),
  )
  for (const [pattern, replacement] of random) plain = plain.replace(pattern, replacement)
  // The page that names the data folder tells its free space and the size of the database.
  if (plain.includes('/data/demo')) plain = plain.replace(/\d+\.\d [MG]B/g, '{size}')
  return plain.split('\n')
}

/** The place where a list goes on is encoded; apart from its id, it is compared. */
const cursorText = (cursor: string): string =>
  JSON.stringify(
    Buffer.from(cursor, 'base64url')
      .toString()
      .replace(/01[A-Z][0-9A-Z]{23}/g, '{id}'),
  )

/** JSON gets a line for each value, in the order of its keys; HTML one for each block. */
function layOut(text: string): string {
  const end = text.indexOf('\n\n') + 2
  const head = text.slice(0, end)
  const body = text.slice(end)
  if (head.includes('content-type: application/json')) return head + jsonLines(JSON.parse(body), '').join('\n')
  return head.includes('content-type: text/html') ? head + htmlLines(body) : text
}

const blocks = [
  'html|head|body|meta|link|title|script|noscript|main|header|footer|nav|aside|section|article|div|p|h\\d|[uod]l|li|d[td]',
  'table|caption|thead|tbody|tfoot|t[rhd]|form|fieldset|legend|details|summary|figure|figcaption|blockquote|[hb]r',
  'option|optgroup|datalist|dialog|template|search|g|path|rect|circle|line|polyline|text|symbol',
].join('|')
const blockTag = new RegExp(` ?(</?(?:${blocks})\\b[^>]*>) ?`, 'g')

/** White space counts as a browser counts it: not beside a block, and once elsewhere. */
const htmlLines = (html: string): string =>
  html
    .replace(/\s*(<input type="hidden"[^>]*>)\s*/g, '$1')
    .replace(/(?<=>)[ \n]+|[ \n]+(?=<)/g, ' ')
    .replaceAll(' </svg>', '</svg>')
    .replace(blockTag, (_, tag) => (tag[1] === '/' ? tag : `\n${tag}`))
    .trim()

function jsonLines(value: unknown, path: string, lines: string[] = []): string[] {
  const isEmpty = typeof value !== 'object' || value === null || Object.keys(value).length === 0
  if (isEmpty) lines.push(`${path}: ${JSON.stringify(value)}`)
  else if (Array.isArray(value)) for (const [at, item] of value.entries()) jsonLines(item, `${path}[${at}]`, lines)
  else for (const key of Object.keys(value).sort()) jsonLines(Reflect.get(value, key), `${path}.${key}`, lines)
  return lines
}
