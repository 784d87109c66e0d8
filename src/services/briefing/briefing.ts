// What modules contribute to the governor's briefing, and how much of it fits on one sheet.
import type {Caller, Deps, Translate} from '#core'
import type {Message} from '#lib'
import {estimateTextWidthInLetters} from '#services/documents'
import type {Day} from '#thai'

export const briefingSections = ['sign', 'late', 'risks', 'meetings'] as const

/** Today and the six days after it. */
type Week = {from: Day; to: Day}

/**
 * One line of the briefing. `count` is the number of records that it represents, 1 by default. `note` is a very short
 * text such as a date or number.
 */
type BriefingItem = {text: Message; note: Message; href: string; count?: number}

/**
 * A module's contribution to one briefing section. `count` is the total number of records in the list at `href`, and
 * `list` names that list. The most serious `lines` come first.
 */
export type BriefingContribution = {
  part: (typeof briefingSections)[number]
  count: number
  list: string | Message
  href: string
  lines: BriefingItem[]
}

/** The number of table lines that fit below the headings on the briefing's A4 page. */
export const maxBriefingLines = 18
const maxLettersPerLine = 40

export const literalMessage = (text: string): Message => ({key: 'monday.text', values: {text}})

const total = (all: readonly {count: number}[]): number => all.reduce((sum, {count}) => sum + count, 0)

/**
 * Builds the lines for the briefing's section on overdue work. Each line names an agency and gives its number of
 * overdue items.
 */
export const buildOverdueByAgencyBriefing = (
  list: string,
  href: string,
  agencies: readonly {agency: string; count: number; href: string}[],
): BriefingContribution => ({
  part: 'late',
  count: total(agencies),
  list,
  href,
  lines: agencies.map(({agency, count, href}) => ({
    text: {key: 'monday.of', values: {list, of: agency}},
    note: {key: 'monday.count', values: {count}},
    href,
    count,
  })),
})

/** Interleaves the lists: the first of each, then the second of each. */
const interleave = <T>(lists: readonly T[][]): T[] =>
  Array.from({length: maxBriefingLines}, (_, at) => lists.flatMap((list) => list.slice(at, at + 1))).flat()

/**
 * Estimates the printed width of a text, in units of one Thai letter. The widest Latin letters count as nearly two
 * units.
 */
const estimateWidth = (text: string): number =>
  estimateTextWidthInLetters(text) + 0.9 * (text.match(/[A-Zmw]/g)?.length ?? 0)

/**
 * Truncates a text so that it fits on two printed lines, allowing for the space lost when a word wraps to the second
 * line.
 */
function truncateToTwoLines(text: string): string {
  const letters = [...text.replace(/\s+/g, ' ').matchAll(/.\p{Mn}*/gu)].map(([letter]) => letter)
  let taken = 0
  let width = 0
  for (const letter of letters) {
    width += estimateWidth(letter)
    if (width > 2 * maxLettersPerLine - 8) return `${letters.slice(0, taken).join('')}…`
    taken += 1
  }
  return letters.join('')
}

/**
 * Fits the four briefing sections onto one page, adding a line from each in turn until the page is full. Each section
 * reserves a line for 'none' or 'and n more', unless all its items are shown.
 */
export function fitBriefingToPage(news: readonly BriefingContribution[], t: Translate) {
  const formatMessage = ({key, values}: Message) => t(key, values)
  /** Names one kind of work. If its records are known, they are listed, because the page at `href` may have others too. */
  function describeList({list, href, count, lines}: BriefingContribution) {
    const isComplete =
      total(lines.map(({count = 1}) => ({count}))) === count && lines.some((line) => line.href !== href)
    return {
      label: typeof list === 'string' ? t(list) : formatMessage(list),
      href,
      count,
      records: (isComplete ? lines : []).map(({text, note, href}) => ({
        label: formatMessage(text),
        note: formatMessage(note),
        href,
      })),
    }
  }
  const sections = briefingSections.map((part) => {
    const own = news.filter((each) => each.part === part && each.count > 0)
    const items = interleave(own.map((each) => each.lines)).map(({text, note, href, count = 1}) => {
      const label = formatMessage(text)
      return {part, label, short: truncateToTwoLines(label), note: formatMessage(note), href, count}
    })
    return {part, own, lines: items, count: total(own)}
  })
  let remaining = maxBriefingLines - sections.length
  const shown = new Set<object>()
  for (const {line, at, lines, count} of interleave(
    sections.map((part) => part.lines.map((item, at) => ({...part, line: item, at}))),
  )) {
    const needs =
      (estimateWidth(line.short) > maxLettersPerLine ? 2 : 1) - (total(lines.slice(0, at + 1)) === count ? 1 : 0)
    if (needs > remaining || !lines.slice(0, at).every((earlier) => shown.has(earlier))) continue
    remaining -= needs
    shown.add(line)
  }
  return sections.map(({part, own, lines, count}) => {
    const items = lines.filter((item) => shown.has(item))
    const more = count - total(items)
    return {
      part,
      count,
      heading: t(`monday.part.${part}`, {count}),
      items: items.map(({label, short, note, href}) => ({
        label,
        short,
        note,
        href,
        tone: part === 'late' || part === 'sign' ? 'attention' : 'info',
      })),
      rest: count === 0 ? t('monday.none') : more > 0 ? t('monday.more', {count: more}) : null,
      lists: more > 0 ? own.map(describeList) : [],
    }
  })
}

declare module '#core' {
  interface Module {
    /** Returns the module's contributions to the governor's weekly briefing. */
    briefing?(deps: Deps, caller: Caller, week: Week): Promise<BriefingContribution[]>
  }
}
