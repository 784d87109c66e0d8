// Reads each cell style of a workbook: its number format, and whether its text is struck through.
import {builtInFormat, type NumberFormat, readFormat} from './number-format.ts'
import {attribute, isTrue, scanXml, type XmlSink} from './xml.ts'

export type Style = NumberFormat & {struck: boolean}

/** A workbook's cell styles, indexed by the style number that cells refer to. */
export type Styles = readonly Style[]

/** Reads `styles.xml`. */
export async function readStyles(pieces: AsyncIterable<Uint8Array>): Promise<Styles> {
  const codes = new Map<number, NumberFormat>()
  const styles: Style[] = []
  const struckFonts: boolean[] = []
  let list = ''
  const sink: XmlSink = {
    open(name, attributes) {
      const place = `${list}/${name}`
      if (name === 'numFmts' || name === 'fonts' || name === 'cellXfs') list = name
      else if (place === 'numFmts/numFmt')
        codes.set(numberOf(attributes, 'numFmtId'), readFormat(attribute(attributes, 'formatCode') ?? ''))
      else if (place === 'fonts/font') struckFonts.push(false)
      else if (place === 'fonts/strike')
        struckFonts[struckFonts.length - 1] = isTrue(attribute(attributes, 'val') ?? '1')
      else if (place === 'cellXfs/xf')
        styles.push({
          ...formatOf(numberOf(attributes, 'numFmtId'), codes),
          struck: struckFonts[numberOf(attributes, 'fontId')] === true,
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

const formatOf = (id: number, codes: ReadonlyMap<number, NumberFormat>) => codes.get(id) ?? builtInFormat(id)

const numberOf = (attributes: string, name: string) => Number(attribute(attributes, name) ?? 0)
