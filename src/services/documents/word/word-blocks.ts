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
import {estimateTextWidthInLetters} from '../column-widths.ts'
import {childElements, type DocumentElement, getNodeText, hasClass} from '../elements.ts'
import {cmToTwips, firstLineIndent, fontSizes, letterEmblemHeight, memoEmblemHeight} from '../page-setup.ts'
import {keepOnOnePage, keepWithPrevious, spacerParagraphFormat, type WordBlock} from './word-flow.ts'
import {buildEmblemImageRun, type RunStyle, toTabSeparatedRuns, toWordLines} from './word-runs.ts'
import {estimateLetterWidth, layOutSideBySide, toWordTable} from './word-table.ts'

/** The layout context of a block: its available width, text style and paragraph format. */
export type BlockLayout = {width: number; manner: RunStyle; format?: IParagraphOptions}

const gap = 120
const dotted = {style: BorderStyle.DOTTED, size: 4, space: 1}
const keepTogether = {keepLines: true, keepNext: true}

const paragraphBlock = (paragraph: IParagraphOptions): WordBlock => ({paragraph})

/**
 * Converts document elements to Word blocks.
 * @throws Error if an element is not allowed at its position
 */
export const toWordBlocks = (nodes: readonly DocumentElement[], place: BlockLayout): WordBlock[] =>
  nodes.flatMap((node, at) =>
    isClosing(node, nodes[at + 1]) ? keepWithPrevious(convertElement(node, place)) : convertElement(node, place),
  )

/**
 * Whether an element is a signature or belongs under one, and so must not start a page. `sheet.css` lists the same
 * classes for browsers.
 */
const isClosing = (node: DocumentElement, next: DocumentElement | undefined): boolean =>
  ['sign-line', 'sign-lines', 'sign-foot', 'slip-reference'].some((name) => hasClass(node, name)) ||
  (hasClass(node, 'sign-sample') && (!next || hasClass(next, 'page-break')))

function convertElement(node: DocumentElement, place: BlockLayout): WordBlock[] {
  const inner = (more: Partial<BlockLayout> = {}) => toWordBlocks(childElements(node), {...place, ...more})
  switch (node.tag) {
    // Skip the h1, which exists only for screen readers. The visible title is part of the document's letterhead.
    case 'h1':
      return []
    case 'header':
      return inner({format: hasClass(node, 'sheet-head') ? {alignment: AlignmentType.CENTER} : {}})
    case 'article':
      return inner()
    case 'section':
      return hasClass(node, 'slip') ? keepOnOnePage([horizontalRule(node), ...inner()]) : inner()
    case 'div':
      return convertDiv(node, place)
    case 'h2':
      return convertHeading(node, hasClass(node, 'slip-name'))
    case 'h3':
      return paragraphs(node, {size: fontSizes.text, bold: true}, {heading: HeadingLevel.HEADING_3, ...keepTogether})
    case 'p':
      return convertParagraph(node, place)
    case 'ul':
    case 'ol':
      return hasClass(node, 'paper-list') ? convertManualList(node) : convertList(node)
    case 'dl':
      return convertDefinitionList(node, place)
    case 'table':
      return toWordTable(node, place.width, toWordBlocks)
    default:
      throw new Error(`A paper cannot hold <${node.tag}> there`)
  }
}

function convertDiv(node: DocumentElement, place: BlockLayout): WordBlock[] {
  const [name] = node.classes
  const inner = (more: Partial<BlockLayout> = {}) => toWordBlocks(childElements(node), {...place, ...more})
  if (name === 'page-break') return [paragraphBlock({pageBreakBefore: true, spacing: {after: 0}})]
  if (name === 'garuda-room') return [emblemBlock(node)]
  if (name === 'sign-line') return signature(node, place)
  if (name === 'sign-lines') return layOutSideBySide(childElements(node), 2, place.width, signatureInCell)
  if (name === 'slip-columns') return convertSlipColumns(node, place.width)
  if (name === 'slip-reference')
    return [
      paragraphBlock({...spacerParagraphFormat, ...keepTogether}),
      ...layOutSideBySide(childElements(node), 2, place.width, convertCellContent, [cmToTwips(3.4)]),
    ]
  return inner()
}

