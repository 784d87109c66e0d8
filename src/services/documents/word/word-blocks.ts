// Turns the elements of a document into Word's paragraphs and tables.
import {
  AlignmentType,
  BorderStyle,
  HeadingLevel,
  type IParagraphOptions,
  LineRuleType,
  Tab,
  TabStopType,
  TextRun,
} from 'docx'
import {textWidth} from '../column-widths.ts'
import {type DocumentElement, elementsIn, hasClass, textOf} from '../elements.ts'
import {cm, firstLine, garuda, size as sizes, smallGaruda} from '../page-setup.ts'
import {type Block, clinging, narrowGap, onOnePage} from './word-flow.ts'
import {apart, emblemOf, linesOf, type Manner} from './word-runs.ts'
import {besideEachOther, letterOf, tableOf} from './word-table.ts'

/** The layout context of a block: its available width, text style and paragraph format. */
export type Place = {width: number; manner: Manner; format?: IParagraphOptions}

const gap = 120
const dotted = {style: BorderStyle.DOTTED, size: 4, space: 1}
const together = {keepLines: true, keepNext: true}

const rowOf = (paragraph: IParagraphOptions): Block => ({paragraph})

/**
 * Converts document elements to Word blocks.
 * @throws Error if an element is not allowed at its position
 */
export const blocksOf = (nodes: readonly DocumentElement[], place: Place): Block[] =>
  nodes.flatMap((node, at) => (isClosing(node, nodes[at + 1]) ? clinging(blockOf(node, place)) : blockOf(node, place)))

/**
 * Whether an element is a signature or belongs under one, and so must not start a page. `sheet.css` lists the same
 * classes for browsers.
 */
const isClosing = (node: DocumentElement, next: DocumentElement | undefined): boolean =>
  ['sign-line', 'sign-lines', 'sign-foot', 'slip-reference'].some((name) => hasClass(node, name)) ||
  (hasClass(node, 'sign-sample') && (!next || hasClass(next, 'page-break')))

function blockOf(node: DocumentElement, place: Place): Block[] {
  const inner = (more: Partial<Place> = {}) => blocksOf(elementsIn(node), {...place, ...more})
  switch (node.tag) {
    // The h1 is only for screen readers; a document has a head of its own.
    case 'h1':
      return []
    case 'header':
      return inner({format: hasClass(node, 'sheet-head') ? {alignment: AlignmentType.CENTER} : {}})
    case 'article':
      return inner()
    case 'section':
      return hasClass(node, 'slip') ? onOnePage([rule(), ...inner()]) : inner()
    case 'div':
      return divisionOf(node, place)
    case 'h2':
      return headingOf(node, hasClass(node, 'slip-name'))
    case 'h3':
      return paragraphs(node, {size: sizes.text, bold: true}, {heading: HeadingLevel.HEADING_3, ...together})
    case 'p':
      return paragraphOf(node, place)
    case 'ul':
    case 'ol':
      return hasClass(node, 'paper-list') ? typedListOf(node) : listOf(node)
    case 'dl':
      return factsOf(node, place)
    case 'table':
      return tableOf(node, place.width, blocksOf)
    default:
      throw new Error(`A paper cannot hold <${node.tag}> there`)
  }
}

function divisionOf(node: DocumentElement, place: Place): Block[] {
  const [name] = node.classes
  const inner = (more: Partial<Place> = {}) => blocksOf(elementsIn(node), {...place, ...more})
  if (name === 'page-break') return [rowOf({pageBreakBefore: true, spacing: {after: 0}})]
  if (name === 'garuda-room') return [garudaRoom(node)]
  if (name === 'sign-line') return signature(node, place)
  if (name === 'sign-lines') return besideEachOther(elementsIn(node), 2, place.width, signatureInCell)
  if (name === 'slip-reference')
    return [rowOf({...narrowGap, ...together}), ...besideEachOther(elementsIn(node), 2, place.width, inCell, [cm(3.4)])]
  return inner()
}

/** The emblem, or a gap of its height for printed stationery. */
function garudaRoom(node: DocumentElement): Block {
  const [emblem] = elementsIn(node)
  if (!emblem) return rowOf({spacing: {line: garuda, lineRule: LineRuleType.EXACT}})
  return rowOf({children: [emblemOf(emblem, garuda)], alignment: AlignmentType.CENTER})
}

