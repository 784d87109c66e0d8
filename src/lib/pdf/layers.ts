// Removes the content of hidden layers from a PDF. Switching them off in the combined PDF would not be enough, because
// some viewers do not support layers.
import {deflateSync} from 'node:zlib'
import {PDFArray, PDFDict, type PDFDocument, PDFRawStream} from '@cantoo/pdf-lib'
import {
  decodePageContent,
  decodePdfStream,
  getPdfEntry,
  listVisibleAnnotations,
  type PdfEntry,
  pdfName,
  readPdfList,
  readPdfString,
} from './objects.ts'

const hasLayers = (pdf: PDFDocument): boolean => getPdfEntry(pdf.catalog, 'OCProperties') !== undefined

/**
 * Whether optional PDF content is visible when the file is opened. Accepts a single layer, a membership dictionary (a
 * rule over several layers), or a Boolean expression over layers.
 */
function isLayerVisible(layer: PdfEntry, settings: PdfEntry): boolean {
  const statesOf = (list: PdfEntry) =>
    readPdfList(list).flatMap((each) =>
      each instanceof PDFDict || each instanceof PDFArray ? isLayerVisible(each, settings) : [],
    )
  if (layer instanceof PDFArray) return evaluateVisibilityRule(readPdfString(layer.lookup(0)), statesOf(layer))
  if (getPdfEntry(layer, 'VE')) return isLayerVisible(getPdfEntry(layer, 'VE'), settings)
  if (getPdfEntry(layer, 'OCGs'))
    return evaluateVisibilityRule(readPdfString(getPdfEntry(layer, 'P')), statesOf(getPdfEntry(layer, 'OCGs')))
  if (getPdfEntry(layer, 'Type') !== pdfName('OCG')) return true
  const isIn = (key: string) => readPdfList(getPdfEntry(settings, key)).some((each) => each === layer)
  if (isIn('OFF') || getPdfEntry(layer, 'Usage', 'View', 'ViewState') === pdfName('OFF')) return false
  return isIn('ON') || getPdfEntry(settings, 'BaseState') !== pdfName('OFF')
}

function evaluateVisibilityRule(rule: string, states: readonly boolean[]): boolean {
  if (rule === 'And' || rule === 'AllOn') return !states.includes(false)
  if (rule === 'Not' || rule === 'AllOff') return !states.includes(true)
  return states.length === 0 || states.includes(rule !== 'AnyOff')
}

/**
 * Removes the content of hidden layers from a PDF in place. Returns false if the result would look different from the
 * original in a viewer.
 */
export function removeHiddenLayers(pdf: PDFDocument): boolean {
  if (!hasLayers(pdf)) return true
  const {context} = pdf
  const settings = getPdfEntry(pdf.catalog, 'OCProperties', 'D')
  let isFaithful = true

  /** Returns a content stream without its hidden layers, or null if nothing in it is hidden. */
  function shownPart(resources: PdfEntry, read: () => Buffer): PDFRawStream | null {
    // A form XObject without resources inherits its layers from whichever page draws it.
    if (!resources && read().includes('/OC')) isFaithful = false
    const properties = getPdfEntry(resources, 'Properties')
    if (!(properties instanceof PDFDict)) return null
    const hidden = properties.keys().filter((key) => !isLayerVisible(properties.lookup(key), settings))
    if (hidden.length === 0) return null
    const {content, movesText} = removeLayersFromContentStream(
      read().toString('latin1'),
      new Set(hidden.map(readPdfString)),
    )
    if (movesText) isFaithful = false
    return context.stream(deflateSync(Buffer.from(content, 'latin1')), {Filter: 'FlateDecode'})
  }

  for (const [ref, object] of context.enumerateIndirectObjects()) {
    if (!(object instanceof PDFRawStream)) continue
    const {dict} = object
    const shown = getPdfEntry(dict, 'BBox') && shownPart(getPdfEntry(dict, 'Resources'), () => decodePdfStream(object))
    if (!isLayerVisible(getPdfEntry(dict, 'OC'), settings))
      context.assign(ref, context.stream('', {Subtype: 'Form', BBox: [0, 0, 1, 1]}))
    else if (shown) {
      dict.set(pdfName('Filter'), pdfName('FlateDecode'))
      dict.delete(pdfName('DecodeParms'))
      context.assign(ref, PDFRawStream.of(dict, shown.contents))
    }
    dict.delete(pdfName('OC'))
  }
  for (const page of pdf.getPages()) {
    const shown = shownPart(page.node.Resources(), () => decodePageContent(page))
    if (shown) page.node.set(pdfName('Contents'), context.register(shown))
    const annotations = listVisibleAnnotations(page).filter((each) => isLayerVisible(getPdfEntry(each, 'OC'), settings))
    page.node.set(pdfName('Annots'), context.obj(annotations))
  }
  // Remove the visibility rules. All layers are on in the combined PDF, which would hide content that is shown only
  // while a layer is off.
  for (const [, object] of context.enumerateIndirectObjects())
    if (object instanceof PDFDict && getPdfEntry(object, 'Type') === pdfName('OCMD'))
      for (const key of ['P', 'VE']) object.delete(pdfName(key))
  return isFaithful
}

