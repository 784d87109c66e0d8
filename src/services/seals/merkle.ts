// The Merkle tree hash of RFC 6962, section 2.1.
import {hash} from 'node:crypto'

const node = Buffer.alloc(65, 1)

function nodeHash(left: string, right: string): string {
  node.write(left, 1, 'hex')
  node.write(right, 33, 'hex')
  return hash('sha256', node)
}

/** In hexadecimal. Pairing from the left and carrying an odd node up gives the tree that the RFC defines from the top. */
export function merkleRoot(entries: readonly string[]): string {
  let level = entries.map((entry) => hash('sha256', `\0${entry}`))
  while (level.length > 1) {
    const above: string[] = []
    for (let at = 0; at < level.length; at += 2)
      above.push(at + 1 < level.length ? nodeHash(level[at]!, level[at + 1]!) : level[at]!)
    level = above
  }
  return level[0] ?? hash('sha256', '')
}
