// Finds the names most similar to an unrecognised text. They are only suggested to the user, never applied
// automatically.

const maxTextLength = 255
const maxOffered = 3
/** Two texts are similar if at most this share of the longer one's letters differs. */
const maxDifference = 0.35

/** At most three names, nearest first: those that contain the text, then those that differ in few letters. */
export function findSimilarNames(text: string, names: readonly string[]): string[] {
  if (text.length === 0 || text.length > maxTextLength) return []
  return names
    .map((name) => ({name, difference: difference(text, name)}))
    .filter(({difference}) => difference <= maxDifference)
    .sort((one, other) => one.difference - other.difference)
    .slice(0, maxOffered)
    .map(({name}) => name)
}

/** Measures how much two texts differ, from 0 (equal) to 1 (nothing in common). */
function difference(text: string, name: string): number {
  const bare = name.replace(/\s/g, '')
  const longer = Math.max(text.length, bare.length)
  if (text.length >= 4 && bare.includes(text)) return (maxDifference * (longer - text.length)) / longer
  return editDistance(text, bare) / longer
}

/** The smallest number of letters to change, add or remove. */
function editDistance(one: string, other: string): number {
  let before = Array.from({length: other.length + 1}, (_, at) => at)
  for (let row = 1; row <= one.length; row += 1) {
    const current = [row]
    for (let column = 1; column <= other.length; column += 1) {
      const change = before[column - 1]! + (one[row - 1] === other[column - 1] ? 0 : 1)
      current.push(Math.min(change, before[column]! + 1, current[column - 1]! + 1))
    }
    before = current
  }
  return before[other.length]!
}