/** Yields the operations of a content stream, each with its operator, its name operands and its source text. */
export function* parseOperations(content: string) {
  const tokens = /%[^\r\n]*|\(|<[\da-fA-F\s]*>|\/[^\0\t-\r ()<>[\]/%]*|[A-Za-z'"][A-Za-z*]*/g
  let start = 0
  let names: string[] = []
  for (let match = tokens.exec(content); match; match = tokens.exec(content)) {
    const [token] = match
    if (token === '(') tokens.lastIndex = endOfString(content, tokens.lastIndex)
    if (token === 'BI') tokens.lastIndex = endOfPicture(content, tokens.lastIndex)
    if (token.startsWith('/'))
      names.push(token.slice(1).replace(/#([\da-f]{2})/gi, (_, hex) => Buffer.from(hex, 'hex').toString('latin1')))
    if (/^(?:[%(</]|true|false|null)/.test(token)) continue
    yield {operator: token, names, text: content.slice(start, tokens.lastIndex)}
    start = tokens.lastIndex
    names = []
  }
}

function endOfString(content: string, start: number): number {
  let at = start
  for (let depth = 1; depth > 0 && at < content.length; at += 1) {
    if (content[at] === '\\') at += 1
    else if (content[at] === '(') depth += 1
    else if (content[at] === ')') depth -= 1
  }
  return at
}

/**
 * Finds the end of an inline image. It has no declared length and its data may contain 'EI', so the real end marker is
 * recognised by the text that follows it.
 */
function endOfPicture(content: string, start: number): number {
  const end = /EI(?=[\t-\r ](?:[\t-\r -~]{10}|[\t-\r -~]*(?:\(|$)))/g
  end.lastIndex = start
  return end.test(content) ? end.lastIndex : content.length
}

const showsText = /^(?:Tj|TJ|'|")$/
const placesText = /^(?:BT|Td|TD|Tm|T\*|'|")$/

/**
 * Rewrites a PDF drawing operation in a hidden layer so that it paints nothing. Changes of colour, clipping and
 * position are kept, because they affect the content that follows.
 */
function suppressPainting(operator: string, text: string): string {
  if (/^(?:[SsF]|[fBb]\*?)$/.test(operator)) return ' n '
  if (/^(?:Do|sh|BI)$/.test(operator)) return ' '
  if (operator === 'BDC') return ' /Hidden BMC '
  return showsText.test(operator) ? text.replace(/[(<].*[)>]/s, '()') : text
}

/**
 * Rewrites a PDF content stream so that the `hidden` layers draw nothing. `movesText` is true if this may shift visible
 * text. That happens when the text starts where hidden text ended, because that position depends on font metrics and is
 * lost.
 */
export function removeLayersFromContentStream(
  source: string,
  hidden: ReadonlySet<string>,
): {content: string; movesText: boolean} {
  const open: boolean[] = []
  let content = ''
  let followsHidden = false
  let movesText = false
  for (const {operator, names, text} of parseOperations(source)) {
    if (operator === 'BDC' || operator === 'BMC')
      open.push(open.at(-1) || (names[0] === 'OC' && hidden.has(names[1] ?? '')))
    const isHidden = open.at(-1) ?? false
    content += isHidden ? suppressPainting(operator, text) : text
    if (operator === 'EMC') open.pop()
    if (placesText.test(operator)) followsHidden = false
    if (!showsText.test(operator)) continue
    if (isHidden) followsHidden = true
    else if (followsHidden) movesText = true
  }
  return {content, movesText}
}