/** Builds a memorandum's title line: the title centred, and the emblem at the left margin. */
function nameWithEmblem(name: string, emblem: DocumentElement, width: number): Block {
  const runs = linesOf([name], {size: sizes.name, bold: true}).flat()
  return rowOf({
    children: [emblemOf(emblem, smallGaruda), new TextRun({children: [new Tab()]}), ...runs],
    heading: HeadingLevel.TITLE,
    alignment: AlignmentType.LEFT,
    tabStops: [{type: TabStopType.CENTER, position: Math.round(width / 2)}],
    spacing: {after: gap},
  })
}

const inCell = (node: DocumentElement, width: number): Block[] =>
  node.tag === 'img'
    ? paragraphs({...node, children: [node]}, {size: sizes.text}, {})
    : blocksOf([node], {width, manner: {size: sizes.table}})

const signatureInCell = (node: DocumentElement, width: number) =>
  signature(node, {width, manner: {size: sizes.text}}, 0)

/** A signature, centred in the right half of the page. A page break never splits it. */
function signature(node: DocumentElement, {width}: Place, left = Math.round(width * 0.44)): Block[] {
  const rows = elementsIn(node).map(withoutLastBreak)
  // No extra space is added if an empty line already leaves room to sign. Side-by-side signatures always get the space,
  // so that they stay level.
  const hasRoom = left > 0 && rows[0]?.children.length === 1 && textOf(rows[0]) === ''
  return rows.flatMap((each, at) =>
    paragraphs(
      each,
      {size: sizes.text, white: 'all'},
      {
        alignment: AlignmentType.CENTER,
        indent: {left},
        keepLines: true,
        keepNext: at < rows.length - 1,
        spacing: {before: at === 0 && !hasRoom ? 480 : 0, after: hasClass(each, 'sign-off') ? 900 : 0},
      },
    ),
  )
}

/** Removes a paragraph's trailing `<br>`. Browsers ignore it, but Word would add an empty line. */
function withoutLastBreak(node: DocumentElement): DocumentElement {
  const last = node.children.at(-1)
  return typeof last === 'object' && last.tag === 'br' ? {...node, children: node.children.slice(0, -1)} : node
}

/** A line across the page. */
const rule = () => rowOf({border: {bottom: {style: BorderStyle.SINGLE, size: 8, space: 1}}, keepNext: true})

function headingOf(node: DocumentElement, isName: boolean): Block[] {
  const format: IParagraphOptions = isName
    ? {
        heading: HeadingLevel.HEADING_1,
        alignment: AlignmentType.CENTER,
        spacing: {before: gap, after: gap},
      }
    : {heading: HeadingLevel.HEADING_2, spacing: {before: gap * 2}}
  return paragraphs(node, {size: isName ? sizes.title : sizes.text, bold: true}, {...format, ...together})
}

function paragraphOf(node: DocumentElement, {width, manner, format = {}}: Place): Block[] {
  const [name] = node.classes
  const emblem = elementsIn(node).find((child) => hasClass(child, 'emblem'))
  if (emblem) return [nameWithEmblem(textOf(node), emblem, width)]
  switch (name) {
    case undefined:
    case 'quiet':
    case 'sign-off':
    case 'slip-how':
      return paragraphs(node, manner, {...format, spacing: {after: format.alignment ? 0 : gap / 2}})
    case 'sign-foot':
      // The lines make one paragraph, so that a page break cannot part them.
      return [rowOf({children: apart([node], {...manner, size: sizes.table}), keepLines: true})]
    case 'urgency':
      return paragraphs(node, {size: sizes.urgency, bold: true}, {style: 'Urgency', ...together})
    case 'draft-mark':
      return paragraphs(node, {size: sizes.title, bold: true}, {alignment: AlignmentType.CENTER, ...together})
    case 'slip-choices':
      return paragraphs(node, manner, {...together, spacing: {after: gap / 2}})
    case 'paper-text':
      return bodyText(node, manner)
    case 'memo-name':
      return paragraphs(
        node,
        {...manner, size: format.alignment ? sizes.title : sizes.name, bold: true},
        {heading: HeadingLevel.TITLE, alignment: AlignmentType.CENTER, spacing: {after: gap}},
      )
    case 'memo-line':
    case 'letter-line': {
      const middle = Math.round(width / 2)
      const stops = name === 'letter-line' ? letterStops(node, middle) : memoStops(middle)
      return [rowOf({children: apart(node.children, manner), ...stops, spacing: {after: gap / 2}})]
    }
    case 'letter-date':
    case 'sign-sample':
      return paragraphs(node, manner, {alignment: AlignmentType.CENTER, spacing: {after: gap}})
    case 'form-name':
      return paragraphs(node, manner, {alignment: AlignmentType.RIGHT})
    case 'slip-blank':
      // The `between` border is needed, because Word otherwise merges adjacent paragraphs with equal borders into one
      // box.
      return [rowOf({border: {bottom: dotted, between: dotted}, spacing: {before: gap}})]
    default:
      throw new Error(`A paper cannot hold <p class="${name}"> there`)
  }
}

