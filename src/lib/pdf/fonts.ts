// The fonts for generated PDFs. Text is set in Sarabun, with DejaVu Sans for the symbols and scripts that Sarabun
// lacks.
import {readFileSync} from 'node:fs'
import {create, type Font, type GlyphRun} from 'fontkit'
import {replacePrivateUseCharacters} from '#thai'

const maxShapedWords = 5000

/**
 * Opens a font and caches its shaped words. All PDF documents share the font, because opening and shaping take longer
 * than laying out a page.
 */
function fontFile(path: string): Font {
  const font = create(readFileSync(new URL(import.meta.resolve(path)))) as Font
  const layout = font.layout.bind(font)
  const shaped = new Map<string, GlyphRun>()
  font.layout = (word) => {
    if (shaped.size > maxShapedWords) shaped.clear()
    const run = shaped.getOrInsertComputed(word, layout)
    // Return a copy, because PDFKit scales the positions in place.
    return Object.assign(Object.create(Object.getPrototypeOf(run)), run, {
      positions: run.positions.map((each) => ({...each})),
    })
  }
  return font
}

export const pdfFonts = {
  regular: fontFile('@expo-google-fonts/sarabun/400Regular/Sarabun_400Regular.ttf'),
  bold: fontFile('@expo-google-fonts/sarabun/700Bold/Sarabun_700Bold.ttf'),
  fallback: fontFile('dejavu-fonts-ttf/ttf/DejaVuSans.ttf'),
}

type Run = {font: keyof typeof pdfFonts; text: string}

/** Matches text of only ASCII and Thai characters, which is the usual case and needs no fallback font. */
const plain = /^[ -~ก-\u0e3a฿-๛]*$/
const lookalikes: Record<string, string> = {'✅': '☑', '❌': '✘', '❎': '☒', '⭐': '★', '⮚': '➢', '❗': '!', '❓': '?'}

const toCodePoint = (letter: string) => letter.codePointAt(0) ?? 0

/**
 * Whether a font has a glyph for a character. Private-use characters never count, because the font's glyph would not be
 * what the author meant.
 */
const hasGlyph = (font: Run['font'], letter: string) =>
  !/\p{Co}/u.test(letter) && pdfFonts[font].hasGlyphForCodePoint(toCodePoint(letter))

const toPrintableCharacters = (text: string): string[] =>
  Array.from(
    replacePrivateUseCharacters(text)
      .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
      .replace(/[\s\p{Cc}]/gu, ' '),
    (letter) => lookalikes[letter] ?? letter,
  )

export const canTypesetText = (text: string): boolean =>
  toPrintableCharacters(text).every((letter) => hasGlyph('regular', letter) || hasGlyph('fallback', letter))

/** Splits a text into runs of one font each. A character that no font has is replaced by its code, such as [U+4E2D]. */
export function splitIntoFontRuns(text: string, font: Run['font']): Run[] {
  if (plain.test(text)) return [{font, text}]
  const runs: Run[] = []
  for (const letter of toPrintableCharacters(text)) {
    const found = [font, 'fallback' as const].find((each) => hasGlyph(each, letter))
    const code = toCodePoint(letter).toString(16).toUpperCase().padStart(4, '0')
    const run = found ? {font: found, text: letter} : {font, text: `[U+${code}]`}
    const last = runs.at(-1)
    if (last?.font === run.font) last.text += run.text
    else runs.push(run)
  }
  return runs
}

/**
 * Splits the Thai vowel sara am (ำ) into its ring and stroke, with the ring before any tone mark. The font places the
 * tone mark correctly only in that order.
 */
export const decomposeSaraAm = (text: string) => text.replace(/([\u0e48-\u0e4b]?)\u0e33/g, '\u0e4d$1\u0e32')
