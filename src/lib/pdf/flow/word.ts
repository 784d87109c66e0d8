// Reads the body of a Word file that has no pages, because LibreOffice is missing or the file has tracked changes.
// Deleted and hidden text is left out. Comments, headers and footers are in other parts, which are not read.
import {unzipParts} from '#lib/zip'
import {cleanLines, thaiDigits} from '#thai'
import {hasNoContrast, unknownColour} from '../public-copy/colours.ts'
import {hasBackdrop, listWordColourStyles, markWordColours} from '../public-copy/office-colours.ts'
import {isOn, listHiddenWordStyles, markHiddenText} from '../public-copy/office-rules.ts'
import {findAncestor, readAttribute, readXmlPart, walkXml, type XmlElement} from '../public-copy/parts.ts'
import {type FlowBlock, type FlowCell, type FlowPage, flowLimits, minTextSize, requireCertain} from './flow.ts'

/** Content that this reader would misrepresent, or that may lie over text. */
const unsupported =
  /^(anchor|pict|object|altChunk|oMath|sym|framePr|tblpPr|hMerge|gridBefore|ruby|textFill|(foot|end)noteReference)$/
const signs: Record<string, string> = {tab: ' ', br: '\n', cr: '\n', noBreakHyphen: '-'}
const numerals: Record<string, (count: number) => string | undefined> = {
  decimal: String,
  thaiNumbers: (count) => thaiDigits(String(count)),
  thaiLetters: (count) => 'กขคงจฉชซฌญฎฏฐฑฒณดตถทธนบปผฝพฟภมยรลวศษสหฬอฮ'[count - 1],
  lowerLetter: (count) => 'abcdefghijklmnopqrstuvwxyz'[count - 1],
  upperLetter: (count) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'[count - 1],
}

const readValue = (element: XmlElement) => readAttribute(element, 'val') ?? ''
const isTiny = (element: XmlElement) =>
  (/^sz(Cs)?$/.test(element.name) && Number(readValue(element)) < minTextSize * 2) ||
  (element.name === 'w' && Number.parseFloat(readValue(element)) < 25)
const isStruck = (element: XmlElement) => /^d?strike$/.test(element.name) && isOn(element)

/** Returns a function that gives the next number of a list's level, as Word shows it. */
function createNumbering(xml: string): (list: string, level: number) => string {
  const values = new Map<string, string>()
  walkXml(xml, {
    open(element) {
      const list = readAttribute(findAncestor(element, 'num'), 'numId')
      const definition = readAttribute(findAncestor(element, 'abstractNum'), 'abstractNumId')
      const level = readAttribute(findAncestor(element, 'lvl') ?? findAncestor(element, 'lvlOverride'), 'ilvl')
      values.set(
        [list && `list ${list}`, definition, level, element.name].filter(Boolean).join(' '),
        readValue(element),
      )
    },
  })
  const counters = new Map<string | undefined, number[]>()
  const begun = new Set<string>()
  return (list, level) => {
    const definition = values.get(`list ${list} abstractNumId`)
    const read = (at: number, name: string) =>
      values.get(`list ${list} ${at} ${name}`) ?? values.get(`${definition} ${at} ${name}`)
    if (read(level, 'numFmt') === 'bullet') return '•'
    const counts = counters.getOrInsert(definition, [])
    const restart = begun.has(`${list} ${level}`) ? undefined : read(level, 'startOverride')
    begun.add(`${list} ${level}`)
    counts[level] = Number(restart ?? (counts[level] === undefined ? (read(level, 'start') ?? 0) : counts[level] + 1))
    counts.length = level + 1
    const pattern = read(level, 'lvlText')
    requireCertain(pattern !== undefined, 'an unknown list')
    return pattern.replace(/%(\d)/g, (_, place) => {
      const numeral = numerals[read(place - 1, 'numFmt') ?? '']?.(counts[place - 1] ?? Number(read(place - 1, 'start')))
      requireCertain(numeral, 'an unknown numeral')
      return numeral
    })
  }
}

/** Lists the styles whose size, strike or numbering this reader does not follow. `undefined` stands for the defaults. */
function listUncertainStyles(xml: string): Set<string | undefined> {
  const uncertain = new Set<string | undefined>()
  const derived = new Map<string | undefined, (string | undefined)[]>()
  walkXml(xml, {
    open(element) {
      const style = findAncestor(element, 'style')
      const id = readAttribute(style, 'styleId')
      const isDefault = !style || Boolean(readAttribute(style, 'default')?.match(/1|true|on/))
      if (element.name === 'basedOn') derived.getOrInsert(readValue(element), []).push(id)
      const isPale = element.name === 'color' && hasNoContrast({text: readValue(element)})
      if (
        isTiny(element) ||
        isStruck(element) ||
        /^(numId|textFill|framePr)$/.test(element.name) ||
        (isDefault && isPale)
      )
        uncertain.add(isDefault ? undefined : id)
    },
  })
  for (const id of uncertain) for (const child of derived.get(id) ?? []) uncertain.add(child)
  return uncertain
}

function isHidden(element: XmlElement | undefined): boolean {
  return (
    element !== undefined &&
    (/^(del|moveFrom)$/.test(element.name) || Boolean(element.hides) || isHidden(element.parent))
  )
}