const leftAt = (position: number) => ({type: TabStopType.LEFT, position})

/**
 * Returns the tab stops of a memorandum's head line. The first ends the blank for the number or, after a printed
 * number, positions the date.
 */
const memoStops = (middle: number) => ({tabStops: [leftAt(middle - cm(0.3)), leftAt(middle)]})

/**
 * Returns the indent and tab stops of a letter's head line, so that the sender's name wraps to the right of the emblem.
 */
function letterStops(node: DocumentElement, middle: number) {
  const hasBlank = elementsIn(node).some(({children}) => children.some((each) => hasClass(each, 'memo-blank')))
  const left = middle + cm(1.5)
  return {indent: {left, hanging: left}, tabStops: [...(hasBlank ? [leftAt(cm(4.5))] : []), leftAt(left)]}
}

/** Converts body text to one paragraph per line, dropping trailing empty lines. Only the first line is indented. */
function bodyText(node: DocumentElement, manner: Manner): Block[] {
  const lines = linesOf(node.children, {...manner, white: 'lines'})
  while (lines.at(-1)?.length === 0) lines.pop()
  return lines.map((children, at) =>
    rowOf({
      children,
      alignment: AlignmentType.THAI_DISTRIBUTE,
      indent: {firstLine: at === 0 ? firstLine : 0},
      spacing: {after: at === lines.length - 1 ? gap : 0},
      ...(hasClass(node, 'paper-label') && {keepNext: true, spacing: {after: 0}}),
    }),
  )
}

const paragraphs = (node: DocumentElement, manner: Manner, format: IParagraphOptions): Block[] =>
  linesOf(node.children, manner).map((children) => rowOf({...format, children}))

/** Labels with their values, which are aligned beside the longest label. */
function factsOf(list: DocumentElement, {width}: Place): Block[] {
  const rows = elementsIn(list).map((row) => {
    const [label, value] = elementsIn(row)
    if (row.tag !== 'div' || label?.tag !== 'dt' || value?.tag !== 'dd')
      throw new Error('A fact is a label and its value')
    return {label, value}
  })
  const longest = Math.max(...rows.map(({label}) => textWidth(textOf(label))))
  const left = Math.round(Math.min(width * 0.75, Math.max(cm(4), longest * letterOf(sizes.text) + cm(0.5))))
  return rows.map(({label, value}, at) =>
    rowOf({
      children: apart([{...label, children: [{...label, tag: 'strong'}]}, value], {size: sizes.text}),
      indent: {left, hanging: left},
      tabStops: [{type: TabStopType.LEFT, position: left}],
      spacing: {after: at === rows.length - 1 ? gap : 0},
    }),
  )
}

/** Converts a list to Word paragraphs with automatic numbers or bullets. Numbering restarts in every list. */
function listOf(list: DocumentElement): Block[] {
  return elementsIn(list).flatMap((item, at) => {
    const numbering = {reference: list.tag, level: 0, restart: at === 0, custom: true}
    return paragraphs(item, {size: sizes.text}, {numbering})
  })
}

/**
 * Converts a list whose items contain their own markers. Word's automatic numbering is not used, so that the markers
 * stay as entered.
 */
function typedListOf(list: DocumentElement): Block[] {
  const step = cm(0.8)
  return elementsIn(list).map((item, at, {length}) => {
    const depth = Number(item.classes[0]?.replace('depth-', ''))
    const hanging = Math.max(step, Math.round((textWidth(textOf(item.children[0] ?? '')) + 0.5) * letterOf(sizes.text)))
    const left = firstLine + depth * step + hanging
    return rowOf({
      children: apart(item.children, {size: sizes.text}),
      indent: {left, hanging},
      tabStops: [leftAt(left)],
      spacing: {after: at === length - 1 ? gap : 0},
    })
  })
}
