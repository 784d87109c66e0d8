// The rows of a large sheet, compressed until they are wanted: half a million take some 20 MB instead of 300.
import {constants, zstdCompressSync, zstdDecompressSync} from 'node:zlib'
import type {Merge, Row, Sheet} from './cell.ts'
import {withoutHidden} from './merged-cells.ts'

export const packedAtOnce = 250

const quickly = {params: {[constants.ZSTD_c_compressionLevel]: 1}}

/** A copy, because what is compressed lies in a larger piece of memory, which would stay with it. */
export const pack = (items: readonly unknown[]): Uint8Array =>
  new Uint8Array(zstdCompressSync(JSON.stringify(items), quickly))

export const unpack = <Item>(bytes: Uint8Array): Item[] => JSON.parse(zstdDecompressSync(bytes).toString())

/** The rows of a sheet that lie between two of its rows, packed or not. */
export function* rowsBetween(sheet: Sheet, after: number, before: number): Generator<Row, undefined> {
  const isBetween = ({row}: Row) => row > after && row < before
  yield* sheet.rows.filter(isBetween)
  const merges = sheet.merges?.toSorted((one, other) => one.top - other.top) ?? []
  let reaching: Merge[] = []
  let next = 0
  for (const {first, last, bytes} of sheet.packed ?? []) {
    if (last <= after || first >= before) continue
    for (; (merges[next]?.top ?? Number.POSITIVE_INFINITY) <= last; next += 1) reaching.push(merges[next]!)
    reaching = reaching.filter(({bottom}) => bottom >= first)
    yield* withoutHidden(unpack<Row>(bytes), reaching).filter(isBetween)
  }
}
