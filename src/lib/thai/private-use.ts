// Text from Word and from old PDFs contains private-use characters, which only their original font can show.

/**
 * The standard characters for U+F700 to U+F71A, where older Thai fonts keep their shifted marks and tailless letters.
 */
const thaiGlyphs =
  '\u0e10\u0e34\u0e35\u0e36\u0e37\u0e48\u0e49\u0e4a\u0e4b\u0e4c\u0e48\u0e49\u0e4a\u0e4b\u0e4c\u0e0d\u0e31\u0e4d\u0e47\u0e48\u0e49\u0e4a\u0e4b\u0e4c\u0e38\u0e39\u0e3a'

/**
 * A mapping for consecutive private-use character codes: the first code, and a string with the standard character for
 * each code in turn.
 */
type Run = [first: number, characters: string]

// All symbol fonts, such as Wingdings, use the codes U+F020 to U+F0FF, and pasted text does not say which font it came
// from. Each code is therefore mapped according to the font that offices most likely use it with. Different codes map
// to different characters, unless they show the same tick, cross or box.
const wingdings: Run[] = [
  [0xf028, '☎✆'],
  [0xf045, '☜☞'],
  [0xf04a, '☺'],
  [0xf04c, '☹'],
  [0xf06c, '●❍■☐◻❑❒⬧⧫◆❖⬥⌧'],
  [0xf07b, '❀✿'],
  [0xf080, '⓪①②③④⑤⑥⑦⑧⑨⑩⓿❶❷❸❹❺❻❼❽❾❿'],
  [0xf09e, '·∙'],
  [0xf0a1, '○'],
  [0xf0a4, '◉◎'],
  [0xf0a7, '▪☐'],
  [0xf0aa, '✦★'],
  [0xf0b2, '⟡'],
  [0xf0b5, '✪✰'],
  [0xf0d8, '➢'],
  [0xf0dc, '➲'],
  [0xf0df, '←→↑↓'],
  [0xf0e8, '➔'],
  [0xf0ef, '⇦⇨⇧⇩'],
  [0xf0fa, '▫✗✓☒☑'],
]
const wingdings2: Run[] = [
  [0xf04f, '✗✓☒☑☒☒'],
  [0xf097, '⦁⬤◯'],
  [0xf0a2, '◼☐'],
]
const symbolBullets: Run[] = [
  [0xf02d, '–'],
  [0xf0b7, '•'],
]
const symbolOperators: Run[] = [
  [0xf020, ' '],
  [0xf0b0, '°±'],
  [0xf0b3, '≥×'],
  [0xf0b8, '÷≠'],
  [0xf0d6, '√'],
]

const bullets = [...wingdings, ...wingdings2, ...symbolBullets]
const runs: Run[] = [...bullets, ...symbolOperators, [0xf700, thaiGlyphs]]
const replacements = new Map(
  runs.flatMap(([first, characters]) => [...characters].map((character, at) => [first + at, character] as const)),
)

/** The symbols that can begin an item of a pasted list. */
export const pastedListBulletCharacters = bullets.map(([, characters]) => characters).join('')

/**
 * Converts known Unicode private-use characters, such as Thai tone marks pasted from old PDFs, to standard characters.
 * Unknown ones are left unchanged.
 */
export const replacePrivateUseCharacters = (text: string): string =>
  text.replace(/[\uf020-\uf71a]/g, (character) => replacements.get(character.charCodeAt(0)) ?? character)

/**
 * Replaces private-use Unicode characters before printing. A symbol with no known replacement becomes its code, such as
 * `[F0AB]`. Otherwise all such symbols would print as the same empty box.
 */
export const replaceUnprintableCharacters = (text: string): string =>
  replacePrivateUseCharacters(text).replace(
    /[\uf021-\uf0ff]/g,
    (symbol) => `[${symbol.charCodeAt(0).toString(16).toUpperCase()}]`,
  )

const glyphFrom = (first: number) => (mark: string) =>
  String.fromCharCode(0xf700 + thaiGlyphs.indexOf(mark, first - 0xf700))

/**
 * Converts Thai text to the private-use characters that old PDFs contain, so that a search can match text pasted from
 * them. Such PDFs use special characters for marks shifted left of a tall letter, and for tone marks lowered where
 * there is no upper vowel.
 */
export const toLegacyThaiGlyphs = (text: string): string =>
  text
    .replace(/(?<=[ปฝฟ][\u0e31\u0e34-\u0e37])[\u0e48-\u0e4c]/g, glyphFrom(0xf713))
    .replace(/(?<=[ปฝฟ][\u0e38\u0e39]?)[\u0e31\u0e34-\u0e37\u0e47-\u0e4c]/g, glyphFrom(0xf701))
    .replace(/(?<=[ก-ฮ][\u0e38\u0e39]?)[\u0e48-\u0e4c](?!\u0e33)/g, glyphFrom(0xf70a))
