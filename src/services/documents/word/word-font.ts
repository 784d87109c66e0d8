// The typeface of a Word file, which every run of its text names.
import {AsyncLocalStorage} from 'node:async_hooks'
import {escapeDocumentHtmlText} from '../sheet-html.ts'

export const governmentTypeface = 'TH SarabunPSK'

/**
 * The typeface of the Word file currently being generated. It is held in async-local storage, so that it need not be
 * passed through every conversion function.
 */
export const currentTypefaceStorage = new AsyncLocalStorage<string>()

export function currentWordFont() {
  const name = currentTypefaceStorage.getStore() ?? governmentTypeface
  return {ascii: name, hAnsi: name, eastAsia: name, cs: name}
}

/**
 * Builds the font table, which names a fallback for computers that lack the typeface. The `docx` library itself lists
 * only embedded fonts.
 */
export const buildWordFontTable = (name: string) => ({
  path: 'word/fontTable.xml',
  data: `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:fonts xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:font w:name="${escapeDocumentHtmlText(name)}">\
<w:altName w:val="${name === governmentTypeface ? 'TH Sarabun New' : governmentTypeface}"/></w:font></w:fonts>`,
})