/**
 * Builds the emblem image. If there is none, leaves a blank space of the same height, for paper with a pre-printed
 * emblem.
 */
function emblemBlock(node: DocumentElement): WordBlock {
  const [emblem] = childElements(node)
  if (!emblem) return paragraphBlock({spacing: {line: letterEmblemHeight, lineRule: LineRuleType.EXACT}})
  return paragraphBlock({children: [buildEmblemImageRun(emblem, letterEmblemHeight)], alignment: AlignmentType.CENTER})
}

/** Builds a memorandum's title line: the title centred, and the emblem at the left margin. */
function nameWithEmblem(name: string, emblem: DocumentElement, width: number): WordBlock {
  const runs = toWordLines([name], {size: fontSizes.name, bold: true}).flat()
  return paragraphBlock({
    children: [buildEmblemImageRun(emblem, memoEmblemHeight), new TextRun({children: [new Tab()]}), ...runs],
    heading: HeadingLevel.TITLE,
    alignment: AlignmentType.LEFT,
    tabStops: [{type: TabStopType.CENTER, position: Math.round(width / 2)}],
    spacing: {after: gap},
  })
}

const convertCellContent = (node: DocumentElement, width: number): WordBlock[] =>
  node.tag === 'img'
    ? paragraphs({...node, children: [node]}, {size: fontSizes.text}, {})
    : toWordBlocks([node], {width, manner: {size: fontSizes.table}})

const signatureInCell = (node: DocumentElement, width: number) =>
  signature(node, {width, manner: {size: fontSizes.text}}, 0)

function convertSlipCell(node: DocumentElement, width: number): WordBlock[] {
  if (hasClass(node, 'sign-line')) return signatureInCell(node, width)
  return hasClass(node, 'slip-step') || hasClass(node, 'slip-reference')
    ? childElements(node).flatMap((child) => convertSlipCell(child, width))
    : convertCellContent(node, width)
}

/** Puts two steps of a routing slip in a row. The QR code and its text fill the spare cell, or else a row of their own. */
function convertSlipColumns(node: DocumentElement, width: number): WordBlock[] {
  const cells = childElements(node).flatMap((child, at) =>
    hasClass(child, 'slip-reference') && at % 2 === 0 ? childElements(child) : child,
  )
  return keepWithPrevious(layOutSideBySide(cells, 2, width, convertSlipCell))
}

