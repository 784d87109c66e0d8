// Text matching for the search boxes of selects and checkbox lists. Unlike in other scripts, the names declared here
// are visible to all scripts.

/**
 * Normalises a text for matching: removes invisible characters, converts Thai digits, lowers the case and unifies
 * equivalent Thai character sequences.
 */
const searchKey = (text) =>
  text
    .normalize('NFC')
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll('\u0e40\u0e40', '\u0e41')
    .replaceAll(/\u0e33(\p{M}*)/gu, '\u0e4d$1\u0e32')
    .replaceAll(/\p{M}{2,}/gu, (marks) => [...new Set(marks)].sort().join(''))
    .replaceAll(/[๐-๙]/g, (digit) => digit.charCodeAt(0) - 0x0e50)
    .replaceAll(/\s+/g, ' ')
    .trim()
    .toLowerCase()

/** Whether a text has all the words that were typed, in any order. */
// biome-ignore lint/correctness/noUnusedVariables: other scripts use it
function hasSought(text, typed) {
  const key = searchKey(text)
  return searchKey(typed)
    .split(' ')
    .every((word) => key.includes(word))
}
