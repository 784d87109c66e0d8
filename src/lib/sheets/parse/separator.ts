// Finds the separator of a CSV file from the shape of its first lines.

/** The candidate separators. On a tie the earlier one wins, because it is less likely to occur within a value. */
const separators = ['\t', ';', ',', '|']
const sampleLines = 60
const sampleCharacters = 64 * 1024
const quoted = /(?<=^|[\t;,|])=?"[^"]*(?:""[^"]*)*"/gm
const thousands = /(?<![\d๐-๙][,.]?)[\d๐-๙]{1,3}(?:,[\d๐-๙]{3})+(?![\d๐-๙])/g

/** Detects the separator of a CSV text. Returns null if the file has only one column. */
export function findSeparator(text: string): string | null {
  const lines = text
    .slice(0, sampleCharacters)
    .replace(quoted, 'x')
    .split(/[\r\n]+/, sampleLines)
    .filter((line) => line.trim() !== '')
  const scores = separators.map((separator) => scoreSeparator(lines, separator))
  const best = Math.max(...scores)
  return best > 0 ? separators[scores.indexOf(best)]! : null
}

/**
 * Scores how likely a character is to be the CSV separator, looking at the lines from the probable heading onwards. The
 * score rises with the number of lines that the character splits, and with the number of lines that have the most
 * common column count. The column count itself breaks ties.
 */
function scoreSeparator(lines: readonly string[], separator: string): number {
  const start = findFirstTableLine(lines, separator)
  if (start < 0) return 0
  const widths = lines.slice(start).map((line) => line.split(separator).length)
  const split = widths.filter((width) => width > 1)
  const [alike = []] = [...Map.groupBy(split, (width) => width).values()].sort((a, b) => b.length - a.length)
  const [width = 0] = alike
  const isRare = split.length === 1 || split.length * 2 < widths.length
  if (isRare && width === 2 && start > 0) return 0
  return split.length + alike.length + (1 - 1 / width)
}

/**
 * Returns the index of the first line in which `separator` divides columns, or -1. A comma inside a number ('25,470')
 * does not count. A separator followed by a space ('a, b') may be ordinary punctuation. It counts only if every line
 * has one, or if every line from there on has at least three.
 */
function findFirstTableLine(lines: readonly string[], separator: string): number {
  const pieces = lines.map((line) => line.replace(thousands, '0').split(separator).slice(1))
  const firm = pieces.findIndex((line) => line.some((piece) => separator === '\t' || !piece.startsWith(' ')))
  if (firm >= 0) return firm
  const first = pieces.findIndex((line) => line.length > 0)
  const least = first === 0 ? 1 : 3
  return pieces.slice(first).every((line) => line.length >= least) ? first : -1
}
