// Replaces the fields of a Word document by their saved text, so that LibreOffice has nothing to calculate.

/** The fields that a header or footer shows anew on every page, so that their one saved text is not their value. */
const pageFields = /^(PAGE|NUMPAGES|SECTIONPAGES|SECTION)$/
/** The fields that have no saved text and calculate nothing: their code says what they show. */
const literalFields = /^(FORMCHECKBOX|FORMDROPDOWN|SYMBOL|MACROBUTTON|ADVANCE)$/
/** The fields that Word calculates without saving a text. */
const unsavedFields = /^(EQ|AUTONUM\w*|LISTNUM)$/

/** Matches the tags of fields, and the content that can be part of a field's code. */
const fieldMarkup =
  /<\/?(?:\w+:)?fldSimple\b(?:"[^"]*"|'[^']*'|[^<>"'])*>|<((?:\w+:)?(?:fldChar|instrText|t))(?:\s[^<>]*?)?(?:\/>|>(.*?)<\/\1>)|<(?:\w+:)?(?:tab|br)\/>/gs

/** Matches the settings from which LibreOffice would fill a content control again. */
const contentControlSource = /<((?:\w+:)?(?:dataBinding|date|dropDownList|comboBox))(?:\s[^<>]*?)?(?:\/>|>.*?<\/\1>)/gs

/** `markup` holds the positions of the field's own tags and of its code. */
type Field = {code: string; isInCode: boolean; hasText: boolean; markup: number[]; withinCode: boolean}

/** Whether LibreOffice may show the field itself. @throws if the field's value cannot be printed */
function staysField({code, hasText, withinCode}: Field, isRepeated: boolean): boolean {
  const kind = /^\s*(\w*)/.exec(code)?.[1]?.toUpperCase() ?? ''
  const followsPage = pageFields.test(kind) && (isRepeated || !hasText)
  if (followsPage && withinCode && isRepeated) throw new Error('a calculation that differs from page to page')
  if (unsavedFields.test(kind) && !hasText) throw new Error('a field without saved text')
  return !withinCode && (followsPage || (literalFields.test(kind) && !hasText))
}

/** Returns the positions of the tags to remove. @throws if a field's value cannot be printed, or a field has no end */
function findRemovedMarkup(xml: string): Set<number> {
  const isRepeated = /<(?:\w+:)?(?:hdr|ftr)[\s>]/.test(xml)
  const removed = new Set<number>()
  const open: Field[] = []
  for (const {0: tag, 1: name = '', 2: content = '', index} of xml.matchAll(fieldMarkup)) {
    const isSimple = /^<(?:\w+:)?fldSimple/.test(tag)
    const step = name.endsWith('fldChar') ? /fldCharType=["'](\w+)/.exec(tag)?.[1] : null
    const withinCode = open.some(({isInCode}) => isInCode)
    if (isSimple || step === 'begin') {
      const code = /instr=["']([^"']*)/.exec(tag)?.[1] ?? ''
      open.push({code, isInCode: !isSimple, hasText: false, markup: [], withinCode})
    }
    const field = open.at(-1)
    if (!field) continue
    const isEnd = step === 'end' || tag.startsWith('</') || (isSimple && tag.endsWith('/>'))
    if (isSimple || isEnd || step || withinCode || name.endsWith('instrText')) field.markup.push(index)
    else field.hasText ||= content !== ''
    if (step === 'separate') field.isInCode = false
    if (field.isInCode && !step) field.code += content
    if (!isEnd) continue
    open.pop()
    if (!staysField(field, isRepeated)) for (const at of field.markup) removed.add(at)
  }
  if (open.length > 0) throw new Error('a field without an end')
  return removed
}

/**
 * Freezes the fields and content controls in one part of a .docx file.
 * @throws if a value cannot be printed as Word shows it
 */
export function freezeWordFields(xml: string): string {
  const removed = findRemovedMarkup(xml)
  return xml
    .replace(fieldMarkup, (tag, _name, _content, at: number) => (removed.has(at) ? '' : tag))
    .replace(/<((?:\w+:)?sdtPr)>.*?<\/\1>/gs, (settings) => settings.replace(contentControlSource, ''))
}
