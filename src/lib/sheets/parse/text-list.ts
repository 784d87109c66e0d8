// A compact list of strings that needs little more memory than the characters themselves. A workbook's shared-string
// table can hold a million strings.

const textsPerBlock = 1024
const recentCacheSize = 16_384

export class CompactStringList {
  length = 0
  readonly #blocks: {text: string; ends: Uint32Array}[] = []
  #open: string[] = []
  /** A cache of recently read strings, so that thousands of cells with the same word share one string. */
  readonly #recent: (string | undefined)[] = new Array(recentCacheSize)
  readonly #recentAt = new Int32Array(recentCacheSize).fill(-1)

  push(text: string): void {
    this.length += 1
    if (this.#open.push(text) < textsPerBlock) return
    let end = 0
    const ends = Uint32Array.from(this.#open, ({length}) => {
      end += length
      return end
    })
    // Re-encode ASCII blocks, such as document numbers, with one byte per character. Substrings otherwise keep the two
    // bytes per character of their source.
    const joined = this.#open.join('')
    const narrow = Buffer.byteLength(joined) === joined.length
    this.#blocks.push({text: narrow ? Buffer.from(joined, 'latin1').toString('latin1') : joined, ends})
    this.#open = []
  }

  at(index: number): string | undefined {
    if (!(index >= 0 && Number.isInteger(index))) return undefined
    const block = this.#blocks[Math.floor(index / textsPerBlock)]
    if (!block) return this.#open[index - this.#blocks.length * textsPerBlock]
    const slot = index % recentCacheSize
    const place = index % textsPerBlock
    if (this.#recentAt[slot] !== index) {
      this.#recentAt[slot] = index
      this.#recent[slot] = block.text.slice(block.ends[place - 1] ?? 0, block.ends[place])
    }
    return this.#recent[slot]
  }
}
