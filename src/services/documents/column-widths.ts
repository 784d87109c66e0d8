// Calculates a table's column widths from its text, as a browser does, so that every word processor lays out the file
// in the same way.

import {splitWords} from '#thai'

/** Vowels and tone marks above and below a letter take no width. */
const marks = /\p{Mn}/gu

/**
 * The widths of digits and punctuation relative to an average letter. They slightly exceed those of Laksaman, the wider
 * font that is substituted when TH SarabunPSK is missing.
 */
const specialWidths: [signs: RegExp, width: number][] = [
  [/[๐-๙]/g, 1.3],
  [/\d/g, 1.08],
  [/[,.:]/g, 0.5],
  [/%/g, 1.9],
]

/** The width of a text in letters. */
export const estimateTextWidthInLetters = (text: string): number =>
  specialWidths.reduce(
    (sum, [signs, width]) => sum + (text.match(signs)?.length ?? 0) * (width - 1),
    text.replace(marks, '').length,
  )

/** The narrowest column, in letters; a single letter may be wider than the average. */
const minColumnWidth = 1.5

/**
 * Matches a number together with adjacent punctuation, which must not be split across lines. The match is limited to
 * twenty characters, since no amount, date or ID is longer.
 */
const numbers = /[(-]?[\d๐-๙](?:[\d๐-๙,./:-]{0,18}[\d๐-๙])?[%).,:]{0,2}/g

const maxTextWidth = (texts: Iterable<string>): number => {
  let most = 0
  for (const text of texts) most = Math.max(most, estimateTextWidthInLetters(text))
  return most
}

/**
 * Estimates the width, in letters, of a text's longest word. Half a letter is always added as a margin, in case the
 * word's letters are all wide.
 */
const longestWord = (text: string): number => maxTextWidth(splitWords(text)) + 0.5

const longestNumber = (texts: readonly string[]): number =>
  maxTextWidth(texts.flatMap((text) => text.match(numbers) ?? []))

/** The minimum column width, in letters, at which words that are split across lines remain readable. */
const minReadableWidth = 4

/** The width of a name in letters, with a margin, because a name that is a little too wide would break. */
export const estimateNameWidth = (name: string): number =>
  estimateTextWidthInLetters(name) * 1.05 + (name.match(/[ญฌฒณำ]/g)?.length ?? 0) / 2 + 0.5

const longestName = (names: readonly string[] = []): number =>
  names.reduce((most, name) => Math.max(most, estimateNameWidth(name)), 0)

const longestNamePart = (names: readonly string[] = []): number => longestName(names.flatMap((name) => name.split(' ')))

/** The widths, in letters, that names must leave to a column of long text: if possible, and at the least. */
export const textColumnWidths = {comfortable: 20, readable: 12}

const hasNames = (names: TextsByColumn): boolean => names.some((column) => column.length > 0)

/** The width to reserve for a text column: half of its longest line below the heading, and at most `letters`. */
const reserveForText = (texts: readonly string[], letters: number): number =>
  Math.min(letters, maxTextWidth(texts.slice(1).flatMap((text) => text.split('\n'))) / 2)

/**
 * The width, in letters, that a table needs so that no number, first name or surname is broken, and names leave
 * `textWidth` to each column of long text.
 */
export const calculateMinTableWidth = (columns: TextsByColumn, names: TextsByColumn, textWidth: number): number =>
  columns.reduce(
    (sum, texts, at) =>
      sum +
      Math.max(
        minColumnWidth,
        longestNumber(texts),
        longestNamePart(names[at]),
        hasNames(names) ? reserveForText(texts, textWidth) : 0,
        Math.min(minReadableWidth, maxTextWidth(texts)),
      ),
    0,
  )

type TextsByColumn = readonly (readonly string[])[]

/**
 * A table's cell texts by column. `figures` marks the numeric columns, whose cells must not wrap. `names` has the
 * people's names in each column.
 */
export type TableTexts = {columns: TextsByColumn; figures: readonly boolean[]; names?: TextsByColumn}

/**
 * Column widths that add up to `width`. Each column gets room for its longest word or number, and the rest goes to those that
 * need it. All measures share one unit; `letter` is the usual width of a letter, `padding` what a cell adds to its
 * text.
 */
export function calculateColumnWidths(
  {columns, figures, names = []}: TableTexts,
  width: number,
  letter: number,
  padding: number,
): number[] {
  const widthFor = (letters: number) => Math.max(minColumnWidth, letters) * letter + padding
  const floors = (hasNames(names) ? [textColumnWidths.comfortable, textColumnWidths.readable] : [0])
    .map((textWidth) =>
      columns.map((texts, at) =>
        Math.max(longestNumber(texts), longestNamePart(names[at]), reserveForText(texts, textWidth)),
      ),
    )
    .find((letters) => !hasNames(names) || letters.reduce((sum, each) => sum + widthFor(each), 0) <= width)
  // If there is no room for all, a broken name is better than a broken amount or an unreadable text.
  if (!floors) return calculateColumnWidths({columns, figures}, width, letter, padding)
  const needs = columns.map((texts, at) => {
    const lines = texts.flatMap((text) => text.split('\n'))
    const floor = floors[at] ?? 0
    // Measure the widest part of each cell that cannot wrap. That is a whole line in a numeric column, and the longest
    // word elsewhere. Row 0 is the heading, which may always wrap.
    const unbroken = texts.map((text, row) =>
      figures[at] && row > 0 ? maxTextWidth(text.split('\n')) : longestWord(text),
    )
    const least = unbroken.reduce((most, each) => Math.max(most, each), Math.max(floor, longestName(names[at])))
    return {floor: widthFor(floor), least: widthFor(least), most: widthFor(Math.max(least, maxTextWidth(lines)))}
  })
  const least = needs.reduce((sum, need) => sum + need.least, 0)
  const most = needs.reduce((sum, need) => sum + need.most, 0)
  const shares =
    least > width
      ? shrinkToFit(needs, width)
      : most <= width
        ? needs.map((need) => (width * need.most) / most)
        : needs.map((need) => need.least + ((width - least) * (need.most - need.least)) / (most - least))
  const whole = shares.map(Math.floor)
  const last = whole.length - 1
  return whole.with(last, width - whole.slice(0, last).reduce((sum, each) => sum + each, 0))
}

/**
 * Narrows the widest columns until the table fits, when there is not enough room for each column's longest word. No
 * column becomes narrower than its floor.
 */
function shrinkToFit(needs: readonly {floor: number; least: number}[], width: number): number[] {
  const sum = (widths: number[]) => widths.reduce((all, each) => all + each, 0)
  const upTo = (most: number) => needs.map(({floor, least}) => Math.max(floor, Math.min(least, most)))
  if (sum(upTo(0)) > width) return needs.map(() => width / needs.length)
  let fits = 0
  let over = width
  while (over - fits > 0.01) {
    const middle = (fits + over) / 2
    if (sum(upTo(middle)) > width) over = middle
    else fits = middle
  }
  return upTo(fits)
}
