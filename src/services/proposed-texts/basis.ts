// The basis of a text is the proposal from which it was written. Only a short hash of each line is stored, so a basis
// reveals nothing to a reader who may not see the source, and holds nothing that must be destroyed with the source.
import {hash} from 'node:crypto'
import {cleanLines} from '#thai'

/** A text, a date, or a number such as an amount in satang. */
export type ProposedValue = string | number | null

const hashLength = 8

const splitLines = (value: ProposedValue): string[] =>
  value === null || value === '' ? [] : String(value).trim().split(/\r?\n/)

/** Ignores the differences in spacing and encoding that a form removes from typed text. */
const hashLine = (line: string): string =>
  hash('sha256', cleanLines(line).replace(/\s+/g, ' ').trim(), 'base64url').slice(0, hashLength)

export const toBasis = (value: ProposedValue): string => splitLines(value).map(hashLine).join('')

export const isBasis = (sent: unknown): sent is string =>
  typeof sent === 'string' && sent.length % hashLength === 0 && /^[\w-]*$/.test(sent)

const splitBasis = (basis: string): Set<string> => new Set(basis.match(/.{8}/g))

export type Difference = {
  /** The proposal's new lines that the text lacks. */
  added: string[]
  /** The text's lines that came from the former proposal and are no longer proposed. */
  removed: string[]
  /** The number of formerly proposed lines that are no longer proposed, and that the person had reworded or deleted. */
  rewordedCount: number
  /** The text's lines that were never proposed. Those that replaced a proposed line are among them. */
  own: string[]
}

export function findDifference(text: ProposedValue, basis: string, proposal: ProposedValue): Difference {
  const former = splitBasis(basis)
  const current = splitBasis(toBasis(proposal))
  const own = splitBasis(toBasis(text))
  const dropped = former.difference(current)
  const fresh = current.difference(former).difference(own)
  const select = (value: ProposedValue, hashes: Set<string>) =>
    splitLines(value).filter((line) => line.trim() && hashes.has(hashLine(line)))
  dropped.delete(hashLine(''))
  return {
    added: select(proposal, fresh),
    removed: select(text, dropped),
    rewordedCount: dropped.difference(own).size,
    own: select(text, own.difference(former).difference(current)),
  }
}

/** Lists the lines of a text that somebody wrote, as opposed to those of the proposal from which it was written. */
export const listOwnLines = (text: ProposedValue, basis: string | null): string[] =>
  findDifference(text, basis ?? '', null).own

/** Applies the changes of a proposal to an edited text. Each new line follows the line that precedes it in the proposal. */
export function applyDifference(text: string, basis: string, proposal: string): string {
  const {added, removed} = findDifference(text, basis, proposal)
  const lines = splitLines(text)
  let at = Math.max(
    0,
    lines.findIndex((line) => removed.includes(line) || splitBasis(basis).has(hashLine(line))),
  )
  const hashes = lines.map(hashLine)
  for (const line of splitLines(proposal).filter((each) => each.trim())) {
    const found = hashes.indexOf(hashLine(line))
    if (found >= 0) at = found + 1
    else if (added.includes(line)) {
      lines.splice(at, 0, line)
      hashes.splice(at++, 0, hashLine(line))
    }
  }
  return lines.filter((line) => !removed.includes(line)).join('\n')
}
