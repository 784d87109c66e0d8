// Reads each cell style of a workbook: its number format, and whether its text is struck through.
import {getExcelBuiltInFormat, type NumberFormat, parseNumberFormat} from './number-format.ts'
import {isXmlTrue, readXmlAttribute, scanXml, type XmlSink} from './xml.ts'

export type SheetCellStyle = NumberFormat & {struck: boolean}

/** A workbook's cell styles, indexed by the style number that cells refer to. */
export type SheetCellStyles = readonly SheetCellStyle[]

/** Reads `styles.xml`. */
export async function readStyles(pieces: AsyncIterable<Uint8Array>): Promise<SheetCellStyles> {
  const codes = new Map<number, NumberFormat>()
  const styles: SheetCellStyle[] = []
  const struckFonts: boolean[] = []
  let list = ''
  const sink: XmlSink = {
    open(name, attributes) {
      const place = `${list}/${name}`
      if (name === 'numFmts' || name === 'fonts' || name === 'cellXfs') list = name
      else if (place === 'numFmts/numFmt')
        codes.set(
          readNumberAttribute(attributes, 'numFmtId'),
          parseNumberFormat(readXmlAttribute(attributes, 'formatCode') ?? ''),
        )
      else if (place === 'fonts/font') struckFonts.push(false)
      else if (place === 'fonts/strike')
        struckFonts[struckFonts.length - 1] = isXmlTrue(readXmlAttribute(attributes, 'val') ?? '1')
      else if (place === 'cellXfs/xf')
        styles.push({
          ...findFormat(readNumberAttribute(attributes, 'numFmtId'), codes),
          struck: struckFonts[readNumberAttribute(attributes, 'fontId')] === true,
        })
    },
    close(name) {
      if (name === list) list = ''
    },
    text() {},
  }
  await scanXml(pieces, sink)
  return styles
}

const findFormat = (id: number, codes: ReadonlyMap<number, NumberFormat>) => codes.get(id) ?? getExcelBuiltInFormat(id)

const readNumberAttribute = (attributes: string, name: string) => Number(readXmlAttribute(attributes, name) ?? 0)
