// The Merkle tree hash of RFC 6962, section 2.1.
import {hash} from 'node:crypto'

const node = Buffer.alloc(65, 1)

/**
 * Returns a SHA-256 hash as a 32-byte binary string. Creating a Buffer or hexadecimal text for each tree node would
 * cost nearly as much as the hashing.
 */
const sha256 = (data: string | Buffer): string => hash('sha256', data, 'binary')

function nodeHash(left: string, right: string): string {
  for (let at = 0; at < 32; at++) {
    node[1 + at] = left.charCodeAt(at)
    node[33 + at] = right.charCodeAt(at)
  }
  return sha256(node)
}

/**
 * Returns the Merkle root in hexadecimal. Pairing nodes from the left and carrying an odd node up produces the tree
 * that RFC 6962 defines top-down.
 */
export function merkleRoot(entries: readonly string[]): string {
  let level = entries.map((entry) => sha256(`\0${entry}`))
  while (level.length > 1) {
    const above: string[] = []
    for (let at = 0; at < level.length; at += 2)
      above.push(at + 1 < level.length ? nodeHash(level[at]!, level[at + 1]!) : level[at]!)
    level = above
  }
  return Buffer.from(level[0] ?? sha256(''), 'binary').toString('hex')
}