/** A signature, centred in the right half of the page. A page break never splits it. */
function signature(node: DocumentElement, {width}: BlockLayout, left = Math.round(width * 0.44)): WordBlock[] {
  const rows = childElements(node).map(withoutLastBreak)
  // No extra space is added if an empty line already leaves room to sign. Side-by-side signatures always get the space,
  // so that they stay level.
  const hasRoom = left > 0 && rows[0]?.children.length === 1 && getNodeText(rows[0]) === ''
  return rows.flatMap((each, at) =>
    paragraphs(
      each,
      {size: fontSizes.text, white: 'all'},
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

/** The line above a routing slip. It takes less room above a slip with columns. */
const horizontalRule = (slip: DocumentElement) =>
  paragraphBlock({
    ...(childElements(slip).some((child) => hasClass(child, 'slip-columns')) && spacerParagraphFormat),
    border: {bottom: {style: BorderStyle.SINGLE, size: 8, space: 1}},
    keepNext: true,
  })

function convertHeading(node: DocumentElement, isName: boolean): WordBlock[] {
  const format: IParagraphOptions = isName
    ? {
        heading: HeadingLevel.HEADING_1,
        alignment: AlignmentType.CENTER,
        spacing: {before: gap, after: gap},
      }
    : {heading: HeadingLevel.HEADING_2, spacing: {before: gap * 2}}
  return paragraphs(node, {size: isName ? fontSizes.title : fontSizes.text, bold: true}, {...format, ...keepTogether})
}

function convertParagraph(node: DocumentElement, {width, manner, format = {}}: BlockLayout): WordBlock[] {
  const [name] = node.classes
  const emblem = childElements(node).find((child) => hasClass(child, 'emblem'))
  if (emblem) return [nameWithEmblem(getNodeText(node), emblem, width)]
  if (hasClass(node, 'hanging')) return [convertHangingLine(node, manner)]
  switch (name) {
    case undefined:
    case 'quiet':
    case 'sign-off':
    case 'slip-how':
      return paragraphs(node, manner, {...format, spacing: {after: format.alignment ? 0 : gap / 2}})
    case 'sign-foot':
      // Put all lines of the footer into one paragraph, so that they stay on the same page.
      return [
        paragraphBlock({children: toTabSeparatedRuns([node], {...manner, size: fontSizes.table}), keepLines: true}),
      ]
    case 'urgency':
      return paragraphs(node, {size: fontSizes.urgency, bold: true}, {style: 'Urgency', ...keepTogether})
    case 'draft-mark':
      return paragraphs(node, {size: fontSizes.title, bold: true}, {alignment: AlignmentType.CENTER, ...keepTogether})
    case 'slip-choices':
      return paragraphs(node, manner, {...keepTogether, spacing: {after: gap / 2}})
    case 'paper-text':
      return bodyText(node, manner)
    case 'memo-name':
      return paragraphs(
        node,
        {...manner, size: format.alignment ? fontSizes.title : fontSizes.name, bold: true},
        {heading: HeadingLevel.TITLE, alignment: AlignmentType.CENTER, spacing: {after: gap}},
      )
    case 'memo-line':
    case 'letter-line': {
      const middle = Math.round(width / 2)
      const stops = name === 'letter-line' ? letterStops(node, middle) : memoStops(middle)
      return [
        paragraphBlock({children: toTabSeparatedRuns(node.children, manner), ...stops, spacing: {after: gap / 2}}),
      ]
    }
    case 'letter-date':
    case 'sign-sample':
      return paragraphs(node, manner, {alignment: AlignmentType.CENTER, spacing: {after: gap}})
    case 'form-name':
      return paragraphs(node, manner, {alignment: AlignmentType.RIGHT})
    case 'slip-blank':
      // The `between` border is needed, because Word otherwise merges adjacent paragraphs with equal borders into one
      // box.
      return [paragraphBlock({border: {bottom: dotted, between: dotted}, spacing: {before: gap}})]
    default:
      throw new Error(`A paper cannot hold <p class="${name}"> there`)
  }
}

/** Converts a label and its text to one paragraph, in which every line of the text begins after the label. */
function convertHangingLine(node: DocumentElement, manner: RunStyle): WordBlock {
  const isFoot = hasClass(node, 'sign-foot')
  const size = isFoot ? fontSizes.table : manner.size
  const [label = node, ...text] = childElements(node)
  const left = Math.round(estimateTextWidthInLetters(getNodeText(label)) * estimateLetterWidth(size) + cmToTwips(0.4))
  return paragraphBlock({
    children: toTabSeparatedRuns([{...label, children: [label]}, ...text], {...manner, size}),
    indent: {left, hanging: left},
    tabStops: [leftAt(left)],
    ...(isFoot ? {keepLines: true} : {spacing: {after: gap / 2}}),
  })
}

const leftAt = (position: number) => ({type: TabStopType.LEFT, position})

/**
 * Returns the tab stops for the line of a memorandum's header that holds its number and date. If the number is left
 * blank for handwriting, the first stop marks the end of the blank. Otherwise it marks where the date begins.
 */
const memoStops = (middle: number) => ({tabStops: [leftAt(middle - cmToTwips(0.3)), leftAt(middle)]})

/**
 * Returns the indent and tab stops of a letter's head line, so that the sender's name wraps to the right of the emblem.
 */
function letterStops(node: DocumentElement, middle: number) {
  const hasBlank = childElements(node).some(({children}) => children.some((each) => hasClass(each, 'memo-blank')))
  const left = middle + cmToTwips(1.5)
  return {indent: {left, hanging: left}, tabStops: [...(hasBlank ? [leftAt(cmToTwips(4.5))] : []), leftAt(left)]}
}

/** Converts body text to one paragraph per line, dropping trailing empty lines. Only the first line is indented. */
function bodyText(node: DocumentElement, manner: RunStyle): WordBlock[] {
  const lines = toWordLines(node.children, {...manner, white: 'lines'})
  while (lines.at(-1)?.length === 0) lines.pop()
  const level = [1, 2, 3].find((each) => hasClass(node, `indent-${each}`)) ?? 0
  return lines.map((children, at) =>
    paragraphBlock({
      children,
      alignment: AlignmentType.THAI_DISTRIBUTE,
      indent: {firstLine: at === 0 ? firstLineIndent : 0, ...(level > 0 && {left: level * cmToTwips(0.9)})},
      spacing: {after: at === lines.length - 1 ? gap : 0},
      ...(hasClass(node, 'paper-label') && {keepNext: true, spacing: {after: 0}}),
    }),
  )
}

const paragraphs = (node: DocumentElement, manner: RunStyle, format: IParagraphOptions): WordBlock[] =>
  toWordLines(node.children, manner).map((children) => paragraphBlock({...format, children}))

/**
 * Converts an HTML definition list to Word paragraphs, each with a bold label and its value. The values line up in a
 * column just after the longest label.
 */
function convertDefinitionList(list: DocumentElement, {width}: BlockLayout): WordBlock[] {
  const rows = childElements(list).map((row) => {
    const [label, value] = childElements(row)
    if (row.tag !== 'div' || label?.tag !== 'dt' || value?.tag !== 'dd')
      throw new Error('A fact is a label and its value')
    return {label, value}
  })
  const longest = Math.max(...rows.map(({label}) => estimateTextWidthInLetters(getNodeText(label))))
  const left = Math.round(
    Math.min(width * 0.75, Math.max(cmToTwips(4), longest * estimateLetterWidth(fontSizes.text) + cmToTwips(0.5))),
  )
  return rows.map(({label, value}, at) =>
    paragraphBlock({
      children: toTabSeparatedRuns([{...label, children: [{...label, tag: 'strong'}]}, value], {size: fontSizes.text}),
      indent: {left, hanging: left},
      tabStops: [{type: TabStopType.LEFT, position: left}],
      spacing: {after: at === rows.length - 1 ? gap : 0},
    }),
  )
}

/** Converts a list to Word paragraphs with automatic numbers or bullets. Numbering restarts in every list. */
function convertList(list: DocumentElement): WordBlock[] {
  return childElements(list).flatMap((item, at) => {
    const numbering = {reference: list.tag, level: 0, restart: at === 0, custom: true}
    return paragraphs(item, {size: fontSizes.text}, {numbering})
  })
}

/**
 * Converts a list whose items contain their own markers. Word's automatic numbering is not used, so that the markers
 * stay as entered.
 */
function convertManualList(list: DocumentElement): WordBlock[] {
  const step = cmToTwips(0.8)
  return childElements(list).map((item, at, {length}) => {
    const depth = Number(item.classes[0]?.replace('depth-', ''))
    const hanging = Math.max(
      step,
      Math.round(
        (estimateTextWidthInLetters(getNodeText(item.children[0] ?? '')) + 0.5) * estimateLetterWidth(fontSizes.text),
      ),
    )
    const left = firstLineIndent + depth * step + hanging
    return paragraphBlock({
      children: toTabSeparatedRuns(item.children, {size: fontSizes.text}),
      indent: {left, hanging},
      tabStops: [leftAt(left)],
      spacing: {after: at === length - 1 ? gap : 0},
    })
  })
}
