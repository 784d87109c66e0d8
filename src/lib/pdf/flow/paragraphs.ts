// Arranges letters into lines, and lines into paragraphs or into the rows of a table without rules.
import {cleanText, splitWords} from '#thai'
import type {Character} from '../public-copy/pdf-marks.ts'
import {type FlowBlock, requireCertain} from './flow.ts'

/** A part of a line without wide gaps. Its text ends with a space if the page has one there. */
type Run = {text: string; left: number; right: number}
type Line = Run & {runs: Run[]; y: number; size: number}

// Distances are multiples of the size of the type.
const wordGap = 0.18
const columnGap = 1.2
const maxLinePitch = 1.9

const listMarker =
  /^(?:[-–*•●○■▪➢❖✓☐☑☒]|\(?(?:[\d๐-๙]{1,2}(?:\.[\d๐-๙]{1,2})*|[ก-ฮa-z])[.)]|[\d๐-๙]{1,2}(?:\.[\d๐-๙]{1,2})+)(?=\s|$)|^[\d๐-๙]{1,2}[.)](?=[ก-ไ])/
const isBlank = ({text}: {text: string}) => text.trim() === ''

function buildLine(all: Character[]): Line {
  const letters: Character[] = []
  for (const letter of all.filter((each) => !isBlank(each)).sort((a, b) => a.x - b.x)) {
    const last = letters.at(-1)
    const overlaps = last && letter.x < last.x + Math.min(last.width, letter.width) / 2
    // Some programs imitate bold type by printing twice.
    requireCertain(!overlaps || last.text === letter.text, 'overprinted')
    if (!overlaps) letters.push(letter)
  }
  const {y, size} = letters.reduce((largest, letter) => (letter.size > largest.size ? letter : largest))
  const gaps = letters.map(({x, width}, at) => (letters[at + 1]?.x ?? x + width) - x - width)
  // Justified Thai spreads all the letters of a line.
  const spread = Math.min(gaps.toSorted((a, b) => a - b)[gaps.length >> 1] ?? 0, size / 2)
  const spaces = all.filter(isBlank).map(({x, width}) => x + width / 2)
  const isRaised = (letter?: Character) => letter && letter.size < size * 0.85 && letter.y > y + size * 0.15
  const runs: Run[] = []
  for (const [at, letter] of letters.entries()) {
    const right = letter.x + letter.width
    const next = letters[at + 1]?.x ?? right + size
    const hasSpace = spaces.some((x) => x > right && x < next) || (gaps[at] ?? 0) > spread + size * wordGap
    // A footnote's number must not become a digit of the amount before it.
    const text = (isRaised(letter) && !isRaised(letters[at - 1]) ? '^' : '') + letter.text + (hasSpace ? ' ' : '')
    const run = runs.at(-1)
    const followsMarker = runs.length === 1 && run && listMarker.exec(run.text)?.[0] === run.text.trim()
    if (run && letter.x - run.right < size * (followsMarker ? 2 : 1) * columnGap)
      Object.assign(run, {text: run.text + text, right})
    else runs.push({text, left: letter.x, right})
  }
  const text = runs.map((run) => run.text).join('')
  return {text, left: runs[0]?.left ?? 0, right: runs.at(-1)?.right ?? 0, runs, y, size}
}

/** Lists the lines from the top. @throws UncertainText */
export function buildLines(letters: readonly Character[]): Line[] {
  const groups: Character[][] = []
  for (const letter of letters.toSorted((a, b) => b.y - a.y)) {
    const [first] = groups.at(-1) ?? []
    if (first && first.y - letter.y < Math.max(first.size, letter.size) / 2) groups.at(-1)?.push(letter)
    else groups.push([letter])
  }
  return groups.filter((group) => !group.every(isBlank)).map(buildLine)
}

