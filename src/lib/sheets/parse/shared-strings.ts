// Reads the texts that the cells of a workbook share.
import {CompactStringList} from './text-list.ts'
import {isXmlTrue, readXmlAttribute, scanXml, type XmlSink} from './xml.ts'

/** Reads `sharedStrings.xml`. Of rich text only the text counts, without phonetic guides. */
export async function readSharedStrings(pieces: AsyncIterable<Uint8Array>) {
  const strings = new CompactStringList()
  const struckStrings = new Set<number>()
  const item = createXlsxTextCollector()
  const sink: XmlSink = {
    open: item.open,
    close(name) {
      item.close(name)
      if (name !== 'si') return
      if (item.isStruck()) struckStrings.add(strings.length)
      strings.push(item.take())
    },
    text: item.text,
  }
  await scanXml(pieces, sink)
  return {strings, struckStrings}
}

/**
 * Creates an XML handler that collects the text of an .xlsx string from its `<t>` elements. Phonetic guides (`<rPh>`)
 * are skipped.
 */
export function createXlsxTextCollector() {
  let collected = ''
  let inText = false
  let inPhonetic = false
  let inStruckRun = false
  let struck = false
  return {
    open(name: string, attributes: string) {
      if (name === 'strike') inStruckRun = isXmlTrue(readXmlAttribute(attributes, 'val') ?? '1')
      if (name === 't') inText = !inPhonetic
      if (name === 'rPh') inPhonetic = true
    },
    close(name: string) {
      if (name === 'r') inStruckRun = false
      if (name === 't') inText = false
      if (name === 'rPh') inPhonetic = false
    },
    text(text: string) {
      if (inText) collected += text
      if (inText && inStruckRun && text.trim() !== '') struck = true
    },
    /** Whether any text collected since the last `take` is struck through. */
    isStruck: () => struck,
    take() {
      const text = unescapeText(collected)
      collected = ''
      struck = false
      return text
    },
  }
}

/** Decodes characters that XML cannot hold, written as `_x000D_`. */
export const unescapeText = (text: string): string =>
  text.includes('_x')
    ? text.replace(/_x([0-9a-f]{4})_/gi, (_whole, hex) => String.fromCharCode(Number.parseInt(hex, 16)))
    : text
