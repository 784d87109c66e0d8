// Masks the random parts of a recorded response, and nothing else. Times are kept, because the demo's clock is frozen.
import {idPattern} from './routes.ts'

const uuidPattern = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g

/** Patterns of random values, each paired with its replacement. */
const random: [RegExp, string][] = [
  [uuidPattern, '{uuid}'],
  // Removes the hash from asset URLs. Each asset is recorded separately, so a change to it need not be reported for
  // every page.
  [/(\/assets\/[\w./-]+)\.[0-9a-f]{12}\./g, '$1.'],
  [/(\/(?:links|calendar)\/|token(?:=|&#x3D;))[\w-]{43}/g, '$1{token}'],
  [/(name="ticket" value="|ticket: ")[\w-]+/g, '$1{ticket}'],
  // Masks the authenticator app's secret, and QR codes, which contain that secret or the demo's port.
  [/(?<=secret=|secret&#x3D;)[A-Z2-7]{32}|\b[A-Z2-7]{4}(?: [A-Z2-7]{4}){7}\b/g, '{key}'],
  [/data:image\/gif;base64,[\w+/=&#;]+/g, '{qr}'],
  [/webcal:\/\/127\.0\.0\.1:\d+/g, 'webcal://demo'],
  // Verification codes depend on IDs or on a random key, and a workbook's compressed size depends on the IDs in it.
  [/\b(?:[0-9a-f]{64}|[0-9a-f]{16})\b/g, '{digest}'],
  [/\b[0-9a-f]{8}(?: [0-9a-f]{8}){3,7}\b/g, '{digest}'],
  [/(\/verify\/|^key: |^signature: )[\w-]{40,}/gm, '$1{code}'],
  // Masks two values that are hashes of random IDs: the ID of one period of a recurring duty, and the version field of
  // a form that edits several records.
  [/\b(20\d{4})[0-9A-Z]{12}(?=\{code)/g, '$1'],
  [/(name="version" value="|\.version: )\d{10,}/g, '$1{digest}'],
  [/(XLSX · ขนาด \(ไบต์\): )[\d,]+/g, '$1{size}'],
]

/**
 * Collects the prefixes needed to recognise short codes in a response, so that they can be masked. A short code is the
 * last eight characters of a record's ID. The clock is frozen, so IDs are sequential, and many codes share their first
 * four characters.
 */
export const collectShortCodePrefixes = (texts: Iterable<string>): Set<string> =>
  new Set([...texts].flatMap((text) => text.match(idPattern) ?? []).map((id) => id.slice(-8, -4)))

/** Whether two responses are identical apart from their IDs. This fast check avoids normalising most responses. */
export function isEqualIgnoringIds(one: Buffer, other: Buffer): boolean {
  const plain = (bytes: Buffer) => {
    const numbers = new Map<string, number>()
    return bytes
      .toString('latin1')
      .replace(idPattern, (id) => `{id${numbers.getOrInsert(id, numbers.size)}}`)
      .replace(uuidPattern, '{uuid}')
  }
  return one.length === other.length && (one.equals(other) || plain(one) === plain(other))
}

/**
 * Splits a response into lines and masks its random values. IDs are numbered in order of appearance, so a link to a
 * different record still shows as a difference.
 */
export function normaliseResponse(text: string, starts: ReadonlySet<string>): string[] {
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
  plain = plain.replace(/(name="baseline" value="|baseline: ")(\d+)\.([\w-]+)/g, maskBaselineValues)
  for (const [pattern, replacement] of random) plain = plain.replace(pattern, replacement)
  // The page that shows the data folder also shows the free disk space and the database size, which vary.
  if (plain.includes('/data/demo')) plain = plain.replace(/\d+\.\d [MG]B/g, '{size}')
  return plain.split('\n')
}

/**
 * Masks the hashes in a form's baseline, and keeps its version and its number of fields. The hashes of the values depend
 * on a random key, and the names of some fields contain IDs.
 */
const maskBaselineValues = (_: string, start: string, version: string, hashes: string): string =>
  `${start}${version}.{${hashes.length / 12} fields}`

/** Decodes a pagination cursor and masks its ID, so that the rest of the cursor can be compared. */
const cursorText = (cursor: string): string =>
  JSON.stringify(
    Buffer.from(cursor, 'base64url')
      .toString()
      .replace(/01[A-Z][0-9A-Z]{23}/g, '{id}'),
  )

/**
 * Reformats a response body for diffing: one line per JSON value, sorted by key, or one line per HTML block element.
 */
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

/**
 * Puts each HTML block element on its own line. As in a browser, whitespace is dropped next to a block and collapsed
 * next to other tags.
 */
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
