import {inflateRawSync} from 'node:zlib'
import {collectShortCodePrefixes, isEqualIgnoringIds, normaliseResponse} from './normalise.ts'
import type {RecordedResponse, Recording} from './recorder.ts'

/** A group of responses of one route that all have the same diff. */
export type RouteDifference = {route: string; keys: string[]; lines: string[]}

const maxLines = 4
const maxKinds = 3
const width = 160

/**
 * Returns the lines that occur only in `before` or only in `after`. If both have the same lines, returns the first
 * position where their order differs.
 */
export function diffLines(before: string[], after: string[]): string[] {
  const first = before.findIndex((line, at) => line !== after[at])
  if (first === -1 && before.length === after.length) return []
  // The first line is the HTTP status. If it differs, the pages are unrelated and the rest is not worth reporting.
  if (first === 0) return shortDiff(before.slice(0, 1), after.slice(0, 1))
  const removed = without(before, after)
  const added = without(after, before)
  if (removed.length + added.length > 0) return shortDiff(removed, added)
  return ['  in another order, or with other ids:', ...shortDiff([before[first] ?? ''], [after[first] ?? ''])]
}

/**
 * Removes the numbers from ID placeholders and array indexes. One added ID or item renumbers all later ones, which
 * would hide the real change.
 */
const unnumbered = (line: string): string => line.replace(/(?<=\{id|\{code|\[)\d+(?=[}\]])/g, '')

function without(lines: string[], others: string[]): string[] {
  const left = Map.groupBy(others, unnumbered)
  return lines.map(unnumbered).filter((line) => left.get(line)?.pop() === undefined)
}

function shortDiff(removed: string[], added: string[]): string[] {
  const side = (sign: string, lines: string[], others: string[]) => [
    ...lines.slice(0, maxLines).map((line, at) => `${sign} ${excerpt(line, others[at] ?? '')}`),
    ...(lines.length > maxLines ? [`${sign} … ${lines.length - maxLines} more lines`] : []),
  ]
  return [...side('-', removed, added), ...side('+', added, removed)]
}

/** Shortens a long line to an excerpt that starts shortly before its first difference from `other`. */
function excerpt(line: string, other: string): string {
  if (line.length <= width) return line
  let same = 0
  while (same < line.length && line[same] === other[same]) same++
  const from = Math.max(0, same - 50)
  return `${from > 0 ? '…' : ''}${line.slice(from, from + width)}${from + width < line.length ? '…' : ''}`
}

const startsOf = ({entries}: Recording) => collectShortCodePrefixes(entries.values().map(({address}) => address))

export function diffRecordings(before: Recording, after: Recording): RouteDifference[] {
  const startsBefore = startsOf(before)
  const startsAfter = startsOf(after)
  function diffEntries(old: RecordedResponse, now: RecordedResponse): string[] {
    const oldText = inflateRawSync(old.packed)
    const newText = inflateRawSync(now.packed)
    if (isEqualIgnoringIds(oldText, newText)) return []
    return diffLines(
      normaliseResponse(oldText.toString(), startsBefore),
      normaliseResponse(newText.toString(), startsAfter),
    )
  }

  const found = new Map<string, RouteDifference>()
  const add = (route: string, key: string, lines: string[]) => {
    if (lines.length > 0) found.getOrInsert([route, ...lines].join('\n'), {route, keys: [], lines}).keys.push(key)
  }
  for (const [key, old] of before.entries) {
    const now = after.entries.get(key)
    add(old.route, key, now ? diffEntries(old, now) : ['- asked only before'])
  }
  for (const [key, {route}] of after.entries) if (!before.entries.has(key)) add(route, key, ['+ asked only after'])
  for (const route of without(before.routes, after.routes)) add(route, 'description', ['- no longer described'])
  for (const route of without(after.routes, before.routes)) add(route, 'description', ['+ newly described'])
  return [...found.values()]
}

/** Formats the differences grouped by route, with at most `maxPerRoute` distinct diffs for each route. */
export function formatDiffReport(found: RouteDifference[], maxPerRoute = maxKinds): string {
  const routes = [...Map.groupBy(found, ({route}) => route)].sort(([a], [b]) => (a < b ? -1 : 1))
  const lines = routes.flatMap(([route, kinds]) => [
    route,
    ...kinds
      .slice(0, maxPerRoute)
      .flatMap(({keys, lines}) => [
        `  ${keys[0]}${keys.length > 1 ? `, and ${keys.length - 1} more` : ''}`,
        ...lines.map((line) => `    ${line}`),
      ]),
    ...(kinds.length > maxPerRoute ? [`  … and ${kinds.length - maxPerRoute} other differences`] : []),
    '',
  ])
  const answers = found.reduce((sum, {keys}) => sum + keys.length, 0)
  const total = `${answers} answers differ, on ${routes.length} ${routes.length === 1 ? 'route' : 'routes'}.`
  return [...lines, answers === 0 ? 'No differences.' : total, ''].join('\n')
}
