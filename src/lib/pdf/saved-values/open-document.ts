// Replaces the fields and formulas of an OpenDocument file by their saved text.

/** The elements of the text namespace whose children are running text. */
const paragraphs = /^(p|h|span|a|meta|meta-field|ruby-base)$/
/** The elements of running text that are not fields. Everything else of the text namespace in running text is one. */
const notFields =
  /^(span|a|s|tab|line-break|soft-page-break|note|ruby|meta|number|script|placeholder|(bookmark|change|.*-mark).*)$/
/** The fields that a header or footer shows anew on every page, so that their one saved text is not their value. */
const pageFields = /^(page-(number|count|continuation|variable-[gs]et)|sheet-name|chapter)$/
/** What LibreOffice Calc saves in a header for a date, a time or a title, which it fills in only when it prints. */
const placeholder = /^(\?{3}|[0/.:-]{8,10})$/

/** Matches content that is shown or hidden by a condition, which LibreOffice would evaluate again. */
const conditionalContent = /<\w+:hidden-(paragraph|text)\s|:display=["']condition["']/

const tagWithText = /<(\/?)([\w.:-]+)((?:"[^"<]*"|'[^'<]*'|[^<>"'])*)>([^<]*)/g

function freezeFields(xml: string, prefix: string): string {
  const open: {name: string; isField: boolean}[] = []
  let isRepeated = false
  return xml.replace(tagWithText, (whole, closing: string, qualified: string, attributes: string, text: string) => {
    if (qualified.endsWith(':master-styles')) isRepeated = !closing
    if (closing) return open.pop()?.isField ? text : whole
    const name = qualified.startsWith(prefix) ? qualified.slice(prefix.length) : ''
    const isEmpty = attributes.endsWith('/')
    const followsPage = pageFields.test(name) && (isRepeated || isEmpty)
    const isField = name !== '' && paragraphs.test(open.at(-1)?.name ?? '') && !notFields.test(name) && !followsPage
    if (!isEmpty) open.push({name, isField})
    if (!isField) return whole
    const isInvisible = /:display=["']none/.test(attributes) || (isRepeated && placeholder.test(text))
    return isInvisible && !isEmpty ? '' : text
  })
}

/** Matches a cell's start tag, and looks ahead for its end or its text. */
const formulaCell = /<\w+:(?:covered-)?table-cell\s(?:"[^"<]*"|'[^'<]*'|[^<>"'])*>(?=\s*(?:(<\/)|<\w+:p>([^<]+))?)/g
const attributesNamed = (names: string) => new RegExp(`\\s\\w+:(?:${names})=(?:"[^"]*"|'[^']*')`, 'g')
const formulaAttributes = attributesNamed('formula|number-matrix-\\w+-spanned')
const valueAttributes = attributesNamed('value-type|(?:\\w+-)?value')

function freezeCell(tag: string, isEmpty: boolean, mayBeNumber: boolean): string {
  if (!/\s\w+:formula=/.test(tag)) return tag
  if (isEmpty && !/:value-type=/.test(tag)) throw new Error('a formula without a saved result')
  const cell = tag.replace(formulaAttributes, '')
  // Without a value, the cell shows its saved text. A number in a sheet keeps its value for charts and alignment.
  const needsValue = isEmpty || (mayBeNumber && /:value-type=["'](float|currency|percentage)/.test(tag))
  return needsValue ? cell : cell.replace(valueAttributes, '')
}

/**
 * Freezes the fields, formulas and pivot tables in one part of an OpenDocument file.
 * @throws if a value cannot be printed as it was saved
 */
export function freezeOpenDocument(xml: string): string {
  const prefix = /xmlns:([\w.-]+)=["']urn:oasis:names:tc:opendocument:xmlns:text:/.exec(xml)?.[1]
  if (prefix === undefined) return xml
  if (conditionalContent.test(xml)) throw new Error('conditional content')
  const isSpreadsheet = /<\w+:spreadsheet[\s>]/.test(xml)
  return freezeFields(xml, `${prefix}:`)
    .replace(formulaCell, (tag, end?: string, text = '0') =>
      freezeCell(tag, tag.endsWith('/>') || Boolean(end), isSpreadsheet && !/^[A-Z]+$/.test(text)),
    )
    .replace(/<(\w+:data-pilot-tables)>.*?<\/\1>/gs, '')
}
