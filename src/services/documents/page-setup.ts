// The dimensions of an official document in Word's units. The print page repeats them in views/assets/sheet*.css.

/** Converts centimetres to twentieths of a point. */
export const cmToTwips = (length: number): number => Math.round((length * 1440) / 2.54)

export const a4SizeInTwips = {width: 11906, height: 16838}

/**
 * The portrait page margins from the guide to typing official letters (คำอธิบายการพิมพ์หนังสือราชการ): 3 cm on the
 * left, where holes are punched, and 2 cm on the right.
 */
export const portraitMargins = {
  top: cmToTwips(2.5),
  right: cmToTwips(2),
  bottom: cmToTwips(2),
  left: cmToTwips(3),
  header: cmToTwips(1.25),
  footer: cmToTwips(1),
}
export const landscapeMargins = {
  top: cmToTwips(1.25),
  right: cmToTwips(1.25),
  bottom: cmToTwips(1.25),
  left: cmToTwips(1.25),
  header: cmToTwips(0.6),
  footer: cmToTwips(0.6),
}

/** The width available for text. */
export const portraitTextWidth = a4SizeInTwips.width - portraitMargins.left - portraitMargins.right
export const landscapeTextWidth = a4SizeInTwips.height - landscapeMargins.left - landscapeMargins.right

/** The first-line indent (ย่อหน้า) of a paragraph in an official letter. */
export const firstLineIndent = cmToTwips(2.5)

/** The height of the Garuda emblem on a letter, order or announcement. A memorandum uses `memoEmblemHeight`. */
export const letterEmblemHeight = cmToTwips(3)
export const memoEmblemHeight = cmToTwips(1.5)

/** Font sizes in half-points. */
export const fontSizes = {
  text: 32,
  label: 40,
  name: 58,
  urgency: 64,
  title: 40,
  table: 28,
  dense: 22,
  figures: 20,
  imprint: 16,
  smallest: 14,
} as const
