// Provides replacements for the Thai office fonts that the server lacks when it converts documents to PDF. Their
// letters are a third smaller than usual for the point size, so an ordinary substitute would move line and page breaks.
// The replacements are scaled-down copies of Sarabun, which is an enlarged version of the office font TH Sarabun.
import {mkdir, readFile, writeFile} from 'node:fs/promises'
import {join} from 'node:path'
import type {Font} from 'fontkit'

/**
 * A variant of the Sarabun font that stands in for fonts that the server lacks. It is used for any font whose name
 * contains a string in `replaces`. `name` must have seven letters, because it overwrites 'Sarabun' in the font file.
 * `descent`, like all metrics here, is in thousandths of the font size.
 */
type SubstituteFont = {name: string; replaces: string[]; descent: number; hasThaiDigits?: true}

/** Fonts that are about the size of TH Sarabun New, but have different letter shapes. */
const similarSizedFonts = [
  'Angsana',
  'Cordia',
  'Browallia',
  'UPC',
  'TH Niramit',
  'TH K2D',
  'TH Chakra',
  'TH Charm',
  'TH Krub',
]

/** The substitute fonts. The first one that matches a font name is used. */
const substituteFonts: SubstituteFont[] = [
  {name: 'MukdaTh', replaces: ['IT๙', 'TH SarabunIT'], descent: 250, hasThaiDigits: true},
  {name: 'MukdaNw', replaces: ['TH Sarabun New', ...similarSizedFonts], descent: 450},
  {name: 'MukdaPs', replaces: ['TH Sarabun'], descent: 250},
]
const styles = ['400Regular', '400Regular_Italic', '700Bold', '700Bold_Italic']
const ascent = 850
const lineGap = 30
const unitsPerEm = 1527
const units = (thousandths: number) => Math.round((thousandths * unitsPerEm) / 1000)

/**
 * Character widths from the TH Sarabun font, which the substitute font must match. Only frequent characters whose width
 * differs in the bundled Sarabun font are listed. Bold characters are 5 % wider.
 */
const widths = {' \u00a0-': 216, '.,': 162, _: 352, '0123456789': 362, bdpqo: 401, hnu: 390, e: 374, c: 331, m: 601}

/**
 * Builds a font's character-to-glyph table (OpenType `cmap`, format 12). It maps the digits 0 to 9 to the glyphs of the
 * Thai digits ๐ to ๙.
 */
function thaiDigitMap(font: Font): Buffer {
  const groups = font.characterSet.map((code) => {
    const drawn = code >= 0x30 && code <= 0x39 ? code - 0x30 + 0xe50 : code
    return [code, code, font.glyphForCodePoint(drawn).id]
  })
  const header = [1, 0x3_000a, 12, 0xc_0000, 16 + 12 * groups.length, 0, groups.length]
  return Buffer.from(Uint32Array.from([...header, ...groups.flat()]).buffer).swap32()
}

const utf16 = (text: string) => Buffer.from(text, 'utf16le').swap16().toString('latin1')

/**
 * Creates a substitute font by renaming and rescaling a Sarabun file. The table offsets come from the OpenType
 * specification.
 */
function buildSubstituteFont(original: Buffer, font: Font, {name, descent, hasThaiDigits}: SubstituteFont): Buffer {
  const renamed = original.toString('latin1').replaceAll(utf16('Sarabun'), utf16(name))
  // Restore the original name in the copyright notice.
  const file = Buffer.from(renamed.replace(utf16(`The ${name}`), utf16('The Sarabun')), 'latin1')
  const set = (table: string, offset: number, ...values: number[]) => {
    const start = file.readUInt32BE(file.indexOf(table) + 8) + offset
    for (const [at, value] of values.entries()) file.writeInt16BE(value, start + 2 * at)
  }
  const line = [ascent, -descent, lineGap].map(units)
  set('head', 18, unitsPerEm)
  set('hhea', 4, ...line)
  set('OS/2', 68, ...line, units(ascent), units(descent))
  const weight = font.postscriptName?.includes('Bold') ? 1.05 : 1
  for (const [characters, width] of Object.entries(widths))
    for (const {id} of font.glyphsForString(characters)) set('hmtx', 4 * id, units(width * weight))
  if (!hasThaiDigits) return file
  const map = thaiDigitMap(font)
  file.writeUInt32BE(file.length, file.indexOf('cmap') + 8)
  file.writeUInt32BE(map.length, file.indexOf('cmap') + 12)
  return Buffer.concat([file, map])
}

const rule = (part: string, name: string) =>
  `<match><test name="family" compare="contains"><string>${part}</string></test>
<edit name="family" mode="assign" binding="strong"><string>${name}</string></edit></match>`

/**
 * The Fontconfig substitution rules. LibreOffice asks for a substitute only if it lacks a font, so an installed
 * original is preferred.
 */
const rules = substituteFonts.flatMap(({name, replaces}) => replaces.map((part) => rule(part, name)))

/**
 * Installs the substitute fonts and their Fontconfig rules in a home folder. LibreOffice on Windows and macOS does not
 * use Fontconfig.
 */
export async function installSubstituteFonts(home: string): Promise<void> {
  const {create} = await import('fontkit')
  const fonts = join(home, '.local', 'share', 'fonts')
  const settings = join(home, '.config', 'fontconfig')
  await mkdir(fonts, {recursive: true})
  await mkdir(settings, {recursive: true})
  await writeFile(join(settings, 'fonts.conf'), `<fontconfig>${rules.join('\n')}</fontconfig>`)
  for (const style of styles) {
    const file = await readFile(
      new URL(import.meta.resolve(`@expo-google-fonts/sarabun/${style}/Sarabun_${style}.ttf`)),
    )
    const font = create(file) as Font
    for (const each of substituteFonts)
      await writeFile(join(fonts, `${each.name}-${style}.ttf`), buildSubstituteFont(file, font, each))
  }
}