/** Marks the run, row or cell that a property hides. Returns whether the property deletes a paragraph's end. */
function markRemoved(element: XmlElement): boolean {
  const {name, parent} = element
  const isRemoval = /^(del|moveFrom|cellDel)$/.test(name) || (name === 'hidden' && isOn(element))
  if (parent?.parent?.name === 'pPr') return isRemoval || (name === 'vanish' && isOn(element))
  if (parent?.parent && /^(r|tr|tc)Pr$/.test(parent.name) && (isRemoval || isTiny(element)))
    parent.parent.hides = {cause: 'hiddenText'}
  return false
}

/** @throws UncertainText, or an error if the file is damaged */
export async function readWordFlow(bytes: Uint8Array): Promise<FlowPage> {
  const parts = await unzipParts(Buffer.from(bytes))
  const read = (name: string) => readXmlPart(parts.get(`word/${name}.xml`) ?? Buffer.alloc(0)) ?? ''
  const body = read('document')
  const styles = read('styles')
  requireCertain(!hasBackdrop('document', body), 'a background')
  const hiddenStyles = listHiddenWordStyles(styles)
  const colourStyles = listWordColourStyles(styles)
  const uncertainStyles = listUncertainStyles(styles)
  requireCertain(!uncertainStyles.has(undefined), 'uncertain defaults')
  const nextNumber = createNumbering(read('numbering'))
  const page: FlowPage = {blocks: [], hasPictures: false}
  const newParagraph = () => ({text: '', list: '0', level: 0, isEndRemoved: false})
  let paragraph = newParagraph()
  let table: Extract<FlowBlock, {kind: 'table'}> | null = null
  let cell: FlowCell & {isMerged?: boolean} = {text: '', columns: 1, rows: 1}
  let column = 0
  const cellsAbove = new Map<number, FlowCell>()
  /** For each field that is open, whether its code is being read instead of its result. */
  const fields: boolean[] = []
  let length = 0

  function add(text: string, element: XmlElement): void {
    const {colours = {}} = element
    if (isHidden(element) || fields.includes(true) || hasNoContrast(colours)) return
    requireCertain(colours.fill !== unknownColour || !hasNoContrast({text: colours.text}), 'white on an unknown fill')
    length += text.length
    requireCertain(length <= flowLimits.characters, 'too long')
    paragraph.text += text
  }

  function endParagraph(element: XmlElement): void {
    const {list, level, isEndRemoved} = paragraph
    const text = cleanLines(paragraph.text)
    const isGone = isHidden(element) || (isEndRemoved && text === '')
    const shown = list === '0' || isGone ? text : `${nextNumber(list, level)} ${text}`
    if (table) cell.text = `${cell.text}\n${shown}`.trim()
    else if (text) page.blocks.push({kind: 'paragraph', text: shown})
    paragraph = newParagraph()
  }

  function endCell(element: XmlElement): void {
    const {isMerged, ...own} = cell
    const above = isMerged && cellsAbove.get(column)
    if (isHidden(element.parent)) return
    if (above) above.rows += 1
    else {
      table?.rows.at(-1)?.push(own)
      cellsAbove.set(column, own)
    }
    column += own.columns
  }

  walkXml(body, {
    open(element) {
      const {name, parent} = element
      // These hold the formatting from before a tracked change.
      if (name.endsWith('Change') || parent?.hides === false) element.hides = false
      if (element.hides === false) return
      requireCertain(!unsupported.test(name) && !isStruck(element) && !(name === 'tbl' && table), name)
      requireCertain(!/^(r|p|tbl)Style$/.test(name) || !uncertainStyles.has(readValue(element)), 'an uncertain style')
      requireCertain(name !== 'trHeight' || readAttribute(element, 'hRule') !== 'exact', 'a row that may cut its text')
      if (name !== 'vanish' || isOn(element)) markHiddenText(element, hiddenStyles)
      markWordColours(element, colourStyles)
      if (markRemoved(element)) paragraph.isEndRemoved = true
      if (name === 'drawing') page.hasPictures = true
      if (name === 'numId') paragraph.list = readValue(element)
      if (name === 'ilvl') paragraph.level = Math.min(Number(readValue(element)) || 0, 8)
      if (name === 'tbl') table = {kind: 'table', rows: []}
      if (name === 'tr') column = 0
      if (name === 'tr') table?.rows.push([])
      if (name === 'tc') cell = {text: '', columns: 1, rows: 1}
      if (name === 'gridSpan') cell.columns = Number(readValue(element)) || 1
      if (name === 'vMerge') cell.isMerged = readValue(element) !== 'restart'
      if (name === 'vertAlign' && readValue(element) === 'superscript' && parent?.parent?.name === 'r')
        add('^', element)
      if (parent?.name === 'r' && Object.hasOwn(signs, name)) add(signs[name] ?? '', element)
      const step = name === 'fldChar' && readAttribute(element, 'fldCharType')
      if (step && step !== 'begin') fields.pop()
      if (step && step !== 'end') fields.push(step === 'begin')
    },
    text: (text, element) => void (element.name === 't' && element.parent?.name === 'r' && add(text, element)),
    close(element) {
      if (element.name === 'p') endParagraph(element)
      if (element.name === 'tc') endCell(element)
      if (element.name === 'tr' && isHidden(element)) table?.rows.pop()
      if (element.name !== 'tbl' || !table) return
      if (table.rows.length > 0) page.blocks.push(table)
      table = null
      cellsAbove.clear()
    },
  })
  requireCertain(page.blocks.length > 0, 'no text')
  return page
}