/** Joins two lines of a paragraph. A line of Thai may end between any two words, and so without a space. */
function joinLines(text: string, next: string): string {
  const isInsidePhrase = (/[ก-๎]$/.test(text) && /^[ก-๎]/.test(next)) || /\S[-/]$|[(“]$/.test(text)
  return isInsidePhrase ? text + next : `${text.trimEnd()} ${next}`
}

const isNear = (above: Line, line: Line) => above.y - line.y <= Math.max(above.size, line.size) * maxLinePitch

/** Whether a line was broken only because the next word had no room. `room` is what the line has left free. */
function continues(above: Line, line: Line, room: number): boolean {
  const [word = ''] = splitWords(line.text)
  const wordWidth = ((line.right - line.left) * word.length) / line.text.length
  return (
    isNear(above, line) &&
    Math.abs(above.size - line.size) < 1 &&
    room < wordWidth * 1.3 + line.size &&
    !listMarker.test(line.text)
  )
}

/** Returns the text of a table's cell, with a line for each paragraph. */
export function joinCellLines(lines: readonly Line[], width: number): string {
  const text = lines.reduce((joined, line, at) => {
    const above = lines[at - 1]
    if (!above) return line.text
    return continues(above, line, width - (above.right - above.left))
      ? joinLines(joined, line.text)
      : `${joined}\n${line.text}`
  }, '')
  return text.split('\n').map(cleanText).join('\n')
}

/** Finds the columns that the runs of these lines share. Returns null if two runs of a line fall into one column. */
function findColumns(lines: readonly Line[]): Run[] | null {
  const columns: Run[] = []
  for (const run of lines.flatMap(({runs}) => runs).sort((a, b) => a.left - b.left)) {
    const last = columns.at(-1)
    if (last && run.left < last.right) last.right = Math.max(last.right, run.right)
    else columns.push({...run})
  }
  const isApart = ({runs}: Line) => columns.every((column) => runs.filter((run) => isIn(column, run)).length < 2)
  return lines.every(isApart) ? columns : null
}

const isIn = (column: Run, run: Run) => run.left >= column.left && run.left < column.right

/** Returns the lines from `start` that stand in columns, if at least two of them have several runs. */
function collectRows(lines: readonly Line[], start: number): Line[] {
  const rows: Line[] = []
  for (const line of lines.slice(start)) {
    const above = rows.at(-1)
    if (above && above.y - line.y > line.size * 2 * maxLinePitch) break
    if (line.runs.length === 1 && !(above && isNear(above, line))) break
    if (!findColumns([...rows, line])) {
      requireCertain(line.runs.length === 1 || rows.filter(({runs}) => runs.length > 1).length < 2, 'uneven columns')
      break
    }
    rows.push(line)
  }
  return rows.filter(({runs}) => runs.length > 1).length > 1 ? rows : []
}

function buildUnruledTable(rows: readonly Line[]): FlowBlock {
  const columns = findColumns(rows) ?? []
  const prose = rows.filter(({runs}) => runs.filter(({text}) => text.length > 30).length > 1)
  requireCertain(prose.length < 4, 'text in columns')
  const toCells = ({runs}: Line) =>
    columns.map((column) => ({text: cleanText(runs.find((run) => isIn(column, run))?.text ?? ''), columns: 1, rows: 1}))
  return {kind: 'table', rows: rows.map(toCells)}
}

/** Arranges the lines outside ruled tables. `margin` is where a full line ends. @throws UncertainText */
export function buildBlocks(lines: readonly Line[], margin: number): FlowBlock[] {
  const blocks: FlowBlock[] = []
  let paragraph: Line[] = []
  function endParagraph(): void {
    const text = cleanText(paragraph.map((line) => line.text).reduce(joinLines, ''))
    if (text) blocks.push({kind: 'paragraph', text})
    paragraph = []
  }
  for (let at = 0, line = lines[0]; line; line = lines[at]) {
    const rows = collectRows(lines, at)
    const above = paragraph.at(-1)
    // The lines of a list item may hang under its text. Any other indent begins a paragraph.
    const mayHang = paragraph.length === 1 && listMarker.test(above?.text ?? '')
    const isIndented = above && line.left > above.left + line.size * (mayHang ? 3 : 0.5)
    const isWhole = line.runs.length === 1 && rows.length === 0
    if (!above || isIndented || !isWhole || !continues(above, line, margin - above.right)) endParagraph()
    if (rows.length > 0) blocks.push(buildUnruledTable(rows))
    else paragraph.push(line)
    at += rows.length || 1
  }
  endParagraph()
  return blocks
}
